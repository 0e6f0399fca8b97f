"""Geocoding user input to an address, or to a list of candidates."""

import pytest
from django.test import Client
from django.urls import reverse
from pytest_django import DjangoAssertNumQueries

from boucle.foundation.territories.addresses import geocoder, reader
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import addresses, contributions, territories

pytestmark = pytest.mark.essential

BIS = (45.7721, 4.8822)


@scenes.scene
def lyon() -> Territory:
    home = territories.metropole()
    addresses.load()
    return Territory.objects.get(pk=home.pk)


def geocode_label(text: str, inside: Territory | None) -> str:
    address = geocoder.geocode(text, inside=inside).only
    return address.label if address else ""


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("3 bis rue de la République", "3 bis Rue de la République, 69100 Villeurbanne"),
        ("3b r. de la republique villeurbanne", "3 b Rue de la République, 69100 Villeurbanne"),
        ("3, rue de la Repulbique, 69100", "3 Rue de la République, 69100 Villeurbanne"),
        ("3 rue de la republik", "3 Rue de la République, 69100 Villeurbanne"),
        ("12 av du mal de saxe", "12 Avenue du Maréchal de Saxe, 69100 Villeurbanne"),
        ("rue du huit mai 1945", "Rue du 8 Mai 1945, 69100 Villeurbanne"),
        ("8 rue du 8 mai 1945", "8 Rue du 8 Mai 1945, 69100 Villeurbanne"),
        ("Salle des fêtes, 4 rue du Lavoir, 2e étage", "4 Rue du Lavoir, 69003 Lyon"),
        ("10 rue gambetta lyon", "10 Rue Gambetta, 69003 Lyon"),
        ("10 rue gambetta villeurbane", "10 Rue Gambetta, 69100 Villeurbanne"),
        ("10 rueGambetta lyon", "10 Rue Gambetta, 69003 Lyon"),
        ("10rue GambettaVilleurbanne", "10 Rue Gambetta, 69100 Villeurbanne"),
        ("dix re Gambetta 69003", "10 Rue Gambetta, 69003 Lyon"),
        ("10 rue gambetta", ""),  # in two communes
        ("salle des fêtes", ""),
        ("12", ""),
        ("", ""),
        ("%_' \x00 \\", ""),
        ("rue " * 300, ""),
    ],
)
def test_an_address_is_recognised_however_it_is_written(lyon: Territory, text: str, label: str) -> None:
    assert geocode_label(text, lyon) == label


def test_candidates_are_listed_likeliest_first(lyon: Territory) -> None:
    answer = geocoder.geocode("10 gambetta", inside=lyon)
    assert [address.label for address in answer.addresses] == [
        "10 Rue Gambetta, 69003 Lyon",
        "10 Rue Gambetta, 69100 Villeurbanne",
    ]


def test_an_unknown_house_number_is_placed_beside_the_nearest_one(lyon: Territory) -> None:
    address = geocoder.geocode("7 rue de la République", inside=lyon).only
    assert address is not None
    assert (address.line, address.is_exact, address.lat, address.lon) == (
        "7 Rue de la République",
        False,
        45.772,
        4.882,
    )


def test_an_address_of_elsewhere_is_not_found_here(lyon: Territory) -> None:
    bron = Territory.objects.get(code="69029")
    assert geocoder.geocode("3 rue de la République", inside=bron) == geocoder.GeocodeResult()
    assert geocode_label("3 rue de la République", None) == "3 Rue de la République, 69100 Villeurbanne"


def test_an_address_takes_few_queries(lyon: Territory, django_assert_max_num_queries: DjangoAssertNumQueries) -> None:
    with django_assert_max_num_queries(3):
        assert geocode_label("3 rue de la République", lyon)
    with django_assert_max_num_queries(7):  # one looks for misplaced spaces
        assert geocode_label("3 rue de la Repulbique", lyon)


def test_address_availability_is_checked_again_after_a_load(db: None) -> None:
    home = territories.metropole()
    assert not geocoder.has_addresses(home)
    addresses.load()
    assert geocoder.has_addresses(Territory.objects.get(pk=home.pk))


def test_a_point_is_entered_as_coordinates_or_as_an_address(lyon: Territory) -> None:
    assert reader.find_point("45.77, 4.88", inside=lyon) == (45.77, 4.88)
    assert reader.find_point("3bis rue de la république", inside=lyon) == BIS
    assert reader.find_point("10 rue gambetta", inside=lyon) is None


def test_the_suggestion_below_a_form_shows_what_was_understood(lyon: Territory, client: Client) -> None:
    address = reverse("territories:address") + f"?dans={lyon.slug}"
    sure = client.post(address, {"address": "3 rue de la republik", "commune": "Villeurbanne"}).content.decode()
    assert 'is-success">3 Rue de la République<' in sure
    unsure = client.post(address, {"address": "10 rue gambetta", "commune": ""}).content.decode()
    assert (unsure.count('name="spot"'), unsure.count("checked")) == (3, 0)
    result = client.post(address, {"address": "10 rue gambetta", "commune": "Villeurbanne"}).content.decode()
    assert 'is-success">10 Rue Gambetta<' in result
    assert "Adresse non localisée" in client.post(address, {"address": "salle des fêtes"}).text
    assert client.get(address).status_code == 405


def test_a_streets_name_may_end_in_a_countrys(db) -> None:
    addresses.load([("8", "", "Rue Anatole France", "69500", "69029", contributions.commune("Bron").name, 45.73, 4.91)])
    for ending in ("", ", France", " Bron France", " 69500 Bron France"):
        assert geocoder.geocode(f"8 rue Anatole France{ending}").only.is_exact
