"""Erase who a file is about. Its damage and size remain, so that the commune's figures do not change."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Q, QuerySet

from boucle.after.recovery import rules
from boucle.after.recovery.enums import STRICKEN
from boucle.after.recovery.models import File, Note, Notice, Photo, Visit
from boucle.after.recovery.queries import files as queries
from boucle.during.cases.actions.erasure import erase_cases
from boucle.during.cases.models import Case
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.actions import columns


def match_expired() -> Q:
    return Q(closed_at__lt=clock.now() - rules.RETENTION, contact__isnull=False, merged_into=None)


def empty_files(files: QuerySet[File]) -> None:
    """A household's file goes whole, with those merged into it."""
    ids = {each.merged_into_id or each.pk for each in files}
    files = File.objects.filter(Q(pk__in=ids) | Q(merged_into__in=ids))
    emptied = list(queries.with_households(files).exclude(contact=None))
    lookalikes = [other for each in emptied for other in queries.list_duplicates(each) if other.pk not in ids]
    for model in (Note, Notice, Photo):
        model.objects.filter(file__in=files).delete()
    Contact.objects.filter(pk__in=[each.contact_id for each in emptied]).delete()
    columns.blank(files)
    files.filter(closed_at=None).update(closed_at=clock.now())
    files.update(case=None, owner=None, lodging_until=None, next_on=None, may_be_duplicate=False, has_news=False)
    erase_cases(Case.objects.filter(pk__in=[each.case_id for each in emptied if each.is_declared]))
    _keep_buildings(emptied)
    settle_doubts(lookalikes)


def follow_cases(*, case_ids: Sequence[int], **kwargs: Any) -> None:
    if files := File.objects.filter(case__in=case_ids):
        empty_files(files)


def purge_visits() -> int:
    return columns.delete(Visit.objects.filter(recovery__closed_at__lt=clock.now() - rules.RETENTION))


def settle_doubts(files: list[File]) -> None:
    """Drop the question of each file that no longer resembles another."""
    alone = [each.pk for each in files if each.may_be_duplicate and not queries.list_duplicates(each)]
    File.objects.filter(pk__in=alone).update(may_be_duplicate=False)


def _keep_buildings(emptied: list[File]) -> None:
    """The last file of a building still counts it, once."""
    counted = [each for each in emptied if each.damage in STRICKEN and not each.merged_into_id]
    for (_recovery, building), file in {
        (each.recovery_id, queries.get_building(each)): each for each in counted
    }.items():
        neighbours = queries.list_at(file.recovery, file.household.location)
        if building and not any(each.damage in STRICKEN for each in neighbours):
            File.objects.filter(pk=file.pk).update(counts_building=True)
