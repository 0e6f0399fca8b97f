"""List the people of a one-word SMS or of an alarming message. Its other words never say who they are.

Each gets a row of its own, which holds no words. The row is linked to a listed case when that is sure, and otherwise
carries the question.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import links, sharing, status
from boucle.during.cases.actions import mentions as cases_mentions
from boucle.during.cases.engine.sms_answers import read_sms_answer
from boucle.during.cases.enums import MESSAGE, REQUEST, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis import actions
from boucle.during.crisis.enums import Origin, Urgency
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.orders.actions import residents
from boucle.during.crisis.people.actions import comparisons, help_requests, new_cases
from boucle.during.crisis.people.actions.new_cases import UNNAMED, CaseDraft
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.actions import attention, membership
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import enums as lifecycle_enums
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.engine import points

BATCH_SIZE = 20  # of each kind, which bounds the CPU taken from the web processes
TRANSACTION_SIZE = 5  # messages, which bounds how long forms wait for the lock


def list_sms(*, message: Message, number: str, **kwargs: Any) -> None:
    """A one-word answer is about the only case that has its number. Of any other alarm, staff are asked."""
    if message.case_id is not None:
        return
    answer = read_sms_answer(message.text)
    is_alarm = message.is_urgent or answer in engine.EMERGENCIES
    users = queries.list_with_phone(message.room.situation, [number]) if answer or is_alarm else []
    if is_alarm and not users and (sender := residents.find_on_file(message.room.situation, number)):
        users = new_cases.add_rows(situation=message.room.situation, rows=[sender])
    if is_alarm or users:
        _list_sender(message, number, users, is_alarm=is_alarm)
    if answer and not is_alarm:
        _silence(message)
    if message.signal.place:  # the address often comes in a second SMS
        for row in signals_queries.select_rows(message.signal).filter(address="", merged_into=None):
            new_cases.change_address(row=row, address=_locate(message))


def _list_sender(message: Message, number: str, users: list[Case], *, is_alarm: bool) -> None:
    known = signals_queries.select_cases(message.signal).filter(phones__contains=number).first() if is_alarm else None
    if _read_answer(message) and len(users) == 1:
        known = users[0]
    # Its sender is already counted, unless it is as somebody in danger.
    draft = replace(UNNAMED, phone=number, size=None if is_alarm else 0)
    [row] = new_cases.add_rows(situation=message.room.situation, rows=[_build_row(message, draft)])
    _attach(message, row, known)
    if users and not known:
        Case.objects.filter(pk=row.pk).update(similar_to=users[0])


def _silence(message: Message) -> None:
    """Good news in one word needs no reading, unless it is about an emergency. It stays open until it has its case."""
    signal = message.signal
    if signal.urgency == Urgency.HIGH or not signal.is_open:
        return
    attention.mark_understood(message)
    if not signal.messages.filter(case__merged_into=None).exists() and all(map(_read_answer, signal.messages.all())):
        Signal.objects.filter(pk=signal.pk).update(ended_at=clock.now())


def apply_sms_answer(*, case: Case, **kwargs: Any) -> None:
    """Give a case the one-word answers of its SMS that waited to know whom they were about."""
    waiting = Case.objects.filter(merged_into=case, key__startswith=f"{MESSAGE}:sms:", size=0, updates=None)
    for message in Message.objects.filter(case__in=waiting).select_related("case").order_by("pk"):
        assert message.case is not None
        if answer := _read_good_news(message, case):
            _record(message.case, StatusSource.SMS, answer, message.said_at)
        _silence(message)


def catch_up() -> int:
    """List what residents' forms and a standby laptop have left waiting, emergencies first, and return how much."""
    compared = comparisons.compare_next_batch()
    alarms = _select_alarms()
    waiting = list(alarms.values_list("room", "pk")[:BATCH_SIZE])
    for room in Room.objects.filter(pk__in={room_id for room_id, _pk in waiting}):
        ids = [pk for room_id, pk in waiting if room_id == room.pk]
        for start in range(0, len(ids), TRANSACTION_SIZE):
            _list_alarms(room, alarms.filter(room=room, pk__in=ids[start : start + TRANSACTION_SIZE]))
    return compared + len(waiting) + help_requests.catch_up() + _link_subscribers()


def _select_alarms() -> QuerySet[Message]:
    signals = Signal.objects.filter(queue.OPEN, queue.URGENT, room__situation__closed_at=None)
    has_phone = Exists(Contact.objects.filter(contribution=OuterRef("contribution")).exclude(phone=""))
    return (
        Message.objects.filter(signal__in=signals, origin__in=(Origin.RESIDENT, Origin.PHONE, Origin.SMS))
        .filter(Q(is_urgent=True) | Q(signal__messages_count=1), queries.match_without_alarm())
        .filter(~Q(place="") | ~Q(signal__place="") | Q(contact__isnull=False) | Q(has_phone))
        .exclude(text=MASK)
        .order_by("pk")
    )


@transaction.atomic
def _list_alarms(room: Room, alarms: QuerySet[Message]) -> None:
    room = actions.lock_room(room)
    witnessed: dict[Message, Case] = {}
    for message in list(alarms.select_related("signal", "contribution__territory").defer("photo")):
        message.room = room
        message.is_urgent = True  # its signal is, and may have been made so by a member
        if message.case is not None:
            _record(message.case, _get_source(message), CaseStatus.HELP, clock.now())
        else:
            witnessed[message] = _build_row(message, UNNAMED.with_address(_locate(message)))
    rows = new_cases.add_rows(situation=room.situation, rows=list(witnessed.values()))
    for message, row in zip(witnessed, rows, strict=True):
        _attach(message, row, comparisons.find_in_signal(row, message.signal))


def _locate(message: Message) -> Address:
    """A message's own point may be its sender's phone, or a guess from its text, so it is no home's."""
    if not message.place:
        return reader.read_address(message.signal.place, message.room.situation.territory)
    return message.location._replace(pin=points.parse_point(message.place))


def _get_source(message: Message) -> StatusSource:
    return StatusSource.SMS if message.origin == Origin.SMS else StatusSource.SIGNAL


def _build_row(message: Message, draft: CaseDraft) -> Case:
    place = message.contribution.territory if message.contribution else None
    key = f"{MESSAGE}:{message.origin}:{message.external_id or message.pk}"
    return new_cases.build_row(message.room.situation, draft, key, place)


def _attach(message: Message, row: Case, known: Case | None) -> None:
    case = links.link(case=known, other=row) if known else row
    message.case = row
    Message.objects.filter(pk=message.pk).update(case=row)
    answer = _read_answer(message)
    if message.is_urgent or answer in engine.EMERGENCIES:
        _record(row, _get_source(message), answer if answer in engine.EMERGENCIES else CaseStatus.HELP, message.said_at)
        if not message.is_urgent:
            attention.raise_to_emergency(message)
    elif known and (news := _read_good_news(message, case)):
        _record(row, StatusSource.SMS, news, message.said_at)


def _read_answer(message: Message) -> str:
    return read_sms_answer(message.text) if message.origin == Origin.SMS else ""


def _read_good_news(message: Message, case: Case) -> str:
    answer = _read_answer(message)
    return "" if answer == CaseStatus.WARNED and case.status != CaseStatus.TO_WARN else answer


def _record(row: Case, source: StatusSource, new: str, at: datetime) -> None:
    """Dated from the message, so that waiting for the worker does not put it after later news."""
    status.add_updates([StatusUpdate(case=row, source=source, status=new, at=at)])


def _link_subscribers() -> int:
    """Somebody who is in the register and subscribes, with one name, one phone and one address, is one person."""
    is_alike = Q(similar_to__name_key=F("name_key"), similar_to__phones__contains=F("phones"))
    rows = Case.objects.filter(is_alike, key__startswith="subscriber:", situation__closed_at=None).exclude(phones="")
    pairs = [(row, row.similar_to) for row in rows.select_related("similar_to") if row.similar_to]
    sure = [(row, listed) for row, listed in pairs if listed.contact_id and comparisons.has_every_detail(row, listed)]
    for row, listed in sure[:BATCH_SIZE]:
        links.link(case=listed, other=row)
    return len(sure[:BATCH_SIZE])


def follow_address(*, moved: Signal, former: str, **kwargs: Any) -> None:
    rows = signals_queries.select_rows(moved).filter(key__startswith=f"{MESSAGE}:")
    for row in rows if moved.messages_count == 1 else rows.filter(address__in=(former, "")):
        new_cases.change_address(row=row, address=reader.read_address(moved.place, moved.room.situation.territory))


def follow_transfer(*, rows: QuerySet[Case], situation: Situation) -> None:
    """Move the rows of a transferred signal or request. A case that has other rows stays, on both rooms' lists."""
    moving = list(rows.filter(cases_mentions.IS_MENTION))
    for root in list(queries.select_roots(rows)):
        group = list(Case.objects.filter(queries.match_group(root)))
        if not set(group) <= set(moving):
            sharing.share(situation=situation, case_ids=[root.pk])
            continue
        for row in group:
            row.merged_into_id = None
            row.lent = ""
            new_cases.move_case(case=row, situation=situation)
        for row in group[1:]:
            links.link(case=group[0], other=row)


def forget_erased(*, case_ids: Sequence[int | None] | None = None, **kwargs: Any) -> int:
    """Blank the rows whose message or request was erased or withdrawn, and return how many.

    Somebody who is in an emergency or has a victim's file waits, so the worker calls this again for every row.
    """
    words = Message.objects.filter(case=OuterRef("pk")).exclude(text=MASK).exclude(origin=Origin.LOG)
    is_standing = ~Q(contribution__state=lifecycle_enums.State.WITHDRAWN) & Q(contribution__contacts__isnull=False)
    requests = Need.objects.filter(is_standing, case=OuterRef("pk"))
    rows = Case.objects.filter(cases_mentions.IS_MENTION, ~Exists(words), ~Exists(requests), split_from=None)
    if case_ids is not None:
        rows = rows.filter(pk__in=list(filter(None, case_ids)))
    return _forget(rows)


def forget_request(*, need: Need, **kwargs: Any) -> None:
    _forget(Case.objects.filter(pk=need.case_id or 0, key__startswith=f"{REQUEST}:"))


def _forget(rows: QuerySet[Case]) -> int:
    rows = rows.exclude(key__contains=":purged:").exclude(key__contains=":kept:")
    found = list(rows.exclude(queries.IN_EMERGENCY | queries.match_followed()))
    if found:
        with transaction.atomic():
            sent_for = list(Message.objects.filter(case__in=found, origin=Origin.LOG).defer("photo"))
            cases_mentions.forget(rows=found)
            membership.blank_messages(sent_for)
    return len(found)
