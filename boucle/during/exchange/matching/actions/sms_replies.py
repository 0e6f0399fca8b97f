"""Attach an incoming SMS to the open requests of its sender, and bring them back to a dispatcher."""

from collections.abc import Iterator
from typing import Any

from boucle.during.exchange import queries
from boucle.during.exchange.actions import flag_need_as_urgent, lock_need, save_need_fields
from boucle.during.exchange.models import Match, Need, SmsReply
from boucle.foundation.core import clock, phones
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.sms.models import IncomingSms


def attach_reply(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Return whether the sender has an open request or match. A "yes" is not applied: a dispatcher records it."""
    involved = list(_iter_involvements(message.number))
    for need, contact, is_helper in involved:
        SmsReply.objects.create(
            need=need, sender=contact, is_of_helper=is_helper, text=message.text, at=message.received_at
        )
        save_need_fields(lock_need(need), attention_at=clock.now())
    if involved and detector.may_be_in_danger(message.text):
        flag_need_as_urgent(need=involved[0][0], text=message.text)
    return bool(involved)


def _iter_involvements(number: str) -> Iterator[tuple[Need, Contact, bool]]:
    """Yield each need that the number's owner asks or helps with, their contact, and whether they are its volunteer."""
    needs, matches = queries.select_open_needs().order_by(), Match.objects.active()
    contacts = Contact.objects.authors().exclude(phone="").select_related("contribution__territory").order_by("-pk")
    for is_helper, ids in ((False, needs.values("pk")), (True, matches.values("offer"))):
        for contact in contacts.filter(contribution__in=ids):
            if contact.contribution and number in phones.list_numbers(
                contact.phone, contact.contribution.territory.country
            ):
                own = (
                    matches.filter(offer=contact.contribution.pk).values("need")
                    if is_helper
                    else [contact.contribution.pk]
                )
                yield from ((need, contact, is_helper) for need in Need.objects.filter(pk__in=own))
