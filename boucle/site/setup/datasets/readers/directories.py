"""Read the national directories of schools and of public services."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

from boucle.before.town.enums import FindingKind
from boucle.before.town.findings.engine import Found
from boucle.before.town.models import Finding
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import publishers
from boucle.site.setup.datasets.readers.communes import Communes, build_facts, parse_point
from boucle.site.setup.datasets.readers.rows import Row, get_text, iter_checked

SERVED = "served"  # added to a downloaded row: the commune for which it was asked
SERVING_KINDS = {
    "gendarmerie": FindingKind.POLICE,
    "commissariat_police": FindingKind.POLICE,
    "prefecture": FindingKind.PREFECTURE,
    "sous_pref": FindingKind.PREFECTURE,
}
SERVICE_KINDS = {"mairie": FindingKind.TOWN_HALL, **SERVING_KINDS}
NAME_KEY_LENGTH = 70  # stored keys were cut here, and must still match
KEY_STEM_LENGTH = 30  # leaves room in a reference for a prefix or a site's number
BELGIAN_KEY = ("ndeg fase de l implantation", "n fase de l implantation")
BELGIAN_NAME = ("nom d etablissement", "nom de l etablissement")
OFFICES = ("service administratif", "information et orientation")  # listed among schools, but without pupils
COMMUNE_CENTRE = ("ville", "commune")  # as the precision of a position


def iter_schools(rows: Iterable[Row], communes: Communes) -> Iterator[tuple[Territory, Found]]:
    sites: Counter[str] = Counter()
    for row in iter_checked(rows, ("code commune", *BELGIAN_KEY), ("nom etablissement", *BELGIAN_NAME)):
        if get_text(row, *BELGIAN_KEY):
            yield from _read_belgian_school(row, communes)
        else:
            yield from _read_french_school(row, communes, sites)


def _read_french_school(row: Row, communes: Communes, sites: Counter[str]) -> Iterator[tuple[Territory, Found]]:
    commune = communes.find_by_code(get_text(row, "code commune"))
    is_closed = text.fold(get_text(row, "etat")) == "ferme"
    if commune is None or text.fold(get_text(row, "type etablissement")) in OFFICES:
        return
    name = get_text(row, "nom etablissement")
    reference = fit(Finding, "reference", get_text(row, "identifiant de l etablissement").upper())
    is_vague = text.fold(get_text(row, "precision localisation")) in COMMUNE_CENTRE
    facts = build_facts(
        commune,
        name=name,
        address=get_text(row, "adresse 1", "adresse 2"),
        phone=get_text(row, "telephone"),
        point=None if is_vague else parse_point(row.get("latitude"), row.get("longitude")),
        people=get_text(row, "nombre d eleves"),
    )
    key = reference or name[:NAME_KEY_LENGTH]
    sites[key] += 1
    if sites[key] > 1:  # a school on several sites has a row for each
        key = reference = f"{key[:KEY_STEM_LENGTH]}/{sites[key]}"
    yield commune, Found(key, FindingKind.SCHOOL, facts, publishers.FRENCH_SCHOOLS, reference, is_gone=is_closed)


def _read_belgian_school(row: Row, communes: Communes) -> Iterator[tuple[Territory, Found]]:
    """A site has a row for each level of teaching. They share a key, so they make one finding."""
    point = parse_point(row.get("latitude"), row.get("longitude"))
    commune = communes.find_by_name(get_text(row, "commune de l implantation"))
    commune = commune or (communes.find_at(point[0], point[1]) if point else None)
    if commune is None:
        return
    key = "FASE " + get_text(row, *BELGIAN_KEY).removesuffix(".0")[:KEY_STEM_LENGTH]
    name = get_text(row, *BELGIAN_NAME)
    facts = build_facts(commune, name=name, address=get_text(row, "adresse de l implantation"), point=point)
    yield commune, Found(key, FindingKind.SCHOOL, facts, publishers.BELGIAN_SCHOOLS, key)


def parse_list(value: Any) -> list[Any]:
    """The directory of services writes its lists as JSON inside a string."""
    return list(json.loads(value or "[]") if isinstance(value, str) else value or ())


def iter_services(rows: Iterable[Row], communes: Communes) -> Iterator[tuple[Territory, Found]]:
    """The main town hall comes first: those of former communes have longer names."""
    found = [each for row in iter_checked(rows, ("nom",), ("pivot",)) for each in _read_service(row, communes)]
    yield from sorted(found, key=lambda each: len(each[1].facts["name"]))


def _read_service(row: Row, communes: Communes) -> Iterator[tuple[Territory, Found]]:
    name = get_text(row, "nom")
    key = fit(Finding, "key", get_text(row, "id") or name)
    reference = fit(Finding, "reference", get_text(row, "id"))
    for pivot in parse_list(row.get("pivot")):
        kind = SERVICE_KINDS.get(pivot["type_service_local"])
        listed = (
            [row[SERVED]] if SERVED in row else pivot.get("code_insee_commune") or [get_text(row, "code insee commune")]
        )
        for commune in filter(None, map(communes.find_by_code, listed)) if kind else ():
            phone = next((each["valeur"] for each in parse_list(row.get("telephone"))), "")
            facts = build_facts(commune, name=name, phone=phone)
            email = get_text(row, "adresse courriel").split(";")[0].strip()
            if kind == FindingKind.TOWN_HALL and "@" in email:  # some give the URL of a contact form instead
                facts["email"] = fit(Contact, "email", email)
            if name and "phone" in facts:
                yield commune, Found(key, str(kind), facts, publishers.SERVICES, reference)
