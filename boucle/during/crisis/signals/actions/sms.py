"""Receive residents' SMS in a crisis room, or else as a request for staff to review, and reply to them."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.plans.models import Recipient
from boucle.during.crisis import actions, events, rules
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import AlertSubscriber, Message, Reply, Signal
from boucle.during.crisis.signals import queue, senders
from boucle.during.crisis.signals.actions import calls
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.during.crisis.signals.rooms import list_open_situations
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.register import sms as register_sms
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

CONVERSATION_PERIOD = timedelta(hours=6)
MAX_REPLY_LENGTH = 450  # three SMS


def ingest_sms(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Route an SMS to the crisis room of its sender's territory, or to staff review if no crisis is open.

    The sender's territory is the last one that texted the number, or else one that has the number on file. An SMS from
    an unknown number goes to the newest crisis. Returns False if no territory can receive the SMS.
    """
    text = message.text or _("An SMS without text.")
    territory = sms_queries.find_last_territory(message) or senders.find_territory(message.number)
    situation = situations_queries.get_current_situation(territory) if territory else list_open_situations().first()
    if situation is not None:
        if conversation := _find_conversation(message.number):
            situation = conversation.room.situation
        else:
            place = territory or situation.territory
            situation = reporting_actions.find_matching_situation(place, {"text": text}) or situation
        room = actions.get_or_create_room(situation)
        contact = calls.create_sender_contact(
            room, name=_describe_sender(message.number, situation.territory), phone=message.number
        )
        draft = MessageDraft(
            text,
            Origin.SMS,
            external_id=str(message.pk),
            author=message.number,
            contact=contact,
            signal_id=conversation.signal_id if conversation else None,
        )
        [received] = ingest_messages(room=room, drafts=[draft])
        events.sms_received.send(None, number=message.number, message=text, is_urgent=received.is_urgent)
        _answer(message, received, territory or situation.territory)
        return True
    territory = territory or territories_queries.list_open_territories().first()
    if territory is not None:
        _submit_for_review(territories_queries.find_nearest_open(territory), message.number, text)
        messages_actions.answer_sms(message=message, territory=territory, is_emergency=detector.may_be_in_danger(text))
    return territory is not None


@transaction.atomic
def reply_to_sender(*, message: Message, user: User, text: str, key: UUID) -> None:
    """Text the sender of a message. Idempotent on `key`. Raise NotAllowedError if it cannot be queued."""
    situation, text = message.room.situation, core_text.clean(text)[:MAX_REPLY_LENGTH]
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
        return " ".join(filter(None, [str(called), called.contact.name if called.contact else ""]))[:80]
    if person := register_sms.identify_sender(number=number, territory=territory):
        return ", ".join(filter(None, [person.contact.name[:30], person.contact.street]))[:80]
    subscribers = AlertSubscriber.objects.filter(territories_queries.match_within([territory.pk]), destination=number)
    subscriber = subscribers.exclude(confirmed_at=None).last()
    return ", ".join(filter(None, [subscriber.name[:30], subscriber.address]))[:80] if subscriber else ""


def _submit_for_review(territory: Territory, number: str, text: str) -> None:
    title = _("SMS received outside a crisis")
    needs_actions.submit_need(
        territory=territory,
        content={"title": title, "text": text, "territory": territory.code},
        contact=ContactDetails(name=_describe_sender(number, territory) or _("Sender of the SMS"), phone=number),
        follow=None,
        needs_review=True,
    )
