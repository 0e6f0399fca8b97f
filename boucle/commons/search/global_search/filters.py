"""The global search filter and its URL parser; invalid parameters are ignored with a warning."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.commons.search import engine
from boucle.commons.search.lists import filters, parser
from boucle.foundation.core import clock
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Phase
from boucle.foundation.territories.models import Territory

PHASE_FILTER = "phase"  # offered by kinds whose rows have their own phase
VIEWS = ("dates",)
ISO_DATE = re.compile(r"(?P<year>\d{4})-(?P<month>\d\d?)-(?P<day>\d\d?)", re.ASCII)
FRENCH_DATE = re.compile(r"(?P<day>\d\d?)[-/. ](?P<month>\d\d?)[-/. ](?P<year>\d{4})", re.ASCII)
MIN_DATE = date(1970, 1, 2)


def list_searchable_kinds() -> list[registry.Kind]:
    return sorted((kind for kind in registry.KINDS.values() if kind.url_name), key=lambda kind: kind.number)


@dataclass(frozen=True, kw_only=True)
class GlobalFilter(filters.BaseFilter):
    kind: str = ""  # empty: every kind
    excluded_kind: str = ""  # code of a kind to leave out; not part of the URL
    phase: str = ""
    first: date | None = None  # `first` and `last` bound the date of last verification, inclusive
    last: date | None = None

    @property
    def kinds(self) -> list[registry.Kind]:
        chosen = [
            kind for kind in list_searchable_kinds() if self.kind in ("", kind.code) and kind.code != self.excluded_kind
        ]
        return [kind for kind in chosen if not self.phase or kind.phase in ("", self.phase)]

    @property
    def lanes(self) -> tuple[int, ...]:
        """Return the index partition of each matching kind, or an always-empty partition if no kind matches."""
        situation = self.situation.pk if self.situation else 0
        return tuple(engine.compute_lane(kind.number, situation) for kind in self.kinds) or (engine.NO_LANE,)

    @property
    def since(self) -> datetime | None:
        return None if self.first is None else clock.start_of_day(self.first)

    @property
    def until(self) -> datetime | None:
        return None if self.last is None else clock.start_of_day(self.last + timedelta(days=1))

    @property
    def extras(self) -> tuple[tuple[str, str], ...]:
        return ((PHASE_FILTER, self.phase),) if self.list_phased_kinds() else ()

    def list_phased_kinds(self) -> list[registry.Kind]:
        return [kind for kind in self.kinds if PHASE_FILTER in kind.filters] if self.phase else []

    def get_extra_querysets(self) -> Sequence[QuerySet[Any]]:
        """Return the querysets that apply the phase filter. A result must be in at least one of them.

        Only the kinds that store a phase on each contribution are filtered here.
        """
        phased_kinds = self.list_phased_kinds()
        contributions = Contribution.objects.order_by()
        phased = [kind.filters[PHASE_FILTER](contributions.filter(kind=kind.code), self.phase) for kind in phased_kinds]
        return [contributions.exclude(kind__in=[kind.code for kind in phased_kinds]), *phased] if phased else ()

    def list_parameters(self) -> dict[str, object]:
        return {
            "q": self.q,
            "ou": self.ou,
            "distance": str(self.distance or 0) if self.is_distance_chosen else "",
            "quoi": self.kind,
            "moment": self.phase,
            "theme": self.theme.slug if self.theme else "",
            "situation": self.situation.slug if self.situation else "",
            "du": self.first,
            "au": self.last,
            "tri": self.sort if self.is_sort_chosen else "",
            "vue": self.view,
        }


def parse_global_filter(query: parser.QueryParams, territory: Territory) -> tuple[GlobalFilter, list[str]]:
    global_parser = GlobalFilterParser(query, territory, parser.get_default_kind())
    return global_parser.parse_global(), global_parser.warnings


class GlobalFilterParser(parser.FilterParser):
    def parse_global(self) -> GlobalFilter:
        fields: dict[str, Any] = {"q": self.get_text("q")[: parser.MAX_QUERY_LENGTH], "ou": self.get_text("ou")}
        place = self.parse_location()
        fields |= {name: value for name, value in place.items() if name != "is_around_me"}
        fields |= {"kind": self.parse_kind(), "phase": self.parse_phase(), "theme": self.parse_theme()}
        fields |= {"situation": self.parse_situation(), **self.parse_date_range()}
        fields |= self.parse_distance(fields)
        fields |= {"view": self.get_text("vue") if self.get_text("vue") in VIEWS else ""}
        fields |= self.parse_sort(bool(fields["q"]) and not fields["view"], has_point=False)
        return GlobalFilter(self.territory, **fields, after=self.parse_cursor(fields["sort"]))

    def parse_kind(self) -> str:
        raw = self.get_text("quoi")
        if raw and raw not in {kind.code for kind in list_searchable_kinds()}:
            self.warn(_("Unknown type “%(kind)s”: searching all content.") % {"kind": truncate(raw)})
            return ""
        return raw

    def parse_phase(self) -> str:
        raw = self.get_text("moment")
        if raw and raw not in Phase.values:
            offered = {"values": ", ".join(Phase.values)}
            self.warn(_("The moment is one of these: %(values)s. Every moment is shown.") % offered)
            return ""
        return raw

    def parse_date_range(self) -> dict[str, date | None]:
        first = self.parse_date("du")
        last = self.parse_date("au")
        if first and last and first > last:
            self.warn(_("The first day was after the last: we have swapped them."))
            first, last = last, first
        return {"first": first, "last": last}

    def parse_date(self, name: str) -> date | None:
        raw = self.get_text(name)
        parsed = _parse_date_string(raw)
        if raw and parsed is None:
            values = {"value": truncate(raw)}
            self.warn(_("“%(value)s” is not a date: write it like 31/01/2026. Every date is shown.") % values)
        return parsed


def _parse_date_string(raw: str) -> date | None:
    match = ISO_DATE.fullmatch(raw) or FRENCH_DATE.fullmatch(raw)
    try:
        day = date(**{name: int(number) for name, number in match.groupdict().items()}) if match else None
    except ValueError:
        return None
    return day if day and MIN_DATE <= day < date.max else None
