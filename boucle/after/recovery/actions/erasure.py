"""Erase who a file is about. Its damage and size remain, so that the commune's figures do not change."""

from django.db.models import Q, QuerySet

from boucle.after.recovery import rules
from boucle.after.recovery.models import Door, File, Note, Notice, Photo
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.actions import columns


def match_expired() -> Q:
    return Q(closed_at__lt=clock.now() - rules.RETENTION, contact__isnull=False)


def empty_files(files: QuerySet[File]) -> None:
    for model in (Note, Notice, Photo):
        model.objects.filter(file__in=files).delete()
    Contact.objects.filter(pk__in=list(files.values_list("contact", flat=True))).delete()
    columns.blank(files)
    files.filter(closed_at=None).update(closed_at=clock.now())
    files.update(case=None, owner=None, lodging="", lodging_until=None, next_on=None, may_be_duplicate=False)


def purge_doors() -> int:
    return columns.delete(Door.objects.filter(recovery__closed_at__lt=clock.now() - rules.RETENTION))
