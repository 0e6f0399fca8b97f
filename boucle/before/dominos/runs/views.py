"""Pages of a run (the simulation of one outage schedule) and of its ranking of critical services."""

from dataclasses import dataclass
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.before.dominos import wording
from boucle.before.dominos.inventory import access
from boucle.before.dominos.models import Inventory, Schedule
from boucle.before.dominos.runs import causes, charts, fairness, losses, results, simulation, snapshot
from boucle.before.dominos.runs.simulation import Run
from boucle.foundation.core.params import parse_int

TEMPLATE = "dominos/run.html"
PAGE_SIZE = 50


@dataclass(frozen=True)
class Slider:
    first: int
    last: int
    minute: int
    step: int = simulation.SLIDER_STEP_MINUTES

    @property
    def labels(self) -> tuple[str, str, str]:
        """The first, current and last minutes, as times of day."""
        return (
            wording.format_clock(self.first),
            wording.format_clock(self.minute),
            wording.format_clock(self.last),
        )


@require_safe
@access.redirect_staff
def run_detail(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Show a schedule's simulated losses, their causes and the measures that would help."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    run = simulation.run_schedule(outage_schedule, is_whole=is_whole)
    slider = build_slider(run, request.GET.get("t", ""))
    context = _build_run_context(inventory, outage_schedule, run, slider, request.GET.get("why", ""))
    context["vital"] = Paginator(losses.list_vital_failures(run), PAGE_SIZE).get_page(request.GET.get("page"))
    context["shows_people"] = request.GET.get("show") == "people"
    return access.render_reader_page(request, inventory, TEMPLATE, context, is_whole=is_whole)


def build_slider(run: Run, requested: str) -> Slider:
    first, last = simulation.compute_chart_window(run)
    default = run.cuts[0].start + (run.cuts[0].end - run.cuts[0].start) // 2 if run.cuts else first
    minute = min(max(parse_int(requested, default, max_digits=6), first), last)
    return Slider(first, last, minute - minute % simulation.SLIDER_STEP_MINUTES)


def _build_run_context(inventory: Inventory, schedule: Schedule, run: Run, slider: Slider, code: str) -> dict[str, Any]:
    affected_services = losses.list_affected(run)
    stored = results.find_results(schedule, is_whole=run.town.is_whole)
    band = tuple(stored.result["bands"]["ricochet"]) if stored.result else None
    state = snapshot.build_snapshot(run, slider.minute)
    places, people = losses.break_down_losses(run)
    return {
        "schedule": schedule,
        "title": losses.format_run_title(schedule),
        "lede": losses.summarise_run(run, affected_services),
        "run": run,
        "slider": slider,
        "snapshot": state,
        "timeline": losses.build_timeline_chart(run, affected_services, slider.minute),
        "map": snapshot.build_snapshot_map(run, state),
        "cost": losses.format_cost(run, band),
        "why": causes.explain_loss(run, affected_services, code),
        "indirectly_lost": losses.list_indirectly_lost(affected_services),
        "shares": [
            figure
            for figure in (
                charts.build_breakdown_chart("places", places),
                charts.build_breakdown_chart("people", people),
            )
            if figure
        ],
        "computed": stored,
        "measures": charts.build_measures_chart(run, stored),
        "caution": charts.format_vital_caution(run, stored),
        "fairness": fairness.build_fairness_report(inventory, schedule, is_whole=run.town.is_whole),
        "private_groups": [] if run.town.is_whole else fairness.summarize_private_groups(schedule),
        "deadlocks": charts.list_named_deadlocks(run, stored),
    }


@require_safe
@access.redirect_staff
def run_ranking(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Show the costliest single and paired losses, and the tornado chart."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    run = simulation.run_schedule(outage_schedule, is_whole=is_whole)
    stored = results.find_results(outage_schedule, is_whole=is_whole)
    result = stored.result or {"single": [], "pairs": [], "tornado": []}
    context = {
        "schedule": outage_schedule,
        "title": losses.format_run_title(outage_schedule),
        "computed": stored,
        "single": charts.build_ranking_chart(run, result["single"], is_pair=False),
        "pairs": charts.build_ranking_chart(run, result["pairs"], is_pair=True),
        "tornado": charts.build_tornado_chart(run, result["tornado"]),
    }
    return access.render_reader_page(request, inventory, "dominos/ranking.html", context, is_whole=is_whole)
