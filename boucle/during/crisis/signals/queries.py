"""Read who is checking a signal, how far it is verified, and where its messages come from."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from uuid import UUID, uuid5

from django.db.models import QuerySet

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import MessageCategory, Urgency, VerificationLevel
from boucle.during.crisis.models import Check, Message, Notice, Signal, Stay
from boucle.during.crisis.signals.engine import independence
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.tasks.models import Task

MESSAGE_PREFIX = "shelter:"

DECIDED_LEVELS = (VerificationLevel.CONFIRMED, VerificationLevel.DENIED)

MIN_INDEPENDENT_SOURCES = 2

MAX_MESSAGE_OPTIONS = 40


def is_claimed(signal: Signal) -> bool:
    return signal.holder_id is not None and signal.held_until is not None and signal.held_until > clock.now()


def is_rescue(signal: Signal) -> bool:
    """Return whether somebody is to be helped, rather than a claim checked. A member may say that it is a rumour."""
    is_rumour = signal.is_sorted and signal.reading == MessageCategory.RUMOUR
    # "The dam has burst" is flagged, and is the very thing to confirm or deny.
    is_claim = signal.is_guessed and signal.reading in (MessageCategory.RUMOUR, MessageCategory.DAMAGE)
    if is_rumour or is_claim or signal.verification_level != VerificationLevel.REPORTED:
        return False
    is_urgent = signal.urgency == Urgency.HIGH
    is_request = signal.reading == MessageCategory.REQUEST
    if is_urgent and is_request:
        return True
    return (is_urgent or is_request) and select_rows(signal).exists()


def select_rows(signal: Signal) -> QuerySet[Case]:
    """Select the rows of the list of people to which a signal's messages refer."""
    return Case.objects.filter(pk__in=signal.messages.values("case"))


def select_cases(signal: Signal) -> QuerySet[Case]:
    return cases_queries.select_roots(select_rows(signal))


def select_task_cases(task: Task) -> QuerySet[Case]:
    return cases_queries.select_roots(Case.objects.filter(messages__signal__tasks=task))


def iter_message_refs(messages: QuerySet[Message]) -> Iterator[tuple[int, independence.MessageRef]]:
    rows = messages.order_by("id").values_list("signal_id", "id", "author", "copies_id", "source_id")
    for signal, id_, author, copies, source in rows.iterator():
        yield signal, independence.MessageRef(id_, author or (f"source {source}" if source else ""), copies)


def build_note_message_id(household: Stay) -> str:
    """Return the `external_id` of the message sent for the household's current note, if it was alarming."""
    return build_message_id(uuid5(household.form_key, household.needs))


def list_signal_households(signal: Signal) -> list[Stay]:
    """Return the households whose alarming check-in note is a message of this signal (a reported event)."""
    ids = set(signal.messages.filter(external_id__startswith=MESSAGE_PREFIX).values_list("external_id", flat=True))
    needy = Stay.objects.filter(shelter__room=signal.room_id).exclude(needs="")
    return [each for each in needy if build_note_message_id(each) in ids] if ids else []


def build_message_id(key: UUID) -> str:
    """Return the `external_id` of the message that alerts the room to an alarming check-in note."""
    return f"{MESSAGE_PREFIX}{key}"


@dataclass(frozen=True)
class VerificationState:
    is_held: bool
    is_mine: bool
    is_decided: bool
    has_enough_sources: bool  # True if it can be confirmed without a first-hand source
    checks: list[Check]  # latest first
    public: Notice | None  # the published notice

    @property
    def last(self) -> Check | None:
        return self.checks[0] if self.checks else None


def get_verification_state(signal: Signal, user: User) -> VerificationState:
    held = is_claimed(signal)
    return VerificationState(
        is_held=held,
        is_mine=held and signal.holder_id == user.pk,
        is_decided=signal.verification_level in DECIDED_LEVELS,
        has_enough_sources=signal.source_count >= MIN_INDEPENDENT_SOURCES,
        checks=list(signal.checks.select_related("by").order_by("-id")),
        public=find_public_notice(signal),
    )


def find_public_notice(signal: Signal) -> Notice | None:
    return signal.notices.published().select_related("contribution").first()


@dataclass(frozen=True)
class MessageOption:
    """A message that can be selected as evidence.

    If one source sent three messages, the first has `repeats` = 2, and the other two have `is_repeat` set.
    """

    message: Message
    repeats: int
    is_repeat: bool


def list_message_options(signal: Signal) -> list[MessageOption]:
    sources = map_messages_to_sources(signal)
    repeats = Counter(sources.values())
    chosen = sorted(sources, key=lambda id_: (sources[id_] != id_, id_))[:MAX_MESSAGE_OPTIONS]
    found = Message.objects.filter(signal=signal).select_related("source").defer("photo").in_bulk(chosen)
    return [
        MessageOption(found[id_], repeats[id_] - 1 if sources[id_] == id_ else 0, sources[id_] != id_)
        for id_ in chosen
        if id_ in found
    ]


def map_messages_to_sources(signal: Signal) -> dict[int, int]:
    """Map each message's id to the id of its independent source. All the articles of one feed count as one source."""
    return independence.group_by_source(ref for _signal, ref in iter_message_refs(signal.messages.all()))
