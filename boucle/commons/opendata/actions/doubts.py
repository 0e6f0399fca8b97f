"""Check a row's values against each other. A row with a doubt is imported, but only a referent publishes it."""

from collections.abc import Iterator, Mapping
from functools import cache

from django.utils.translation import gettext as _

from boucle.commons.opendata.engine import checks, synonyms
from boucle.commons.opendata.engine.drafts import Draft
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries.communes import CommuneResolver
from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.engine import points
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


def read_point(draft: Draft) -> tuple[float, float] | None:
    """Return the point that the file gives. Portals write 0, 0 for none."""
    written = draft.data.get("point") or ("lat" in draft.data and f"{draft.data['lat']}; {draft.data.get('lon', '')}")
    point = points.parse_point(written) if written else None
    return point if point and any(point) else None


class RowChecker:
    def __init__(self, run: ImportRun, communes: CommuneResolver) -> None:
        self.run = run
        self.communes = communes
        self.list_communes = cache(communes.list_exact)
        details = (column for column, target in run.mapping.items() if target == synonyms.DETAILS)
        self.capacities = [each for each in details if checks.CAPACITY_HEADER.search(files.normalize_header(each))]

    def iter_doubts(self, cells: Mapping[str, str], draft: Draft, place: Territory) -> Iterator[str]:
        point = read_point(draft)
        if point is None:
            yield from self._check_without_point(draft, place)
        elif (draft.commune or draft.postal_code) and not territories_queries.contains_point(place, *point):
            yield _("Its point is outside %(commune)s.") % {"commune": place.name}
        elif not (draft.commune or draft.postal_code) and (other := self._find_likelier_commune(point)):
            yield _("It names no commune, and its point may be in %(commune)s.") % {"commune": other.name}
        for rival, chosen in self.run.rivals.items():
            if self.run.mapping.get(chosen) == "address":
                differs = _is_other_street(cells.get(rival, ""), draft.data.get("address", ""))
            else:
                differs = point is None and place not in (self.list_communes(cells.get(rival, "")) or [place])
            if differs:
                names = {"one": text.truncate(chosen), "other": text.truncate(rival)}
                yield _("The columns “%(one)s” and “%(other)s” give different places.") % names
        if checks.MACHINE_TEXT.match(draft.data["title"]):
            yield _("Its title looks like coordinates or code.")
        for column in self.capacities:
            if not checks.is_plausible_capacity(cells.get(column, "")):
                yield _("The number under “%(column)s” is not a plausible capacity.") % {
                    "column": text.truncate(column)
                }

    def _find_likelier_commune(self, point: tuple[float, float]) -> Territory | None:
        """Without borders, a commune accepts any point near its centre, even one nearer to its neighbour's."""
        found = territories_queries.find_commune_at(*point) if self.run.territory.level == Level.COMMUNE else None
        return None if found == self.run.territory else found

    def _check_without_point(self, draft: Draft, place: Territory) -> Iterator[str]:
        if ("lat" in draft.data) != ("lon" in draft.data):
            yield _("It has only one of its two coordinates.")
        if options := self.communes.resolve(draft.postal_code, draft.commune).options:
            values = {"name": place.name, "others": ", ".join(each.territory.name for each in options[1:4])}
            yield _("It names %(name)s, but has the postal code of %(others)s.") % values


def _is_other_street(one: str, other: str) -> bool:
    first = set(text.tokenize(one))
    second = set(text.tokenize(other))
    return not (first <= second or second <= first)
