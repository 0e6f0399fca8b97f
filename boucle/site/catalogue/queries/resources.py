"""The shelters and equipment that public plans list. Holders and contacts are left out."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Max, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.models import EntryChange, Section
from boucle.before.town.models import Equipment, Refuge
from boucle.commons.opendata.datasets import engine, shared
from boucle.commons.opendata.datasets.engine import Field, Row, Selection, Summary
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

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


def _list_entries(territory: Territory) -> list[tuple[Section, Any]]:
    sections = entries_queries.select_public_sections().filter(match_within([territory.pk], "plan__territory"))
    tables: list[QuerySet[Any]] = [Refuge.objects.filter(is_open=True), Equipment.objects.filter(is_open=True)]
    listed = (entries_queries.list_with_sections(rows, sections) for rows in tables)
    return [pair for pairs in listed for pair in sorted(pairs, key=lambda pair: pair[1].pk)]


def iter_rows(territory: Territory, selection: Selection) -> Iterator[Row]:
    return engine.filter_rows((_build_row(*pair) for pair in _list_entries(territory)), selection)


def _build_row(section: Section, entry: Refuge | Equipment) -> Row:
    plan = section.plan
    if isinstance(entry, Refuge):
        prefix = "refuge"
        category = "shelter"
        address = entry.address
    else:
        prefix = "means"
        category = entry.variety
        address = entry.place
    values = {
        "id": f"{prefix}-{entry.pk}",
        "category": category,
        "name": entry.name,
        **shared.serialize_place(plan.territory, address, entry.lat, entry.lon),
        **{name: getattr(entry, name, None) for name in OWN_FIELDS},
        "plan": plan.name,
        "url": shared.build_url("plans:section", section.contribution.reference),
    }
    return Row((int(isinstance(entry, Equipment)), entry.pk), values)


def summarize(territory: Territory) -> Summary:
    sections = [section for section, _entry in _list_entries(territory)]
    starts = [at for each in sections if (at := each.plan.opened_at)]
    changes = [each.contribution.verified_at for each in sections]
    changes.append(EntryChange.objects.filter(section__in=set(sections)).aggregate(at=Max("at"))["at"])
    return Summary(len(sections), min(starts, default=None), max(filter(None, [*starts, *changes]), default=None))
