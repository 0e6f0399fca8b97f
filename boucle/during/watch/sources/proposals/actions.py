"""Propose the scenarios whose triggers are met, and record a refusal."""

from collections.abc import Sequence
from datetime import timedelta
from functools import cache

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Scenario, Trigger
from boucle.during.watch.models import Proposal
from boucle.during.watch.sources import rooms
from boucle.during.watch.sources.proposals import on_call, queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones, sms, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.enums import Priority

CLEAR_AFTER = timedelta(hours=1)  # a warning that lapses just before its renewal is the same episode


def evaluate_triggers() -> int:
    """Return the number of new proposals: one per episode, and another if a warning gets worse."""
    list_warnings = cache(queries.list_plan_warnings)
    count = 0
    with translation.override(settings.LANGUAGE_CODE):
        for trigger in Trigger.objects.select_related("scenario__plan"):
            if trigger.station:
                matches = queries.match_gauge(trigger)
            else:
                matches = queries.match_warnings(trigger, list_warnings(trigger.scenario.plan))
            count += _update_proposals(trigger, matches) if matches is not None else 0
    Proposal.objects.filter(trigger=None, cleared_at=None).update(cleared_at=clock.now())
    return count


def _update_proposals(trigger: Trigger, matches: Sequence[queries.Match]) -> int:
    now, current = clock.now(), Proposal.objects.filter(trigger=trigger, cleared_at=None)
    if not matches and not current.exists():  # the usual case takes no write lock
        return 0
    count = 0
    with transaction.atomic():
        if not Trigger.objects.select_for_update().filter(pk=trigger.pk):
            return 0
        for match in matches:
            # The level follows a warning down, so that a second rise is proposed again.
            if current.filter(cause=match.cause, level__gte=match.level).update(met_at=now, level=match.level):
                queries.select_undecided().filter(pk__in=current, cause=match.cause).update(reason=match.reason)
            else:
                _propose_scenario(trigger, match)
                count += 1
        current.filter(met_at__lte=now - CLEAR_AFTER).update(cleared_at=now)
    return count


def _propose_scenario(trigger: Trigger, match: queries.Match) -> None:
    scenario, now = trigger.scenario, clock.now()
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
    if queries.select_undecided().filter(pk=proposal.pk).exists():
        _notify_duty_person(proposal)


def _notify_duty_person(proposal: Proposal) -> None:
    """They may have no account, so they are not among the members whom the open item notifies."""
    plan, key = proposal.scenario.plan, f"proposal:{proposal.pk}"
    person = on_call.find_duty_person(plan)
    if person is None:
        return
    subject = _("Scenario proposed: %(scenario)s") % {"scenario": proposal.scenario.name}
    url = settings.ORIGIN.rstrip("/") + reverse("watch:triggers", args=[plan.slug, proposal.scenario_id])
    message = sms.compose_message(
        [subject, proposal.reason, _("A coordinator must decide whether to activate it:"), url]
    )
    if person.email:
        content = {"subject": subject, "text": message}
        messages_actions.enqueue_email(template=Template.PRERENDERED, dedupe=key, contact=person.contact, once=content)
    if sms_queries.has_gateway():
        written = f"{person.contact.phone if person.contact else ''}, {person.service_phone}"
        mobiles = list(filter(phones.is_mobile, phones.list_numbers(written, plan.territory.country)))
        enqueue.enqueue_many(
            batch=key, numbers=mobiles, text=message, territory=plan.territory, priority=Priority.CALL_OUT
        )


@transaction.atomic
def decline_proposals(*, scenario: Scenario, user: User, reason: str, latest_seen: int) -> None:
    """Decline the scenario's undecided proposals. Raises NotAllowedError if one came after the id `latest_seen`."""
    plans_rules.check_manage(scenario.plan, user)
    undecided = queries.select_undecided().filter(scenario=scenario)
    if undecided.filter(pk__gt=latest_seen).exists():
        raise NotAllowedError(_("A new warning or measurement has just arrived. Read it before you decide."))
    undecided.filter(pk__lte=latest_seen).update(
        declined_at=clock.now(), declined_by=user, decline_reason=text.clean_line(reason)[:300]
    )
