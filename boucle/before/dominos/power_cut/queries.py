"""The result of a power cut test: its timeline, its gaps and its text. All follow the inventory as it is now."""

from collections.abc import Iterator
from dataclasses import dataclass
from uuid import UUID, uuid5

from django.utils.translation import gettext as _

from boucle.before.dominos.engine.timeline import NOBODY
from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.models import Dependency, PowerCut, Provenance, Service
from boucle.before.dominos.models.provenance import Figure
from boucle.before.dominos.power_cut import draft
from boucle.before.dominos.runs import simulation
from boucle.before.plans.models import Plan
from boucle.foundation.core import formatting
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

TASK_NAMESPACE = UUID("0199f3b4-7a21-7e58-8c0d-3f6e92a4b1c7")
MAX_LIST_LENGTH = 2400  # characters; three lists must fit in a section's staff text


@dataclass(frozen=True)
class Outcome:
    service: Service
    is_assumed: bool
    minute: int = 0  # since the cut began
    cause: str = ""

    @property
    def when(self) -> str:
        delay = formatting.format_duration(self.minute)
        return _("After %(delay)s") % {"delay": delay} if self.minute else _("Straight away")


@dataclass(frozen=True)
class Result:
    title: str
    lost: list[Outcome]
    holding: list[Outcome]
    gaps: dict[str, str]  # the title of each task, by a key that other answers do not change


def list_testable_plans(territory: Territory) -> list[Plan]:
    return list(territory.plans.filter(replaced_by=None))


def find_power_cut(plan: Plan) -> PowerCut | None:
    return PowerCut.objects.select_related("inventory__territory", "section__contribution").filter(plan=plan).first()


def compute_result(test: PowerCut) -> Result:
    assert test.schedule is not None
    test.schedule.inventory = test.inventory
    run = simulation.run_schedule(test.schedule, is_whole=True)
    sources = Provenance.objects.filter(dependency__service__inventory=test.inventory, figure=Figure.AUTONOMY)
    latest = dict(sources.order_by("pk").values_list("dependency", "confidence"))
    assumed = {need for need in run.town.needs if latest.get(need.pk, Confidence.ASSUMED) == Confidence.ASSUMED}
    lost = _list_losses(run, assumed)
    return Result(
        _("If the power is off for %(duration)s") % {"duration": formatting.format_duration(test.answers["duration"])},
        [each for each in lost if each.service.code != draft.GRID],
        _list_holding(run, assumed, lost),
        dict(_list_gaps(test, run, assumed, {each.service.code for each in lost})),
    )


def build_task_key(test: PowerCut, gap: str) -> UUID:
    return uuid5(TASK_NAMESPACE, f"{test.inventory.slug}/{gap}")


def list_tasks(test: PowerCut) -> dict[str, Task]:
    gaps: dict[UUID | None, str] = {build_task_key(test, gap): gap for gap in test.written.get("tasks", {})}
    return {gaps[task.form_key]: task for task in Task.objects.filter(form_key__in=gaps).select_related("owner")}


def get_section_state(test: PowerCut) -> str:
    """Return "missing", "removed", "current", "edited" (by hand) or "outdated"."""
    if test.section is None:
        return "missing"
    if test.section.contribution.state in draft.REMOVED_STATES:
        return "removed"
    last = test.section.staff_texts.first()
    if last and last.text == format_staff_text(test):
        return "current"
    return "edited" if last and last.number != test.written.get("text") else "outdated"


@site_language()
def format_staff_text(test: PowerCut) -> str:
    def name(outcome: Outcome) -> str:
        return outcome.service.name + (f" ({Confidence.ASSUMED.label})" if outcome.is_assumed else "")

    result = compute_result(test)
    lists = {
        _("What stops"): [f"{each.when} – {name(each)}. {each.cause}" for each in result.lost],
        _("What keeps running"): [name(each) for each in result.holding],
        _("Actions to prepare"): list(result.gaps.values()),
    }
    parts = [f"**{title}**\n\n{_format_list(lines)}" for title, lines in lists.items() if lines]
    return core_text.clean("\n\n".join([f"{result.title}…", *parts]))


def _list_losses(run: simulation.Run, assumed: set[Dependency]) -> list[Outcome]:
    """List each service's first loss. Its time is assumed if any reserve that leads to it is."""
    losses = run.losses
    services = run.town.services
    needs = {(need.service_id, need.supplier_id): need for need in run.town.needs}
    start = min((cut.start for cut in run.cuts), default=0)
    found: dict[int, Outcome] = {}
    for row in sorted(losses.first().tolist(), key=lambda row: (losses.start[row], losses.wave[row])):
        service = services[losses.service[row]]
        is_assumed = False
        cause = ""
        if losses.because[row] != NOBODY:
            supplier = services[losses.because[row]]
            need = needs[service.pk, supplier.pk]
            is_assumed = need in assumed or (supplier.pk in found and found[supplier.pk].is_assumed)
            cause = _format_cause(need, supplier)
        found[service.pk] = Outcome(service, is_assumed, int(losses.start[row]) - start, cause)
    return sorted(found.values(), key=lambda each: (each.minute, not each.service.is_vital, each.service.pk))


def _format_cause(need: Dependency, supplier: Service) -> str:
    if supplier.code == draft.GRID:
        return _("Batteries or fuel run out.") if need.likely else _("No backup power.")
    message = _("Lasts %(delay)s without “%(name)s”.") if need.likely else _("Stops with “%(name)s”.")
    return message % {"delay": formatting.format_duration(need.likely), "name": supplier.name}


def _list_holding(run: simulation.Run, assumed: set[Dependency], lost: list[Outcome]) -> list[Outcome]:
    """List the services that last. That is assumed if it rests on an assumed reserve, theirs or a supplier's."""
    down = {each.service.pk for each in lost}
    unsure = {need.service_id for need in assumed if need.supplier_id in down and need.likely}
    while more := {need.service_id for need in run.town.needs if need.supplier_id in unsure} - unsure:
        unsure |= more
    return [Outcome(service, service.pk in unsure) for service in run.town.services if service.pk not in down]


def _list_gaps(
    test: PowerCut, run: simulation.Run, assumed: set[Dependency], lost: set[str]
) -> Iterator[tuple[str, str]]:
    services = {service.pk: service for service in run.town.services}
    is_belgian = test.inventory.territory.country == "BE"
    if draft.DEVICES in lost:
        belgian = _("With the CPAS and home nurses, plan help for people on a medical device")
        yield (
            "devices",
            belgian if is_belgian else _("With the CCAS and the ARS, plan help for people on a medical device"),
        )
    if draft.MOBILE in lost and test.answers["radio"] != "yes":
        yield "radio", _("Provide a way to reach the emergency services without a phone network")
    if draft.WATER in lost:
        yield "water", _("Plan the distribution of drinking water")
    if any(services[need.service_id].code in (draft.WATER, draft.PUMP) for need in assumed):
        yield "ask/water", _("Ask the water supplier how long the network lasts without power")
    # Read from the reserves, not from the timeline: a site that first runs out of water may lack fuel as well.
    for need in sorted(run.town.needs, key=lambda need: need.service_id):
        site = services[need.service_id]
        if services[need.supplier_id].code != draft.GRID or site.code in (draft.MOBILE, draft.DEVICES, draft.PUMP):
            continue
        is_short = site.code in lost and need.likely < test.answers["duration"]
        name = {"name": site.name}
        if not site.is_vital:
            if is_short:
                yield "others", _("Agree with the other sensitive sites on what they do in a power cut")
        elif need in assumed:
            yield f"ask/{site.code}", _("%(name)s: check the backup power") % name
        elif is_short and need.likely:
            yield f"fuel/{site.code}", _("%(name)s: arrange refuelling") % name
        elif is_short:
            yield f"backup/{site.code}", _("%(name)s: arrange a generator or a fallback") % name


def _format_list(lines: list[str]) -> str:
    written = ""
    for index, line in enumerate(lines):
        item = f"- {escape_markdown(line)}\n"
        if len(written + item) > MAX_LIST_LENGTH:
            return written + "- " + _("%(count)s more in the power cut test") % {"count": len(lines) - index}
        written += item
    return written.rstrip()
