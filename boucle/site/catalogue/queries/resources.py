"""The shelters and equipment that public plans list. Holders and contacts are left out."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Max, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.entries import presets
from boucle.before.plans.models import Means, Refuge
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within
from boucle.site.catalogue import engine
from boucle.site.catalogue.engine import Field, Row, Selection, Summary
from boucle.site.catalogue.queries import shared

FIELDS = (
    shared.ID,
    Field("category", _("shelter, or the type of equipment")),
    Field("name", _("name of the resource")),
    *shared.PLACE,
    Field("quantity", _("equipment: quantity; empty if unknown"), "integer"),
    Field("seats", _("shelter: number of seats"), "integer"),
    Field("beds", _("shelter: number of beds"), "integer"),
    Field("hours_without_power", _("shelter: hours of heating and light without the grid"), "number"),
    Field("access", _("access: steps, doors, parking")),
    Field("plan", _("name of the plan that lists it")),
    shared.URL,
)
OWN_FIELDS = ("quantity", "seats", "beds", "hours_without_power", "access")


def _select_entries(territory: Territory) -> list[QuerySet[Any]]:
    is_here = match_within([territory.pk], "section__plan__territory")
    return [model.objects.filter(presets.IS_PUBLIC, is_here).order_by("pk") for model in (Refuge, Means)]


def iter_rows(territory: Territory, selection: Selection) -> Iterator[Row]:
    related = ("section__plan__territory", "section__contribution")
    entries = (entry for rows in _select_entries(territory) for entry in rows.select_related(*related))
    return engine.filter_rows(map(_build_row, entries), selection)


def _build_row(entry: Refuge | Means) -> Row:
    plan = entry.section.plan
    if isinstance(entry, Refuge):
        prefix, category, address = "refuge", "shelter", entry.address
    else:
        prefix, category, address = "means", entry.variety, entry.place
    values = {
        "id": f"{prefix}-{entry.pk}",
        "category": category,
        "name": entry.name,
        **shared.serialize_place(plan.territory, address, entry.lat, entry.lon),
        **{name: getattr(entry, name, None) for name in OWN_FIELDS},
        "plan": plan.name,
        "url": shared.build_url("plans:section", entry.section.contribution.reference),
    }
    return Row((int(isinstance(entry, Means)), entry.pk), values)


def summarize(territory: Territory) -> Summary:
    tables = _select_entries(territory)
    starts = [at for rows in tables for at in rows.values_list("section__plan__opened_at", flat=True)]
    aggregates = (Max("section__contribution__verified_at"), Max("section__entry_changes__at"))
    changes = [at for rows in tables for aggregate in aggregates if (at := rows.aggregate(at=aggregate)["at"])]
    return Summary(len(starts), min(starts, default=None), max([*starts, *changes], default=None))
