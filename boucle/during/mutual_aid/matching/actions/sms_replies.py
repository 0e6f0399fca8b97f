"""Handle an SMS from a requester or a volunteer: record it as their answer, or attach it to their open needs."""

import re
from collections.abc import Iterator
from functools import partial
from typing import Any

from django.db.models import Q

from boucle.during.cases.engine.sms_answers import COURTESIES, read_sms_answer
from boucle.during.cases.enums import CaseStatus
from boucle.during.mutual_aid.actions import flag_need_as_urgent, lock_need, save_need_fields
from boucle.during.mutual_aid.enums import Event, MatchStatus
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Match, Need, Notification, SmsReply
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import clock, phones, text
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.sms.models import IncomingSms

ANSWERS = {
    **dict.fromkeys(("oui", "yes", "ja", "ok", "d accord"), True),
    **dict.fromkeys(("non", "no", "nee", "neen", "nein"), False),
}


def attach_reply(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Attach an SMS to the sender's open needs, and return whether there were any.

    If the SMS is a plain yes or no to a proposal, it is recorded as the sender's answer instead.
    """
    involved = list(_iter_involvements(message.number))
    if involved and _answer_proposal(message, [contact for _need, contact, _is_helper in involved]):
        return True
    if any(_is_for_crisis_room(message, need) for need, _contact, is_helper in involved if not is_helper):
        return False
    for need, contact, is_helper in involved:
        SmsReply.objects.create(
            need=need, sender=contact, is_of_helper=is_helper, text=message.text, at=message.received_at
        )
        save_need_fields(lock_need(need), attention_at=clock.now())
    if not involved:
        return False
    need = involved[0][0]
    is_emergency = detector.may_be_in_danger(message.text)
    if is_emergency:
        flag_need_as_urgent(need=need, text=message.text)
    messages_actions.answer_sms(message=message, territory=need.contribution.territory, is_emergency=is_emergency)
    return True


def _is_for_crisis_room(message: IncomingSms, need: Need) -> bool:
    """One word that says how a household is answers the crisis, not their errand."""
    is_news = read_sms_answer(message.text) not in ("", CaseStatus.WARNED)
    return is_news and situations_queries.get_current_situation(need.contribution.territory) is not None


def _answer_proposal(message: IncomingSms, contacts: list[Contact]) -> bool:
    """Apply a plain yes or no as the answer to a proposal, and return whether it was applied.

    The sender must have exactly one open proposal, and our last SMS to them must have been about that proposal.
    """
    answer = ANSWERS.get(" ".join(word for word in text.tokenize(message.text) if word not in COURTESIES))
    last = messages_actions.find_last_sms(message.number)
    if answer is None or last is None:
        return False
    is_unanswered = Q(is_for_helper=True, match__helper_agrees=None) | Q(is_for_helper=False, match__needy_agrees=None)
    questions = Notification.objects.filter(
        is_unanswered,
        contact__in=contacts,
        event__in=(Event.ASKED, Event.UNANSWERED),
        match__status=MatchStatus.ASKED,
    )
    asked = next((each for each in questions if each.sms_id == last.pk), None)
    if asked is None or asked.match is None or len({each.match_id for each in questions}) > 1:
        return False
    try:
        workflow.answer_match(match=asked.match, is_helper=asked.is_for_helper, agrees=answer)
    except NotAllowedError:  # the match is on hold, so a dispatcher reads the SMS
        return False
    return True


def _iter_involvements(number: str) -> Iterator[tuple[Need, Contact, bool]]:
    """Yield (need, contact, is_helper) for each open need whose requester or volunteer has this phone number."""
    needs = select_open_needs().order_by()
    matches = Match.objects.active()
    contacts = Contact.objects.authors().exclude(phone="").select_related("contribution__territory").order_by("-pk")
    requesters = contacts.filter(contribution__need__in=needs)
    volunteers = contacts.filter(contribution__offer__matches__in=matches).distinct()
    for contact in filter(partial(_has_number, number), requesters):
        yield from ((need, contact, False) for need in Need.objects.filter(contribution__contacts=contact))
    for contact in filter(partial(_has_number, number), volunteers):
        own = matches.filter(offer__contribution__contacts=contact).select_related("need")
        yield from ((match.need, contact, True) for match in own)


def _has_number(number: str, contact: Contact) -> bool:
    country = contact.contribution.territory.country if contact.contribution else "FR"
    # Parsing is slow, so compare the last digits first.
    return number[-6:] in re.sub(r"\D", "", contact.phone) and number in phones.list_numbers(contact.phone, country)
