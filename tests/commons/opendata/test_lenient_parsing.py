"""Loosely written cells are interpreted, and doubtful interpretations are reported."""

import pytest

from boucle.commons.opendata.actions import runs
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.import_helpers import list_row_messages, read, run_import


@scenes.scene
def ain() -> Territory:
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["01"]))
    department = territories_queries.find_by_code("FR-01")
    assert department is not None
    return territories_actions.open_territory(territory=department)


def communes() -> list[str]:
    return [row.territory.name for row in Contribution.objects.select_related("territory").order_by("source_key", "pk")]


def test_codes_and_phone_numbers_recover_the_leading_zero_a_spreadsheet_dropped(ain: Territory) -> None:
    rows = ["1000;Bourg-en-Bresse;474000001", "1500;Ambérieu-en-Bugey;474000002", "1100;Oyonnax;474000003"]
    text = "nom;catégorie;code postal;commune;téléphone\n" + "".join(f"Repas {row[0:4]};manger;{row}\n" for row in rows)
    assert run_import(read(ain, text)) == {"taken": 3}
    found = Contribution.objects.order_by("pk").values_list("territory__code", "initiative__public_phone")
    assert list(found) == [("01053", "04 74 00 00 01"), ("01004", "04 74 00 00 02"), ("01283", "04 74 00 00 03")]


def test_the_audience_is_parsed_from_everyday_words(bron: Territory) -> None:
    text = "nom;catégorie;public\nUn;éducation;enfants\nDeux;manger;tout public\nTrois;liens;personnes âgées, marins\n"
    run = read(bron, text)
    assert run_import(run) == {"taken": 3}
    bits = Contribution.objects.order_by("pk").values_list("initiative__audiences", flat=True)
    assert list(bits) == [8, 0, 2]
    assert ["marins" in sentence for sentence in list_row_messages(run)] == [False, False, True]


def test_the_commune_name_overrides_a_wrong_postal_code(ain: Territory) -> None:
    run = read(ain, "nom;catégorie;code postal;commune\nSoupe;manger;69003;Oyonnax\n")
    assert run_import(run) == {"taken": 1}
    assert communes() == ["Oyonnax"]
    assert "69003" in list_row_messages(run)[0]


def test_one_choice_applies_to_every_row_of_an_unknown_place(ain: Territory) -> None:
    text = "nom;catégorie;commune\nSoupe;manger;Le Bourg\nPain;manger;Le Bourg\nThé;manger;Oyonnax\n"
    run = read(ain, text)
    assert run_import(run) == {"aside": 2, "taken": 1}
    assert run.places == {"Le Bourg": ""}
    answered = read(ain, text, choices=runs.ImportChoices(places={"Le Bourg": "Bourg-en-Bresse"}))
    assert run_import(answered) == {"taken": 2, "known": 1}


@pytest.mark.parametrize(
    ("column", "cell"),
    [("site web", "pas de site"), ("horaires", "voir affiche"), ("e-mail", "aucun"), ("date de fin", "à voir")],
)
def test_an_unparsable_cell_does_not_reject_its_row(bron: Territory, column: str, cell: str) -> None:
    run = read(bron, f"nom;catégorie;{column}\nSoupe;manger;{cell}\n")
    assert run_import(run) == {"taken": 1}
    assert cell in list_row_messages(run)[0]


def test_a_list_without_themes_gets_its_dominant_theme(bron: Territory) -> None:
    rows = ["Gymnase;2 rue Haute;masques et gants", "Mairie;1 place Basse;masques", "Gare;3 rue Neuve;"]
    run = read(bron, "\n".join(["lieu;adresse;matériel", *rows]), "dons.csv")
    assert run.themes == {"": "protections"}
    assert run_import(run) == {"taken": 3}
    found = Contribution.objects.order_by("pk").values_list("title", "text", "address", "theme__slug")
    assert list(found) == [
        ("Gymnase", "masques et gants", "2 rue Haute", "protections"),
        ("Mairie", "masques", "1 place Basse", "protections"),
        ("Gare", "Gare", "3 rue Neuve", "protections"),
    ]
    assert "Masques, hygiène, protections" in list_row_messages(run)[2]


def test_an_identifier_shared_by_several_rows_matches_none_of_them_on_its_own(bron: Territory) -> None:
    text = (
        "id;matériel;quantité;date\nd1;masques;30;2026-12-03 12:58 PM\nd1;gants;12;2026-12-03\nd2;gants;5;2026-12-04\n"
    )
    assert run_import(read(bron, text)) == {"taken": 3}
    assert run_import(read(bron, text)) == {"known": 3}
    found = Contribution.objects.order_by("pk").values_list("title", "text", "source_key", "initiative__starts_on")
    assert [(title, output, key, str(day)) for title, output, key, day in found] == [
        ("masques", "- quantité : 30\n\n- date : 2026-12-03 12:58 PM", "d1 masques", "2026-12-03"),
        ("gants", "- quantité : 12", "d1 gants", "2026-12-03"),
        ("gants", "- quantité : 5", "d2", "2026-12-04"),
    ]
