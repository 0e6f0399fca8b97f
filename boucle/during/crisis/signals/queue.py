"""Query the triage queue of signals (groups of messages about one event).

Signals follow the severities of `open_items.ranking`: emergencies, overdue signals, then the rest.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode

from django.db.models import Case, Count, Exists, Min, OuterRef, Prefetch, Q, QuerySet, When
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import MessageCategory, Origin, Topic, Urgency, VerificationLevel
from boucle.during.crisis.models import Message, Observation, Reply, Room, Signal
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting

MAX_SHOWN = 50  # messages on the page of a signal
UNREAD_ORDER = ("-is_urgent", "-id")

PAGE_SIZE = 25
MAX_BESIDE = 10  # signals listed beside the open one
MAX_UNREAD_IN_ROW = 4
USUAL_GROUPING_DELAY = timedelta(seconds=10)
DISMISSED = Q(reading=MessageCategory.NOISE, is_sorted=True) | Q(verification_level=VerificationLevel.DENIED)
OPEN = Q(ended_at=None, merged_into=None) & ~DISMISSED
UNREAD = Q(unread_since__isnull=False)
UNGROUPED = Q(ungrouped_since__isnull=False)
URGENT = Q(urgency=Urgency.HIGH)
IS_TASK_NOTE = Q(external_id__startswith="task:")  # of a message
CLAIM_LABELS = {"nobody": _("nobody"), "me": _("me"), "somebody": _("somebody")}


@dataclass(frozen=True)
class Filters:
    reading: str = ""  # a MessageCategory
    topic: str = ""
    urgency: str = ""
    rung: str = ""  # a VerificationLevel, under its name in released URLs
    origin: str = ""
    held: str = ""  # who is verifying the signal: a key of CLAIM_LABELS
    words: str = ""
    is_over: bool = False  # show ended signals

    @property
    def has_extra_filters(self) -> bool:
        return bool(self.to_query_string(reading=""))

    def to_query_string(self, **changes: Any) -> str:
        chosen = {**self.__dict__, "is_over": "1" if self.is_over else "", **changes}
        return urlencode({PARAMETER_NAMES.get(name, name): value for name, value in chosen.items() if value})


PARAMETER_NAMES = {"words": "q", "is_over": "over"}
ALLOWED_VALUES = {
    "reading": MessageCategory.values,
    "topic": Topic.values,
    "urgency": list(map(str, Urgency.values)),
    "rung": VerificationLevel.values,
    "origin": Origin.values,
    "held": list(CLAIM_LABELS),
}


@dataclass
class QueuePage:
    """One page of the triage queue.

    `counts` is the number of signals in each category, ignoring the category filter. `count` is the number of signals
    on all pages.
    """

    rows: list[Signal] = field(default_factory=list)
    counts: dict[str, int] = field(default_factory=dict)
    count: int = 0
    unheld: int = 0  # unverified signals that nobody has claimed
    page: int = 1
    pages: int = 1

    @property
    def first(self) -> int:
        return (self.page - 1) * PAGE_SIZE + 1


def build_order() -> tuple[Any, ...]:
    """Return the arguments of `order_by` that put the gravest signal first, and dismissed ones last."""
    has_task = Exists(Task.objects.open().filter(signals=OuterRef("pk"), is_refused=False))
    is_late = Q(attention_at__lte=clock.now()) & (UNREAD | (Q(reading=MessageCategory.REQUEST) & ~has_task))
    rank = Case(
        When(DISMISSED, then=7),
        When(URGENT & UNREAD & Q(is_guessed=False), then=-2),
        When(URGENT & UNREAD, then=-1),
        When(URGENT & Q(is_guessed=False), then=0),
        When(URGENT, then=1),
        When(UNREAD & Q(is_borderline=True), then=2),
        When(is_late, then=3),
        When(UNREAD, then=4),
        When(reading=MessageCategory.NOISE, then=6),
        default=5,
    )
    return rank, "-urgency", "-source_count", "first_at", "id"


def list_first_signals(room: Room) -> list[Signal]:
    return list(room.signals.filter(OPEN).order_by(*build_order())[:MAX_BESIDE])


def parse_filters(query: Mapping[str, str]) -> Filters:
    chosen = {name: query.get(name, "") for name, values in ALLOWED_VALUES.items() if query.get(name) in values}
    return Filters(**chosen, words=query.get("q", "").strip()[:100], is_over=query.get("over") == "1")


def load_queue_page(room: Room, user: User, filters: Filters, page: int = 1) -> QueuePage:
    found = _filter_signals(room, user, filters)
    totals = (
        found.order_by().values_list("reading").annotate(Count("id"), unclaimed=Count("id", filter=match_unclaimed()))
    )
    counts = {category: count for category, count, _unclaimed in totals}
    shown = found.filter(reading=filters.reading) if filters.reading else found
    count = counts.get(filters.reading, 0) if filters.reading else sum(counts.values())
    pages = max(1, -(-count // PAGE_SIZE))
    page = min(max(page, 1), pages)
    start = (page - 1) * PAGE_SIZE
    rows = list(
        shown.order_by(*build_order()).prefetch_related(prefetch_unread(MAX_UNREAD_IN_ROW + 1))[
            start : start + PAGE_SIZE
        ]
    )
    unclaimed = sum(number for category, _count, number in totals if filters.reading in ("", category))
    return QueuePage(rows, counts, count, unclaimed, page, pages)


def measure_backlog(room: Room) -> dict[str, Any] | None:
    """Return the `count` of ungrouped reports and `since` when they have waited, or None if the worker keeps up."""
    found = room.signals.filter(UNGROUPED, OPEN).aggregate(count=Count("id"), since=Min("ungrouped_since"))
    return found if found["count"] and found["since"] <= clock.now() - USUAL_GROUPING_DELAY else None


def prefetch_unread(limit: int) -> "Prefetch[Any]":
    """Return a Prefetch that sets `unread` on each signal to its most urgent unread messages."""
    unread = Message.objects.filter(is_unread=True).defer("photo").order_by(*UNREAD_ORDER)
    return Prefetch("messages", unread[:limit], to_attr="unread")


def get_last_message_id(room: Room) -> int:
    """Return the id of the room's latest message.

    Views call this before their other queries, so that a message that arrives meanwhile is not counted as seen.
    """
    return room.messages.order_by("-id").values_list("id", flat=True).first() or 0


def _match_claimed() -> Q:
    return Q(holder__isnull=False, held_until__gt=clock.now())


def match_unclaimed() -> Q:
    return (
        Q(verification_level__in=(VerificationLevel.REPORTED, VerificationLevel.CHECKING))
        & ~_match_claimed()
        & ~DISMISSED
    )


def _filter_signals(room: Room, user: User, filters: Filters) -> QuerySet[Signal]:
    found = room.signals.filter(merged_into=None, ended_at__isnull=not filters.is_over).select_related("holder")
    chosen = {"topic": filters.topic, "urgency": filters.urgency, "verification_level": filters.rung}
    found = found.filter(**{name: value for name, value in chosen.items() if value})
    if filters.origin:
        found = found.filter(pk__in=room.messages.filter(origin=filters.origin).values("signal"))
    if filters.held == "me":
        found = found.filter(_match_claimed(), holder=user)
    elif filters.held:
        found = found.filter(_match_claimed() if filters.held == "somebody" else match_unclaimed())
    if filters.words:
        matching = Exists(Message.objects.filter(signal=OuterRef("pk"), text__icontains=filters.words))
        found = found.filter(Q(title__icontains=filters.words) | Q(place__icontains=filters.words) | matching)
    return found


@dataclass(frozen=True)
class MessageRow:
    message: Message
    has_photo: bool
    contacts: list[Contact]


def list_message_rows(signal: Signal, page: int = 1) -> list[MessageRow]:
    observed = Observation.objects.filter(contribution=OuterRef("contribution"), photo__isnull=False)
    rows = (
        signal.messages.select_related("source", "contact", "contribution")
        .prefetch_related("contribution__contacts", Prefetch("replies", Reply.objects.select_related("sms", "by")))
        .annotate(is_copy=Q(copies__isnull=False), own_photo=Q(photo__isnull=False), observed=Exists(observed))
        .defer("photo")
        .order_by("-is_unread", Case(When(is_unread=True, is_urgent=True, then=0), default=1), "is_copy", "-id")
    )[(page - 1) * MAX_SHOWN : page * MAX_SHOWN]
    return [MessageRow(message, message.own_photo or message.observed, _list_contacts(message)) for message in rows]


def find_mobile(message: Message) -> str:
    """Return the mobile number of a message's sender in E.164, or "" if they gave none."""
    country = message.room.situation.territory.country
    return phones.find_mobile(", ".join(contact.phone for contact in _list_contacts(message) if contact.phone), country)


def _list_contacts(message: Message) -> list[Contact]:
    submitted = list(message.contribution.contacts.all()) if message.contribution else []
    return [*submitted, *([message.contact] if message.contact else [])]


def count_waiting_elsewhere(room: Room) -> int:
    """Count the urgent or unread signals in the territory's other real crises."""
    if is_exercise(room):
        return 0
    path = "room__situation__territory"
    others = Signal.objects.filter(
        OPEN, URGENT | UNREAD, match_granting([room.situation.territory_id], GroupAccess.NAMES, path)
    )
    return others.filter(room__situation__nature__in=PUBLIC_NATURES).exclude(room=room).count()
