"""Let several crises list one case, and choose the one whose room is in charge."""

from collections.abc import Iterable

from django.db.models import Q

from boucle.during.cases.actions import closing, status
from boucle.during.cases.models import Case, Listing
from boucle.foundation.situations.models import Situation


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


def mark_ordered(*, situation: Situation, case_ids: Iterable[int]) -> None:
    """Record that this crisis tells these cases to leave, whatever the others that list them say."""
    for ids in status.iter_chunks(case_ids):
        Listing.objects.filter(situation=situation, case__in=ids).update(is_ordered=True)
