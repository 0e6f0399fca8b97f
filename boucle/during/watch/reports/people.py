"""Count the people affected, for the top of a situation report. A count is None if nothing was recorded."""

from dataclasses import dataclass

from django.db.models import Count, Q, Sum

from boucle.during.exchange.enums import SAFE_OUTCOMES
from boucle.during.exchange.models import Callee, Need
from boucle.during.watch.enums import MessageCategory
from boucle.during.watch.models import Household, Room
from boucle.during.watch.open_items.queries import list_open_items
from boucle.during.watch.shelters.queries import HAS_UNMET_NEEDS, select_shelters
from boucle.during.watch.signals import queue


@dataclass(frozen=True)
class PeopleCounts:
    sheltered: int | None
    reached: int | None
    not_reached: int | None
    unmet_needs: int | None  # requests, not people


def count_people(room: Room) -> PeopleCounts:
    stays = Household.objects.filter(shelter__in=select_shelters(room)).aggregate(
        total=Count("pk"),
        present=Sum("size", filter=Q(left_at=None), default=0),
        needy=Count("pk", filter=HAS_UNMET_NEEDS),
    )
    # A person who is in several campaigns counts once, by the latest one.
    outcomes = dict(
        Callee.objects.filter(campaign__situation=room.pk).order_by("campaign").values_list("contact", "outcome")
    )
    safe = sum(outcome in SAFE_OUTCOMES for outcome in outcomes.values())
    needs = sum(group.count for group in list_open_items(situation=room.situation, kind="need", limit=0))
    requests = room.signals.filter(reading=MessageCategory.REQUEST)
    unmet = needs + stays["needy"] + requests.filter(queue.OPEN).count()
    is_known = (
        unmet or stays["total"] or requests.exists() or Need.objects.filter(contribution__situation=room.pk).exists()
    )
    return PeopleCounts(
        sheltered=stays["present"] if stays["total"] else None,
        reached=safe if outcomes else None,
        not_reached=len(outcomes) - safe if outcomes else None,
        unmet_needs=unmet if is_known else None,
    )
