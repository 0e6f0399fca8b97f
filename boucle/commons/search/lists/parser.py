"""Parse a list filter from a query string; invalid parameters are ignored with a warning, never an error."""

import math
from typing import Any, Protocol

from django.utils.translation import gettext as _

from boucle.commons.search import engine
from boucle.commons.search.enums import AGES_DAYS, DISTANCES_KM, Sort
from boucle.commons.search.lists import filters
from boucle.commons.search.lists.filters import Filter
from boucle.foundation.core import fast_select, text, tiles
from boucle.foundation.lifecycle import registry
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import address_parser, geocoder, reader
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

NEARBY_METRES = 30_000
MAX_QUERY_LENGTH = 200
DEFAULT_RADIUS_M = 2000  # the median French commune
BORDER_MARGIN_M = 2000  # the next street may be in the next commune
AROUND_ME_KM = 15
VIEWS = ("liste", "tableau", "carte")


class QueryParams(Protocol):
    def get(self, key: str, default: str, /) -> Any: ...


def parse_filter(
    query: QueryParams, territory: Territory, kind: str = "", *, near: Territory | None = None
) -> tuple[Filter, list[str]]:
    """Return the filter, and a warning to display for each parameter that was ignored.

    If `near` is a commune of the territory and the query names no place, the rows nearest to it come first.
    """
    parser = FilterParser(query, territory, kind or get_default_kind(), near)
    return parser.parse(), parser.warnings


def get_default_kind() -> str:
    """Return the code of the kind that lists show by default, which is the initiative."""
    return min(registry.KINDS.values(), key=lambda kind: kind.number).code


class FilterParser:
    def __init__(self, query: QueryParams, territory: Territory, kind: str, near: Territory | None = None) -> None:
        self.near = None if near == territory else near
        self.query = query
        self.territory = territory
        self.kind = kind
        self.warnings: list[str] = []

    def parse(self) -> Filter:
        fields: dict[str, Any] = {"q": self.get_text("q")[:MAX_QUERY_LENGTH], "ou": self.get_text("ou")}
        fields |= self.parse_location()
        fields |= {"theme": self.parse_theme(), "extras": self.parse_extras(), "situation": self.parse_situation()}
        fields |= {
            "days": self.parse_rounded_up("depuis", AGES_DAYS),
            "box": self.parse_box(),
            "view": self.parse_view(),
        }
        if self.near and not (fields["ou"] or fields.get("point")):
            fields |= self.parse_default_origin(self.near)
        else:
            fields |= self.parse_distance(fields)
        fields |= self.parse_sort(bool(fields["q"]), bool(fields.get("point")))
        return Filter(self.territory, kind=self.kind, **fields, after=self.parse_cursor(fields["sort"]))

    def get_text(self, name: str) -> str:
        raw = self.query.get(name, "")
        return text.clean_line(str(raw)[:1000]) if raw else ""

    def warn(self, message: str) -> None:
        self.warnings.append(message)

    def parse_location(self) -> dict[str, Any]:
        lat, lon = engine.parse_number(self.get_text("lat")), engine.parse_number(self.get_text("lon"))
        if lat is not None and lon is not None and abs(lat) <= 90 and abs(lon) <= 180:
            return {"point": (lat, lon), "is_around_me": True}
        if self.get_text("lat") or self.get_text("lon"):
            self.warn(_("This point could not be read: a latitude and a longitude in degrees are needed."))
        raw = self.get_text("ou")
        return self.resolve_place(raw) if raw else {}

    def parse_default_origin(self, place: Territory) -> dict[str, Any]:
        """Measure distances from the page's commune, and hide nothing unless a distance is asked for."""
        fields = {"place": place, **self.get_centre_fields(place)}
        if "point" not in fields:
            return {}
        return fields | (self.parse_distance(fields) if self.get_text("distance") else {})

    def is_nearby(self, place: Territory) -> bool:
        """A far or foreign commune is more likely the namesake of one of the territory's own villages."""
        home = self.territory
        if place.country != home.country:
            return territories_queries.is_within(place.pk, home.pk)
        if home.lat is None or home.lon is None or place.lat is None or place.lon is None:
            return True
        is_close = tiles.distance_metres(home.lat, home.lon, place.lat, place.lon) <= (home.radius or 0) + NEARBY_METRES
        return is_close or territories_queries.is_within(place.pk, home.pk)

    def resolve_place(self, raw: str) -> dict[str, Any]:
        if text.fold(raw) == text.fold(self.territory.name):
            return {"place": self.territory, **self.get_centre_fields(self.territory)}
        address = self.resolve_street_address(raw)
        if address is not None:
            return address
        found_place = territories_queries.search_places(raw, inside=self.territory)
        place = found_place.only
        if place is not None and (found_place.point or self.is_nearby(place)):
            if not territories_queries.is_within(place.pk, self.territory.pk):
                self.warn(
                    _("%(place)s is outside %(territory)s: the nearest listings are shown.")
                    % {"place": place.name, "territory": self.territory.name}
                )
            return (
                {"place": place, "point": found_place.point}
                if found_place.point
                else {"place": place, **self.get_centre_fields(place)}
            )
        if found_place.point:
            return {"point": found_place.point}
        if found_place.candidates and place is None:
            return {"candidates": found_place.candidates}
        self.warn(
            _("No commune called “%(place)s” was found nearby: check the name, or type a postal code.") % {"place": raw}
        )
        return {}

    def resolve_street_address(self, raw: str) -> dict[str, Any] | None:
        """Geocode `12 rue de la Paix` if the territory's addresses are loaded; None if it is not an address."""
        if not address_parser.parse_address(raw).has_street or not geocoder.has_addresses(self.territory):
            return None
        address = reader.read_address(raw, self.territory).likeliest
        if address.point:
            return {"place": reader.find_commune(address, self.territory), "point": address.point}
        if not address.candidates:
            return None
        labels = "; ".join(each.label for each in address.candidates[:3])
        self.warn(
            _("Several addresses match “%(value)s”: %(addresses)s. Enter yours in full.")
            % {"value": raw, "addresses": labels}
        )
        return {}

    def get_centre_fields(self, place: Territory) -> dict[str, Any]:
        if place.level != Level.COMMUNE or place.lat is None or place.lon is None:
            return {}
        return {"point": (place.lat, place.lon)}

    def parse_theme(self) -> Theme | None:
        slug = self.get_text("theme")
        theme = fast_select.get_by_unique_field(Theme, "slug", slug) if slug else None
        if slug and theme is None:
            self.warn(_("The theme “%(theme)s” does not exist: every theme is shown.") % {"theme": text.truncate(slug)})
        return theme

    def parse_extras(self) -> tuple[tuple[str, str], ...]:
        """Return the (parameter, value) pairs of the filters that are specific to this kind of contribution."""
        names = sorted(registry.get_kind(self.kind).filters)
        return tuple((name, self.get_text(name)[:40]) for name in names if self.get_text(name))

    def parse_situation(self) -> Any:
        slug = self.get_text("situation")
        situation = situations_queries.find_by_slug(self.territory, slug) if slug else None
        if slug and situation is None:
            self.warn(_("The situation “%(situation)s” is not known here.") % {"situation": text.truncate(slug)})
        return situation

    def parse_distance(self, fields: dict[str, Any]) -> dict[str, Any]:
        """Parse the search radius.

        If a commune was chosen, the default radius covers that commune. For a text search around any other point, the
        default is AROUND_ME_KM.
        """
        raw = self.get_text("distance")
        point = fields.get("point")
        place = fields.get("place")
        if raw and point is None:
            if raw != "0":
                self.warn(_("Enter a starting point: a commune, a postcode or coordinates."))
            return {}
        if raw == "0":
            return {"is_distance_chosen": True}
        chosen = self.parse_rounded_up("distance", DISTANCES_KM)
        if chosen:
            return {"distance": chosen, "is_distance_chosen": True}
        if place is not None and point is not None:
            km = math.ceil(((place.radius or DEFAULT_RADIUS_M) + BORDER_MARGIN_M) / 1000)
            return {"distance": next((value for value in DISTANCES_KM if value >= km), DISTANCES_KM[-1])}
        return {"distance": AROUND_ME_KM} if point and fields["q"] else {}

    def parse_rounded_up(self, name: str, offered: tuple[int, ...]) -> int | None:
        """Parse a number and round it up to the next `offered` value. Return None if it exceeds them all."""
        raw = self.get_text(name)
        number = engine.parse_number(raw.removesuffix("km")) if raw else None
        if raw and (number is None or number <= 0):
            values = {"name": name, "values": ", ".join(map(str, offered))}
            self.warn(_("“%(name)s” takes one of these values: %(values)s.") % values)
            return None
        return None if number is None else next((value for value in offered if value >= number), None)

    def parse_box(self) -> tiles.Box | None:
        raw = self.get_text("zone")
        sides = [engine.parse_number(side) for side in raw.split(",")] if raw else []
        if not raw:
            return None
        if len(sides) == 4 and None not in sides:
            west, south, east, north = (side for side in sides if side is not None)
            if -90 <= south < north <= 90 and -180 <= west < east <= 180:
                return tiles.Box(south, west, north, east)
        self.warn(_("The area of the map could not be read: the whole territory is shown."))
        return None

    def parse_view(self) -> str:
        raw = self.get_text("vue")
        return raw if raw in VIEWS else ""

    def parse_sort(self, has_words: bool, has_point: bool) -> dict[str, Any]:
        if has_words:
            default = Sort.RELEVANCE
        elif has_point:
            default = Sort.DISTANCE
        else:
            default = Sort.FRESHNESS
        raw = self.get_text("tri")
        possible = {Sort.FRESHNESS: True, Sort.RELEVANCE: has_words, Sort.DISTANCE: has_point}
        if raw not in Sort.values or not possible[Sort(raw)]:
            return {"sort": default}
        return {"sort": Sort(raw), "is_sort_chosen": raw != default}

    def parse_cursor(self, sort: Sort) -> filters.Cursor | None:
        raw = self.get_text("apres")
        cursor = filters.decode_cursor(raw) if raw else None
        if raw and (cursor is None or cursor.sort != sort):
            self.warn(_("This page is no longer there: here is the first one."))
            return None
        return cursor
