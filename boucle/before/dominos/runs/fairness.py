"""How evenly rotating power cuts fall on each commune, and anonymised totals for private services."""

from dataclasses import dataclass

import numpy as np
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.dominos import wording
from boucle.before.dominos.engine import equity, tally
from boucle.before.dominos.enums import Vulnerability
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models import Inventory, Schedule
from boucle.before.dominos.runs import simulation
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.horizontal_bars import Level, LevelChart

UNFAIR_RATIO = 1.5  # relative to the mean
MIN_PEOPLE, MIN_SERVICES = 5, 2
ROUNDING_STEP = 5  # for published people and person-hours


@dataclass(frozen=True)
class Fairness:
    lede: str
    figure: Figure
    counts: list[tuple[str, str, str]]  # (label, value, unit)


def build_fairness_report(inventory: Inventory, schedule: Schedule, *, is_whole: bool) -> Fairness | None:
    town = inventory_queries.get_town(inventory, is_whole=is_whole)
    season = [item for item in inventory_queries.list_schedules(inventory) if item.season == schedule.season]
    hours = np.zeros(len(town.services))
    for item in season:
        outages = simulation.list_outages(town, list(item.cuts.all()))
        np.add.at(hours, outages.service, (outages.end - outages.start) / wording.HOUR)
    counted = np.array([bool(service.tranche) for service in town.services], bool) | (hours > 0)
    people = town.model.services.people
    fairness = equity.compute_equity(hours[counted], people[counted])
    places = _compute_hours_by_commune(town, hours, counted)
    if fairness.gini is None or len(places) <= 1:
        return None
    schedules_label = ngettext("%(count)s schedule", "%(count)s schedules", len(season)) % {
        "count": formatting.format_integer(len(season))
    }
    where = f"{schedule.season}, {schedules_label}" if schedule.season else schedules_label
    return Fairness(
        _("%(where)s, every tranche together.") % {"where": where},
        _build_fairness_chart(places, fairness.mean),
        _list_fairness_figures(fairness),
    )


def _compute_hours_by_commune(
    town: inventory_queries.Town, hours: np.ndarray, counted: np.ndarray
) -> list[tuple[str, int, float]]:
    """Return (name, people counted, hours cut per person) for each commune."""
    people: dict[str, int] = {}
    borne: dict[str, float] = {}
    for row in np.flatnonzero(counted).tolist():
        service = town.services[row]
        name = service.place.name if service.place else _("everywhere")
        people[name] = people.get(name, 0) + service.people
        borne[name] = borne.get(name, 0.0) + service.people * float(hours[row])
    found = [(name, count, borne[name] / count) for name, count in people.items() if count]
    return sorted(found, key=lambda one: (-one[2], one[0]))


def _build_fairness_chart(places: list[tuple[str, int, float]], mean: float) -> Figure:
    top = max(hours for _name, _people, hours in places) * 1.15
    levels = [
        Level(name, hours, _format_hours_cut(hours), is_bad=hours > UNFAIR_RATIO * mean)
        for name, _people, hours in places
    ]
    return Figure(
        key="fair",
        headline=_format_fairness_headline(places, mean),
        reading=_("Outage hours per resident. Line: the mean, %(mean)s h.") % {"mean": formatting.format_decimal(mean)},
        title=_("Outage hours per resident, by commune"),
        description=", ".join(f"{name} {_format_hours_cut(hours)}" for name, _people, hours in places),
        picture=LevelChart(levels, top=top, mark=mean, has_track=True),
        table=Table(
            _("People of the services that the rotation can cut."),
            (_("Commune"), _("People"), _("Hours per person")),
            [
                (name, formatting.format_integer(people), formatting.format_decimal(hours, 1))
                for name, people, hours in places
            ],
        ),
    )


def _format_fairness_headline(places: list[tuple[str, int, float]], mean: float) -> str:
    name, _people, hours = places[0]
    if hours < 1.1 * mean:
        return _("Every commune is cut about as long")
    message = _("%(name)s is cut %(times)s times as long as the mean")
    return message % {"name": name, "times": formatting.format_number(hours / mean)}


def _format_hours_cut(hours: float) -> str:
    return _("%(count)s h") % {"count": formatting.format_number(hours)} if hours else _("never cut")


def _list_fairness_figures(fairness: equity.Equity) -> list[tuple[str, str, str]]:
    assert fairness.never is not None and fairness.worst_to_mean is not None
    return [
        (_("outage hours per resident, on average"), formatting.format_decimal(fairness.mean), "h"),
        (_("of the inhabitants never cut"), formatting.format_integer(100 * fairness.never), "%"),
        (_("the worst off, relative to the mean"), f"× {formatting.format_number(fairness.worst_to_mean)}", ""),
    ]


@dataclass(frozen=True)
class PrivateGroup:
    who: str
    people: int
    lost: int  # people who lose the service at some point
    person_hours: int


def summarize_private_groups(schedule: Schedule) -> list[PrivateGroup]:
    """Total the private services by vulnerability, over the whole territory.

    To protect privacy, a group is left out if it has only one service or fewer than five people. It is also left out if
    between one and four of its people are affected. Totals are rounded to multiples of five.
    """
    if not schedule.inventory.services.filter(is_open=False).exists():
        return []
    run = simulation.run_schedule(schedule, is_whole=True)
    services = run.town.services
    cost = (
        np.bincount(run.losses.service, tally.compute_person_minutes(run.town.model, run.losses), len(services))
        / tally.HOUR
    )
    groups = []
    for vulnerability in Vulnerability:
        rows = [
            row
            for row, service in enumerate(services)
            if not service.is_open and service.vulnerability == vulnerability
        ]
        people = sum(services[row].people for row in rows)
        lost = sum(services[row].people for row in rows if cost[row] > 0)
        if people < MIN_PEOPLE or len(rows) < MIN_SERVICES or 0 < lost < MIN_PEOPLE:
            continue
        groups.append(
            PrivateGroup(
                str(vulnerability.label),
                _round_to_five(people),
                _round_to_five(lost),
                _round_to_five(sum(cost[row] for row in rows)),
            )
        )
    return groups


def _round_to_five(value: float) -> int:
    return ROUNDING_STEP * round(float(value) / ROUNDING_STEP)
