"""Generate a million addresses from real street names, and test queries for some of them.

The communes are those of eight départements, sized by population. Queries are either the public ones of
geocoder-tester, whose streets are added to the file, or model-labelled: real addresses of Bondy and Saint-Gilles,
altered as people type them.
"""

import csv
import gzip
import json
import random
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from benchmarks.ground import SHARED
from boucle.foundation.territories.addresses import tokens

BONDY = SHARED / "adresses-bondy-ban/adresses-93010.csv"
BRUSSELS = SHARED / "adresses-bruxelles/openaddress-bebru-extrait.csv"
PUBLIC_QUERIES = SHARED / "adresses-questions/rhone-alpes.csv"
DEPARTMENTS = ("01", "07", "26", "38", "42", "69", "73", "74")
HEADER = "id;numero;rep;nom_voie;code_postal;code_insee;nom_commune;nom_ancienne_commune;lon;lat".split(";")
ABBREVIATIONS = {"Avenue": "av", "Boulevard": "bd", "Rue": "r", "Allee": "all", "Place": "pl", "Impasse": "imp",
           "Chemin": "ch", "Route": "rte", "Square": "sq", "Maréchal": "mal", "Général": "gal", "Docteur": "dr",
           "Saint": "st", "Sainte": "ste", "Président": "pdt"}  # fmt: skip
VARIANTS = ("as it is", "abbreviated", "one typo", "missing space", "misspelt kind", "number in words",
            "without the kind", "without number")  # fmt: skip


@dataclass(frozen=True)
class Query:
    text: str
    street: str  # normalised name
    commune: str  # commune code
    number: str
    inside: str  # code of the territory searched; empty for everywhere
    variant: str


def _load_street_names() -> list[str]:
    with BONDY.open(encoding="utf-8-sig") as file:
        found = {row["nom_voie"] for row in csv.DictReader(file, delimiter=";")}
    for folder in ("rues-lyon-villeurbanne-osm", "rues-saint-germain-en-laye-osm"):
        content = json.loads((SHARED / folder / "rues.geojson").read_text(encoding="utf-8"))
        found |= {
            str(feature["properties"].get("nom") or feature["properties"].get("name"))
            for feature in content["features"]
        }
    return sorted(name for name in found if name[:1].isalpha() and len(name) < 60 and name != "None")


def write_address_file(path: Path, *, size: int = 1_000_000) -> list[Query]:
    """Write the file, gzipped as published, and return the public queries whose commune is known."""
    from boucle.foundation.territories.models import PostalName, Territory

    rng = random.Random(16)
    communes = list(
        Territory.objects.filter(level="commune", outward__outside__code__in=[f"FR-{code}" for code in DEPARTMENTS])
        .exclude(lat=None)
        .order_by("code")
    )
    codes = dict(PostalName.objects.exclude(postal_code="").values_list("territory", "postal_code"))
    cases, wanted = _load_public_queries(communes, codes)
    population = sum(commune.population or 50 for commune in communes)
    known = _load_street_names()
    hamlets = [commune.name for commune in communes]
    with gzip.open(path, "wt", encoding="utf-8", compresslevel=1, newline="") as file:
        writer = csv.writer(file, delimiter=";")
        writer.writerow(HEADER)
        for commune in communes:
            remaining = round(size * (commune.population or 50) / population)
            streets = [(name, number) for name, number in wanted.get(commune.code, {}).items()]
            while remaining > 0 or streets:
                name, required_number = streets.pop() if streets else (_generate_street_name(rng, known, hamlets), "")
                houses = min(max(1, round(rng.expovariate(1 / 13))), 300)
                remaining -= houses
                for row in _generate_street_rows(rng, name, houses, required_number):
                    place = codes.get(commune.pk, ""), commune.code, commune.name, ""
                    point = f"{(commune.lon or 0) + row[3]:.6f}", f"{(commune.lat or 0) + row[4]:.6f}"
                    writer.writerow(["", *row[:3], *place, *point])
    return cases


def _generate_street_name(rng: random.Random, known: list[str], hamlets: list[str]) -> str:
    """Many rural roads are named after their destination."""
    if rng.random() < 0.35:
        return f"{rng.choice(['Route', 'Chemin', 'Impasse', 'Montée'])} de {rng.choice(hamlets)}"
    return rng.choice(known)


def _generate_street_rows(
    rng: random.Random, name: str, houses: int, required_number: str
) -> Iterator[tuple[str, str, str, float, float]]:
    lon, lat = rng.uniform(-0.02, 0.02), rng.uniform(-0.015, 0.015)
    digits = "".join(character for character in required_number if character.isdigit())
    if required_number:
        yield digits, required_number[len(digits) :].lower(), name, lon, lat
    for number in range(1, houses + 1):
        if str(number) != digits:
            yield str(number), "bis" if rng.random() < 0.03 else "", name, lon + number * 1e-4, lat + number * 5e-5


def _load_public_queries(communes: list[Any], codes: dict[int, str]) -> tuple[list[Query], dict[str, dict[str, str]]]:
    """Return the queries, and the streets they need as commune → name → number."""
    from boucle.foundation.territories import queries

    with PUBLIC_QUERIES.open(encoding="utf-8") as file:
        rows = [row for row in csv.DictReader(file) if row["voie"]]
    # Each address has three queries, one of which gives its commune.
    towns = {(row["numero"], row["voie"]): row["commune"] for row in rows if row["commune"]}
    known = {commune.pk: commune.code for commune in communes}
    cases: list[Query] = []
    wanted: dict[str, dict[str, str]] = {}
    for row in rows:
        town = row["commune"] or towns.get((row["numero"], row["voie"]), "")
        commune = queries.search_places(f"{row['code_postal']} {town}".strip()).only if town else None
        if commune is None or commune.pk not in known:
            continue
        wanted.setdefault(commune.code, {})[row["voie"]] = row["numero"]
        inside, variant = "", "public, with the commune"
        if row["lon_autour"]:
            inside, variant = commune.code, "public, in the commune's form"
        elif row["question"].strip()[-5:].isdigit():
            variant = "public, with the postal code"
        elif not row["question"][:1].isdigit():
            variant = "public, from logs"
        cases.append(
            Query(row["question"], normalize_street(row["voie"]), commune.code, row["numero"], inside, variant)
        )
    return cases, wanted


def normalize_street(street: str) -> str:
    return " ".join(tokens.tokenize_street(street))


def generate_queries(seed: int, number: int) -> list[Query]:
    """Return model-labelled queries: addresses from the two real files, as people type them."""
    rng = random.Random(seed)
    with BONDY.open(encoding="utf-8-sig") as file:
        bondy = [(row["numero"], row["rep"], row["nom_voie"]) for row in csv.DictReader(file, delimiter=";")]
    with BRUSSELS.open(encoding="utf-8-sig") as file:
        rows = [row for row in csv.DictReader(file) if row["streetname_fr"]]
    cases = []
    for _ in range(number):
        if rng.random() < 0.8:
            house, suffix, street = rng.choice(bondy)
            place = ("93010", "93140", "Bondy")
        else:
            row = rng.choice(rows)
            house, suffix = row["house_number"], ""
            street = row[rng.choice(["streetname_fr", "streetname_nl"])]
            place = ("BE-21013", "1060", "Saint-Gilles")
        cases.append(_generate_query(rng, house, suffix, street, place))
    return cases


def _generate_query(rng: random.Random, house: str, suffix: str, street: str, place: tuple[str, str, str]) -> Query:
    code, postal_code, commune = place
    variant = rng.choice(VARIANTS)
    street_text = street
    if variant == "abbreviated":
        street_text = " ".join(ABBREVIATIONS.get(word, word) for word in street.split())
    elif variant == "one typo":
        street_text = _add_typo(rng, street)
    elif variant == "misspelt kind":
        kind, _space, name = street.partition(" ")
        street_text = f"{_misspell(rng, kind, rng.randrange(len(kind) - 1))} {name}"
    elif variant == "without the kind" and len(tokens.select_keywords(tokens.tokenize_street(street))) > 1:
        street_text = street.partition(" ")[2]
    number = "" if variant == "without number" else f"{house}{rng.choice(['', ' ']) if suffix else ''}{suffix}"
    if variant == "number in words" and not suffix and house.isdigit() and 0 < int(house) < 200:
        number = _spell_number(int(house))
    is_last = code.startswith("BE") and rng.random() < 0.7
    line = (
        f"{street_text} {number}"
        if is_last
        else f"{number}{rng.choice([' ', ' ', ', '])}{street_text}"
        if number
        else street_text
    )
    where = rng.choice(["", f", {postal_code} {commune}", f" {commune.lower()}", f" {postal_code}"])
    line = rng.choice([str, str.lower, str.lower, str.upper])(line + where)
    if variant == "missing space" and (spaces := [at for at, each in enumerate(line) if each == " "]):
        at = rng.choice(spaces)
        line = line[:at] + line[at + 1 :]
    inside = "" if where and rng.random() < 0.3 else code
    return Query(
        line.strip(), normalize_street(street), code, number and f"{house}{suffix}", inside, f"labelled, {variant}"
    )


def _add_typo(rng: random.Random, street: str) -> str:
    """Drop, double, replace or transpose a letter in the longest word."""
    word = max(street.replace("-", " ").split(), key=len)
    if len(word) < 5:
        return street
    return street.replace(word, _misspell(rng, word, rng.randrange(1, len(word) - 1)), 1)


def _spell_number(number: int) -> str:
    if number <= 16:
        return tokens.UNITS[number]
    bases = {
        100: "cent",
        80: "quatre-vingt",
        60: "soixante",
        50: "cinquante",
        40: "quarante",
        30: "trente",
        20: "vingt",
    }
    base = next((each for each in bases if each <= number), 10)
    link = " et " if number - base in (1, 11) and base < 80 else "-"
    return bases.get(base, "dix") + (link + _spell_number(number - base) if number > base else "")


def _misspell(rng: random.Random, word: str, at: int) -> str:
    return rng.choice([
        word[:at] + word[at + 1 :],
        word[:at] + word[at] + word[at:],
        word[:at] + rng.choice("aeinorst") + word[at + 1 :],
        word[:at] + word[at + 1] + word[at] + word[at + 2 :],
    ])  # fmt: skip
