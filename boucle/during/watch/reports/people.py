"""Count the people affected, for the top of a situation report. A count is None if nothing was recorded."""

from dataclasses import dataclass
from uuid import uuid5

from django.db.models import Count, Exists, OuterRef, Q, QuerySet, Sum

from boucle.during.exchange.models import Callee, Need
from boucle.during.watch.enums import MessageCategory
from boucle.during.watch.models import Household, Room
from boucle.during.watch.open_items.queries import list_open_items
from boucle.during.watch.shelters import vulnerable
from boucle.during.watch.shelters.queries import HAS_UNMET_NEEDS, build_message_id, select_shelters
from boucle.during.watch.signals import queue

IS_RUMOUR = Q(reading=MessageCategory.RUMOUR)
IS_REQUEST = (queue.URGENT & ~IS_RUMOUR) | Q(reading=MessageCategory.REQUEST, is_sorted=True)
MAY_BE_REQUEST = Q(reading=MessageCategory.REQUEST) | (queue.URGENT & IS_RUMOUR & Q(is_sorted=False))


@dataclass(frozen=True)
class PeopleCounts:
    sheltered: int | None
    reached: int | None
    not_reached: int | None
    maybe_sheltered: int  # among those not reached
    unmet_needs: int | None  # requests, not people
    unsorted_requests: int  # guessed by the classifier, so left out of `unmet_needs`


def count_people(room: Room) -> PeopleCounts:
    stays = Household.objects.filter(shelter__in=select_shelters(room))
    totals = stays.aggregate(total=Count("pk"), present=Sum("size", filter=Q(left_at=None), default=0))
    latest = list(select_latest_callees(room).select_related("contact"))
    waiting = [each for each in latest if not each.is_safe]
    unmet, unsorted = _count_requests(room, stays)
    is_known = (
        unmet
        or totals["total"]
        or room.signals.filter(IS_REQUEST).exists()
        or Need.objects.filter(contribution__situation=room.pk).exists()
    )
    return PeopleCounts(
        sheltered=totals["present"] if totals["total"] else None,
        reached=len(latest) - len(waiting) if latest else None,
        not_reached=len(waiting) if latest else None,
        maybe_sheltered=len(vulnerable.find_current_stays(waiting, room.situation.territory)) if waiting else 0,
        unmet_needs=unmet if is_known else None,
        unsorted_requests=unsorted,
    )


def select_latest_callees(room: Room) -> QuerySet[Callee]:
    """Select each person of the crisis's welfare calls once, in their latest campaign."""
    callees = Callee.objects.filter(campaign__situation=room.pk)
    return callees.exclude(Exists(callees.filter(contact=OuterRef("contact"), campaign__gt=OuterRef("campaign"))))


def _count_requests(room: Room, stays: QuerySet[Household]) -> tuple[int, int]:
    """Return the number of unmet needs, and of signals that may be requests but that nobody has sorted."""
    needs = sum(group.count for group in list_open_items(situation=room.situation, kind="need", limit=0))
    notes = list(stays.filter(HAS_UNMET_NEEDS).values_list("form_key", "needs"))
    # An alarming note is also a signal, which must not count a second time.
    repeated = room.messages.filter(external_id__in=[build_message_id(uuid5(key, note)) for key, note in notes])
    signals = room.signals.filter(queue.OPEN).exclude(pk__in=repeated.values("signal"))
    unsorted = signals.filter(MAY_BE_REQUEST).exclude(IS_REQUEST)
    return needs + len(notes) + signals.filter(IS_REQUEST).count(), unsorted.count()
