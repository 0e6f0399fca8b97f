"""Rows, headings, filter choices and suggestions for the list page."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.maps.queries import static_map
from boucle.commons.search.enums import AGES_DAYS, DISTANCES_KM, Sort
from boucle.commons.search.lists import filters, pagination, projection
from boucle.commons.search.lists.choices import Choice, build_choices, list_choices
from boucle.during.initiatives import enums, hours, place_names
from boucle.during.initiatives.queries import fiche
from boucle.foundation.core import clock
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation


@dataclass(frozen=True)
class NumberedRow:
    number: int
    row: projection.ListRow
    open: hours.OpenBadge | None
    is_stale: bool

    @property
    def phone(self) -> str:
        return str(self.row.value("k.public_phone"))

    @property
    def where(self) -> str:
        address = str(self.row.value("c.address"))
        commune = self.row.territory
        return address if commune in address else ", ".join(filter(None, [address, commune]))


@dataclass(frozen=True)
class Suggestion:
    label: str
    url: str


def number_rows(rows: Iterable[projection.ListRow], start: int = 1) -> list[NumberedRow]:
    now = clock.now()
    return [
        NumberedRow(
            number,
            row,
            _get_full_badge(row) or hours.build_schedule_badge(_get_row_schedule(row), now),
            fiche.is_review_due(row.verified_at, row.value("c.review_on")),
        )
        for number, row in enumerate(rows, start)
    ]


def _get_full_badge(row: projection.ListRow) -> hours.OpenBadge | None:
    return hours.build_full_badge(row.value("c.origin"), row.value("k.side")) if row.value("k.is_full") else None


def _get_row_schedule(row: projection.ListRow) -> hours.Schedule:
    # Raw columns are much faster than model instances.
    return hours.Schedule(
        row.value("k.hours"), row.value("k.starts_on"), row.value("k.ends_on"), row.value("t.country")
    )


def _format_pin_label(number: int, title: str) -> str:
    return _("Listing %(number)s: %(title)s") % {"number": number, "title": title}


def _format_cluster_label(count: int) -> str:
    return ngettext("%(count)s listing: zoom in", "%(count)s listings: zoom in", count) % {"count": count}


MAP_LABELS = static_map.MapLabels(_format_pin_label, _format_cluster_label)


def format_heading(search_filter: filters.Filter) -> str:
    what = _("Open now") if search_filter.is_open_now else _("Help and mutual aid")
    what = search_filter.theme.name if search_filter.theme else what
    is_for_parents = search_filter.audience in enums.PARENTS_FILTERS
    what = _("Parents’ space") if is_for_parents else what
    if search_filter.q:
        label = _("“%(words)s”") % {"words": search_filter.q}
        what = f"{what}, {label}" if search_filter.theme or is_for_parents else label
    if search_filter.is_around_me:
        return _("%(what)s, around you") % {"what": what}
    if search_filter.place is not None and search_filter.point is not None:
        return _("%(what)s, near %(of_place)s") % {
            "what": what,
            "of_place": place_names.format_near_place(search_filter.place),
        }
    if search_filter.point is not None:
        return _("%(what)s, near the point given") % {"what": what}
    return _("%(what)s, in %(place)s") % {"what": what, "place": (search_filter.place or search_filter.territory).name}


@dataclass(frozen=True)
class OriginLabels:
    """Labels for the starting point of distances.

    `name` is the point's label on the map. `after` is the text that follows a distance, such as "from you".
    """

    name: str
    after: str


def get_origin_labels(search_filter: filters.Filter) -> OriginLabels | None:
    """Return the labels of the point that distances are measured from, or None if the search has no point."""
    if search_filter.point is None:
        return None
    if search_filter.is_around_me:
        return OriginLabels(_("you"), _("from you"))
    if search_filter.is_from_centre and search_filter.place is not None:
        of_place = {"of_place": place_names.format_of_place(search_filter.place)}
        return OriginLabels(_("the centre %(of_place)s") % of_place, _("from the centre %(of_place)s") % of_place)
    return OriginLabels(_("the point given"), _("from the point given"))


def count_unmapped(page: pagination.ListPage, map_drawing: static_map.StaticMap) -> int:
    """Count the search results that have no point on the map. Return 0 if the total number of results is not known."""
    on_map = len(map_drawing.pins) + sum(group.count for group in map_drawing.groups)
    return 0 if page.is_more else max(0, page.shown_total - on_map)


def get_sort_label(search_filter: filters.Filter) -> str:
    return {
        Sort.DISTANCE: _("nearest first"),
        Sort.RELEVANCE: _("the most relevant first"),
        Sort.FRESHNESS: _("the most recently checked first"),
    }[search_filter.sort]


def list_theme_choices(search_filter: filters.Filter, situation: Situation | None) -> list[Choice]:
    branches = situations_queries.list_offered_themes(situation, search_filter.territory)
    offered = dict(situations_queries.build_theme_choices(branches))
    if search_filter.theme:
        offered.setdefault(search_filter.theme.slug, search_filter.theme.name)
    return list_choices(search_filter.theme.slug if search_filter.theme else "", _("All themes"), offered.items())


def list_audience_choices(search_filter: filters.Filter) -> list[Choice]:
    choices = [(audience.name.lower(), str(audience.label)) for audience in enums.Audience]
    choices.insert(-len(enums.AGES), (enums.PARENTS, _("Parents’ space")))
    return list_choices(search_filter.audience, _("Everybody"), choices)


def list_child_age_links(search_filter: filters.Filter) -> list[tuple[str, str, str]]:
    """Return the (label, query string, value) of each age in the parents' space, and nothing outside it."""
    if search_filter.audience not in enums.PARENTS_FILTERS:
        return []
    return [(str(label), search_filter.to_query(public=name), name) for name, label in enums.PARENTS_FILTERS.items()]


def list_side_choices(search_filter: filters.Filter) -> list[Choice]:
    sides = [(side.value, str(side.label)) for side in (enums.Side.NEED, enums.Side.GIVE)]
    return list_choices(search_filter.side, _("To get or to give"), sides)


def list_type_choices(search_filter: filters.Filter) -> list[Choice]:
    plurals = [
        (enums.InitiativeType.INITIATIVE.value, _("Initiatives")),
        (enums.InitiativeType.RESOURCE.value, _("Practical resources")),
    ]
    return list_choices(search_filter.initiative_type, _("Initiatives and practical resources"), plurals)


def list_distance_choices(search_filter: filters.Filter) -> list[Choice]:
    if search_filter.point is None:
        return []
    choices = [(str(each), _("1 km, on foot") if each == 1 else f"{each}\u00a0km") for each in DISTANCES_KM]
    return build_choices(str(search_filter.distance or 0), [*choices, ("0", _("Everywhere here"))])


def list_age_choices(search_filter: filters.Filter) -> list[Choice]:
    choices = [(str(days), ngettext("Since yesterday", "%(days)s days", days) % {"days": days}) for days in AGES_DAYS]
    return list_choices(str(search_filter.days or ""), _("Any check date"), choices)


def list_sort_choices(search_filter: filters.Filter) -> list[Choice]:
    possible = [
        sort
        for sort in Sort
        if (sort != Sort.RELEVANCE or search_filter.q) and (sort != Sort.DISTANCE or search_filter.point is not None)
    ]
    return build_choices(search_filter.sort, [(sort.value, sort.label) for sort in possible])


def list_suggestions(search_filter: filters.Filter) -> list[Suggestion]:
    """Suggest wider searches after one that found nothing: a larger distance, then the search without each filter."""
    suggestions = [_suggest_wider_distance(search_filter)] if search_filter.distance else []
    if search_filter.q and search_filter.audience:  # the author may have used other words
        suggestions.append(_suggest_without_words(search_filter))
    if search_filter.is_open_now:
        suggestions.append(_suggest_without_filter(search_filter, {"ouvert": ""}, _("Remove “open now”")))
    if search_filter.audience:
        suggestions.append(_suggest_without_filter(search_filter, {"public": ""}, _("For everybody")))
    if search_filter.theme is not None:
        suggestions.append(_suggest_without_filter(search_filter, {"theme": ""}, _("In every theme")))
    return [suggestion for suggestion in suggestions if suggestion is not None]


def _suggest_wider_distance(search_filter: filters.Filter) -> Suggestion | None:
    for distance in [each for each in DISTANCES_KM if each > (search_filter.distance or 0)]:
        number = pagination.count_rows(search_filter.changed(distance=distance, is_distance_chosen=True, after=None))
        if number:
            label = ngettext(
                "Search up to %(distance)s km: %(number)s listing",
                "Search up to %(distance)s km: %(number)s listings",
                number,
            )
            return Suggestion(
                label % {"distance": distance, "number": number}, search_filter.to_query(distance=distance)
            )
    return None


def _suggest_without_words(search_filter: filters.Filter) -> Suggestion | None:
    number = pagination.count_rows(search_filter.changed(q="", after=None))
    label = _("Without the keywords")
    return Suggestion(f"{label} ({number})", search_filter.to_query(q="", tri="")) if number else None


def _suggest_without_filter(search_filter: filters.Filter, without: dict[str, str], label: str) -> Suggestion | None:
    remaining = tuple((name, value) for name, value in search_filter.extras if name not in without)
    theme = None if "theme" in without else search_filter.theme
    number = pagination.count_rows(search_filter.changed(extras=remaining, theme=theme, after=None))
    return Suggestion(f"{label} ({number})", search_filter.to_query(**without)) if number else None
