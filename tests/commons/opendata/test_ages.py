"""Children's ages, as files write them."""

import pytest

from boucle.commons.opendata.engine import ages
from boucle.during.initiatives import enums
from boucle.foundation.lifecycle.models import Contribution
from tests.commons.opendata.import_helpers import read_to_publish, run_import
from tests.factories import accounts, initiatives


@pytest.mark.parametrize(
    ("cell", "firsts"),
    [
        ("0-3 ans", [0]),
        ("3-6 ans", [3]),
        ("6-11 ans", [6]),
        ("6 à 12 ans", [6]),
        ("De 3 mois à 4 ans", [0, 3]),
        ("de 10 semaines à 4 ans", [0, 3]),
        ("entre 4 et 14 ans", [3, 6, 12]),
        ("3/10 ans", [3, 6]),
        ("6–17", [6, 12]),
        ("dès 18 mois", [0, 3, 6, 12]),
        ("À partir de 12 ans", [12]),
        ("12 ans et plus", [12]),
        ("moins de 6 ans", [0, 3]),
        ("jusqu’à 10 ans", [0, 3, 6]),
        ("Collégiens", [12]),
        ("Maternelle et primaire", [3, 6]),
        ("du CP au CM2", [6]),
        ("0-2 ans, 12-17 ans", [0, 12]),
        ("Plus de 65 ans", []),
        ("18-25 ans", []),
        ("de 9h à 12h", []),
        ("Familles", []),
    ],
)
def test_ages_are_read_as_bands(cell, firsts):
    assert [ages.BANDS[band][0] for band in ages.read_ages(cell).bands] == firsts


def test_the_bands_are_those_of_the_directory():
    assert list(ages.BANDS) == [each.name.lower() for each in enums.AGES]


@pytest.mark.django_db
def test_an_import_reads_ages_beside_audiences_and_keeps_what_the_bands_do_not_say():
    group = initiatives.metropole()
    rows = ["Crèche;Familles;0-3 ans", "Devoirs;Enfants;6-11 ans", "Maths;;Collégiens", "Piscine;;sauf moins de 3 ans"]
    file = "titre;public;Tranche d’âge;theme;description\n" + "".join(f"{row};enfants;Gratuit.\n" for row in rows)
    run_import(read_to_publish(group, file, user=accounts.coordinator(group)))
    stored = {
        each.title: (enums.decode_audiences(each.initiative.audiences), each.text != "Gratuit.")
        for each in Contribution.objects.all()
    }
    assert stored == {
        "Crèche": (["families", "ages_0_2"], True),
        "Devoirs": (["ages_6_11"], False),
        "Maths": (["ages_12_17"], False),
        "Piscine": ([], True),
    }
