"""Word a suggestion for the secretary, and complete it from the address base."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

import shapely
from django.utils.formats import localize
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.findings import engine, queries
from boucle.before.town.findings.engine import Facts
from boucle.before.town.findings.queries import State, Suggestion
from boucle.before.town.models import Finding
from boucle.commons.maps.queries.drawing import format_letter
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.addresses import coverage, reader
from boucle.foundation.territories.models import Territory

NEAR_METRES = 120
LABELS = {
    "name": pgettext_lazy("entry", "Name"),
    "address": gettext_lazy("Address"),
    "phone": gettext_lazy("Phone"),
    "people": gettext_lazy("People"),
    "point": gettext_lazy("Position on the map"),
    "outline": gettext_lazy("New outline"),
    "hectares": gettext_lazy("Area, in hectares"),
}


class Surroundings:
    """The town's addresses and flood zones, read once for all its suggestions."""

    def __init__(self, town: Territory) -> None:
        self.town = town

    @cached_property
    def houses(self) -> coverage.Houses:
        return coverage.Houses(coverage.select_streets(self.town))

    @cached_property
    def floods(self) -> list[shapely.Geometry]:
        """The zones that the town has, and those that await its answer."""
        zones = exposure_queries.select_zones(self.town, is_staff=True).filter(hazard__in=(Hazard.FLOOD, Hazard.COAST))
        waiting = Finding.objects.filter(town=self.town, kind=FindingKind.FLOOD_ZONE, answered__isnull=True)
        geometries = [*zones.values_list("geometry", flat=True), *waiting.values_list("geometry", flat=True)]
        return [shapely.geometry.shape(each) for each in geometries]

    def is_flooded(self, facts: Facts) -> bool:
        lat, lon = facts.get("point", (None, None))
        return lat is not None and any(shapely.contains_xy(zone, lon, lat) for zone in self.floods)

    def complete(self, line: Suggestion) -> Facts:
        """Add what the address base tells: an address's point, the street near a point, a name for the nameless."""
        facts = dict(line.facts)
        street = ""
        if "point" in facts:
            street = self.houses.find_street_near(facts["point"][0], facts["point"][1], NEAR_METRES)
        elif (
            "address" in facts
            and self.houses.names
            and (found := reader.find_point(facts["address"], inside=self.town))
        ):
            facts["point"] = list(found)
        with site_language():
            kind = capfirst(str(line.kind.label))
            guesses = {"name": f"{kind}, {street}", "address": _("near: %(street)s") % {"street": street}}
        return (guesses if street else {"name": kind}) | facts


@dataclass(frozen=True)
class Line:
    suggestion: Suggestion
    facts: Facts
    mark: str  # on the map
    is_flooded: bool

    @property
    def is_ticked(self) -> bool:
        """The secretary chooses her shelters, and which of the nameless things matter."""
        line = self.suggestion
        if line.state == State.CHANGED:
            return not line.overwrites_an_edit
        return line.state == State.NEW and line.kind != FindingKind.HALL and "name" in line.facts

    @property
    def details(self) -> list[str]:
        facts = self.facts
        parts = [capfirst(str(self.suggestion.kind.label))]
        parts += [facts[name] for name in ("address", "phone") if name in facts]
        if "people" in facts:
            parts.append(formatting.format_people_count(facts["people"]))
        if "hectares" in facts:
            parts.append(f"{formatting.format_number(facts['hectares'])} ha")
        return parts

    @property
    def changes(self) -> Iterator[str]:
        line = self.suggestion
        old = queries.read_facts(line.record, line.answered) if line.record else {}
        if "hectares" in line.answered:
            old["hectares"] = line.answered["hectares"]
        for name in line.changes:
            values = (
                []
                if name in ("point", "outline")
                else [str(localize(each[name])) for each in (old, line.facts) if name in each]
            )
            change = {"label": LABELS[name], "values": " → ".join(values)}
            yield _("%(label)s: %(values)s") % change if values else str(LABELS[name])


def build_lines(town: Territory, suggestions: Sequence[Suggestion]) -> list[Line]:
    """Mark the lines as `draw_map` does: zones by letter, places by number. Those set aside are not on the map."""
    surroundings = Surroundings(town)
    lines = []
    zones = places = 0
    for each in suggestions:
        facts = surroundings.complete(each)
        mark = ""
        is_drawn = each.state != State.ASIDE and each.kind not in engine.SERVICES
        if is_drawn and each.kind in engine.ZONES:
            mark = format_letter(zones)
            zones = zones + 1
        elif is_drawn and "point" in facts:
            places += 1
            mark = str(places)
        lines.append(Line(each, facts, mark, surroundings.is_flooded(facts)))
    return lines
