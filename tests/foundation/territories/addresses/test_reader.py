"""What the reader understands of an address, and of a line of an order."""

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import reader, stored
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.addresses.street_lines import LineReader
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import address_towns

pytestmark = pytest.mark.essential


@scenes.scene
def towns():
    return address_towns.nantua(), address_towns.trooz()


def read_all(place, expected):
    found = {words: reader.read_address(words, place) for words in expected}
    return {words: each.short_label if each.is_in_base else each.precision for words, each in found.items()}


def test_french_addresses_are_placed_only_when_they_can_mean_nothing_else(towns):
    expected = {
        "2 rue du Four appt 3": "2 Rue du Four, appt 3",
        "2rue du lavior": "2 Rue du Lavoir",
        "4 B rue du Lavoir": "4 bis Rue du Lavoir",
        "Salle des fêtes, 3 rue du Four 01130 NANTUA CEDEX": "3 Rue du Four",
        "Résidence Les Pins 2, 3 rue du Four": "3 Rue du Four",
        "2 rue Curie": "2 Rue Pierre et Marie Curie",
        "8 rue du huit mai": "8 Rue du 8 Mai 1945",
        "Rue du 8 Mai 1945 60": "60 Rue du 8 Mai 1945",
        "45 rue du 8 mai 45": "45 Rue du 8 Mai 1945",
        "rue du 8 mai 45": "Rue du 8 Mai 1945",
        "5 route de la Cluse": "5 Route de la Cluse, Montval",
        "5 route du Col, Les Rives": "5 Route du Col, Les Rives",
        "5 route du Col le haut": "5 Route du Col, Le Haut",
        "5 route du Col": "several",
        "50 rue des Tanneurs": "several",
        "2 Tanneurs": "several",
        "3/52 rue Longue": "several",
        "en face du 3 rue du Four": "several",
        "rue du Four / rue du Lavoir": "several",
        "2 rue du Four Oyonnax": "several",
        "2 rue du Four, Montréal": "unknown",
        "2 rue du Four 69003": "unknown",
        "2 rue du Moulin": "unknown",
        "2 rue de la Tour": "unknown",
        "2 impasse du Four": "unknown",
    }
    assert read_all(towns[0], expected) == expected


@pytest.mark.parametrize("has_base", [True, False])
def test_a_number_that_an_unread_word_touches_excludes_nobody(db, has_base):
    town = address_towns.nantua(has_base=has_base)
    even = Area(town, (LineReader(town).read("rue du Lavoir côté pair").stretch,))
    expected = {
        "lot 3 rue du Lavoir": None,
        "CIDEX 3 rue du Lavoir": None,
        "rue du Lavoir, 3e maison à gauche": None,
        "rue du Lavoir, 3 enfants, au 12": None,
        "rue du Lavoir 07 39 98 12 34": None,
        "chez M. Roux, 3 rue du Lavoir": False,
        "au 3 rue du Lavoir": False,
        "rue du Lavoir 3 Nantua": False,
        "appt 4 n° 3 rue du Lavoir": False,
    }
    assert {words: even.contains(reader.read_address(words, town)) for words in expected} == expected


def test_a_belgian_box_is_never_the_house(towns):
    expected = {
        "Rue de la Fenderie 8 bte 3": "8 Rue de la Fenderie, bte 3",
        "rue du Rivage, 4870": "Rue du Rivage",
        "Rue de la Fenderie 8/1": "8 Rue de la Fenderie, bte 1",
        "8/1 rue de la Fenderie": "8 Rue de la Fenderie, bte 1",
        "fenderie 8 b2, B-4870 Trooz, Belgique": "8 Rue de la Fenderie, bte 2",
        "4870 Trooz, Grand'Rue 1": "1 Grand'Rue",
        "grande rue 1": "1 Grand'Rue",
        "Rue de la Porte 4": "4 Rue de la Porte",
        "Sur les Heids, 4 à Trooz": "4 Sur les Heids",
        "Rue de la Fenderie 8 3": "several",
        "Rue de la Fenderie 6-8": "several",
    }
    assert read_all(towns[1], expected) == expected


def test_a_belgian_base_keeps_namesakes_and_double_numbers_apart(towns):
    rows = [("1", "4870", 50.57), ("1", "4877", 50.59), ("8/1", "4870", 50.571)]
    address_towns.load_belgian((n, "", "Rue Haute", code, "BE-62122", "Trooz", lat, 5.69) for n, code, lat in rows)
    read = reader.Reader(towns[1]).read
    assert [read(f"Rue Haute {each}").precision for each in ("1", "8", "81, 4870")] == ["several", "house", "street"]
    assert not read("Rue Haute 1, 4870 Trooz").is_same_home(read("Rue Haute 1, 4877 Trooz"))


@pytest.mark.parametrize("has_base", [True, False])
def test_spellings_of_one_building_have_one_key(db, has_base):
    read = reader.Reader(address_towns.nantua(has_base=has_base)).read
    units = ["", " rez-de-chaussée", ", 1er étage gauche", " porte 4", " Nantua", ", 01130 NANTUA"]
    same = [*(f"4 rue du Lavoir{each}" for each in units), "r. du lavoir 4 bte 2"]
    others = ["4 bis rue du Lavoir", "4 impasse du Lavoir", "2 rue du Lavoir", "4 rue du Lavoir Neuf"]
    assert {read(each).key for each in same} == {"4|01269|rue lavoir|"}
    assert len({read(each).key for each in same + others}) == 5
    flat = read("4 rue du Lavoir appt 2")
    assert [flat.is_same_home(read(each)) for each in (same[0], same[-1], same[3])] == [True, True, False]
    assert not read("rue du Lavoir").is_same_home(read("rue du Lavoir"))


def list_covered(place, line):
    lines = LineReader(place)
    readings = [lines.read(each) for each in lines.split(line)]
    if unread := [each.unread for each in readings if each.unread]:
        return f"asks about: {unread[0]}"
    if any(each.is_doubtful for each in readings):
        return [choice.label for each in readings for choice in each.candidates]
    return " ".join(f"{each.number}{each.suffix}" for each in Area(place, tuple(r.stretch for r in readings)).houses)


def test_a_line_gives_its_houses_or_a_question(towns):
    whole = "1 2 3 4 4bis"
    expected = {
        "rue du Lavoir côté pair": "2 4 4bis",
        "rue du Lavoir (côté pair)": "2 4 4bis",
        "rue du lavior, numéros impairs": "1 3",
        "rue du Lavoir du 2 au 3": "2 3",
        "rue du Lavoir n°1-3 côté impair": "1 3",
        "2 à 3 rue du Lavoir": "2 3",
        "rue du Lavoir à partir du 3": "3 4 4bis",
        "rue du Lavoir even side from 1 to 3": "2",
        "rue du Lavoir, Nantua": whole,
        "rue du Lavoir jusqu'au pont": "asks about: jusqu'au pont",
        "rue du Lavoir en totalité": whole,
        "rue du Lavoir sauf côté pair": "asks about: sauf côté pair",
        "rue du Lavoir entre la rue Longue et la rue du Four": "asks about: entre la rue Longue et la rue du Four",
        "rue du Lavoir côté pair ainsi que rue du Four": "asks about: côté pair ainsi que rue du Four",
        "rue du Lavoir du 2 au 12. Rue du Four": "asks about: du 2 au 12. Rue du Four",
        "côté pair de la rue du Lavoir": "2 4 4bis",
        "2 rue du Lavoir": "2",
        "rue du Lavoir 3": "3",
        "rue du Lavoir et rue du Four": f"{whole} 1 2 3",
        "rue du Lavoir - rue du Four": f"{whole} 1 2 3",
        "Lavoir, Four": f"{whole} 1 2 3",
        "route de la Cluse": "1 2 3 4 5 6",
        "rue du 8 Mai 1945 côté impair": "45",
        "rue Pierre et Marie Curie": "1 2",
        "chemin de la Côte côté pair": "2",
        "route du Col, Les Rives": "1 3 5",
        "route du Col": ["Route du Col (Le Haut)", "Route du Col (Les Rives)"],
        "rue du Moulin côté pair": ["Rue du Moulin Neuf côté pair"],
        "rue du Lavoir et du Four": "asks about: et du Four",
        "Les Rives : route du Col du 1 au 3": "1 3",
        "Nantua : rue du Four côté pair": "2",
        "rue du Four (y compris le chemin de la Côte)": "asks about: y compris le chemin de la Côte",
        "rue du Four (jusqu'au chemin de la Côte)": "asks about: jusqu'au chemin de la Côte",
        "le bas du village": [],
    }
    assert {line: list_covered(towns[0], line) for line in expected} == expected


def test_without_a_base_a_line_is_accepted_only_if_it_is_plainly_a_street(db):
    read = LineReader(address_towns.nantua(has_base=False)).read
    expected = {
        "côté pair de la rue du Lavoir": ("rue du Lavoir", "even", 0, ""),
        "chemin de la Côte": ("chemin de la Côte", "", 0, ""),
        "12 rue du Lavoir": ("rue du Lavoir", "", 12, ""),
        "RN 7": ("RN 7", "", 0, ""),
        "rue du 8 Mai 1945 du 3 au 9": ("rue du 8 Mai 1945", "", 3, ""),
        "rue du Lavoir jusqu'au pont": ("rue du Lavoir", "", 0, "jusqu'au pont"),
        "rue du Lavoir rue du Four": ("rue du Lavoir", "", 0, "rue du Four"),
    }
    found = {line: read(line) for line in expected}
    assert {
        line: (each.stretch.street, each.stretch.side, each.stretch.first, each.unread) for line, each in found.items()
    } == expected


PIECES = st.sampled_from("rue du Lavoir 2 8/1 bte , ( ) - et côté pair au 01130 ² ٣ İ \0 ' % n° 9999999".split())


@settings(max_examples=25, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(PIECES, max_size=8).map(" ".join))
def test_any_words_are_read_kept_and_stored_without_loss(towns, words):
    address = reader.read_address(words, towns[0])
    loaded = stored.load_location(words, stored.serialize(address), *(address.position or (None, None)))
    assert address.words == words
    assert not words or loaded.serialize() == address.serialize()
    lines = LineReader(towns[0])
    assert all(lines.read(each).stretch.label for each in lines.split(words))


def test_a_hamlet_is_not_the_road_that_leads_to_it(towns):
    address_towns.load_nantua([*address_towns.NANTUA_STREETS, ("Route de Montval", "", "", "1 2", 46.15, 5.61)])
    assert "Route de Montval" in list_covered(towns[0], "Montval")
    assert reader.read_address("2 Montval", towns[0]).is_doubtful


def test_a_hamlet_gives_its_commune_in_a_group_that_lacks_some_bases(towns):
    group = territories_actions.save_basin(name="Lac", communes=list(Territory.objects.filter(code__startswith="012")))
    expected = {"5 route du Col, Les Rives": "5 Route du Col, Les Rives", "2 rue du Four": "several"}
    assert read_all(group, expected) == expected
