"""Bundled territory lists of France (INSEE) and Belgium (Statbel); see ATTRIBUTION.md and build.py."""

import csv
import gzip
from collections import Counter
from collections.abc import Collection, Iterator
from functools import cache
from pathlib import Path

from django.utils.text import slugify

from boucle.foundation.territories.engine import names
from boucle.foundation.territories.engine.places import Place

FOLDER = Path(__file__).parent
COUNTRIES = {"FR": "France", "BE": "Belgique"}
LEVELS = {"departments": "department", "regions": "region", "epci": "epci"}
Row = dict[str, str]


class UnknownCodeError(ValueError):
    """A country or département is not in the bundled lists. The exception's argument is its code."""


def list_places(*, countries: Collection[str] = ("FR", "BE"), departments: Collection[str] = ()) -> list[Place]:
    """Return the bundled places, from the widest down to communes. Raise UnknownCodeError for an unknown code.

    If `departments` is given, return only those départements, the places in them and their ancestors.
    """
    unknown = sorted(set(countries) - set(COUNTRIES)) or sorted(
        set(departments) - {row["code"] for row in _read_list("departments")}
    )
    if unknown:
        raise UnknownCodeError(unknown[0])
    listed: list[Place] = []
    if "FR" in countries:
        listed += _filter_by_departments(_list_french_places(), departments) if departments else _list_french_places()
    if "BE" in countries and not departments:
        listed += _list_belgian_places()
    return listed


def _filter_by_departments(listed: Collection[Place], departments: Collection[str]) -> list[Place]:
    wanted = {f"FR-{code}" for code in departments}
    communes = [place for place in listed if place.level == "commune" and wanted & set(place.within)]
    ancestors = {code for place in communes for code in place.within}
    ancestors |= {code for place in listed if place.code in ancestors for code in place.within}
    return [place for place in listed if place.code in ancestors] + communes


def _list_french_places() -> list[Place]:
    regions = {row["code"]: ("FR",) for row in _read_list("regions")}
    departments = {row["code"]: (f"FR-R{row['outside']}", "FR") for row in _read_list("departments")}
    groups = {row["code"]: _list_ancestor_codes(row["outside"], departments) for row in _read_list("epci")}
    wide = [
        Place(code="FR", name="France", level="country", slug="france"),
        *(
            _build_wider_place("regions", row, f"FR-R{row['code']}", regions[row["code"]])
            for row in _read_list("regions")
        ),
        *(
            _build_wider_place("departments", row, f"FR-{row['code']}", departments[row["code"]])
            for row in _read_list("departments")
        ),
        *(_build_wider_place("epci", row, row["code"], groups[row["code"]]) for row in _read_list("epci")),
    ]
    return wide + list(_iter_french_communes(departments))


def _list_ancestor_codes(department: str, departments: dict[str, tuple[str, str]]) -> tuple[str, ...]:
    return (f"FR-{department}", *departments[department])


def _iter_french_communes(departments: dict[str, tuple[str, str]]) -> Iterator[Place]:
    """Yield the French communes. Each lies in its own département and region, even if its EPCI is in another."""
    others = _load_former_names()
    for row in _read_list("communes"):
        group = (row["epci"],) if row["epci"] else ()
        yield Place(
            code=row["code"],
            name=row["name"],
            level="commune",
            slug=_build_commune_slug(row),
            within=(*group, *_list_ancestor_codes(row["department"], departments)),
            population=_parse_int(row["population"]),
            lat=_parse_float(row["lat"]),
            lon=_parse_float(row["lon"]),
            radius=_parse_float(row["radius"]),
            postal_codes=tuple(row["postal_codes"].split()),
            other_names=tuple(others.get(row["code"], ())),
        )


def _build_commune_slug(row: Row) -> str:
    plain = slugify(names.fold(row["name"]))
    if _count_commune_slugs()[plain] == 1:
        return plain
    with_department = f"{plain}-{row['department'].lower()}"
    return with_department if _count_commune_slugs()[with_department] == 1 else f"{plain}-{row['code'].lower()}"


@cache
def _count_commune_slugs() -> Counter[str]:
    rows = _read_list("communes")
    plain = [slugify(names.fold(row["name"])) for row in rows]
    return Counter(plain) + Counter(
        f"{slug}-{row['department'].lower()}" for slug, row in zip(plain, rows, strict=True)
    )


def _build_wider_place(listed: str, row: Row, code: str, within: tuple[str, ...]) -> Place:
    """Build an EPCI, département or region. A slug that clashes gets a suffix, as in `paris-departement`."""
    slug = slugify(names.fold(row["name"]))
    if listed != "epci" and (_count_commune_slugs()[slug] or slug in _list_shared_slugs()):
        slug += "-departement" if listed == "departments" else "-region"
    return Place(
        code=code,
        name=row["name"],
        level=LEVELS[listed],
        slug=slug,
        within=within,
        population=_parse_int(row["population"]),
        lat=_parse_float(row["lat"]),
        lon=_parse_float(row["lon"]),
        radius=_parse_float(row["radius"]),
    )


@cache
def _list_shared_slugs() -> frozenset[str]:
    departments, regions = ({row["name"] for row in _read_list(listed)} for listed in ("departments", "regions"))
    return frozenset(slugify(names.fold(name)) for name in departments & regions)


def _list_belgian_places() -> list[Place]:
    rows = _read_list("belgium")
    regions = {row["code"]: row["outside"] for row in rows if row["level"] == "department"}
    country = Place(code="BE", name=COUNTRIES["BE"], level="country", country="BE", slug="belgique")
    order = ("region", "department", "commune")
    return [
        country,
        *(_build_belgian_place(row, regions) for row in sorted(rows, key=lambda row: order.index(row["level"]))),
    ]


def _build_belgian_place(row: Row, regions: dict[str, str]) -> Place:
    outward = [code for code in (row["outside"], regions.get(row["outside"], "")) if code]
    return Place(
        code=f"BE-{row['code']}",
        name=row["name"],
        level=row["level"],
        country="BE",
        slug=_build_belgian_slug(row),
        within=(*(f"BE-{code}" for code in outward), "BE"),
        population=_parse_int(row["population"]),
        lat=_parse_float(row["lat"]),
        lon=_parse_float(row["lon"]),
        postal_codes=tuple(row["postal_codes"].split()),
        other_names=tuple(filter(None, row["other_names"].split("|"))),
    )


def _build_belgian_slug(row: Row) -> str:
    slug = slugify(names.fold(row["name"]))
    if row["level"] == "department":
        return f"province-{slug}"
    return f"{slug}-be" if _count_commune_slugs()[slug] else slug


def _load_former_names() -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for row in _read_list("old_names"):
        found.setdefault(row["code"], []).append(row["name"])
    return found


@cache
def _read_list(name: str) -> list[Row]:
    with gzip.open(FOLDER / f"{name}.csv.gz", "rt", encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))


def _parse_int(value: str) -> int | None:
    return int(value) if value else None


def _parse_float(value: str) -> float | None:
    return float(value) if value else None
