"""The panel that shows attached runs (simulated outages) on a plan section, with public data only."""

from dataclasses import dataclass

from boucle.before.dominos import wording
from boucle.before.dominos.models import Attachment, Measure, Schedule
from boucle.before.dominos.runs import losses, results, simulation
from boucle.before.plans.models import Section
from boucle.foundation.lifecycle.registry import Panel

TEMPLATE = "dominos/panel.html"


@dataclass(frozen=True)
class SecondaryRisk:
    name: str
    kind: str
    when: str


@dataclass(frozen=True)
class AttachedRun:
    attachment: Attachment
    schedule: Schedule
    title: str
    lede: str
    cost: str
    risks: list[SecondaryRisk]
    measures: list[tuple[Measure, float | None, str]]  # (measure, person-hours saved once computed, availability)


def build_panel(section: Section) -> Panel | None:
    attachments = Attachment.objects.filter(section=section, schedule__inventory__opened_at__isnull=False)
    attachments = attachments.select_related("schedule__inventory__territory").prefetch_related(
        "schedule__cuts__service"
    )
    attached_runs = [build_attached_run(attachment) for attachment in attachments]
    return Panel(TEMPLATE, {"runs": attached_runs}) if attached_runs else None


def build_attached_run(attachment: Attachment) -> AttachedRun:
    schedule = attachment.schedule
    run = simulation.run_schedule(schedule, is_whole=False)
    affected_services = losses.list_affected(run)
    stored = results.find_results(schedule, is_whole=False).result
    spared = {measure["id"]: measure["spared"] for measure in stored["measures"]} if stored else {}
    measures = [
        measure
        for measure in schedule.inventory.measures.prefetch_related("parts")
        if results.to_engine_measure(run.town, measure).parts
    ]
    return AttachedRun(
        attachment,
        schedule,
        losses.format_run_title(schedule),
        losses.summarise_run(run, affected_services),
        losses.format_cost(run, tuple(stored["bands"]["ricochet"]) if stored else None),
        [SecondaryRisk(name, kind, when) for kind, when, name, _people in losses.list_vital_failures(run)],
        sorted(
            ((measure, spared.get(measure.pk), wording.format_availability(measure)) for measure in measures),
            key=lambda pair: -(pair[1] or 0),
        ),
    )
