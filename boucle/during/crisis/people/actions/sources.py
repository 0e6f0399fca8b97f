"""Write what welfare calls, alert calls, shelters and SMS say about people to their status."""

from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import Any

from django.db import transaction

from boucle.during.crisis.enums import PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import AlertCall, AlertSubscriber, Household, Party, Shelter, StatusUpdate
from boucle.during.crisis.people import engine, queries
from boucle.during.crisis.people.actions import calls, listing, status
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Callee, Campaign
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation

# A longer text is only added to the history: it is read by a person, as a signal.
SMS_ANSWERS = {
    **dict.fromkeys(("parti", "partie", "partis", "parties", "left"), PartyStatus.LEFT),
    **dict.fromkeys(("transport",), PartyStatus.TRANSPORT),
    **dict.fromkeys(("aide", "help"), PartyStatus.HELP),
    **dict.fromkeys(("ok", "recu"), PartyStatus.WARNED),
}


def add_callees(*, campaign: Campaign, callees: Sequence[Callee], **kwargs: Any) -> None:
    """List the people added to a crisis's welfare calls. For those already listed, it is a new round."""
    if (situation := campaign.situation) is None:
        return
    drafts = [listing.build_registered(situation, each.contact, each.phones, each.known) for each in callees]
    parties = listing.add_parties(situation=situation, drafts=drafts)
    at_home = [each.merged_into_id or each.pk for each in parties if each.status_at and not each.is_evacuating]
    status.ask_again(parties=Party.objects.filter(pk__in=at_home), source=StatusSource.ROUND)
    for party in Party.objects.filter(pk__in={each.merged_into_id or each.pk for each in parties if each.status_at}):
        calls.align_calls(party, None)


def record_welfare_call(
    *, callee: Callee, user: User | None = None, note: str = "", is_unanswered: bool = False, **kwargs: Any
) -> None:
    if (situation := callee.campaign.situation) is None:
        return
    party = Party.objects.filter(situation=situation, contact=callee.contact_id).first()
    if party is None:
        draft = listing.build_registered(situation, callee.contact, callee.phones, callee.known)
        [party] = listing.add_parties(situation=situation, drafts=[draft])
    update = StatusUpdate(
        party=party, source=StatusSource.CALL, at=clock.acted_at(), user=user, note=note, is_unanswered=is_unanswered
    )
    if callee.outcome == Outcome.EMERGENCY:
        update.status = PartyStatus.HELP
    elif callee.is_safe:
        update.status = "" if party.is_evacuating and party.status in engine.OUT else PartyStatus.WELL
    elif party.status == PartyStatus.WELL:
        update.status = PartyStatus.TO_WARN
    if callee.outcome in (Outcome.REFERRED, Outcome.VISIT) and not note:
        update.note = str(Outcome(callee.outcome).label)
    if party.source == StatusSource.CALL:  # the calls have their own guard against ending an emergency unseen
        update.seen_at = party.status_at
    status.add_updates([update])


def add_alert_calls(*, situation: Situation, subscriber_ids: Sequence[int], **kwargs: Any) -> None:
    """List the subscribers who must be phoned about an alert."""
    subscribers = AlertSubscriber.objects.filter(pk__in=subscriber_ids)
    drafts = [listing.build_subscriber(situation, each) for each in subscribers]
    parties = listing.add_parties(situation=situation, drafts=drafts)
    at_home = [each.merged_into_id or each.pk for each in parties if each.status in ("warned", "well")]
    if at_home:
        status.ask_again(parties=Party.objects.filter(pk__in=at_home), source=StatusSource.ORDER)


def drop_alert_calls(*, situation: Situation, subscriber_ids: Iterable[int], **kwargs: Any) -> None:
    """Take off the list those who were only on it for a call that is no longer needed."""
    unused = Party.objects.filter(situation=situation, instruction="", updates=None, merged=None, merged_into=None)
    called = AlertCall.objects.filter(alert__room=situation.pk).values("subscriber")
    unused.filter(subscriber__in=subscriber_ids).exclude(subscriber__in=called).delete()


def record_alert_call(*, call: AlertCall, user: User, is_reached: bool, **kwargs: Any) -> None:
    situation = call.alert.room.situation
    [party] = listing.add_parties(situation=situation, drafts=[listing.build_subscriber(situation, call.subscriber)])
    update = StatusUpdate(
        party=party, source=StatusSource.CALL, at=clock.acted_at(), user=user, is_unanswered=not is_reached
    )
    if is_reached and party.status not in engine.OUT:
        update.status = PartyStatus.WARNED
    status.add_updates([update])


@transaction.atomic
def sync_stays(*, situation: Situation, stays: Sequence[Household], user: User | None = None, **kwargs: Any) -> None:
    """Follow these entries of a shelter's register: arrivals, corrections, transfers and departures."""
    _list_stays(situation, stays)
    parties, by_id = list(Party.objects.filter(stay__in=stays)), {stay.pk: stay for stay in stays}
    shelter_updates = StatusUpdate.objects.filter(party__in=parties, source=StatusSource.SHELTER)
    last = {each.party_id: each for each in shelter_updates.order_by("at", "pk")}
    updates = []
    for party in parties:
        stay = by_id[party.stay_id or 0]
        if party.pk in last:
            draft = _build_stay(situation, stay)
            fields = {name: getattr(draft, name) for name in ("name", "name_key", "phones", "address", "size")}
            is_renamed = (party.name, party.phones, party.address) != (draft.name, draft.phones, draft.address)
            Party.objects.filter(pk=party.pk).exclude(**fields).update(**fields)
            if is_renamed and not party.merged_into_id:
                listing.propose_links(party.situation, [Party.objects.get(pk=party.pk)])
        update = _build_stay_update(party, stay, is_first=party.pk not in last)
        before = last.get(party.pk)
        if before is None or (before.status, before.place) != (update.status, update.place):
            # The register has the last word, even if a departure is learnt after a later transfer.
            update.user, update.at = user, max(update.at, before.at) if before else update.at
            updates.append(update)
    StatusUpdate.objects.bulk_create(updates)
    for party in status.refresh(party.pk for party in parties):
        if party.contact_id or party.subscriber_id:
            calls.align_calls(party, user)


def _list_stays(situation: Situation, stays: Sequence[Household]) -> None:
    """List new stays in their shelter's crisis, and in each overlapping crisis that may be looking for them.

    After a transfer, a household stays on the lists that it was on.
    """
    listed = set(Party.objects.filter(stay__in=stays).values_list("stay", flat=True))
    new = [stay for stay in stays if stay.pk not in listed]
    others = list(queries.select_overlapping(situation).order_by("pk")) if new else []
    home = others.pop() if situation.is_closed and others else situation  # a shelter outlives its crisis
    listing.add_parties(situation=home, drafts=[_build_stay(home, stay) for stay in new])
    for other in others:
        added = listing.add_parties(situation=other, drafts=[_build_stay(other, stay) for stay in new])
        Party.objects.filter(pk__in=[each.pk for each in added], similar_to=None).delete()


def _build_stay(situation: Situation, stay: Household) -> Party:
    identity = listing.describe(situation, stay.name, [stay.phone], stay.address, "")
    return Party(key=f"stay:{stay.form_key}", kind=PartyKind.HOUSEHOLD, stay=stay, size=stay.size, **identity)


def _build_stay_update(party: Party, stay: Household, *, is_first: bool) -> StatusUpdate:
    update = StatusUpdate(party=party, source=StatusSource.SHELTER)
    if stay.left_at is None:
        update.status, update.place = PartyStatus.ARRIVED, stay.shelter.name
        update.at = stay.arrived_at if is_first else clock.acted_at()
    else:
        update.status, update.at = PartyStatus.LEFT, stay.left_at
        update.note = site_gettext("Checked out of %(shelter)s.") % {"shelter": stay.shelter.name}
    return update


def close_shelter(*, shelter: Shelter, user: User, **kwargs: Any) -> None:
    """End the emergency of a shelter that was inside an evacuated zone."""
    closed = {"status": PartyStatus.LEFT, "source": StatusSource.STAFF, "user": user, "at": clock.now()}
    parties = Party.objects.filter(status__in=engine.GRAVE, key=f"shelter:{shelter.pk}")
    status.add_updates([StatusUpdate(party=party, seen_at=party.status_at, **closed) for party in parties])


def merge_stays(*, kept: Household, other: Household, **kwargs: Any) -> None:
    """Follow a shelter's confirmation that two entries are one household."""
    parties = list(Party.objects.filter(stay__in=[kept, other]).order_by("situation", "pk"))
    for first, second in pairwise(parties):
        if first.situation_id == second.situation_id:
            listing.link(party=first, other=second)
    status.refresh(party.pk for party in parties)


def record_sms(*, number: str, message: str, is_urgent: bool, **kwargs: Any) -> None:
    """Add an SMS to the history of the parties that have its sender's number."""
    running = Party.objects.filter(situation__closed_at=None, situation__nature__in=PUBLIC_NATURES)
    found = running.filter(phones__contains=number, merged_into=None).exclude(kind=PartyKind.SITE)
    parties = [party for party in found if number in party.phones.splitlines()]
    sharers = Counter(party.situation_id for party in parties)
    answer = PartyStatus.HELP if is_urgent else _read_answer(message)
    status.add_updates([_build_sms_update(each, answer, message, sharers[each.situation_id] > 1) for each in parties])


def _read_answer(message: str) -> str:
    """A question ("Parti ?") is no news of its sender, though it may still be a call for help."""
    answer = SMS_ANSWERS.get(" ".join(text.tokenize(message)), "")
    return "" if "?" in message and answer not in engine.EMERGENCIES else answer


def _build_sms_update(party: Party, answer: str, message: str, is_shared: bool) -> StatusUpdate:
    """Good news from a shared phone may be about only one of its users. An alarm is raised for all of them."""
    update = StatusUpdate(party=party, status=answer, source=StatusSource.SMS, at=clock.now(), note=message)
    if answer == PartyStatus.WARNED and party.status != PartyStatus.TO_WARN:
        update.status = ""
    elif is_shared and answer and answer not in engine.EMERGENCIES:
        update.status = ""
        update.note = site_gettext("“%(text)s”, from a shared phone: ask whom it is about.") % {"text": message}
    return update
