"""The result of a power cut test: its timeline, its gaps and its text. All follow the town's current records."""

from collections.abc import Iterator
from dataclasses import dataclass
from uuid import UUID, uuid5

import numpy as np
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.before.dominos.engine import run
from boucle.before.dominos.engine.timeline import NOBODY, Outages
from boucle.before.dominos.enums import Confidence, Kind
from boucle.before.dominos.models import PowerCut, Service
from boucle.before.dominos.power_cut import draft
from boucle.before.dominos.runs import simulation
from boucle.before.plans.models import Plan
from boucle.foundation.core import formatting
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

TASK_NAMESPACE = UUID("0199f3b4-7a21-7e58-8c0d-3f6e92a4b1c7")
HORIZON_MINUTES = 72 * 60  # a shorter cut is the start of the same timeline
MAX_LIST_LENGTH = 2400  # characters; three lists must fit in a section's staff text


@dataclass(frozen=True)
class Outcome:
    site: draft.VitalSite
    is_assumed: bool
    minute: int = 0  # since the cut began
    cause: str = ""

    @property
    def people(self) -> str:
        if self.site.people is not None:
            return formatting.format_people_count(self.site.people)
        is_equipment = self.site.code == draft.POST or self.site.kind in (Kind.PUMP, *draft.NETWORKS)
        return "" if is_equipment else _("Number of people unknown")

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


def select_power_cuts(territory: Territory) -> QuerySet[PowerCut]:
    return PowerCut.objects.filter(plan__territory=territory, plan__replaced_by=None).select_related("plan__territory")


def format_title() -> str:
    return _("What a power cut stops, hour by hour")


def find_current(territory: Territory) -> PowerCut | None:
    return select_power_cuts(territory).last()


def find_power_cut(plan: Plan) -> PowerCut | None:
    return PowerCut.objects.select_related("plan__territory", "section__contribution").filter(plan=plan).first()


def compute_result(test: PowerCut) -> Result:
    town = draft.build_draft(test.plan, test.answers)
    lost = _find_losses(town, HORIZON_MINUTES)
    return Result(
        format_title(),
        [each for code, each in lost.items() if code != draft.GRID],
        _list_holding(town, lost),
        dict([*_list_town_gaps(test, town, lost), *_list_site_gaps(town, lost, HORIZON_MINUTES)]),
    )


def build_task_key(test: PowerCut, gap: str) -> UUID:
    return uuid5(TASK_NAMESPACE, f"{test.written['key']}/{gap}")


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
        return outcome.site.name + (f" ({Confidence.ASSUMED.label})" if outcome.is_assumed else "")

    result = compute_result(test)
    lists = {
        _("What stops"): [f"{each.when} – {name(each)}. {each.cause}" for each in result.lost],
        _("What still runs after three days"): [name(each) for each in result.holding],
        _("Actions to prepare"): list(result.gaps.values()),
    }
    parts = [f"**{title}**\n\n{_format_list(lines)}" for title, lines in lists.items() if lines]
    return core_text.clean("\n\n".join([f"{result.title}.", *parts]))


def _find_losses(town: draft.Draft, duration: int) -> dict[str, Outcome]:
    """Return each site's first loss by code, earliest first. Its time is assumed if any reserve that leads to it is."""
    model = draft.compile_draft(town).model
    grid = model.services.ids.index(draft.GRID)
    outage = Outages(np.array([grid], np.int64), np.array([0], np.int32), np.array([duration], np.int32))
    losses = run.run(model, outage, duration + simulation.TAIL_MINUTES)
    found = {draft.GRID: Outcome(town.sites[grid], is_assumed=False)}
    for row in sorted(losses.first().tolist(), key=lambda row: (losses.start[row], losses.wave[row])):
        if losses.because[row] == NOBODY:
            continue
        site = town.sites[losses.service[row]]
        supplier = town.sites[losses.because[row]]
        reserve = town.needs[site.code, supplier.code]
        is_assumed = reserve.is_assumed or found[supplier.code].is_assumed
        found[site.code] = Outcome(site, is_assumed, int(losses.start[row]), _format_cause(reserve, supplier))
    return found


def _format_cause(reserve: draft.Reserve, supplier: draft.VitalSite) -> str:
    if supplier.code != draft.GRID:
        message = _("Lasts %(delay)s without “%(name)s”.") if reserve.likely else _("Stops with “%(name)s”.")
        return message % {"delay": formatting.format_duration(reserve.likely), "name": supplier.name}
    if reserve.likely:
        return _("Batteries or fuel run out.")
    return _("Backup power unknown.") if reserve.is_assumed else _("No backup power.")


def _list_holding(town: draft.Draft, lost: dict[str, Outcome]) -> list[Outcome]:
    """List the sites that last. That is assumed if it rests on an assumed reserve, theirs or a supplier's."""
    unsure = {
        code for (code, supplier), each in town.needs.items() if each.is_assumed and each.likely and supplier in lost
    }
    while more := {code for code, supplier in town.needs if supplier in unsure} - unsure:
        unsure |= more
    return [Outcome(site, site.code in unsure) for site in town.sites if site.code not in lost]


def _list_town_gaps(test: PowerCut, town: draft.Draft, lost: dict[str, Outcome]) -> Iterator[tuple[str, str]]:
    if draft.DEVICES in lost:
        yield "devices", str(test.plan.territory.national.medical_devices_task)
    if draft.MOBILE in lost and test.answers["radio"] == "yes":
        yield "mobile", _("Tell residents where to go for help when phones are down")
    elif draft.MOBILE in lost:
        yield "radio", _("Provide a way to reach the emergency services without a phone network")
    if draft.WATER in lost:
        yield "water", _("Plan the distribution of drinking water")
    if any(each.is_assumed and code in (draft.WATER, draft.PUMP) for (code, _supplier), each in town.needs.items()):
        yield "ask/water", _("Ask the water supplier how long the network lasts without power")
    if any(not each.site.is_vital for code, each in lost.items() if code != draft.GRID):
        yield "others", _("Agree with the other sensitive sites on what they do in a power cut")


def _list_site_gaps(town: draft.Draft, lost: dict[str, Outcome], duration: int) -> Iterator[tuple[str, str]]:
    """Read the gaps from the reserves, not from the first loss: a site may lack both water and fuel."""
    for site in town.sites:
        if not site.is_vital or site.code in (draft.MOBILE, draft.DEVICES, draft.WATER):
            continue
        name = {"name": fit(Service, "name", site.name)}
        if site.kind in draft.NETWORKS:
            if site.code in lost:
                yield f"restart/{site.code}", _("%(name)s: ask the operator how it is restored") % name
            continue
        power = town.needs[site.code, draft.GRID]
        is_short = power.likely < duration
        if power.is_assumed:
            yield f"ask/{site.code}", _("%(name)s: check the backup power") % name
        elif is_short and power.likely:
            yield f"fuel/{site.code}", _("%(name)s: arrange refuelling") % name
        elif is_short:
            yield f"backup/{site.code}", _("%(name)s: arrange a generator or a fallback") % name
        if site.code in lost and draft.WATER in lost and (site.code, draft.WATER) in town.needs:
            yield f"water/{site.code}", _("%(name)s: arrange a water supply") % name


def _format_list(lines: list[str]) -> str:
    written = ""
    for index, line in enumerate(lines):
        item = f"- {escape_markdown(line)}\n"
        if len(written + item) > MAX_LIST_LENGTH:
            return written + "- " + _("%(count)s more in the power cut test") % {"count": len(lines) - index}
        written += item
    return written.rstrip()
