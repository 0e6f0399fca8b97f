"""The datasets that every open territory publishes."""

from collections.abc import Mapping
from functools import cache, partial
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.datasets.engine import Dataset, Layer
from boucle.commons.plugins.registry import list_plugins
from boucle.foundation.core.tiles import Box
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import borders, cache_by_revision
from boucle.site.catalogue.queries import closures, contributions, resources, shelters

CENTRE_MARGIN = 0.03  # degrees around a commune whose border is not loaded
TEXTS: dict[str, tuple[Any, Any, Any]] = {  # title, description, keywords
    "initiatives": (
        _("Initiatives and practical resources"),
        _(
            "The published entries of the help directory: places, services and initiatives for people who need help "
            "or want to help, with their theme, address, opening hours and public contacts."
        ),
        _("crisis, mutual aid, directory, services"),
    ),
    "shelters": (
        _("Open shelters"),
        _(
            "The shelters that are open now for a real crisis, with their address, capacity and the number of people "
            "checked in. A shelter leaves this dataset when it closes."
        ),
        _("crisis, shelter, accommodation, civil protection"),
    ),
    "closures": (
        _("Closed roads and zones"),
        _(
            "The road closures and the flooded or evacuated zones that the crisis team has published and that are "
            "still in force. A road that is not listed may still be closed or dangerous."
        ),
        _("crisis, road closure, flood, evacuation"),
    ),
    "resources": (
        _("Public resources of emergency plans"),
        _(
            "The shelters and equipment that public emergency plans list. A planned shelter is not open unless it is "
            "also in the dataset of open shelters."
        ),
        _("crisis, emergency plan, shelter, equipment"),
    ),
    "lessons": (
        _("Lessons learnt"),
        _(
            "The published lessons from crises: what was expected, what happened, why, and what was "
            "decided, with the progress of each decision."
        ),
        _("crisis, lessons learnt, debrief"),
    ),
    "library": (
        _("Library articles"),
        _(
            "The published articles of the library: methods, fieldwork, references and kits on preparing for a crisis, "
            "running it and learning from it."
        ),
        _("crisis, library, methods, bibliography"),
    ),
}
CLOSURE_LAYERS = (
    Layer("closures", _("Closed roads and zones (all, as points)")),
    Layer("closure-lines", _("Closed roads and zones (those with a line)"), 1),
    Layer("closure-areas", _("Closed roads and zones (those with an outline)"), 2),
)


def _build_dataset(key: str, route: str, source: Any, **options: Any) -> Dataset:
    return Dataset(key, *TEXTS[key], route, source.FIELDS, source.iter_rows, source.summarize, **options)


def _build_contribution_dataset(key: str, route: str, kind: str, **options: Any) -> Dataset:
    read = partial(contributions.iter_rows, kind)
    summarize = partial(contributions.summarize, kind)
    return Dataset(key, *TEXTS[key], route, contributions.list_fields(kind), read, summarize, **options)


def _build_point_layers(key: str) -> tuple[Layer]:
    return (Layer(key, TEXTS[key][0]),)


@cache
def get_datasets() -> Mapping[str, Dataset]:
    datasets = (
        _build_contribution_dataset(
            "initiatives", "initiatives:list", "initiative", is_live=True, layers=_build_point_layers("initiatives")
        ),
        _build_dataset("shelters", "site:territory", shelters, is_live=True, layers=_build_point_layers("shelters")),
        _build_dataset("closures", "crisis:notices", closures, is_live=True, layers=CLOSURE_LAYERS),
        _build_dataset("resources", "plans:list", resources, layers=_build_point_layers("resources")),
        _build_contribution_dataset("lessons", "lessons:list", "lesson"),
        _build_contribution_dataset("library", "library:list", "sheet"),
        *(dataset for plugin in list_plugins() for dataset in plugin.datasets),
    )
    return {dataset.key: dataset for dataset in datasets}


@cache_by_revision
def get_extent(territory: Territory) -> Box | None:
    return borders.get_communes_box(territory, CENTRE_MARGIN)
