"""Present the chain of causes behind a service's loss, as a chart and a table."""

from dataclasses import dataclass
from itertools import pairwise

from django.utils.translation import gettext as _

from boucle.before.dominos import wording
from boucle.before.dominos.engine import why
from boucle.before.dominos.engine.why import Step
from boucle.before.dominos.models import Dependency, Provenance
from boucle.before.dominos.runs.losses import AffectedService
from boucle.before.dominos.runs.simulation import Run
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.chain import Box, ChainDiagram
from boucle.foundation.figures.engine.figure import Figure, Table

MAX_BRANCH_STEPS = 6
StepPair = tuple[Step, Step]
LinkDependencies = dict[tuple[int, int], Dependency | None]


@dataclass(frozen=True)
class Explanation:
    code: str
    name: str
    figure: Figure


def _pick_lost_service(affected_services: list[AffectedService], code: str) -> AffectedService | None:
    """Return the knock-on loss to explain: that of the service `code`, or else the costliest.

    Losses at least two steps from the outage are preferred.
    """
    lost = [affected for affected in affected_services if affected.wave > 0]
    named = next((affected for affected in lost if affected.service.code == code), None)
    return named or max(lost, key=lambda affected: (affected.wave > 1, affected.person_hours), default=None)


def explain_loss(run: Run, affected_services: list[AffectedService], code: str = "") -> Explanation | None:
    affected = _pick_lost_service(affected_services, code)
    if affected is None:
        return None
    main = why.chain(run.losses, affected.row)[::-1]
    branch, fork = _find_side_branch(run, affected_services, main)
    pairs = [*pairwise(main), *zip([main[fork], *branch], branch, strict=False)]
    links = _map_link_dependencies(run, pairs)
    sources = _find_autonomy_sources([dependency for dependency in links.values() if dependency is not None])
    chart = ChainDiagram(_build_boxes(run, main, links), _build_boxes(run, [main[fork], *branch], links)[1:], fork)
    heading = _("Why is “%(name)s” lost at %(time)s?")
    return Explanation(
        affected.service.code,
        affected.service.name,
        Figure(
            key="chain",
            headline=heading % {"name": affected.service.name, "time": wording.format_clock(affected.lost[0][0])},
            reading=_("Left: the chain of causes. Right: what else the same cut brings down.")
            if branch
            else _("The chain that leads to it, from the cut down."),
            title=_("Chain of causes"),
            description=_describe_chain(run, main),
            picture=chart,
            table=_build_causes_table(run, pairs, links, sources),
        ),
    )


def _find_side_branch(run: Run, affected_services: list[AffectedService], main: list[Step]) -> tuple[list[Step], int]:
    """Find a second chain of failures that branches off the `main` chain. Prefer the one with the costliest loss.

    Return (the branch's first steps, the index in `main` of the last shared step), or ([], 0) if there is no branch.
    """
    in_main = [step.service for step in main]
    others = sorted(
        (affected for affected in affected_services if affected.wave > 0),
        key=lambda affected: -affected.person_hours,
    )
    for other in others:
        steps = why.chain(run.losses, other.row)[::-1]
        shared = 0
        while shared < min(len(steps), len(main)) and steps[shared].service == in_main[shared]:
            shared += 1
        if 0 < shared < len(main) and len(steps) > shared:
            return steps[shared : shared + MAX_BRANCH_STEPS], shared - 1
    return [], 0


def _map_link_dependencies(run: Run, pairs: list[StepPair]) -> LinkDependencies:
    dependencies = {
        (run.town.rows[dependency.supplier_id], run.town.rows[dependency.service_id]): dependency
        for dependency in reversed(run.town.needs)
    }
    return {
        (cause.service, effect.service): dependencies.get((cause.service, effect.service)) for cause, effect in pairs
    }


def _find_autonomy_sources(links: list[Dependency]) -> dict[int, Provenance]:
    provenances = Provenance.objects.filter(
        dependency__in=[dependency.pk for dependency in links], figure="autonomy"
    ).order_by("id")
    return {provenance.dependency_id: provenance for provenance in provenances if provenance.dependency_id is not None}


def _build_boxes(run: Run, steps: list[Step], links: LinkDependencies) -> list[Box]:
    boxes: list[Box] = []
    for index, step in enumerate(steps):
        service = run.town.services[step.service]
        note = wording.format_clock(step.start)
        if index == len(steps) - 1 and service.people:
            note = f"{note}, {formatting.format_people_count(service.people)}"
        dependency = links.get((steps[index - 1].service, step.service)) if index else None
        boxes.append(Box(service.name, note, _format_wait(dependency) if index else ""))
    return boxes


def _format_wait(dependency: Dependency | None) -> str:
    return wording.format_autonomy(dependency.low, dependency.likely, dependency.high) if dependency is not None else ""


def _describe_chain(run: Run, main: list[Step]) -> str:
    parts = [f"{run.town.services[step.service].name} : {wording.format_clock(step.start)}" for step in main]
    return f"{', '.join(parts)}."


def _build_causes_table(
    run: Run, pairs: list[StepPair], links: LinkDependencies, sources: dict[int, Provenance]
) -> Table:
    rows = []
    for cause, effect in pairs:
        dependency = links[cause.service, effect.service]
        rows.append(
            (
                run.town.services[cause.service].name,
                _format_wait(dependency),
                run.town.services[effect.service].name,
                _format_source(sources.get(dependency.pk)) if dependency else "",
            )
        )
    head = (_("Cause"), _("Wait"), _("Effect"), _("Source"))
    return Table(_("Each delay has a source, and can be contested."), head, rows, texts=(1, 2, 3))


def _format_source(source: Provenance | None) -> str:
    if source is None:
        return _("no source yet")
    label = f"{source.source}, {source.get_confidence_display()}"
    return f"{label}, {source.dated_on.year}" if source.dated_on else label
