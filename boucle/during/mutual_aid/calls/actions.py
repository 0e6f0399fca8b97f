"""Run campaigns of welfare calls to the people in the register of vulnerable people.

A *callee* is one person's entry in one campaign. An outcome is *safe* if the person is fine or in somebody's care.
"""

from collections.abc import Container, Iterable
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Count, Q, prefetch_related_objects
from django.utils.translation import gettext as _

from boucle.during.cases.engine.sms_answers import read_sms_answer
from boucle.during.cases.engine.visits import MAX_UNANSWERED, VISIT_DELAY
from boucle.during.cases.enums import CaseStatus
from boucle.during.mutual_aid import events
from boucle.during.mutual_aid.actions import flag_callee_as_urgent
from boucle.during.mutual_aid.calls.in_crisis import actions as in_crisis
from boucle.during.mutual_aid.enums import OUTCOMES_TO_CALL, SAFE_OUTCOMES, Outcome
from boucle.during.mutual_aid.models import CallAttempt, Callee, Campaign, RegisteredPerson
from boucle.during.mutual_aid.queries.callees import (
    OPEN_CALLEE,
    OUTCOME,
    TO_VISIT,
    URGENT_CALLEE,
    read_case,
    select_callees,
    select_other_open_calls,
)
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

CLAIM_DURATION = timedelta(minutes=20)
RETRY_DELAY = timedelta(hours=1)
LIFE_SUPPORT_RETRY_DELAY = timedelta(minutes=15)
MAX_NOTE_LENGTH = 2000
FORGOTTEN_AFTER = timedelta(days=90)  # without a call


@transaction.atomic
def start_campaign(
    *,
    territory: Territory,
    user: User,
    name: str,
    script: str,
    people: Iterable[RegisteredPerson],
    situation: Situation | None = None,
) -> Campaign:
    """Start a campaign, or add the people to the running campaign with that name. Nobody is added twice."""
    name = fit(Campaign, "name", text.clean_line(name))
    people = list(people)
    if not people:
        raise NotAllowedError(_("The register is empty: choose a file, or add people to the register first."))
    running = Campaign.objects.filter(territory=territory, name=name, ended_at=None)
    campaign = (running.filter(situation=situation) if situation else running).first() or Campaign.objects.create(
        territory=territory,
        situation=situation or _find_crisis(territory, user),
        name=name,
        script=text.clean(script),
        created_by=user,
        created_at=clock.now(),
    )
    add_callees(campaign=campaign, people=people)
    if campaign.situation is not None:
        entry = site_gettext("Welfare calls “%(name)s”: %(count)d people to reach.") % {
            "name": name,
            "count": campaign.callees.count(),
        }
        action_recorded.send(sender=None, situation=campaign.situation, text=entry, user=user)
    return campaign


def _find_crisis(territory: Territory, user: User) -> Situation | None:
    """Return the crisis on whose list a new campaign is run, which shows the register to that crisis's staff.

    A group's is chosen only by one of its members, in a commune for which it acts.
    """
    situation = situations_queries.get_current_situation(territory)
    if situation is None or situation.territory_id == territory.pk:
        return situation
    is_member = accounts_rules.can(user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None)
    return situation if is_member and territory.group_access == GroupAccess.ACT else None


@transaction.atomic
def add_callees(*, campaign: Campaign, people: Iterable[RegisteredPerson]) -> None:
    if Campaign.objects.select_for_update().get(pk=campaign.pk).ended_at is not None:
        raise NotAllowedError(_("This campaign has ended: start a new one."))
    now = clock.now()
    present = set(campaign.callees.values_list("contact", flat=True))
    new = [person for person in people if person.contact_id not in present]
    callees = [
        Callee(
            campaign=campaign,
            contact_id=person.contact_id,
            phones=person.phones,
            known=person.remarks,
            due_at=now,
            outcome=Outcome.WAITING if person.phones else Outcome.VISIT,
            attention_at=None if person.phones else now + VISIT_DELAY,
        )
        for person in new
    ]
    if situation := campaign.open_situation:
        prefetch_related_objects(new, "contact")
        for callee, case in zip(callees, in_crisis.add_people(situation=situation, people=new), strict=True):
            callee.case = case
    Callee.objects.bulk_create(callees)
    in_crisis.hand_to_cases(Callee.objects.filter(OPEN_CALLEE))


@transaction.atomic
def claim_next_callee(*, campaign: Campaign, user: User) -> Callee | None:
    """Reserve and return the callee who has waited longest, or None if nobody is due.

    If the user already has a reservation, return the reserved callee.
    """
    now = clock.now()
    Campaign.objects.select_for_update().get(pk=campaign.pk)  # so that two callers never claim the same person
    in_crisis.hand_to_cases(campaign.callees.filter(OPEN_CALLEE))
    waiting = campaign.callees.filter(outcome__in=OUTCOMES_TO_CALL, case=None, campaign__ended_at=None)
    callee = waiting.filter(taken_by=user, taken_until__gt=now).first()
    if callee is None:
        callee = waiting.filter(Q(taken_until=None) | Q(taken_until__lte=now), due_at__lte=now).first()
    if callee is not None:
        callee.taken_by = user
        callee.taken_until = now + CLAIM_DURATION
        callee.save(update_fields=["taken_by", "taken_until"])
    return callee


@transaction.atomic
def record_call(
    *,
    callee: Callee,
    outcome: Outcome,
    heard: str = "",
    hours: int = 0,
    user: User | None = None,
    has_answered: bool = False,
    knows_emergency: bool = False,
    seen: Container[str] = (),
) -> Callee:
    """Record the outcome of a call or a visit, and schedule the next call.

    - `heard` is the caller's note. `hours` is the delay until the next call, or 0 for the default.
    - `has_answered` is true if the person picked up and asked to be called back.
    - `knows_emergency` is true if the caller's page showed this callee's alarm. If not, the alarm stays open.
    - `seen` identifies the person's entries in other campaigns that the page showed: see `_propagate_safe_outcome`.
    """
    campaign = Campaign.objects.select_for_update().get(pk=callee.campaign_id)
    in_crisis.hand_to_cases(Callee.objects.filter(pk=callee.pk))
    locked = Callee.objects.get(pk=callee.pk)
    note = text.clean(heard)[:MAX_NOTE_LENGTH]
    is_unanswered = outcome == Outcome.AGAIN and not has_answered
    if locked.case:
        delay = timedelta(hours=hours) or RETRY_DELAY
        call: dict[str, Any] = {"outcome": outcome, "note": note, "user": user, "is_unanswered": is_unanswered}
        in_crisis.record_call(case=locked.case, delay=delay, is_seen=knows_emergency, **call)
        locked = read_case(select_callees().get(pk=callee.pk))
    else:
        locked.attempts.create(user=user, outcome=outcome, is_unanswered=is_unanswered, note=note, at=clock.acted_at())
        _apply_outcome(locked, outcome, note, is_unanswered=is_unanswered, knows_emergency=knows_emergency)
        locked.heard, locked.calls = fit(Callee, "heard", note) or locked.heard, locked.calls + 1
        _schedule_next_call(locked, hours, is_unanswered=is_unanswered)
        locked.taken_by = locked.taken_until = None
        locked.save()
    if not locked.is_safe:  # reopen the campaign, in case it ended while the caller had the page open
        Campaign.objects.filter(pk=campaign.pk).update(ended_at=None, counts={}, handed_to="")
    elif locked.case is None:
        _propagate_safe_outcome(locked, user, seen)
    return locked


def _apply_outcome(callee: Callee, outcome: Outcome, note: str, *, is_unanswered: bool, knows_emergency: bool) -> None:
    ends_alarm = callee.has_alarm and knows_emergency and outcome in SAFE_OUTCOMES
    if ends_alarm:
        callee.attempts.update(is_reviewed=True)
        callee.urgent_after = MAX_UNANSWERED
    elif outcome == Outcome.EMERGENCY or (outcome == Outcome.VISIT and callee.is_on_life_support):
        flag_callee_as_urgent(callee=callee, is_declared=True)
    elif note and detector.may_be_in_danger(note):
        flag_callee_as_urgent(callee=callee, is_declared=False)
    if callee.outcome != Outcome.EMERGENCY or ends_alarm:
        _set_outcome_and_escalate(callee, outcome, is_unanswered=is_unanswered)


def _propagate_safe_outcome(callee: Callee, user: User | None, seen: Container[str]) -> None:
    """Copy a safe outcome to the person's open entries in other campaigns.

    An entry that asks for help or a visit is changed only if the user's page showed it. `seen` holds the
    `Callee.version` of each entry that the page showed.
    """
    if callee.outcome == Outcome.FINE:
        RegisteredPerson.objects.filter(contact=callee.contact_id).update(confirmed_on=clock.today())
    note = _("Recorded in the campaign “%(name)s”.") % {"name": callee.campaign.name}
    for other in select_other_open_calls(callee):
        if other.needs_help and other.version not in seen:
            continue
        unchanged = Callee.objects.filter(
            pk=other.pk, outcome=other.outcome, calls=other.calls, urgent_after=other.urgent_after
        )
        settled = {"unanswered": 0, "urgent_after": MAX_UNANSWERED, "attention_at": None}
        if unchanged.update(outcome=callee.outcome, calls=other.calls + 1, **settled):
            CallAttempt.objects.create(callee=other, user=user, outcome=callee.outcome, note=note, at=clock.now())
            other.attempts.update(is_reviewed=True)


def _schedule_next_call(callee: Callee, hours: int, *, is_unanswered: bool) -> None:
    now = clock.now()
    if is_unanswered and callee.is_on_life_support:
        callee.urgent_after = min(callee.urgent_after, 1)
        callee.due_at, callee.attention_at = now + LIFE_SUPPORT_RETRY_DELAY, callee.attention_at or now
    else:
        callee.due_at = now + (timedelta(hours=hours) or RETRY_DELAY)


def _set_outcome_and_escalate(callee: Callee, outcome: Outcome, *, is_unanswered: bool) -> None:
    if is_unanswered:
        callee.unanswered += 1
    elif outcome != Outcome.VISIT:  # asking for a visit does not mean that the person was reached
        callee.unanswered = 0
    if not (is_unanswered and callee.outcome == Outcome.VISIT):
        callee.outcome = outcome
    if outcome == Outcome.VISIT or (is_unanswered and callee.unanswered == MAX_UNANSWERED):
        callee.attention_at = clock.now()
    elif not (is_unanswered or callee.has_possible_danger):
        callee.attention_at = None
    if is_unanswered and callee.unanswered == MAX_UNANSWERED:
        summary = _("Call sheet no. %(number)d: %(calls)d welfare calls went unanswered. A visit is needed.")
        territory = callee.campaign.territory
        events.danger_reported.send(
            sender=None,
            territory=territory,
            situation=situations_queries.get_current_situation(territory),
            summary=summary % {"number": callee.pk, "calls": MAX_UNANSWERED},
        )


@transaction.atomic
def end_campaign(*, campaign: Campaign, handed_to: str = "") -> Campaign:
    """End the campaign. `handed_to` names whoever takes over the people who were not reached.

    Raise NotAllowedError if an emergency or a visit is pending. Also raise it if some people were not reached and
    `handed_to` is empty.
    """
    locked = Campaign.objects.select_for_update().get(pk=campaign.pk)
    if locked.ended_at is not None:
        return locked
    if locked.callees.filter(URGENT_CALLEE | TO_VISIT).exists():
        raise NotAllowedError(_("Somebody still needs a visit or help. Record what was done for them first."))
    counts = count_outcomes(locked)
    locked.handed_to = fit(Campaign, "handed_to", text.clean_line(handed_to))
    if counts[Outcome.WAITING] + counts[Outcome.AGAIN] and not locked.handed_to:
        raise NotAllowedError(_("Some people have not been reached: continue the calls, or say who takes over."))
    locked.counts = counts
    locked.ended_at = clock.now()
    locked.save(update_fields=["counts", "ended_at", "handed_to"])
    in_crisis.take_back(select_callees().filter(campaign=locked))
    if locked.situation is not None:
        entry = site_gettext("Welfare calls “%(name)s” ended: %(safe)d of %(total)d people are safe or taken care of.")
        entry %= {
            "name": locked.name,
            "safe": sum(counts[each] for each in SAFE_OUTCOMES),
            "total": sum(counts.values()),
        }
        action_recorded.send(sender=None, situation=locked.situation, text=entry, user=None)
    return locked


def end_forgotten_campaigns() -> int:
    """End, as of their last call, the campaigns that nobody ended: they would keep their people on file for ever."""
    campaigns = Campaign.objects.filter(Q(situation=None) | Q(situation__closed_at__isnull=False), ended_at=None)
    pending = Callee.objects.filter(URGENT_CALLEE | TO_VISIT).values("campaign")
    count = 0
    for campaign in campaigns.exclude(pk__in=pending):
        calls = CallAttempt.objects.filter(callee__campaign=campaign).order_by("-at")
        last_at = calls.values_list("at", flat=True).first() or campaign.created_at
        if last_at < clock.now() - FORGOTTEN_AFTER:
            count += Campaign.objects.filter(pk=campaign.pk).update(ended_at=last_at, counts=count_outcomes(campaign))
    return count


def count_outcomes(campaign: Campaign) -> dict[str, int]:
    totals = campaign.callees.order_by().values_list(OUTCOME).annotate(Count("pk"))
    return dict.fromkeys(Outcome.values, 0) | dict(totals)


def flag_sms_sender(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Flag a callee whose SMS suggests danger. Only the word "help" declares one.

    This receives the `reply_received` signal. It always returns False (not handled), so that the SMS also reaches the
    crisis room.
    """
    is_declared = read_sms_answer(message.text) == CaseStatus.HELP
    if not (is_declared or detector.may_be_in_danger(message.text)):
        return False
    running = Callee.objects.filter(campaign__ended_at=None, case=None)  # a crisis reads the SMS of its own people
    ids = [
        pk
        for pk, numbers, country in running.values_list("pk", "phones", "campaign__territory__country")
        if any(phones.is_same_number(each, message.number, country) for each in numbers)
    ]
    for callee in running.filter(pk__in=ids):
        note = _("SMS received: %(text)s") % {"text": message.text}
        outcome = Outcome.EMERGENCY if is_declared else Outcome.WAITING
        callee.attempts.get_or_create(outcome=outcome, note=note, at=message.received_at)
        flag_callee_as_urgent(callee=callee, is_declared=is_declared)
    return False
