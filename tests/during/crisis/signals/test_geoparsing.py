"""Finding places in messages, with and without address data loaded."""

import pytest

from boucle.during.crisis.signals import classifier
from boucle.foundation.territories.models import Territory
from tests.factories import addresses, territories

pytestmark = pytest.mark.django_db


@pytest.fixture
def lyon(db: None) -> Territory:
    found = territories.load()
    addresses.load()
    return found["200046977"]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("l'eau monte 3 bis rue de la république à Villeurbanne svp", "3 bis Rue de la République, 69100 Villeurbanne"),
        (
            "Câble par terre av du mal de saxe, des enfants jouent à côté",
            "Avenue du Maréchal de Saxe, 69100 Villeurbanne",
        ),
        ("arbre tombé rue du lavoir il bloque tout", "Rue du Lavoir, 69003 Lyon"),
        ("Plus de courant rue Gambetta 10 a villeurbanne depuis 2h", "10 Rue Gambetta, 69100 Villeurbanne"),
        ("plus d'eau à saint genis laval depuis ce matin", "Saint-Genis-Laval"),
        ("on est coincés ici : 45.77051, 4.88892 vite", "45.77051, 4.88892"),
        ("voir https://www.openstreetmap.org/?mlat=45.75&mlon=4.85 merci", "45.75000, 4.85000"),
    ],
)
def test_a_place_is_found_in_what_people_write(lyon: Territory, text: str, name: str) -> None:
    place = classifier.geocode_text(text, lyon)
    assert place is not None
    assert place.name == name


@pytest.mark.parametrize(
    "text",
    [
        "",
        "merci à tous, on est en cours de route",
        "la route entre Bron et Vénissieux est coupée",
        "rue",
        "Marie est rentrée",
        "10 rue Gambetta",  # there is one in Lyon too
        "on est bloqués à Paris",
        "x" * 100_000,
    ],
)
def test_no_place_is_better_than_a_wrong_one(lyon: Territory, text: str) -> None:
    assert classifier.geocode_text(text, lyon) is None


def test_a_commune_is_found_without_addresses(db: None) -> None:
    metropole = territories.load()["200046977"]
    place = classifier.geocode_text("12 rue du Port à Bron, la cave est pleine d’eau", metropole)
    assert place == classifier.GeocodedPlace("Bron", 45.7344, 4.9117, is_exact=False)


def test_the_name_of_the_commune_itself_gives_no_location_within_it(db: None) -> None:
    assert classifier.geocode_text("Plus de courant à Bron", territories.load()["69029"]) is None
