"""Private columns, hours in several columns, and remarks that withdraw a row."""

from datetime import date

import pytest

from boucle.commons.opendata.actions import runs
from boucle.commons.opendata.engine import cells, drafts, privacy, schedules
from boucle.foundation.files.cells import dates
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_helpers import read, run_import
from tests.factories import accounts


def test_a_list_publishes_nothing_private_or_closed(bron: Territory) -> None:
    run = read(
        bron,
        "Association;Adresse (privée);Président;Téléphone;Jours;Horaires;Observations\n"
        "ALIMENTATION;;;;;;\nRestos;1 rue Haute;Gay;0472000001;mardi;9h-12h;\nEpicerie;;;;;9h-12h;\nSoupe;;;;;;fermé\n",
        user=accounts.coordinator(bron),
        choices=runs.ImportChoices(publishes=True),
    )
    assert run_import(run) == {"taken": 2, "aside": 1}
    fields = ("text", "address", "initiative__public_phone", "initiative__hours")
    assert list(Contribution.objects.order_by("pk").values_list(*fields)) == [
        ("Restos", "", "", "Tu 09:00-12:00"),
        ("Epicerie", "", "", '24/7 "9h-12h"'),
    ]


@pytest.mark.parametrize(
    ("row", "hours"),
    [
        (
            {"Lundi": "9h-12h", "Mardi": "fermé", "Mercredi": "14h-17h"},
            "Th,Fr,Sa,Su unknown; Mo 09:00-12:00; We 14:00-17:00",
        ),
        ({"Ouverture": "9h", "Fermeture": "12h", "Jours": "lundi"}, "Mo 09:00-12:00"),
        ({"Lundi": "sur RDV", "Mardi": "14h-16h"}, 'Mo unknown "sur RDV"; We,Th,Fr,Sa,Su unknown; Tu 14:00-16:00'),
        ({"Lundi matin": "sur RDV", "Mardi": "14h-16h"}, '"lundi sur RDV, mardi 14h-16h"'),
        ({"opening_hours": "09:00-12:00"}, "09:00-12:00"),
    ],
)
def test_hours_are_joined_across_columns(row: dict[str, str], hours: str) -> None:
    assert schedules.parse_hours(row, list(row), is_one_day=False).value == hours


def test_dates_lose_nothing() -> None:
    assert dates.parse_date(cells.split_period("du 28 décembre au 3 janvier 2027")[0]).value == date(2026, 12, 28)
    assert cells.split_period("jusqu'au 15/01/2027") == ("", "15/01/2027")
    draft = drafts.build_draft({"Nom": "Collecte", "Date": "12 et 19 janvier"}, {"Nom": "title", "Date": "dates"})
    assert "12 et 19 janvier" in draft.data["text"]


def test_names_and_door_codes_are_found_in_text() -> None:
    values = ["Demander Mme Roux, code porte 1234", "3 rue M. Berthelot, code postal 69500", "paul.gay@exemple.fr"]
    assert privacy.find_personal_text(values, "FR") == ["Mme Roux", "code porte 1234", "paul.gay@exemple.fr"]
    assert [privacy.is_person_name(each) for each in ("KOWALSKI Bogdan", "EHPAD Bellevue")] == [True, False]


def test_a_phone_under_an_unusual_header_stays_private() -> None:
    mapping = {"Tél. accueil": "public_phone", "Tél. le soir": "public_phone"}
    assert list(privacy.protect_columns(mapping, list(mapping)).values()) == ["public_phone", "contact_phone"]
