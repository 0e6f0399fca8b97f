"""Propose activating a plan's scenario when a warning or river height meets its trigger, and record refusals.

During a crisis, also record the warnings that get worse (`Worsening`), which staff must acknowledge.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import cache
from typing import cast

from django.db import transaction
from django.db.models import Max
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Scenario, Trigger
from boucle.during.crisis.models import ExternalAlert, Proposal, Worsening
from boucle.during.crisis.signals import rooms
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.sources import queries as sources_queries
from boucle.during.crisis.sources.engine import awareness
from boucle.during.crisis.sources.proposals import on_call, queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, sms, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

NOTIFICATION_VALIDITY = timedelta(minutes=30)  # after this, a further proposal notifies people again


def evaluate_triggers() -> int:
    """Propose the scenarios whose triggers are met, report worsening warnings, and return the number of proposals.

    A trigger that stays met proposes its scenario only once, unless the warning gets worse.
    """
    list_warnings = cache(queries.list_plan_warnings)
    count = 0
    with site_language():
        _report_warnings()
        for trigger in Trigger.objects.select_related("scenario__plan"):
            if trigger.station:
                matches = queries.match_gauge(trigger)
            else:
                matches = queries.match_warnings(trigger, list_warnings(trigger.scenario.plan))
            count += _update_proposals(trigger, matches) if matches is not None else 0
    Proposal.objects.filter(trigger=None, cleared_at=None).update(cleared_at=clock.now())
    return count


def _update_proposals(trigger: Trigger, matches: Sequence[queries.Match]) -> int:
    now = clock.now()
    current = Proposal.objects.filter(trigger=trigger, cleared_at=None)
    if not matches and not current.exists():  # the usual case takes no write lock
        return 0
    count = 0
    with transaction.atomic():
        if not Trigger.objects.select_for_update().filter(pk=trigger.pk):
            return 0
        for match in matches:
            # Lower the stored level when the warning eases, so that a later rise creates a new proposal.
            known = current.filter(cause=match.cause, level__gte=match.level)
            if known.update(met_at=now, level=match.level, ended_at=None):
                queries.select_undecided().filter(pk__in=current, cause=match.cause).update(reason=match.reason)
            else:
                _propose_scenario(trigger, match)
                count += 1
        ended = current.filter(ended_at=None).exclude(cause__in=[match.cause for match in matches])
        # A warning may have been renewed while its source was unreadable.
        if ended.exists() and (trigger.station or not coverage.get_coverage(trigger.scenario.plan.territory).failing):
            ended.update(ended_at=now)
        current.filter(met_at__lte=now - queries.EPISODE_GAP).update(cleared_at=now)
    return count


def _propose_scenario(trigger: Trigger, match: queries.Match) -> None:
    scenario = trigger.scenario
    now = clock.now()
    notified_at = _find_recent_notification(scenario, match)
    superseded = Proposal.objects.filter(trigger=trigger, cause=match.cause, cleared_at=None)
    queries.select_undecided().filter(pk__in=superseded).delete()
    superseded.update(cleared_at=now)
    proposal = Proposal.objects.create(
        scenario=scenario,
        trigger=trigger,
        situation=rooms.list_open_situations().filter(territory=scenario.plan.territory_id).first(),
        cause=match.cause,
        level=match.level,
        reason=match.reason,
        raised_at=now,
        met_at=now,
    )
    undecided = queries.select_undecided().filter(scenario=scenario)
    if not undecided.filter(pk=proposal.pk).exists():  # the scenario is already running
        if trigger.station:  # only gauges: worsening warnings are reported separately
            _report_gauge(trigger, match)
        return
    undecided.update(notified_at=notified_at or now)
    if notified_at is None:
        _notify_duty_person(proposal)


def _find_recent_notification(scenario: Scenario, match: queries.Match) -> datetime | None:
    """Return when people were last notified about this scenario, or None if `match` needs a new notification.

    This avoids two notifications when a gauge and a warning report the same flood. A new notification is needed if the
    warning's level rises, or after `NOTIFICATION_VALIDITY`.
    """
    waiting = queries.select_undecided().filter(queries.IS_MET, scenario=scenario)
    found = waiting.aggregate(level=Max("level"), at=Max("notified_at"))
    if found["at"] is None or clock.now() - found["at"] > NOTIFICATION_VALIDITY or 0 < found["level"] < match.level:
        return None
    return cast(datetime, found["at"])


def _notify_duty_person(proposal: Proposal) -> None:
    """Notify the plan's on-call person by email and SMS.

    This person may have no account, and so cannot be expected to see the proposal on the site.
    """
    plan = proposal.scenario.plan
    key = f"proposal:{proposal.pk}"
    person = on_call.find_duty_person(plan)
    if person is None:
        return
    subject = _("Scenario proposed: %(scenario)s") % {"scenario": proposal.scenario.name}
    request = _("A coordinator must decide whether to activate it:")
    numbers = f"{person.contact.phone if person.contact else ''}, {person.service_phone}"
    messages_actions.notify(
        to=[messages_actions.Addressee(numbers, person.contact)],
        key=key,
        territory=plan.territory,
        text=sms.compose_message([subject, f"{proposal.reason}.", request, on_call.format_coordinators(plan)]),
        path=reverse("crisis:triggers", args=[plan.slug, proposal.scenario_id]),
        email=messages_actions.Email(subject),
        is_urgent=True,
    )


@transaction.atomic
def decline_proposals(*, scenario: Scenario, user: User, reason: str, latest_seen: int) -> None:
    """Decline the scenario's undecided proposals.

    `latest_seen` is the id of the last proposal that the page showed. Raises NotAllowedError if there is a newer one.
    """
    plans_rules.check_manage(scenario.plan, user)
    undecided = queries.select_undecided().filter(scenario=scenario)
    if undecided.filter(pk__gt=latest_seen).exists():
        raise NotAllowedError(_("A new warning or measurement has just arrived. Read it before you decide."))
    undecided.filter(pk__lte=latest_seen).update(
        declined_at=clock.now(),
        declined_by=user,
        decline_reason=fit(Proposal, "decline_reason", text.clean_line(reason)),
    )


def _report_warnings() -> None:
    """Tell the staff of each real situation about new or worse warnings, whether or not they meet a trigger."""
    for situation in rooms.list_open_situations().select_related("territory"):
        worst: dict[str, tuple[queries.Match, ExternalAlert]] = {}
        for warning in sources_queries.list_warnings(situation.territory):
            match = queries.build_match(warning)
            cause = f"{match.cause} {warning.subject}"  # each river section counts separately
            if match.level >= awareness.ORANGE and (cause not in worst or match.level > worst[cause][0].level):
                worst[cause] = match, warning
        known = {each.cause: each for each in Worsening.objects.filter(situation=situation, level__gt=0)}
        for cause, (match, warning) in worst.items():
            _update_worsening(situation, cause, match, warning, known.get(cause))
        ended = [each.pk for cause, each in known.items() if cause not in worst and each.ended_at is None]
        if ended and not coverage.get_coverage(situation.territory).failing:
            Worsening.objects.filter(pk__in=ended).update(ended_at=clock.now())


def _update_worsening(
    situation: Situation, cause: str, match: queries.Match, warning: ExternalAlert, known: Worsening | None
) -> None:
    if known is None:
        # The person who opened the situation could already see the earlier warnings.
        is_acknowledged = (warning.received_at or warning.sent_at) < (situation.activated_at or warning.sent_at)
        _create_worsening(situation, cause, match, is_acknowledged=is_acknowledged)
    elif match.level > known.level or (known.ended_at and clock.now() - known.ended_at >= queries.EPISODE_GAP):
        _create_worsening(situation, cause, match, replaces=known.pk)
    elif match.level < known.level or known.ended_at:
        Worsening.objects.filter(pk=known.pk).update(level=match.level, reason=match.reason, ended_at=None)


def _report_gauge(trigger: Trigger, match: queries.Match) -> None:
    """Tell staff that the water has reached a threshold, when the threshold's scenario is already running."""
    cause = f"gauge {trigger.station} {trigger.height_mm}"
    for situation in rooms.list_open_situations().filter(activation__scenario=trigger.scenario_id):
        earlier = Worsening.objects.filter(situation=situation, cause=cause).first()
        _create_worsening(situation, cause, match, replaces=earlier.pk if earlier else 0)


@transaction.atomic
def _create_worsening(
    situation: Situation, cause: str, match: queries.Match, *, replaces: int = 0, is_acknowledged: bool = False
) -> None:
    """Record that a warning or river height got worse, deleting the earlier row whose id is `replaces`.

    The new row has a new id, so a page opened before the rise cannot acknowledge it.
    """
    now = clock.now()
    Worsening.objects.filter(pk=replaces).delete()
    fields = {
        "level": match.level,
        "reason": match.reason,
        "raised_at": now,
        "acknowledged_at": now if is_acknowledged else None,
    }
    Worsening.objects.get_or_create(situation=situation, cause=cause, defaults=fields)


def acknowledge_worsening(*, territory: Territory, worsening_id: int | None, user: User) -> None:
    rows = queries.select_unacknowledged_worsenings(territory).filter(pk=worsening_id or 0)
    rows.update(acknowledged_at=clock.now(), acknowledged_by=user)
