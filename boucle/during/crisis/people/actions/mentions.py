"""List whoever a call, an SMS or a report is about.

Each gets a row of its own, which holds no words. The row is linked to a listed case when that is sure, and otherwise
carries the question.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import links, sharing, status
from boucle.during.cases.actions import mentions as cases_mentions
from boucle.during.cases.engine import mentions
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis import actions
from boucle.during.crisis.enums import MessageCategory, Origin
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.people.actions import help_requests, new_cases
from boucle.during.crisis.people.actions.new_cases import UNNAMED, CaseDraft
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.actions import attention, membership
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock, phones
from boucle.foundation.core.columns import fit
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import enums as lifecycle_enums
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address
from boucle.foundation.territories.engine import points

BATCH_SIZE = 20  # of each kind, which bounds the CPU taken from the web processes
TRANSACTION_SIZE = 5  # messages, which bounds how long forms wait for the lock
LINK_WINDOW = timedelta(minutes=10)  # after which an evacuation form's question is left to staff
NEW = "new"  # the call form's choice for somebody who is not listed yet


def list_call(*, message: Message, choice: int | str | None, **kwargs: Any) -> None:
    """Attach a call that a member has just typed. A choice that is not on the list counts as no choice."""
    known = queries.select_known(message.room.situation)
    picked = known.filter(pk=choice).first() if isinstance(choice, int) and 0 < choice < 2**63 else None
    if picked is not None and picked.kind == CaseKind.ADDRESS:
        _list_message(message, UNNAMED.with_address(picked.location))
    elif picked is not None:
        _list_message(message, UNNAMED.with_address(_locate(message)), picked)
        unplaced = Signal.objects.filter(pk=message.signal_id, place="", lat=None)
        unplaced.update(place=fit(Signal, "place", picked.full_address), lat=picked.lat, lon=picked.lon)
    elif choice == NEW:
        _list_message(message, _describe(message, is_sender=_is_caller_concerned(message)), may_link=False)
    elif _asks_for_help(message) and (message.contact or _get_place(message)):
        _list_message(message, _describe(message, is_sender=_is_sender_concerned(message)))


def list_sms(*, message: Message, number: str, **kwargs: Any) -> None:
    """Attach an SMS to the one case that has its number. From a shared phone, staff are asked whom it is about."""
    if message.case_id is not None:
        return
    users = queries.list_with_phone(message.room.situation, [number])
    is_sender = not mentions.is_about_somebody_else(message.text, users[0].name if users else "")
    draft = _describe(message, is_sender=is_sender)
    answer = mentions.read_sms_answer(message.text)
    is_alarm = message.is_urgent or answer in engine.EMERGENCIES
    if is_sender and len(users) == 1:
        _list_message(message, draft.with_address(NO_ADDRESS), users[0])
    elif is_sender and users and (answer or _asks_for_help(message)):
        # Its sender is already counted, unless it is as somebody in danger.
        row = _list_message(message, replace(draft, size=int(is_alarm)), may_link=False)
        Case.objects.filter(pk=row.pk).update(similar_to=users[0])
    elif is_alarm or (is_sender and _asks_for_help(message)):
        _list_message(message, draft)
    if message.signal.place:  # the address often comes in a second SMS
        for row in signals_queries.select_rows(message.signal).filter(address="", merged_into=None):
            new_cases.change_address(row=row, address=_locate(message))


def apply_sms_answer(*, case: Case, **kwargs: Any) -> None:
    """Give a case the one-word answers of its SMS that waited to know whom they were about."""
    waiting = Case.objects.filter(merged_into=case, key__startswith=f"{mentions.MESSAGE}:sms:", size=0, updates=None)
    for message in Message.objects.filter(case__in=waiting).select_related("case").order_by("pk"):
        assert message.case is not None
        if answer := _read_good_news(message, case):
            _record(message.case, StatusSource.SMS, answer, message.said_at)


def catch_up() -> int:
    """List what residents' forms and a standby laptop have left waiting, emergencies first, and return how much."""
    alarms = _select_alarms()
    waiting = list(alarms.values_list("room", "pk")[:BATCH_SIZE])
    for room in Room.objects.filter(pk__in={room_id for room_id, _pk in waiting}):
        ids = [pk for room_id, pk in waiting if room_id == room.pk]
        for start in range(0, len(ids), TRANSACTION_SIZE):
            _list_alarms(room, alarms.filter(room=room, pk__in=ids[start : start + TRANSACTION_SIZE]))
    return len(waiting) + help_requests.catch_up() + _link_declarations() + _link_subscribers()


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
    """Witnesses' rows are added together. One with a phone is compared with the list as it stands before it."""
    room = actions.lock_room(room)
    witnessed: dict[Message, Case] = {}
    for message in list(alarms.select_related("signal", "contribution__territory").defer("photo")):
        message.room = room
        message.is_urgent = True  # its signal is, and may have been made so by a member
        if message.case is not None:
            _record(message.case, _get_source(message), CaseStatus.HELP, clock.now())
        elif _is_sender_concerned(message):
            _list_message(message, _describe(message, is_sender=True))
        else:
            witnessed[message] = _build_row(message, _describe(message, is_sender=False))
    rows = new_cases.add_rows(situation=room.situation, rows=list(witnessed.values()))
    for message, row in zip(witnessed, rows, strict=True):
        _attach(message, row)


def _asks_for_help(message: Message) -> bool:
    is_request = message.signal.reading == MessageCategory.REQUEST and mentions.may_be_about_a_person(message.text)
    return message.is_urgent or is_request or mentions.asks_for_transport(message.text)


def _find_sender(message: Message) -> Contact:
    if message.contribution is not None:
        return find_author_contact(message.contribution) or Contact()
    return message.contact or Contact()


def _get_place(message: Message) -> str:
    return message.place or message.signal.place


def _locate(message: Message) -> Address:
    """A message's own point may be its sender's phone, or a guess from its text, so it is no home's."""
    if not message.place:
        return reader.read_address(message.signal.place, message.room.situation.territory)
    return message.location._replace(pin=points.parse_point(message.place))


def _is_caller_concerned(message: Message) -> bool:
    if message.origin == Origin.FIELD:
        return False
    return not mentions.is_about_somebody_else(message.text, _find_sender(message).name)


def _is_sender_concerned(message: Message) -> bool:
    """A report is a witness's unless it says otherwise. So is a call from somebody who is listed at another door."""
    if mentions.tells_own_plight(message.text):
        return message.origin != Origin.FIELD
    if message.origin == Origin.RESIDENT or not _is_caller_concerned(message):
        return False
    situation = message.room.situation
    numbers = phones.list_numbers(_find_sender(message).phone, situation.territory.country)
    homes = [each.location for each in queries.list_with_phone(situation, numbers) if each.address]
    if not homes or not message.location.house_key:
        return True
    return any(map(message.location.is_same_home, homes))


def _describe(message: Message, *, is_sender: bool) -> CaseDraft:
    sender = _find_sender(message)
    name = "" if message.origin == Origin.SMS else sender.name  # that of an SMS is only a label
    draft = UNNAMED.with_address(_locate(message))
    return replace(draft, name=name, phone=sender.phone) if is_sender else draft


def _get_source(message: Message) -> StatusSource:
    return StatusSource.SMS if message.origin == Origin.SMS else StatusSource.SIGNAL


def _list_message(message: Message, draft: CaseDraft, picked: Case | None = None, *, may_link: bool = True) -> Case:
    [row] = new_cases.add_rows(situation=message.room.situation, rows=[_build_row(message, draft)])
    return _attach(message, row, picked, may_link=may_link)


def _build_row(message: Message, draft: CaseDraft) -> Case:
    place = message.contribution.territory if message.contribution else None
    key = f"{mentions.MESSAGE}:{message.origin}:{message.external_id or message.pk}"
    return new_cases.build_row(message.room.situation, draft, key, place)


def _attach(message: Message, row: Case, picked: Case | None = None, *, may_link: bool = True) -> Case:
    case = row
    if picked is None and may_link:
        picked = queries.find_sure_match(row) or _find_in_signal(row, message)
    if picked is not None and picked.kind == CaseKind.SITE:
        Case.objects.filter(pk=row.pk).update(similar_to=picked)  # one camper in danger is not the whole campsite
    elif picked is not None:
        case = links.link(case=picked, other=row)
    message.case = row
    Message.objects.filter(pk=message.pk).update(case=row)
    if alarm := _read_alarm(message):
        _record(row, _get_source(message), alarm, message.said_at)
        if not message.is_urgent:
            attention.raise_to_emergency(message)
    elif picked is not None and (answer := _read_good_news(message, case)):
        _record(row, StatusSource.SMS, answer, message.said_at)
    return row


def _read_answer(message: Message) -> str:
    return mentions.read_sms_answer(message.text) if message.origin == Origin.SMS else ""


def _read_alarm(message: Message) -> str:
    if _read_answer(message) in engine.EMERGENCIES:
        return _read_answer(message)
    if mentions.asks_for_transport(message.text) and not detector.may_be_in_danger(message.text):
        return CaseStatus.TRANSPORT
    return CaseStatus.HELP if message.is_urgent else ""


def _read_good_news(message: Message, case: Case) -> str:
    answer = _read_answer(message)
    return "" if answer == CaseStatus.WARNED and case.status != CaseStatus.TO_WARN else answer


def _record(row: Case, source: StatusSource, new: str, at: datetime) -> None:
    """Dated from the message, so that waiting for the worker does not put it after later news."""
    status.add_updates([StatusUpdate(case=row, source=source, status=new, at=at)])


def _find_in_signal(row: Case, message: Message) -> Case | None:
    """Ten witnesses of one event, at one place, do not make ten people."""
    if row.name or row.phones:
        return None
    for case in signals_queries.select_cases(message.signal).filter(name="", phones="", situation=row.situation_id):
        is_same_place = case.address == row.address or case.location.is_same_home(row.location)
        if is_same_place and case != row and case.kind != CaseKind.ADDRESS:
            return case
    return None


def _link_declarations() -> int:
    recent = Case.objects.filter(similar_to__phones__contains=F("phones"), key__startswith="self:", merged_into=None)
    recent = recent.filter(status_at__gt=clock.now() - LINK_WINDOW).exclude(phones="")
    count = 0
    for row in recent.order_by("-pk")[:BATCH_SIZE]:
        sure = queries.find_sure_match(row)
        if sure is not None and (mentions.may_join_unchecked(row.status, sure.status) or _has_every_detail(row, sure)):
            links.link(case=sure, other=row)
            count += 1
    return count


def _link_subscribers() -> int:
    """Somebody who is in the register and subscribes, with one name, one phone and one address, is one person."""
    is_alike = Q(similar_to__name_key=F("name_key"), similar_to__phones__contains=F("phones"))
    rows = Case.objects.filter(is_alike, key__startswith="subscriber:", situation__closed_at=None).exclude(phones="")
    pairs = [(row, row.similar_to) for row in rows.select_related("similar_to") if row.similar_to]
    sure = [(row, listed) for row, listed in pairs if listed.contact_id and _has_every_detail(row, listed)]
    for row, listed in sure[:BATCH_SIZE]:
        links.link(case=listed, other=row)
    return len(sure[:BATCH_SIZE])


def _has_every_detail(row: Case, listed: Case) -> bool:
    """Good news is sure only with the phone, the name and the address."""
    return bool(row.name and listed.name) and row.location.is_same_home(listed.location)


def follow_address(*, moved: Signal, former: str, **kwargs: Any) -> None:
    rows = signals_queries.select_rows(moved).filter(key__startswith=f"{mentions.MESSAGE}:")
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
    """Remove the rows whose message or request was erased or withdrawn, and return how many.

    Somebody who is still in an emergency stays until that ends, so the worker calls this again for every row.
    """
    words = Message.objects.filter(case=OuterRef("pk")).exclude(text=MASK).exclude(origin=Origin.LOG)
    is_standing = ~Q(contribution__state=lifecycle_enums.State.WITHDRAWN) & Q(contribution__contacts__isnull=False)
    requests = Need.objects.filter(is_standing, case=OuterRef("pk"))
    rows = Case.objects.filter(cases_mentions.IS_MENTION, ~Exists(words), ~Exists(requests), split_from=None)
    if case_ids is not None:
        rows = rows.filter(pk__in=list(filter(None, case_ids)))
    return _forget(rows)


def forget_request(*, need: Need, **kwargs: Any) -> None:
    _forget(Case.objects.filter(pk=need.case_id or 0, key__startswith=f"{mentions.REQUEST}:"))


def _forget(rows: QuerySet[Case]) -> int:
    rows = rows.exclude(key__contains=":purged:").exclude(key__contains=":kept:")
    found = list(rows.exclude(status__in=engine.EMERGENCIES))
    if found:
        with transaction.atomic():
            sent_for = list(Message.objects.filter(case__in=found, origin=Origin.LOG).defer("photo"))
            cases_mentions.forget(rows=found)
            membership.blank_messages(sent_for)
    return len(found)
