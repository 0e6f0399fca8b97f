"""Follow the crises that share cases as they close, reopen and turn out to list the same people."""

from collections import defaultdict

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.during.cases import events, queries
from boucle.during.cases.actions import links, sharing, status
from boucle.during.cases.enums import CaseKind, Instruction
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.foundation.core.actions import bulk_insert, bulk_update
from boucle.foundation.situations.models import Situation

NOT_COPIED = ("id", "contact", "similar_to", "distinct_ids", "merged_into", "split_from", "taken_by", "taken_until")


def reconcile_crises() -> int:
    """Catch up with what a standby laptop, an earlier release or two rooms at once have done. Return its count."""
    running = list(Situation.objects.running().public())
    joined = sum(map(join_twins, running)) if len(running) > 1 else 0
    closed = Situation.objects.filter(pk__in=_select_continued().values("situation"), closed_at__isnull=False)
    return joined + sum(map(leave_crisis, closed)) if running else 0


def _select_continued() -> QuerySet[Listing]:
    others = Listing.objects.filter(case=OuterRef("case"), situation__closed_at=None)
    return Listing.objects.filter(Exists(others.exclude(situation=OuterRef("situation"))))


def join_twins(situation: Situation) -> int:
    """Link the rows that this crisis and an overlapping one each made from one record, and return their number."""
    elsewhere = Case.objects.filter(situation__in=queries.select_overlapping(situation), key=OuterRef("key"))
    same = elsewhere.filter(Q(territory=OuterRef("territory")) | ~Q(kind__in=(CaseKind.ADDRESS, CaseKind.SITE)))
    twins = situation.held_cases.annotate(twin_id=same.values("pk")[:1]).exclude(twin_id=None)
    pairs = list(twins.values_list("twin_id", "pk")[: status.CHUNK_SIZE])
    for kept_id, twin_id in pairs:
        with transaction.atomic():
            events.list_changing.send(Case, situation=situation)
            join(Case.objects.get(pk=kept_id), Case.objects.get(pk=twin_id))
    return len(pairs)


def join(kept: Case, twin: Case) -> None:
    """Make one case of two rows that have the same origin, and keep both histories."""
    size = 0 if twin.kind == CaseKind.PERSON else twin.size  # linked people are added up
    Case.objects.filter(pk=twin.pk).update(key=f"{twin.origin}:merged:{twin.pk}", size=size)
    roots = Case.objects.in_bulk([kept.root_id, twin.root_id])
    if len(roots) > 1:
        links.absorb(roots[kept.root_id], roots[twin.root_id])
    status.refresh([kept.pk])


@transaction.atomic
def leave_crisis(situation: Situation) -> int:
    """Pass a closed crisis's shared cases to the crises that still follow them, and return their number.

    It keeps a dated copy of each, so that its debrief does not change with what happens next.
    """
    leaving = _select_continued().filter(situation=situation)
    is_ordered = dict(leaving.values_list("case", "is_ordered"))
    copies: dict[int, Case] = {}
    for ids in status.iter_chunks(is_ordered):
        copies |= _copy_cases(situation, ids, is_ordered)
        Listing.objects.filter(situation=situation, case__in=ids).delete()
        _pass_on(situation, ids)
    linked = Case.objects.filter(queries.IS_NAMED, merged_into__isnull=False, listings__isnull=False)
    for pk, root_id in linked.values_list("pk", "merged_into") if copies else ():
        if pk in copies and root_id in copies:
            copies[pk].merged_into = copies[root_id]
    bulk_update([copy for copy in copies.values() if copy.merged_into_id], ["merged_into"])
    return len(copies)


def _copy_cases(situation: Situation, ids: list[int], is_ordered: dict[int, bool]) -> dict[int, Case]:
    names = [field.attname for field in Case._meta.concrete_fields if field.name not in NOT_COPIED]
    copies = {}
    for case in Case.objects.filter(pk__in=ids):
        copy = copies[case.pk] = Case(**{name: getattr(case, name) for name in names})
        copy.situation, copy.continued_as_id = situation, case.root_id
        copy.key = f"{case.origin}:kept:{case.pk}"
        if case.zone_id and not is_ordered[case.pk]:
            copy.evacuated = 0
    bulk_insert(list(copies.values()))
    updates = list(StatusUpdate.objects.filter(case__in=ids))
    for update in updates:
        update.pk, update.case_id, update.note = None, copies[update.case_id].pk, ""
    bulk_insert(updates)
    return copies


def _pass_on(situation: Situation, ids: list[int]) -> None:
    """The return that a closed crisis ordered is over for a crisis that never evacuated them."""
    remaining = Listing.objects.filter(case__in=ids, situation__closed_at=None)
    successors = defaultdict(list)
    for pk, situation_id in remaining.values_list("case", "situation"):
        successors[situation_id].append(pk)
    for situation_id, case_ids in sorted(successors.items()):
        sharing.hand_over(situation.held_cases.filter(pk__in=case_ids), situation_id)
    returned = Case.objects.filter(queries.IS_NAMED, pk__in=ids, instruction=Instruction.RETURN)
    home = list(returned.exclude(pk__in=remaining.filter(is_ordered=True).values("case")).values_list("pk", flat=True))
    Case.objects.filter(pk__in=home).update(zone=None, instruction="", street="", is_unlocated=False)
    status.refresh(home)
    status.announce(*successors)


@transaction.atomic
def rejoin_crisis(situation: Situation) -> None:
    """Give a reopened crisis the cases themselves, in place of its dated copies."""
    copies = situation.held_cases.exclude(continued_as=None).exclude(continued_as__key__contains=":purged:")
    rows = list(copies.values_list("continued_as__pk", "evacuated"))
    copies.delete()
    sharing.share(situation=situation, case_ids=[pk for pk, _evacuated in rows])
    sharing.mark_ordered(situation=situation, case_ids=[pk for pk, evacuated in rows if evacuated])
    reconcile_crises()


def merge_lists(*, duplicate: Situation, into: Situation) -> None:
    """Move a merged crisis's cases to the one that remains. Somebody on both lists counts once, with both histories."""
    held = {(each.key, each.territory_id): each for each in into.held_cases.all()}
    moved = list(duplicate.held_cases.all())
    twins = {case: twin for case in moved if (twin := held.get((case.key, case.territory_id)))}
    for case, twin in twins.items():
        join(Case.objects.get(pk=twin.pk), Case.objects.get(pk=case.pk))
    listings = Listing.objects.filter(situation=duplicate)
    sharing.share(situation=into, case_ids=listings.values_list("case", flat=True))
    sharing.mark_ordered(situation=into, case_ids=listings.filter(is_ordered=True).values_list("case", flat=True))
    listings.delete()
    duplicate.held_cases.update(situation=into)
    single = [each for each in moved if each not in twins and not (each.similar_to_id or each.merged_into_id)]
    links.propose_links(
        into, list(into.held_cases.filter(queries.IS_NAMED).in_bulk([each.pk for each in single]).values())
    )
    status.announce(into.pk)
