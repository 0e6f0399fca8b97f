"""Real addresses, written as people write them: no wrong house, no false "outside", and nearly all placed."""

import csv
import random
import re
from collections import Counter

import pytest
import shapely

from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.addresses import actions, reader, street_lines
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.models import Territory
from tests.conftest import SHARED
from tests.factories import address_towns, spellings, territories

pytestmark = pytest.mark.shared
BONDY = SHARED / "data/adresses-bondy-ban/adresses-93010.csv"
BRUSSELS = SHARED / "data/adresses-bruxelles/openaddress-bebru-extrait.csv"
SAME_HOUSE_DEGREES = 0.00002


def load_bondy():
    """Return the positions that the file gives each house, by commune's code and house."""
    address_towns.open_commune(
        territories.FRANCE, territories.commune("93010", "Bondy", "93140", 1, 48.9, 2.48, ("FR",))
    )
    actions.load_addresses(paths=[BONDY])
    houses = {}
    for row in csv.DictReader(BONDY.read_text(encoding="utf-8").splitlines(), delimiter=";"):
        house = spellings.House(int(row["numero"]), row["rep"], row["nom_voie"], "93140", "Bondy")
        houses.setdefault(("93010", house), []).append((float(row["lon"]), float(row["lat"])))
    return houses


def load_brussels():
    territories_actions.load_territories(places=data.list_places(countries=["BE"]))
    actions.load_addresses(paths=[BRUSSELS])
    houses = {}
    for row in csv.DictReader(BRUSSELS.read_text(encoding="utf-8").splitlines()):
        number, suffix = re.fullmatch(r"(\d+)(.*)", row["house_number"]).groups()
        for language in ("fr", "nl") if row["municipality_id"] else ():
            names = row[f"streetname_{language}"], row["postcode"], row[f"municipality_name_{language}"]
            key = f"BE-{row['municipality_id']}", spellings.House(int(number), suffix, *names)
            houses.setdefault(key, []).append((float(row["EPSG:4326_lon"]), float(row["EPSG:4326_lat"])))
    return houses


@pytest.mark.parametrize("count", [200, pytest.param(10_000, marks=pytest.mark.exhaustive)])
@pytest.mark.parametrize("load", [load_bondy, load_brussels])
def test_addresses_as_people_write_them(db, load, count, record_property):
    houses = load()
    rng = random.Random(85)
    readers = {code: reader.Reader(Territory.objects.get(code=code)) for code in {code for code, _house in houses}}
    written, unplaced, wrong, outside = 0, Counter(), [], []
    for code, house in rng.sample(list(houses), min(count, len(houses))):
        place = readers[code].territory
        around = shapely.multipoints(houses[code, house]).buffer(SAME_HOUSE_DEGREES)
        side = f"{house.street} côté {'impair' if house.number % 2 else 'pair'}"
        areas = Area(place, tuple(street_lines.read_stretches([side], place))), Area(place, (), around, 50)
        assert areas[0].stretches[0].is_in_base, side
        for way in spellings.list_ways(house):
            words = spellings.write(house, rng, way)
            address = readers[code].read(words)
            written += 1
            if address.precision != "house":
                unplaced[way] += 1
            elif address.number != house.number or not shapely.contains_xy(around, *address.point[::-1]):
                wrong.append((words, address.label))
            if any(area.contains(address) is False for area in areas):
                outside.append(words)
    record_property("placed", f"{written - unplaced.total()} of {written}")
    assert (wrong, outside) == ([], [])
    assert unplaced.total() <= 0.05 * written, unplaced


def test_a_square_that_the_base_spells_twice_is_one_street(db):
    load_bondy()
    bondy = Territory.objects.get(code="93010")
    area = Area(bondy, tuple(street_lines.read_stretches(["place du 11 Novembre"], bondy)))
    assert area.contains(reader.read_address("2 place du Onze Novembre 1918", bondy)) is True


def test_a_name_that_several_streets_share_is_a_question(db):
    load_bondy()
    bondy = Territory.objects.get(code="93010")
    for line in ("rue Vaillant", "rue Saint-Louis et prolongée"):
        assert street_lines.LineReader(bondy).read(line).is_doubtful, line
    assert reader.read_address("12 rue Saint Louis", bondy).is_doubtful


def test_brussels_after_a_postal_code_is_not_another_commune(db):
    load_brussels()
    address = reader.read_address("Rue de la Victoire 2, 1060 Bruxelles", Territory.objects.get(code="BE-21013"))
    assert (address.precision, address.commune) == ("house", "BE-21013")
