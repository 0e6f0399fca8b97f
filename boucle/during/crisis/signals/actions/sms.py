"""Receive residents' SMS in a crisis room, or else as a request for staff to review, and reply to them."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.plans.models import Recipient
from boucle.during.cases.engine import EMERGENCIES
from boucle.during.cases.engine.sms_answers import read_sms_answer
from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, events, rules
from boucle.during.crisis.enums import MessageCategory, Origin
from boucle.during.crisis.models import AlertSubscriber, Message, Reply, Signal
from boucle.during.crisis.signals import queue, routing, senders
from boucle.during.crisis.signals.actions import calls
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.during.crisis.signals.rooms import list_open_situations
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.register import sms as register_sms
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

CONVERSATION_PERIOD = timedelta(hours=6)
MAX_REPLY_LENGTH = 450  # three SMS


def ingest_sms(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Route an SMS to the crisis room of its sender's territory, or to staff review if no crisis covers it.

    An SMS from an unknown number goes to the group of the newest crisis, and is offered to every other room. Returns
    False if no territory can receive the SMS.
    """
    text = message.text or _("An SMS without text.")
    known = _find_sender_territory(message)
    place = known or _find_default_group()
    if place is None:
        return False
    conversation = _find_conversation(message.number)
    situation = conversation.room.situation if conversation else _choose_situation(place, message.number, text)
    item: Signal | Need
    if situation is None:
        item = _submit_for_review(place, message.number, text)
        messages_actions.answer_sms(message=message, territory=place, is_emergency=detector.may_be_in_danger(text))
    else:
        received = _ingest_in_room(message, text, situation, conversation)
        _answer(message, received, known or situation.territory)
        item = received.signal
    if conversation is None:
        events.others_concerned.send(type(item), item=item, place=known)
    return True


def may_be_emergency(*, text: str, **kwargs: Any) -> bool:
    return read_sms_answer(text) in EMERGENCIES or detector.may_be_in_danger(text)


@transaction.atomic
def reply_to_sender(*, message: Message, user: User, text: str, key: UUID) -> None:
    """Text the sender of a message. Idempotent on `key`. Raise NotAllowedError if it cannot be queued."""
    situation = message.room.situation
    text = core_text.clean(text)[:MAX_REPLY_LENGTH]
    rules.check_operate(message.room, user)
    if not text:
        raise NotAllowedError(_("Write your reply."))
    notified = messages_actions.notify(
        to=[messages_actions.Addressee(queue.find_mobile(message))],
        key=f"reply:{key}",
        territory=situation.territory,
        situation=situation,
        text=text,
        is_urgent=True,
        is_reply=message.origin == Origin.SMS,
    )
    if not notified.sms:
        raise NotAllowedError(_("No SMS can be sent to this person. Phone them."))
    Reply.objects.get_or_create(
        sms=notified.sms[0], defaults={"message": message, "text": text, "by": user, "at": clock.now()}
    )


def _find_sender_territory(message: IncomingSms) -> Territory | None:
    """Return the territory that last texted the number, or the one that has it on file if that is more precise."""
    last = sms_queries.find_last_territory(message)
    on_file = senders.find_territory(message.number)
    if last is None or (on_file and territories_queries.is_within(on_file.pk, last.pk)):
        return on_file
    return last


def _find_default_group() -> Territory | None:
    newest = list_open_situations().first()
    if newest is None:
        return territories_queries.list_open_territories().first()
    return territories_queries.find_group(newest.territory)


def _choose_situation(place: Territory, number: str, text: str) -> Situation | None:
    """An evacuee answers the crisis that ordered them out, even if another has started since."""
    running = situations_queries.list_overlapping(place)
    ordered = Case.objects.filter(zone__room__in=[each.pk for each in running], phones__contains=number)
    chosen = ordered.values_list("zone__room", flat=True).last() if len(running) > 1 else None
    situation = routing.find_route(place, {"text": text}, running, str(chosen or "")).situation
    return None if situation is None or situation.is_closed else situation


def _ingest_in_room(sms: IncomingSms, text: str, situation: Situation, conversation: Message | None) -> Message:
    room = actions.get_or_create_room(situation)
    contact = calls.create_sender_contact(
        room, name=_describe_sender(sms.number, situation.territory), phone=sms.number
    )
    draft = MessageDraft(
        text,
        Origin.SMS,
        external_id=str(sms.pk),
        author=sms.number,
        contact=contact,
        is_urgent=detector.is_plain_danger(text),  # an SMS has no box to tick, so its words declare the danger
        category=MessageCategory.NOISE if read_sms_answer(text) in (CaseStatus.LEFT, CaseStatus.WARNED) else None,
        signal_id=conversation.signal_id if conversation else None,
    )
    [received] = ingest_messages(room=room, drafts=[draft])
    events.sms_received.send(Message, message=received, number=sms.number)
    return received


def _find_conversation(number: str) -> Message | None:
    """Return the message about which we lately asked this number something, if its signal is still open."""
    asked = Reply.objects.filter(
        Q(by__isnull=False) | Q(message__is_urgent=True),
        sms__number=number,
        at__gt=clock.now() - CONVERSATION_PERIOD,
        message__signal__in=Signal.objects.filter(queue.OPEN),
        message__room__situation__nature__in=PUBLIC_NATURES,
    )
    reply = asked.select_related("message__room__situation__territory").last()
    return reply.message if reply else None


def _answer(incoming: IncomingSms, message: Message, territory: Territory) -> None:
    """The crisis team's own texts get no receipt, unless they may be an emergency."""
    is_called_out = Recipient.objects.filter(sms__number=incoming.number, activation__ended_at=None).exists()
    if is_called_out and not message.is_urgent:
        return
    if answer := messages_actions.answer_sms(message=incoming, territory=territory, is_emergency=message.is_urgent):
        Reply.objects.create(message=message, text=answer[0], sms=answer[1], at=clock.now())


def _describe_sender(number: str, territory: Territory) -> str:
    """Return a label for the owner of a phone number, or "" if the owner is unknown.

    A member of the crisis team is labelled by function and name. Anybody else is labelled by name and address, taken
    from the register of vulnerable people or from the alert subscribers.
    """
    called = Recipient.objects.filter(sms__number=number, activation__ended_at=None).last()
    if called is not None:
        name = called.contact.name if called.contact else ""
        return fit(Contact, "name", f"{called} {name}".strip())
    if person := register_sms.identify_sender(number=number, territory=territory):
        return _label_resident(person.contact.name, person.contact.street)
    subscribers = AlertSubscriber.objects.filter(territories_queries.match_within([territory.pk]), destination=number)
    subscriber = subscribers.exclude(confirmed_at=None).last()
    return _label_resident(subscriber.name, subscriber.address) if subscriber else ""


def _label_resident(name: str, address: str) -> str:
    short_name = name[:30]  # leaves room for the address, which rescuers need more
    return fit(Contact, "name", ", ".join(filter(None, [short_name, address])))


def _submit_for_review(territory: Territory, number: str, text: str) -> Need:
    title = _("SMS received outside a crisis")
    proposed = needs_actions.submit_need(
        territory=territory,
        content={"title": title, "text": text, "territory": territory.code},
        contact=ContactDetails(name=_describe_sender(number, territory) or _("Sender of the SMS"), phone=number),
        follow=None,
        needs_review=True,
    )
    return proposed.contribution.need
