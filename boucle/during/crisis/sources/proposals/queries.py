"""Find the warnings and river heights that meet a plan's triggers, and list what awaits staff as a result.

Staff must decide on each proposal to activate a scenario, and acknowledge each warning that got worse.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import formats

from boucle.before.plans.enums import Phenomenon
from boucle.before.plans.models import Activation, Plan, Scenario, Trigger
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import ExternalAlert, Proposal, Worsening
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.sources import queries as sources_queries
from boucle.during.crisis.sources.engine import awareness, vigilance
from boucle.during.crisis.sources.gauges import queries as gauges_queries
from boucle.foundation.core import formatting
from boucle.foundation.core.columns import fit
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

EPISODE_GAP = timedelta(hours=1)  # a warning that is renewed within this delay belongs to the same episode
IS_MET = Q(ended_at=None, cleared_at=None)
LEVELS = {severity: level for level, severity in awareness.SEVERITIES.items()}
SOURCE_TYPES: dict[str, set[str]] = {  # the source types that report each phenomenon; default: CAP only
    **{name: {SourceType.ALERTS, SourceType.WEATHER} for names in vigilance.PHENOMENA.values() for name in names},
    "": {SourceType.ALERTS, SourceType.WEATHER, SourceType.FLOODS, SourceType.ECOWATT},
    Phenomenon.FLOOD: {SourceType.ALERTS, SourceType.WEATHER, SourceType.FLOODS},
    Phenomenon.POWER: {SourceType.ECOWATT},
}


@dataclass(frozen=True)
class Match:
    """A warning or river height that meets a trigger. `cause` groups repeats, and `reason` is shown to staff."""

    cause: str
    level: int
    reason: str


def list_plan_warnings(plan: Plan) -> list[ExternalAlert]:
    places = Territory.objects.filter(pk__in=plan.place_ids)
    return [warning for place in places for warning in sources_queries.list_warnings(place)]


def match_warnings(trigger: Trigger, warnings: Sequence[ExternalAlert]) -> list[Match]:
    """Return one Match per phenomenon, such as a flood, among the warnings that meet the trigger.

    If several warnings have the same `Match.cause`, keep the most severe warning.
    """
    matches = {}
    for warning in sorted(warnings, key=lambda each: LEVELS.get(each.severity, 0)):
        level = LEVELS.get(warning.severity, 0)
        if level >= (trigger.level or 0) and trigger.phenomenon in ("", *warning.phenomena):
            match = build_match(warning, trigger.phenomenon)
            matches[match.cause] = match
    return list(matches.values())


def build_match(warning: ExternalAlert, phenomenon: str = "") -> Match:
    """Build the Match that describes a warning.

    `cause` names the phenomenon, such as "flood", so that successive flood warnings lead to one proposal. The cause
    starts with "~" if the warning may not apply to the territory. Declining such a doubtful proposal then does not
    suppress the proposal for a later, certain warning.
    """
    content = sources_queries.localize_alert(warning)
    cause = ("~" if warning.is_uncertain else "") + (phenomenon or " ".join(warning.phenomena) or content.headline)
    parts = [
        content.headline[:160],
        content.area[:100],
        content.sender[:60],
        formatting.format_compact_datetime(content.begins_at),
    ]
    return Match(fit(Proposal, "cause", cause), LEVELS.get(warning.severity, 0), " · ".join(filter(None, parts)))


def match_gauge(trigger: Trigger) -> list[Match] | None:
    """Return a list of one Match if the water has reached the threshold, and [] if it has not.

    Return None if the gauge has no recent measurement.
    """
    peak = gauges_queries.find_recent_peak(trigger.station)
    if peak is None:
        return None
    if peak.height_mm < (trigger.height_mm or 0):
        return []
    height = formats.number_format(peak.metres, 2)
    return [
        Match(
            trigger.station, 0, f"{trigger} · {height}\u00a0m · {formatting.format_compact_datetime(peak.measured_at)}"
        )
    ]


def list_triggers(scenario: Scenario) -> list[tuple[Trigger, bool]]:
    """Return (trigger, has data) for each trigger of the scenario.

    A trigger has data if its gauge has a recent measurement, or if a source of its warnings is up to date.
    """
    places = Territory.objects.filter(pk__in=scenario.plan.place_ids)
    current_types = {source.type for place in places for source in coverage.get_coverage(place).current}
    return [
        (
            trigger,
            gauges_queries.find_recent_peak(trigger.station) is not None
            if trigger.station
            else bool(current_types & SOURCE_TYPES.get(trigger.phenomenon, {SourceType.ALERTS})),
        )
        for trigger in scenario.triggers.all()
    ]


def select_proposals() -> QuerySet[Any]:
    """Return all proposals, with two annotations that say whether their scenario was activated in a real crisis.

    - `was_running` is true if the scenario was already running at the time of the proposal.
    - `is_activated` is true if the scenario was running at that time or was started later.
    """
    since = OuterRef("raised_at")
    activations = Activation.objects.filter(
        Q(ended_at=None) | Q(ended_at__gt=since),
        Q(situation__closed_at=None) | Q(situation__closed_at__gt=since),
        scenario=OuterRef("scenario"),
        situation__nature=Nature.REAL,
    )
    return Proposal.objects.annotate(
        is_activated=Exists(activations), was_running=Exists(activations.filter(started_at__lt=since))
    )


def select_undecided() -> QuerySet[Any]:
    return select_proposals().filter(declined_at=None, is_activated=False)


def select_unacknowledged_worsenings(territory: Territory) -> QuerySet[Worsening]:
    rows = Worsening.objects.filter(acknowledged_at=None, situation__closed_at=None)
    return rows.filter(territories_queries.match_granting([territory.pk], GroupAccess.NAMES, "situation__territory"))
