"""What waits in a room: emergencies, then unread messages, then the rest. Dismissed signals come last."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlencode

from django.db.models import Case, Count, Exists, OuterRef, Prefetch, Q, QuerySet, When
from django.utils.translation import gettext_lazy as _

from boucle.during.watch.enums import Origin, Reading, Rung, Topic, Urgency
from boucle.during.watch.models import Message, Observation, Room, Signal
from boucle.during.watch.signals import attention
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact

PAGE = 50
MAX_UNREAD_IN_ROW = 4
DISMISSED = Q(reading=Reading.NOISE, is_sorted=True) | Q(rung=Rung.DENIED)
OPEN = Q(ended_at=None, merged_into=None) & ~DISMISSED
UNREAD = Q(unread_since__isnull=False)
URGENT = Q(urgency=Urgency.HIGH)
RANK = Case(
    When(DISMISSED, then=5),
    When(URGENT & UNREAD, then=0),
    When(URGENT, then=1),
    When(UNREAD, then=2),
    When(reading=Reading.NOISE, then=4),
    default=3,
)
ORDER = (RANK, "-urgency", "-voices", "first_at", "id")
HELD = {"nobody": _("nobody"), "me": _("me"), "somebody": _("somebody")}


@dataclass(frozen=True)
class Filters:
    """Read from an address; a word that is on no list is as if it were not there."""

    reading: str = ""
    topic: str = ""
    urgency: str = ""
    rung: str = ""
    origin: str = ""
    held: str = ""
    words: str = ""
    is_over: bool = False  # those about which nothing is left to do

    @property
    def is_narrow(self) -> bool:
        """Something else than a reading is chosen."""
        return bool(self.write_address(reading=""))

    def write_address(self, **changes: Any) -> str:
        """The same with some changes, as the query of an address."""
        chosen = {**self.__dict__, "is_over": "1" if self.is_over else "", **changes}
        return urlencode({NAMES.get(name, name): value for name, value in chosen.items() if value})


NAMES = {"words": "q", "is_over": "over"}
KNOWN = {
    "reading": Reading.values,
    "topic": Topic.values,
    "urgency": list(map(str, Urgency.values)),
    "rung": Rung.values,
    "origin": Origin.values,
    "held": list(HELD),
}


@dataclass
class Queue:
    """`counts`: of each reading, whatever reading is chosen; `count`: of what is shown, on all pages."""

    rows: list[Signal] = field(default_factory=list)
    counts: dict[str, int] = field(default_factory=dict)
    count: int = 0
    unheld: int = 0
    page: int = 1
    pages: int = 1

    @property
    def first(self) -> int:
        """The place of the first row in the whole queue."""
        return (self.page - 1) * PAGE + 1


def read_filters(typed: Mapping[str, str]) -> Filters:
    chosen = {name: typed.get(name, "") for name, values in KNOWN.items() if typed.get(name) in values}
    return Filters(**chosen, words=typed.get("q", "").strip()[:100], is_over=typed.get("over") == "1")


def list_waiting(room: Room, user: User, filters: Filters, page: int = 1) -> Queue:
    found = choose_signals(room, user, filters)
    counts = dict(found.order_by().values_list("reading").annotate(Count("id")))
    shown = found.filter(reading=filters.reading) if filters.reading else found
    count = counts.get(filters.reading, 0) if filters.reading else sum(counts.values())
    pages = max(1, -(-count // PAGE))
    page = min(max(page, 1), pages)
    start = (page - 1) * PAGE
    rows = list(shown.order_by(*ORDER).prefetch_related(prefetch_unread(MAX_UNREAD_IN_ROW + 1))[start : start + PAGE])
    unheld = shown.filter(match_unheld()).count()
    return Queue(rows, counts, count, unheld, page, pages)


def prefetch_unread(limit: int) -> "Prefetch[Any]":
    """Sets `unread` on each signal: its most pressing unread messages."""
    unread = Message.objects.filter(is_unread=True).defer("photo").order_by(*attention.UNREAD_ORDER)
    return Prefetch("messages", unread[:limit], to_attr="unread")


def get_last_message_id(room: Room) -> int:
    """Read before the rest of a page and sent back by its forms: see `Signal.last_seen_message`."""
    return room.messages.order_by("-id").values_list("id", flat=True).first() or 0


def held() -> Q:
    """Somebody checks it, and their claim has not ended."""
    return Q(holder__isnull=False, held_until__gt=clock.now())


def match_unheld() -> Q:
    """It is neither confirmed nor denied, and nobody checks it."""
    return Q(rung__in=(Rung.REPORTED, Rung.CHECKING)) & ~held() & ~DISMISSED


def choose_signals(room: Room, user: User, filters: Filters) -> QuerySet[Signal]:
    """Of every reading."""
    found = room.signals.filter(merged_into=None, ended_at__isnull=not filters.is_over).select_related("holder")
    for name in ("topic", "urgency", "rung"):
        if getattr(filters, name):
            found = found.filter(**{name: getattr(filters, name)})
    if filters.origin:
        found = found.filter(pk__in=room.messages.filter(origin=filters.origin).values("signal"))
    if filters.held == "me":
        found = found.filter(held(), holder=user)
    elif filters.held:
        found = found.filter(held() if filters.held == "somebody" else match_unheld())
    if filters.words:
        said = room.messages.filter(text__icontains=filters.words).values("signal")
        found = found.filter(Q(title__icontains=filters.words) | Q(place__icontains=filters.words) | Q(pk__in=said))
    return found


@dataclass(frozen=True)
class SaidLine:
    """A message, and by whom its author can be reached."""

    message: Message
    has_photo: bool
    contacts: list[Contact]


def list_said(signal: Signal) -> list[SaidLine]:
    """Unread ones first, then those that copy none; the newest first."""
    observed = Observation.objects.filter(contribution=OuterRef("contribution"), photo__isnull=False)
    rows = (
        signal.messages.select_related("source", "contact", "contribution")
        .prefetch_related("contribution__contacts")
        .annotate(is_copy=Q(copies__isnull=False), own_photo=Q(photo__isnull=False), observed=Exists(observed))
        .defer("photo")
        .order_by("-is_unread", Case(When(is_unread=True, is_urgent=True, then=0), default=1), "is_copy", "-id")
    )[: attention.MAX_SHOWN]
    return [SaidLine(message, message.own_photo or message.observed, list_contacts(message)) for message in rows]


def list_contacts(message: Message) -> list[Contact]:
    brought = list(message.contribution.contacts.all()) if message.contribution else []
    return [*brought, *([message.contact] if message.contact else [])]
