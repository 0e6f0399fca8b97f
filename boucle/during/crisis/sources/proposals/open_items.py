"""The open items of official warnings: scenarios to activate, and warnings that got worse."""

from functools import partial
from typing import Any

from django.db.models import F, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.models import Activation, Plan, Scenario
from boucle.during.crisis.models import Proposal, Worsening
from boucle.during.crisis.sources.proposals import on_call, queries
from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation


def list_kinds() -> list[ItemKind]:
    return [_declare_proposals(), _declare_worsenings()]


def _declare_proposals() -> ItemKind:
    """Each scenario gives one item, for its worst undecided proposal."""
    order = (F("cleared_at").desc(nulls_first=True), F("ended_at").desc(nulls_first=True), "-level", "-pk")
    worst = queries.select_undecided().filter(scenario=OuterRef("scenario")).order_by(*order).values("pk")[:1]
    return ItemKind(
        name="proposal",
        label=gettext_lazy("Proposed scenarios"),
        records=Proposal.objects.select_related("scenario__plan"),
        is_open=Q(pk=Subquery(worst)),
        columns=name_columns(
            "scenario situation raised_at notified_at ended_at cleared_at", territory="scenario__plan__territory"
        ),
        build=_build_proposal,
        describe=_describe_proposal,
        watches=[
            Watch(Proposal),
            Watch(Proposal, "scenario", field="scenario"),
            Watch(Activation, "scenario", field="scenario"),
            Watch(Situation, "scenario__activations__situation", changing="closed_at nature"),
            Watch(Scenario, "scenario", changing="plan"),
            Watch(Plan, "scenario__plan", changing="territory"),
        ],
    )


def _build_proposal(proposal: Any) -> Facts:
    is_met = proposal.ended_at is None and proposal.cleared_at is None
    return Facts(
        key=f"scenario_proposal:{proposal.scenario}",
        territory_id=proposal.territory,
        situation_id=proposal.situation,
        since=proposal.raised_at,
        attend_at=[proposal.notified_at or proposal.raised_at] if is_met else [],
        is_urgent=is_met,
        is_shared=True,
    )


def _describe_proposal(proposal: Proposal) -> Words:
    scenario = proposal.scenario
    title = _("Activate “%(scenario)s”?") % {"scenario": scenario.name}
    return Words(
        title=title,
        summary=f"{title} {proposal.reason}.",
        status=_format_reason(proposal.reason, is_met=proposal.is_met),
        url=reverse("crisis:triggers", args=[scenario.plan.slug, scenario.pk]),
        list_on_call=partial(on_call.list_on_call, scenario.plan),
    )


def _format_reason(reason: str, *, is_met: bool) -> str:
    return reason if is_met else _("%(reason)s (no longer the case)") % {"reason": reason}


def _declare_worsenings() -> ItemKind:
    return ItemKind(
        name="worsening",
        label=gettext_lazy("Worsening warnings"),
        records=Worsening.objects.select_related("situation__territory"),
        is_open=Q(acknowledged_at=None, situation__closed_at=None),
        columns=name_columns("situation raised_at ended_at", territory="situation__territory"),
        build=lambda worsening: Facts(
            territory_id=worsening.territory,
            situation_id=worsening.situation,
            since=worsening.raised_at,
            attend_at=[] if worsening.ended_at else [worsening.raised_at],
            is_urgent=worsening.ended_at is None,
        ),
        describe=lambda worsening: Words(
            title=_format_reason(worsening.reason, is_met=worsening.ended_at is None),
            summary=f"{worsening.situation.name}. {worsening.reason}.",
            status=_("The situation is getting worse"),
            url=reverse("crisis:sources", args=[worsening.situation.territory.slug]),
        ),
        watches=[Watch(Worsening), Watch(Situation, "situation", changing="closed_at territory")],
    )
