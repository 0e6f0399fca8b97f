"""Read who is checking a signal, and where its messages come from."""

from collections.abc import Iterator
from uuid import UUID, uuid5

from django.db.models import QuerySet

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import MessageCategory, Urgency, VerificationLevel
from boucle.during.crisis.models import Message, Signal, Stay
from boucle.during.crisis.signals.engine import independence
from boucle.foundation.core import clock
from boucle.foundation.tasks.models import Task

MESSAGE_PREFIX = "shelter:"

DECIDED_LEVELS = (VerificationLevel.CONFIRMED, VerificationLevel.DENIED)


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
