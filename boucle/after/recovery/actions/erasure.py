"""Erase who a file is about. Its damage and size remain, so that the commune's figures do not change."""

from django.db.models import Q, QuerySet

from boucle.after.recovery import rules
from boucle.after.recovery.models import Door, File, Note, Notice, Photo
from boucle.after.recovery.queries import files as queries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.actions import columns


def match_expired() -> Q:
    return Q(closed_at__lt=clock.now() - rules.RETENTION, contact__isnull=False)


def empty_files(files: QuerySet[File]) -> None:
    for model in (Note, Notice, Photo):
        model.objects.filter(file__in=files).delete()
    Contact.objects.filter(pk__in=list(files.values_list("contact", flat=True))).delete()
    emptied = list(files.select_related("recovery"))
    columns.blank(files)
    _keep_buildings(emptied)
    _settle_doubts(emptied)
    files.filter(closed_at=None).update(closed_at=clock.now())
    files.update(
        case=None, owner=None, lodging="", lodging_until=None, next_on=None, may_be_duplicate=False, has_news=False
    )


def purge_doors() -> int:
    return columns.delete(Door.objects.filter(recovery__closed_at__lt=clock.now() - rules.RETENTION))


def _keep_buildings(emptied: list[File]) -> None:
    """The last file of a building keeps a key that names no address, so that the building still counts once."""
    for file in {(each.recovery_id, each.address_key): each for each in emptied if each.address_key}.values():
        if not file.recovery.files.filter(queries.IS_VICTIM, address_key=file.address_key).exists():
            File.objects.filter(pk=file.pk).update(address_key=f"erased:{file.pk}")


def _settle_doubts(emptied: list[File]) -> None:
    doubts = File.objects.filter(recovery__in={each.recovery_id for each in emptied}, may_be_duplicate=True)
    for file in doubts.filter(address_key__in={each.address_key for each in emptied}):
        if not queries.select_lookalikes(file).filter(recovery=file.recovery_id).exists():
            doubts.filter(pk=file.pk).update(may_be_duplicate=False)
