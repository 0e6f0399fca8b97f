"""Send an unsolicited SMS to a crisis room or, if no crisis is open, submit it as a request for staff to review."""

from typing import Any

from django.utils.translation import gettext as _

from boucle.before.plans.models import Recipient
from boucle.during.exchange.needs import actions as needs_actions
from boucle.during.exchange.register import sms as register_sms
from boucle.during.watch import actions
from boucle.during.watch.enums import Origin
from boucle.during.watch.models import AlertSubscriber
from boucle.during.watch.signals import senders
from boucle.during.watch.signals.actions import calls
from boucle.during.watch.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.during.watch.signals.reporting import actions as reporting_actions
from boucle.during.watch.sources.rooms import list_open_situations
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def ingest_sms(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Route an SMS to the crisis room of its sender's territory, or to staff review if no crisis is open.

    The sender's territory is the last one that texted the number, or else one that has the number on file. An SMS from
    an unknown number goes to the newest crisis. Returns False if no territory can receive the SMS.
    """
    text = message.text or _("An SMS without text.")
    territory = sms_queries.find_last_territory(message) or senders.find_territory(message.number)
    situation = situations_queries.get_current_situation(territory) if territory else list_open_situations().first()
    if situation is not None:
        situation = (
            reporting_actions.find_matching_situation(territory or situation.territory, {"text": text}) or situation
        )
        room = actions.get_or_create_room(situation)
        contact = calls.create_sender_contact(
            room, name=_describe_sender(message.number, situation.territory), phone=message.number
        )
        draft = MessageDraft(text, Origin.SMS, external_id=str(message.pk), author=message.number, contact=contact)
        ingest_messages(room=room, drafts=[draft])
        return True
    territory = territory or territories_queries.list_open_territories().first()
    if territory is not None:
        _submit_for_review(territories_queries.find_nearest_open(territory), message.number, text)
    return territory is not None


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
