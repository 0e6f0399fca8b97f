"""Bulk-load territory lists, writing only what changed."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.db import connection, transaction
from django.db.models import QuerySet
from django.utils.text import slugify

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core.columns import fit
from boucle.foundation.territories.engine import names
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import PostalName, Profile, Territory, Within

BATCH_SIZE = 2000
MAX_IN_VALUES = 500  # per IN clause
LOADED_FIELDS = ("name", "level", "country", "population", "lat", "lon", "radius")
LEVELS_WIDEST_FIRST = (Level.COUNTRY, Level.REGION, Level.DEPARTMENT, Level.EPCI, Level.COMMUNE)
WithinRow = tuple[int, int, int]  # inside, outside, distance
PostalNameRow = tuple[int, str, str]  # territory, postal code, folded name


class UnknownPlaceError(ValueError):
    """A place's parent is neither in the list nor in the database. The exception's argument is the parent's code."""


@dataclass(frozen=True)
class LoadReport:
    added: int
    changed: int
    unchanged: int


@transaction.atomic
def load_territories(*, places: Iterable[Place]) -> LoadReport:
    """Create or update territories, with their hierarchy and names.

    Slugs, chosen names, borders, basins and open flags are kept. If this raises UnknownPlaceError, nothing is written.
    """
    wanted = {place.code: place for place in places}
    territories = {
        territory.code: territory for territory in Territory.objects.filter(level__in=set(Level) - {Level.BASIN})
    }
    new = [place for place in wanted.values() if place.code not in territories]
    changed = [
        territories[code]
        for code, place in (wanted | _keep_chosen_names(wanted)).items()
        if code in territories and _copy_fields(territories[code], place)
    ]
    _insert_territories(_assign_slugs(new), {code: territory.pk for code, territory in territories.items()})
    Territory.objects.bulk_update(changed, LOADED_FIELDS, batch_size=BATCH_SIZE // 4)
    ids = dict(Territory.objects.values_list("code", "pk"))
    _sync_parents(wanted, ids)
    _sync_hierarchy(wanted, ids)
    _sync_names(wanted, ids)
    if len(wanted) > MAX_IN_VALUES:
        _analyze_tables()
    return LoadReport(len(new), len(changed), len(wanted) - len(new) - len(changed))


def _keep_chosen_names(wanted: dict[str, Place]) -> dict[str, Place]:
    """Return the places that chose their own name, under that name. The loaded one is saved as their official name."""
    renamed = {}
    for profile in Profile.objects.exclude(official_name="").select_related("territory"):
        if place := wanted.get(profile.territory.code):
            Profile.objects.filter(pk=profile.pk).update(official_name=place.name)
            renamed[place.code] = replace(place, name=profile.territory.name)
    return renamed


def _analyze_tables() -> None:
    # Without planner statistics, a name lookup scans every commune.
    with connection.cursor() as cursor:
        for model in (Territory, Within, PostalName):
            cursor.execute(f"ANALYZE {connection.ops.quote_name(model._meta.db_table)}")


def _copy_fields(territory: Territory, place: Place) -> bool:
    """Copy the place's fields to the territory, and return whether any changed."""
    before = [getattr(territory, field) for field in LOADED_FIELDS]
    after = [getattr(place, field) for field in LOADED_FIELDS]
    for field, value in zip(LOADED_FIELDS, after, strict=True):
        setattr(territory, field, value)
    return before != after


def _insert_territories(new: Sequence[tuple[Place, str]], ids: dict[str, int]) -> None:
    """Insert territories from the widest level down, so that each row's parent already has an id."""
    columns = ("code", "slug", "parent_id", "is_open", "revision", *LOADED_FIELDS)
    for level in LEVELS_WIDEST_FIRST:
        here = [(place, slug) for place, slug in new if place.level == level]
        rows = [
            (
                place.code,
                slug,
                _get_parent_id(place, ids),
                False,
                0,
                *(getattr(place, field_name) for field_name in LOADED_FIELDS),
            )
            for place, slug in here
        ]
        core_actions.insert_rows(Territory, columns, rows)
        ids.update(Territory.objects.filter(level=level).values_list("code", "pk"))


def _get_parent_id(place: Place, ids: dict[str, int]) -> int | None:
    return _get_territory_id(place.within[0], ids) if place.within else None


def _assign_slugs(new: Sequence[Place]) -> list[tuple[Place, str]]:
    taken = set(Territory.objects.values_list("slug", flat=True))
    slugged = []
    for place in new:
        slug = fit(Territory, "slug", place.slug or slugify(names.fold(place.name)))
        if slug in taken or not slug:
            slug = f"{slug[:59]}-{slugify(place.code)}".strip("-")
        taken.add(slug)
        slugged.append((place, slug))
    return slugged


def _sync_parents(wanted: dict[str, Place], ids: dict[str, int]) -> None:
    parents = dict(Territory.objects.values_list("pk", "parent_id"))
    territories = []
    for place in wanted.values():
        parent = _get_parent_id(place, ids)
        if parents[ids[place.code]] != parent:
            territories.append(Territory(pk=ids[place.code], parent_id=parent))
    Territory.objects.bulk_update(territories, ["parent"], batch_size=BATCH_SIZE // 4)


def _get_territory_id(code: str, ids: dict[str, int]) -> int:
    try:
        return ids[code]
    except KeyError:
        raise UnknownPlaceError(code) from None


def _sync_hierarchy(wanted: dict[str, Place], ids: dict[str, int]) -> None:
    """Update the places' Within rows. Rows that link a place to a basin are left unchanged."""
    rows: set[WithinRow] = {
        (ids[place.code], _get_territory_id(code, ids), distance)
        for place in wanted.values()
        for distance, code in enumerate((place.code, *place.within))
    }
    current = Within.objects.exclude(outside__level=Level.BASIN)
    fields = ("inside_id", "outside_id", "distance")
    _sync_rows(current, fields, rows, {ids[code] for code in wanted})


def _sync_names(wanted: dict[str, Place], ids: dict[str, int]) -> None:
    rows: set[PostalNameRow] = {
        (ids[place.code], code, name) for place in wanted.values() for code, name in _list_search_names(place)
    }
    fields = ("territory_id", "postal_code", "folded")
    _sync_rows(PostalName.objects.all(), fields, rows, {ids[code] for code in wanted})


def _list_search_names(place: Place) -> set[tuple[str, str]]:
    """Return the `(postal code, normalized name)` pairs to index. A place's alternative names get "" as their code."""
    name = names.fold(place.name)
    others = {names.fold(other) for other in place.other_names} | {names.strip_article(name)}
    others |= {names.strip_article(other) for other in others}
    return {(code, name) for code in place.postal_codes or ("",)} | {
        ("", other) for other in others if other not in ("", name)
    }


def _sync_rows(rows: QuerySet[Any], fields: tuple[str, str, str], wanted: set[Any], owners: set[int]) -> None:
    """Insert and delete rows until the table matches `wanted`.

    Only the rows whose first field is in `owners` are affected.
    """
    if len(owners) <= MAX_IN_VALUES:
        rows = rows.filter(**{f"{fields[0]}__in": owners})
    existing = {row[1:]: row[0] for row in rows.values_list("pk", *fields) if row[1] in owners}
    surplus = [existing[row] for row in existing.keys() - wanted]
    for start in range(0, len(surplus), MAX_IN_VALUES):
        rows.model.objects.filter(pk__in=surplus[start : start + MAX_IN_VALUES]).delete()
    core_actions.insert_rows(rows.model, fields, sorted(wanted - existing.keys()))
