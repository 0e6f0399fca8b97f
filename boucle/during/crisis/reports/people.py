"""Count the people affected, for the top of a situation report. A count is None if nothing was recorded."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial

from django.db.models import Exists, OuterRef, Q

from boucle.during.cases import queries as cases_queries
from boucle.during.cases import tally as cases_tally
from boucle.during.crisis.enums import MessageCategory
from boucle.during.crisis.group.queries import Event
from boucle.during.crisis.models import Message, Room, Shelter, Stay
from boucle.during.crisis.open_items.queries import count_open, select_in_event, select_open
from boucle.during.crisis.open_items.scope import ScopedCount
from boucle.during.crisis.shelters import vulnerable
from boucle.during.crisis.shelters.queries import count_received, select_shelters
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.queries import build_note_message_id
from boucle.during.mutual_aid.models import Need, RegisteredPerson

IS_RUMOUR = Q(reading=MessageCategory.RUMOUR)
IS_REQUEST = (queue.URGENT & ~IS_RUMOUR) | Q(reading=MessageCategory.REQUEST, is_sorted=True)
MAY_BE_REQUEST = Q(reading=MessageCategory.REQUEST) | (queue.URGENT & IS_RUMOUR & Q(is_sorted=False))


@dataclass(frozen=True)
class PeopleCounts:
    """Counts of people and requests. Each `other_` field is the same count for other crises."""

    sheltered: int | None
    other_sheltered: int
    reached: int | None
    not_reached: int | None
    other_not_reached: int
    maybe_sheltered: int  # people who were not reached but may be in a shelter
    unmet_needs: int | None  # requests, not people
    other_unmet_needs: int
    unsorted_requests: int  # requests that only the classifier has identified; not in `unmet_needs`
    other_unsorted_requests: int


def count_people(room: Room) -> PeopleCounts:
    situation = room.situation
    has_stays = Stay.objects.filter(shelter__room=room).exists()
    sheltered = count_sheltered(room, select_shelters(room))
    safe, total, _oldest_at = cases_tally.count_registered(room.situation)
    registered = cases_queries.select_registered(room.situation).exclude(contact=None)
    not_safe = registered.filter(cases_queries.IS_OPEN).values("contact")
    waiting = list(RegisteredPerson.objects.filter(contact__in=not_safe).select_related("contact"))
    called_here = Q(contact__in=registered.values("contact"))
    unmet, unsorted = _count_requests(partial(count_open, situation), select_open(situation, "shelter_need"))
    is_known = (
        unmet.own
        or unmet.other
        or has_stays
        or room.signals.filter(IS_REQUEST).exists()
        or Need.objects.filter(contribution__situation=room.pk).exists()
    )
    return PeopleCounts(
        sheltered=sheltered.own if has_stays or room.shelters.exists() else None,
        other_sheltered=sheltered.other,
        reached=safe if total else None,
        not_reached=total - safe if total else None,
        other_not_reached=count_open(room.situation, "welfare_call", ~called_here).other,
        maybe_sheltered=len(vulnerable.find_current_stays(waiting, room.situation.territory)) if waiting else 0,
        unmet_needs=unmet.own if is_known else None,
        other_unmet_needs=unmet.other,
        unsorted_requests=unsorted.own,
        other_unsorted_requests=unsorted.other,
    )


def count_sheltered(room: Room, shelters: Iterable[Shelter]) -> ScopedCount:
    counts = (
        ScopedCount(own=each.occupancy) if each.room_id == room.pk else ScopedCount(other=each.occupancy)
        for each in shelters
    )
    return sum(counts, ScopedCount())


def count_evacuated(room: Room, tally: cases_tally.Tally) -> int | None:
    """Return how many people are known to have left home. The true number may be higher."""
    received = count_received(room)
    return max(tally.evacuated, received or 0) or received


def count_event_requests(event: Event) -> int:
    """Count the unmet requests for help of a group's crisis and of its communes'."""

    select = partial(select_in_event, event.total.place.pk, event.crises)

    def count(kind: str, *conditions: Q) -> ScopedCount:
        return ScopedCount(select(kind).filter(*conditions).count())

    return _count_requests(count, select("shelter_need"))[0].own


def _count_requests(count: Callable[..., ScopedCount], needy: Iterable[Stay]) -> tuple[ScopedCount, ScopedCount]:
    """Return (unmet requests for help, open signals that may turn out to be requests for help)."""
    # An alarming note in a shelter's register also creates a signal. Do not count both.
    notes = list(map(build_note_message_id, needy))
    is_new = ~Q(pk__in=Message.objects.filter(external_id__in=notes).values("signal"))
    unmet = count("need") + count("shelter_need")
    # A team's note may only be about equipment, so it counts as a request only after a person has classified it.
    from_others = Message.objects.filter(signal=OuterRef("pk")).exclude(external_id__startswith="task:")
    is_request = IS_REQUEST & (Q(is_sorted=True) | Q(Exists(from_others)))
    return (
        unmet + count("signal", is_new, is_request),
        count("signal", is_new, MAY_BE_REQUEST | IS_REQUEST, ~is_request),
    )
