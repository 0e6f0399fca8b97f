"""Follow some of a case's people apart, as when one of them goes to hospital."""

from dataclasses import replace
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.cases import events, queries
from boucle.during.cases.actions import links, listing, reports, sharing, status
from boucle.during.cases.enums import CaseKind, CaseOrigin, StatusSource
from boucle.during.cases.models import Case, StatusUpdate, identify
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def split(*, case: Case, member: Case | None, name: str, size: int, report: reports.Report, form_key: UUID) -> Case:
    """Take `member`, one of the case's rows, or else `size` people called `name`, out of it. Return those who remain.

    Together, the two cases count as many people as before. Linking them again undoes the split.
    """
    events.list_changing.send(Case, situation=case.situation)
    root = Case.objects.get(pk=case.root_id)
    rows = list(Case.objects.filter(queries.match_group(root)))
    remaining = root.headcount - (member.size if member else size)
    registered = sum(row.size for row in rows if row.origin == "register" and row != member)
    if remaining < max(1, registered) or (member and (member not in rows or len(rows) < 2)):
        raise NotAllowedError(_("Too few people would remain in this household."))
    shrunk = [row.pk for row in rows if row != member and row.origin != "register" and row.size > remaining]
    Case.objects.filter(pk__in=shrunk).update(size=remaining)
    leaver, rest = _detach(root, member, rows) if member else (_add_part(root, name, size, form_key), root)
    Case.objects.filter(pk=leaver.pk).update(split_from=rest, distinct_ids=[*(leaver.distinct_ids or ()), rest.pk])
    Case.objects.filter(pk=rest.pk).update(distinct_ids=[*(rest.distinct_ids or ()), leaver.pk])
    [leaver, rest] = (_keep_standing(root, each) for each in (leaver, rest))
    reports.record(case=leaver, report=replace(report, seen_at=leaver.status_at))
    return rest


@transaction.atomic
def take_out(*, case: Case, part: Case) -> Case:
    """Count `part`, a case of its own, as some of this one's people. Return those who remain."""
    events.list_changing.send(Case, situation=case.situation)
    rows = Case.objects.filter(queries.match_group(case))
    remaining = case.headcount - part.headcount
    rows.filter(size__gt=remaining).exclude(origin=CaseOrigin.REGISTER).update(size=remaining)
    if not part.address:
        part.location = case.location
        links.copy_order(case, part)
    part.split_from = case
    part.save(update_fields=["split_from", "address", *links.ORDER_FIELDS])
    for situation in queries.select_crises(case).exclude(pk=part.situation_id):
        sharing.share(situation=situation, case_ids=[part.pk])
    links.separate(case=case, other=part)
    return Case.objects.get(pk=case.pk)


def _add_part(root: Case, name: str, size: int, form_key: UUID) -> Case:
    identity = listing.describe(root.situation, name, [], root.location, "")
    part = Case(**identify(CaseOrigin.SPLIT, form_key), kind=CaseKind.HOUSEHOLD, size=size, headcount=size, **identity)
    part.territory_id = root.territory_id
    part.situation_id = root.situation_id
    part.since = root.since
    part.site_id = root.site_id
    links.copy_order(root, part)
    part.save()
    for listed in root.listings.select_related("situation"):
        sharing.share(situation=listed.situation, case_ids=[part.pk])
        if listed.is_ordered:
            sharing.mark_ordered(situation=listed.situation, case_ids=[part.pk])
    return part


def _detach(root: Case, member: Case, rows: list[Case]) -> tuple[Case, Case]:
    """If the member's row stood for the whole case, another takes its place."""
    others = [row for row in rows if row != member]
    rest = min(others, key=links.rank_as_root) if member == root else root
    for row in rows:
        links.copy_order(root, row)
        row.merged_into_id = None if row in (member, rest) else rest.pk
        row.since = row.since or root.since
        row.save(update_fields=["merged_into", "since", *links.ORDER_FIELDS])
    return member, rest


def _keep_standing(before: Case, part: Case) -> Case:
    """The news was of the whole household, whichever of its rows received it."""
    [now] = status.refresh([part.pk])
    if before.is_to_notify and not now.is_to_notify:
        [now] = status.record_return([part.pk])
    is_of_the_absent = bool(before.counts) and before.status in ("to_warn", "warned")
    if is_of_the_absent or before.status_at is None or (now.status, now.status_at) == (before.status, before.status_at):
        return now
    source = StatusSource.STAFF if before.source in ("", StatusSource.SHELTER) else before.source
    known = {"status": before.status, "place": before.place, "at": before.status_at, "seen_at": now.status_at}
    return status.add_updates([StatusUpdate(case=now, source=source, **known)])[0]
