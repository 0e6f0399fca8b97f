"""Propose the scenarios whose triggers are met, and record a refusal."""

from collections.abc import Sequence
from datetime import timedelta
from functools import cache

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Scenario, Trigger
from boucle.during.watch.models import Proposal
from boucle.during.watch.sources import rooms
from boucle.during.watch.sources.proposals import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError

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
    Proposal.objects.create(
        scenario=scenario,
        trigger=trigger,
        situation=rooms.list_open_situations().filter(territory=scenario.plan.territory_id).first(),
        cause=match.cause,
        level=match.level,
        reason=match.reason,
        raised_at=now,
        met_at=now,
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
