"""Pass the shared cases of a crisis that has closed to those that still follow them."""

from collections import defaultdict

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import CaseInstruction, CaseKind
from boucle.during.cases.models import Case, Listing, StatusUpdate
from boucle.foundation.core.actions import bulk_insert, bulk_update
from boucle.foundation.situations.models import Situation

NOT_COPIED = ("id", "contact", "similar_to", "distinct_ids", "merged_into", "split_from", "taken_by", "taken_until")


def select_continued() -> QuerySet[Listing]:
    others = Listing.objects.filter(case=OuterRef("case"), situation__closed_at=None)
    return Listing.objects.filter(Exists(others.exclude(situation=OuterRef("situation"))))


@transaction.atomic
def leave_crisis(situation: Situation) -> int:
    """Pass a closed crisis's shared cases to the crises that still follow them, and return their number.

    It keeps a dated copy of each, so that its debrief does not change with what happens next.
    """
    leaving = select_continued().filter(situation=situation)
    is_ordered = dict(leaving.values_list("case", "is_ordered"))
    copies: dict[int, Case] = {}
    for ids in status.iter_chunks(is_ordered):
        copies |= _copy_cases(situation, ids, is_ordered)
        Listing.objects.filter(situation=situation, case__in=ids).delete()
        _pass_on(situation, ids)
    _keep_links(situation, copies)
    return len(copies)


def _keep_links(situation: Situation, copies: dict[int, Case]) -> None:
    """Links and questions stay as they were at closing, between the rows that the closed crisis keeps."""
    has_link = Q(merged_into__isnull=False) | Q(similar_to__isnull=False)
    own = {case.pk: case for case in situation.held_cases.filter(has_link)}
    linked = Case.objects.filter(has_link, queries.IS_NAMED).filter(Q(situation=situation) | Q(listings__isnull=False))
    changed = {}
    for pk, root_id, similar_id in linked.values_list("pk", "merged_into", "similar_to") if copies else ():
        if row := copies.get(pk) or own.get(pk):
            row.merged_into_id = copies[root_id].pk if root_id in copies else root_id
            row.similar_to_id = copies[similar_id].pk if similar_id in copies else similar_id
            changed[pk] = row
    bulk_update(list(changed.values()), ["merged_into", "similar_to"])
    # The other crises can no longer answer a question about somebody whom only this one listed.
    asking = Case.objects.filter(similar_to__situation=situation, situation__closed_at=None)
    asking.exclude(similar_to__status__in=engine.EMERGENCIES).update(similar_to=None)


def _copy_cases(situation: Situation, ids: list[int], is_ordered: dict[int, bool]) -> dict[int, Case]:
    names = [field.attname for field in Case._meta.concrete_fields if field.name not in NOT_COPIED]
    copies = {}
    # A row that stayed behind because of a twin leaves again with the next crisis.
    copied = set(situation.held_cases.exclude(continued_as=None).values_list("key", flat=True))
    for case in Case.objects.filter(pk__in=ids):
        key = f"{case.origin}:kept:{case.pk}"
        if key in copied:
            continue
        copy = copies[case.pk] = Case(**{name: getattr(case, name) for name in names})
        copy.situation = situation
        copy.continued_as_id = case.root_id
        copy.key = key
        copy.subscriber_id = None
        if case.zone_id and not is_ordered[case.pk]:
            copy.evacuated = 0
    bulk_insert(list(copies.values()))
    _keep_sites(situation, copies)
    updates = list(StatusUpdate.objects.filter(case__in=list(copies)))
    for update in updates:
        update.pk = None
        update.case_id = copies[update.case_id].pk
        update.note = update.callback = ""
        update.is_unread = False
    bulk_insert(updates)
    return copies


def _keep_sites(situation: Situation, copies: dict[int, Case]) -> None:
    """The closed crisis still counts a site's residents within it."""
    for pk, copy in copies.items():
        if copy.kind == CaseKind.SITE:
            situation.held_cases.filter(site=pk, listings=None).update(site=copy)


def _pass_on(situation: Situation, ids: list[int]) -> None:
    """The return that a closed crisis ordered is over for a crisis that never evacuated them."""
    remaining = Listing.objects.filter(case__in=ids, situation__closed_at=None)
    successors = defaultdict(list)
    for pk, situation_id in remaining.values_list("case", "situation"):
        successors[situation_id].append(pk)
    for situation_id, case_ids in sorted(successors.items()):
        hand_over(situation.held_cases.filter(pk__in=case_ids), situation_id)
    returned = Case.objects.filter(queries.IS_NAMED, pk__in=ids, instruction=CaseInstruction.RETURN)
    home = list(returned.exclude(pk__in=remaining.filter(is_ordered=True).values("case")).values_list("pk", flat=True))
    Case.objects.filter(pk__in=home).update(zone=None, instruction="", street="", is_unlocated=False)
    status.refresh(home)
    status.announce(*successors)


def hand_over(cases: QuerySet[Case], situation_id: int) -> None:
    """A row that the new holder also has stays where it is, until `join_twins` links the two."""
    twins = Case.objects.filter(situation=situation_id, key=OuterRef("key"), territory=OuterRef("territory"))
    cases.filter(~Exists(twins)).update(situation=situation_id)
