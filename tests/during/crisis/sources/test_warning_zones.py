"""A weather warning reaches every commune of its zone, and no other."""

import csv
import gzip
import json
from collections import defaultdict
from functools import cache
from importlib import resources

import pytest
from django.test import Client

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.sources import footprints, queries
from boucle.during.crisis.sources.engine import areas, cap, geocodes, warning_zones
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.actions import borders
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from tests.factories import sources, territories
from tests.factories.official import poll
from tests.factories.web import Reply, Web

CASES = sources.SHARED / "cases" / "round4" / "services"
COAST = set(
    "La Panne,Koksijde,Nieuport,Middelkerke,Ostende,Bredene,De Haan,Blankenberge,Bruges,Knokke-Heist".split(",")
)
PROVINCES = {
    "10000": ("BE21", "BE002"), "20001": ("BE24", "BE004"), "20002": ("BE31", "BE004"), "04000": ("BE10", "BE004"),
    "30000": ("BE25", "BE009"), "40000": ("BE23", "BE003"), "50000": ("BE32", "BE005"), "60000": ("BE33", "BE008"),
    "70000": ("BE22", "BE007"), "80000": ("BE34", "BE001"), "90000": ("BE35", "BE006"),
}  # fmt: skip
# NUTS 3 numbers the départements of each region of 2013 in this order.
REGIONS = {
    "FR10": "75 77 78 91 92 93 94 95", "FR21": "08 10 51 52", "FR22": "02 60 80", "FR23": "27 76",
    "FR24": "18 28 36 37 41 45", "FR25": "14 50 61", "FR26": "21 58 71 89", "FR30": "59 62", "FR41": "54 55 57 88",
    "FR42": "67 68", "FR43": "25 39 70 90", "FR51": "44 49 53 72 85", "FR52": "22 29 35 56", "FR53": "16 17 79 86",
    "FR61": "24 33 40 47 64", "FR62": "09 12 31 32 46 65 81 82", "FR63": "19 23 87", "FR71": "01 07 26 38 42 69 73 74",
    "FR72": "03 15 43 63", "FR81": "11 30 34 48 66", "FR82": "04 05 06 13 83 84", "FR83": "2A 2B",
}  # fmt: skip
NUTS = {code: f"{region}{rank}" for region, codes in REGIONS.items() for rank, code in enumerate(codes.split(), 1)}


@cache
def read_rows(name: str) -> list[dict[str, str]]:
    content = (resources.files("boucle.foundation.territories.data") / name).read_bytes()
    return list(csv.DictReader(gzip.decompress(content).decode().splitlines()))


def is_warned(codes: list[str], system: str, zone: str) -> bool | None:
    footprint = areas.Footprint(None, frozenset(), zone[:2], geocodes.add_districts(codes))
    return areas.may_touch_territory(cap.Area("Zone", codes=((system, zone),)), footprint)


def test_every_french_commune_is_in_the_zone_of_its_departement_alone() -> None:
    zones = defaultdict(set)
    for system, table in (("NUTS3", warning_zones.BY_NUTS), ("EMMA_ID", warning_zones.BY_EMMA_ID)):
        for zone in table.keys() - {"FR067"}:
            for code in geocodes.resolve_codes([(system, zone)]):
                zones[system, code].add(zone)
    communes = [row for row in read_rows("communes.csv.gz") if len(row["department"]) == 2]
    assert len(communes) > 34_000
    for row in communes:
        department = f"FR-{row['department']}"
        [nuts], [emma_id] = zones["NUTS3", department], zones["EMMA_ID", department]
        assert nuts == NUTS[row["department"]]
        assert is_warned([row["code"]], "NUTS3", nuts), row
        assert is_warned([row["code"]], "EMMA_ID", emma_id), row


def test_every_belgian_commune_is_in_the_zones_of_its_province_and_the_coast_is_ten_communes() -> None:
    zones = {(system, codes[rank]) for codes in PROVINCES.values() for rank, system in enumerate(("NUTS2", "EMMA_ID"))}
    communes = [row for row in read_rows("belgium.csv.gz") if row["level"] == "commune"]
    assert len(communes) > 560 and {row["name"] for row in communes} >= COAST
    for row in communes:
        codes = [f"BE-{row['code']}", f"BE-{row['outside']}"]
        found = {zone for system, zone in {*zones, ("EMMA_ID", "BE801")} if is_warned(codes, system, zone)}
        assert found == {*PROVINCES[row["outside"]], *(["BE801"] if row["name"] in COAST else [])}, row


def open_commune(code: str) -> Territory:
    if code.startswith("BE"):
        return territories.open_belgian(code)
    row = next(each for each in read_rows("communes.csv.gz") if each["code"] == code)
    department = Place(code=f"FR-{row['department']}", name="Département", level="department", within=("FR",))
    point = float(row["lat"]), float(row["lon"])
    commune = territories.commune(code, row["name"], row["postal_codes"][:5], 1, *point, (department.code, "FR"))
    territories_actions.load_territories(places=[territories.FRANCE, department, commune])
    return territories_actions.open_territory(territory=Territory.objects.get(code=code))


@pytest.mark.django_db
@pytest.mark.shared
@pytest.mark.usefixtures("morning")
@pytest.mark.parametrize("has_border", [False, True])
@pytest.mark.parametrize(
    ("code", "is_red"),
    [
        *[(code, True) for code in ("76217", "76231", "07102", "94033", "BE-25072", "BE-31043", "BE-21004")],
        *[(code, False) for code in ("26362", "93048", "BE-31042")],  # each adjoins a zone under warning
    ],
)
def test_a_communes_page_shows_the_warning_of_its_own_zone(
    server: Web, client: Client, code: str, is_red: bool, has_border: bool
) -> None:
    place = open_commune(code)
    if has_border:
        [feature] = json.loads((CASES / "border-94033.geojson").read_text())["features"]
        if code != "94033":
            feature["geometry"] = areas.simplify_to_geojson(footprints.load_shape(place))
            feature["properties"] = {"nis": code[3:]} if place.country == "BE" else {"code": code}
        assert borders.import_outlines(features=[feature]).drawn
    server.pages["/cap"] = Reply((CASES / f"cap-{'belgium' if place.country == 'BE' else 'france'}.xml").read_bytes())
    sources.watch(place, server.address("/cap"), SourceType.ALERTS)
    poll()
    page = client.get(f"/t/{place.slug}/alerts/", headers={"Accept-Language": "fr"}).text
    assert (" rouge " in page, "Aucune alerte en cours à" in page, "par précaution" in page) == (
        is_red,
        not is_red,
        False,
    )


@pytest.mark.django_db
def test_a_zones_code_outweighs_its_drawing_for_a_source_of_the_whole_country(server: Web) -> None:
    elbeuf, louviers = open_commune("76231"), open_commune("27375")
    france = territories_actions.open_territory(territory=Territory.objects.get(code="FR"))
    area = (
        f"<area><areaDesc>Zone</areaDesc><circle>{louviers.lat},{louviers.lon} 1</circle>"
        "<geocode><valueName>NUTS3</valueName><value>FR232</value></geocode></area>"
    )
    server.pages["/cap"] = Reply(sources.alert("a", info=[{"area": area}]).encode())
    sources.watch(france, server.address("/cap"), SourceType.ALERTS)
    poll()
    assert [len(queries.list_warnings(each)) for each in (elbeuf, louviers)] == [1, 0]
