"""Let several crises list one case, and choose the one whose room is in charge."""

from collections.abc import Iterable, Sequence
from typing import Any

from django.db import transaction
from django.db.models import Q

from boucle.during.cases import queries
from boucle.during.cases.actions import closing, status
from boucle.during.cases.enums import MUST_BE_FOUND
from boucle.during.cases.models import Case, Listing
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import list_refusing, match_containing


def share(*, situation: Situation, case_ids: Iterable[int]) -> None:
    """Put these cases, and the rows linked to them, on one more list. Their own commune's room takes charge.

    A closed crisis's list no longer changes, and those that it held leave it.
    """
    if situation.is_closed:
        return
    for ids in status.iter_chunks(case_ids):
        rows = Case.objects.filter(Q(pk__in=ids) | Q(merged_into__in=ids)).exclude(situation=situation)
        listings = []
        for pk, holder_id, instruction in rows.values_list("pk", "situation", "instruction"):
            listings.append(Listing(case_id=pk, situation_id=holder_id, is_ordered=bool(instruction)))
            listings.append(Listing(case_id=pk, situation=situation))
        Listing.objects.bulk_create(listings, ignore_conflicts=True)
        own = Case.objects.filter(pk__in=ids, territory=situation.territory_id)
        own = own.exclude(situation__territory=situation.territory_id)
        closed = Situation.objects.filter(pk__in={each.situation_id for each in listings}, closed_at__isnull=False)
        for former in closed if listings else ():
            closing.leave_crisis(former)
        closing.hand_over(rows.filter(Q(pk__in=own) | Q(merged_into__in=own)), situation.pk)
        status.announce(situation.pk)


def keep_at_home(*, case: Case, former_ids: Iterable[int]) -> None:
    """A commune still counts the resident whom its group takes on."""
    if case.territory_id == case.situation.territory_id:
        return
    for home in Situation.objects.running().filter(pk__in=former_ids, territory=case.territory_id):
        listings = [
            Listing(case=case, situation=each, is_ordered=case.is_evacuating) for each in (home, case.situation)
        ]
        Listing.objects.bulk_create(listings, ignore_conflicts=True)


def share_if_granted(*, situation: Situation, case: Case) -> bool:
    """Share a case on a guess, unless the commune that holds it keeps its names from this group. Return whether."""
    refusing = list_refusing(situation.territory, GroupAccess.ACT)
    is_granted = case.situation.territory not in refusing
    if is_granted:
        share(situation=situation, case_ids=[case.root_id])
    return is_granted


def withdraw_guess(*, row: Case, known: Case) -> None:
    """A resident's news without an address went to crises by guess. It follows the case that an order holds."""
    is_guess = row.origin == "self" and not (row.address or row.instruction) and row.lat is None
    if not (is_guess and known.instruction) or known.situation.is_closed or row.merged.exists():
        return
    rivals = queries.select_crises(row).filter(territory=known.situation.territory_id, closed_at=None)
    guessed = list(rivals.exclude(pk__in=queries.select_crises(known)).values_list("pk", flat=True))
    withdraw(row=row, guessed=guessed, heir_id=known.situation_id)


def withdraw(*, row: Case, guessed: Sequence[int], heir_id: int) -> None:
    """Take a row off the lists of these crises. If one of them is in charge of it, the heir takes over."""
    if row.situation_id in guessed:
        closing.hand_over(Case.objects.filter(pk=row.pk), heir_id)
        row.refresh_from_db(fields=["situation"])
    row.listings.filter(situation__in=guessed).exclude(situation=row.situation_id).delete()
    status.announce(*guessed)


@transaction.atomic
def take_back(*, commune: Territory, **kwargs: Any) -> None:
    """A commune that no longer lets its group act takes its own cases off the group's running lists.

    Those that the group holds stay there, because nobody else may be following them.
    """
    if commune.group_access == GroupAccess.ACT:
        return
    groups = Situation.objects.running().filter(match_containing(commune.pk)).exclude(territory=commune)
    # A row that is linked to one of the group's is the only place where the group reads news of that person.
    linked = Case.objects.filter(situation__in=groups, merged_into__isnull=False).values("merged_into")
    own = Case.objects.filter(situation__territory=commune).exclude(pk__in=linked).exclude(merged_into__in=linked)
    ordered = own.filter(zone__room__situation__in=groups, instruction__in=MUST_BE_FOUND)
    Listing.objects.filter(situation__in=groups, case__in=own).exclude(case__in=ordered).delete()
    status.announce(*groups.values_list("pk", flat=True))


def mark_ordered(*, situation: Situation, case_ids: Iterable[int]) -> None:
    """Record that this crisis tells these cases to leave, whatever the others that list them say."""
    for ids in status.iter_chunks(case_ids):
        Listing.objects.filter(situation=situation, case__in=ids).update(is_ordered=True)
