"""Write what welfare calls and alert calls say about people to their status."""

from collections.abc import Iterable, Sequence
from typing import Any

from boucle.during.cases import engine
from boucle.during.cases.actions import listing, status
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.models import AlertCall, AlertSubscriber
from boucle.during.crisis.people.actions import calls, residents
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Callee, Campaign, RegisteredPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.situations.models import Situation


def add_callees(*, campaign: Campaign, callees: Sequence[Callee], **kwargs: Any) -> None:
    """List the people added to a crisis's welfare calls. For those already listed, it is a new round."""
    if (situation := campaign.situation) is None:
        return
    registered = RegisteredPerson.objects.filter(contact__in=campaign.callees.values("contact"))
    communes = dict(registered.values_list("contact", "territory"))
    drafts = [
        listing.build_registered(
            situation, each.contact, each.phones, each.known, communes.get(each.contact_id, campaign.territory_id)
        )
        for each in callees
    ]
    cases = listing.add_cases(situation=situation, drafts=drafts)
    for callee, case in zip(callees, cases, strict=True):
        callee.case = case
    bulk_update(callees, ["case"])
    at_home = [each.root_id for each in cases if each.status_at and not each.is_evacuating]
    status.ask_again(cases=Case.objects.filter(pk__in=at_home), source=StatusSource.ROUND)
    for case in Case.objects.filter(pk__in={each.root_id for each in cases if each.status_at}):
        calls.align_calls(case, None)


def record_welfare_call(
    *, callee: Callee, user: User | None = None, note: str = "", is_unanswered: bool = False, **kwargs: Any
) -> None:
    if (situation := callee.campaign.situation) is None:
        return
    case = Case.objects.filter(pk=callee.case_id or 0).first()
    if case is None:
        draft = listing.build_registered(
            situation, callee.contact, callee.phones, callee.known, callee.campaign.territory_id
        )
        [case] = listing.add_cases(situation=situation, drafts=[draft])
        Callee.objects.filter(pk=callee.pk).update(case=case)
    update = StatusUpdate(
        case=case, source=StatusSource.CALL, at=clock.acted_at(), user=user, note=note, is_unanswered=is_unanswered
    )
    if callee.outcome == Outcome.EMERGENCY:
        update.status = CaseStatus.HELP
    elif callee.is_safe:
        update.status = "" if case.is_evacuating and case.status in engine.OUT else CaseStatus.WELL
    elif case.status == CaseStatus.WELL:
        update.status = CaseStatus.TO_WARN
    if callee.outcome in (Outcome.REFERRED, Outcome.VISIT) and not note:
        update.note = str(Outcome(callee.outcome).label)
    if case.source == StatusSource.CALL:  # the calls have their own guard against ending an emergency unseen
        update.seen_at = case.status_at
    status.add_updates([update])


def add_alert_calls(*, situation: Situation, subscriber_ids: Sequence[int], **kwargs: Any) -> None:
    """List the subscribers who must be phoned about an alert."""
    subscribers = AlertSubscriber.objects.filter(pk__in=subscriber_ids)
    drafts = [residents.build_subscriber(situation, each) for each in subscribers]
    cases = listing.add_cases(situation=situation, drafts=drafts)
    by_subscriber = {subscriber.pk: case for subscriber, case in zip(subscribers, cases, strict=True)}
    new = list(AlertCall.objects.filter(alert__room=situation.pk, subscriber__in=by_subscriber, case=None))
    for call in new:
        call.case = by_subscriber[call.subscriber_id]
    bulk_update(new, ["case"])
    at_home = [each.root_id for each in cases if each.status in ("warned", "well")]
    if at_home:
        status.ask_again(cases=Case.objects.filter(pk__in=at_home), source=StatusSource.ORDER)


def drop_alert_calls(*, situation: Situation, subscriber_ids: Iterable[int], **kwargs: Any) -> None:
    """Take off the list those who were only on it for a call that is no longer needed."""
    unused = Case.objects.filter(situation=situation, instruction="", updates=None, merged=None, merged_into=None)
    unused.filter(key__in=[f"subscriber:{pk}" for pk in subscriber_ids], alert_calls=None, listings=None).delete()


def record_alert_call(*, call: AlertCall, user: User, is_reached: bool, **kwargs: Any) -> None:
    situation = call.alert.room.situation
    [case] = listing.add_cases(situation=situation, drafts=[residents.build_subscriber(situation, call.subscriber)])
    update = StatusUpdate(
        case=case, source=StatusSource.CALL, at=clock.acted_at(), user=user, is_unanswered=not is_reached
    )
    if is_reached and case.status not in engine.OUT:
        update.status = CaseStatus.WARNED
    status.add_updates([update])
