"""What meets a trigger, and the proposals that await a decision."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.translation import gettext as _

from boucle.before.plans.enums import Phenomenon
from boucle.before.plans.models import Activation, Plan, Scenario, Trigger
from boucle.during.watch.enums import SourceType
from boucle.during.watch.models import ExternalAlert, Proposal
from boucle.during.watch.sources import coverage
from boucle.during.watch.sources import queries as sources_queries
from boucle.during.watch.sources.engine import awareness
from boucle.during.watch.sources.gauges import queries as gauges_queries
from boucle.during.watch.sources.proposals import on_call
from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory

LEVELS = {severity: level for level, severity in awareness.SEVERITIES.items()}
SOURCE_TYPES: dict[str, set[str]] = {  # that can announce a phenomenon; CAP sources announce the others
    "": {SourceType.ALERTS, SourceType.FLOODS, SourceType.ECOWATT},
    Phenomenon.FLOOD: {SourceType.ALERTS, SourceType.FLOODS},
    Phenomenon.POWER: {SourceType.ECOWATT},
}


@dataclass(frozen=True)
class Match:
    cause: str
    level: int
    reason: str


def list_plan_warnings(plan: Plan) -> list[ExternalAlert]:
    places = Territory.objects.filter(pk__in=plan.place_ids)
    return [warning for place in places for warning in sources_queries.list_warnings(place)]


def match_warnings(trigger: Trigger, warnings: Sequence[ExternalAlert]) -> list[Match]:
    """Return the worst warning of each cause that reaches the trigger's level."""
    matches = {}
    for warning in sorted(warnings, key=lambda each: LEVELS.get(each.severity, 0)):
        level = LEVELS.get(warning.severity, 0)
        if level >= (trigger.level or 0) and trigger.phenomenon in ("", *warning.phenomena):
            content = sources_queries.localize_alert(warning)
            cause = (trigger.phenomenon or " ".join(warning.phenomena) or content.headline)[:120]
            parts = [content.headline[:160], content.area[:100], content.sender[:60], _format_time(content.begins_at)]
            matches[cause] = Match(cause, level, " · ".join(filter(None, parts)))
    return list(matches.values())


def match_gauge(trigger: Trigger) -> list[Match] | None:
    """Return None if the gauge is silent: the water may still be high."""
    peak = gauges_queries.find_recent_peak(trigger.station)
    if peak is None:
        return None
    if peak.height_mm < (trigger.height_mm or 0):
        return []
    height = formats.number_format(peak.metres, 2)
    return [Match(trigger.station, 0, f"{trigger} · {height}\u00a0m · {_format_time(peak.measured_at)}")]


def _format_time(at: datetime) -> str:
    return formats.date_format(timezone.localtime(at), "d/m H:i")


def list_triggers(scenario: Scenario) -> list[tuple[Trigger, bool]]:
    """Each trigger, and whether a source that can meet it is being read."""
    places = Territory.objects.filter(pk__in=scenario.plan.place_ids)
    read = {source.variety for place in places for source in coverage.get_coverage(place).current}
    return [
        (
            trigger,
            gauges_queries.find_recent_peak(trigger.station) is not None
            if trigger.station
            else bool(read & SOURCE_TYPES.get(trigger.phenomenon, {SourceType.ALERTS})),
        )
        for trigger in scenario.triggers.all()
    ]


def select_proposals() -> QuerySet[Any]:
    """Annotated with `is_activated`: the scenario was running for real, or has run since. Exercises do not count."""
    since = OuterRef("raised_at")
    activations = Activation.objects.filter(
        Q(ended_at=None) | Q(ended_at__gt=since),
        Q(situation__closed_at=None) | Q(situation__closed_at__gt=since),
        scenario=OuterRef("scenario"),
        situation__nature=Nature.REAL,
    )
    return Proposal.objects.annotate(is_activated=Exists(activations))


def select_undecided() -> QuerySet[Any]:
    return select_proposals().filter(declined_at=None, is_activated=False)


def list_item_sources() -> list[ItemSource]:
    return [
        ItemSource(
            kind="proposal",
            label=_("Proposed scenarios"),
            rows=select_undecided().select_related("scenario__plan"),
            build=_build_item,
            territory_field="scenario__plan__territory",
            situation_field="situation",
            urgent=Q(cleared_at=None),
            shared=Q(declined_at=None),
            unattended=Q(cleared_at=None),
        )
    ]


def _build_item(proposal: Proposal) -> OpenItem:
    scenario, is_met = proposal.scenario, proposal.cleared_at is None
    return OpenItem(
        key=f"proposal:{proposal.pk}",
        title=_("Activate “%(scenario)s”?") % {"scenario": scenario.name},
        status=proposal.reason if is_met else _("%(reason)s (no longer the case)") % {"reason": proposal.reason},
        url=reverse("watch:triggers", args=[scenario.plan.slug, scenario.pk]),
        territory_id=scenario.plan.territory_id,
        situation_id=proposal.situation_id,
        since=proposal.raised_at,
        is_urgent=is_met,
        unattended_since=proposal.raised_at if is_met else None,
        list_on_call=partial(on_call.list_on_call, scenario.plan),
    )
