"""Rows and filters of a territory's list of actors."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.maps.queries import static_map
from boucle.commons.search.lists import filters, projection
from boucle.commons.search.lists.choices import Choice, list_choices
from boucle.foundation.actors.enums import Role, Side
from boucle.foundation.actors.models import Subject
from boucle.foundation.situations import queries as situations_queries

SIDE_BY_PARAM = {"sait": Side.KNOWS, "cherche": Side.SEEKS, "offre": Side.OFFERS}


@dataclass(frozen=True)
class ActorRow:
    number: int
    row: projection.ListRow
    sides: list["ProfileFacet"]


@dataclass(frozen=True)
class ProfileFacet:
    """One of the three parts of a profile: what the actor knows, seeks or offers."""

    side: Side
    label: Any
    text: str
    themes: list[str]


def build_actor_rows(rows: Sequence[projection.ListRow], start: int = 1) -> list[ActorRow]:
    themes = group_theme_names_by_actor([row.id for row in rows])
    return [
        ActorRow(number, row, list_profile_facets(row.own, themes.get(row.id, {})))
        for number, row in enumerate(rows, start)
    ]


def _format_pin_label(number: int, title: str) -> str:
    return _("Actor %(number)s: %(title)s") % {"number": number, "title": title}


def _format_cluster_label(count: int) -> str:
    return ngettext("%(count)s actor: zoom in", "%(count)s actors: zoom in", count) % {"count": count}


MAP_LABELS = static_map.MapLabels(_format_pin_label, _format_cluster_label)


def group_theme_names_by_actor(ids: Iterable[int]) -> dict[int, dict[str, list[str]]]:
    names: dict[int, dict[str, list[str]]] = {}
    subjects = (
        Subject.objects.filter(actor__in=list(ids)).select_related("theme").order_by("theme__rank", "theme__slug")
    )
    for subject in subjects:
        names.setdefault(subject.actor_id, {}).setdefault(subject.side, []).append(subject.theme.name)
    return names


def list_profile_facets(actor: Any, themes: dict[str, list[str]]) -> list[ProfileFacet]:
    labels = {Side.KNOWS: _("Skills"), Side.SEEKS: _("Needs"), Side.OFFERS: _("Offers")}
    facets = [ProfileFacet(side, labels[side], getattr(actor, side.value), themes.get(side, [])) for side in Side]
    return [facet for facet in facets if facet.text or facet.themes]


def get_filter_choices(search_filter: filters.Filter) -> dict[str, list[Choice]]:
    offered = [(theme.slug, theme.name) for theme in situations_queries.list_root_themes()]
    sides = {name: list_choices(search_filter.extra(name), _("any theme"), offered) for name in SIDE_BY_PARAM}
    return {"role": list_choices(search_filter.extra("role"), _("Everybody"), Role.choices), **sides}
