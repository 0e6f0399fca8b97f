"""Guesses are checked against each other, and an import can be resumed or undone."""

import io

import pytest
from django.core.management import call_command
from django.db import connection

from boucle.commons.opendata import jobs
from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.queries import imports
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.conftest import DATA
from tests.commons.opendata.import_helpers import read, run_import
from tests.factories import accounts
from tests.html_forms import submit

CHOICES = runs.ImportChoices(publishes=True, default_theme="soins", source="list")
RIVALS = "Nom;site_ville;site_cp;siege_cp\nHalle;Bressuire;79300;79000"
PORTALS = {
    "long-decimals": {"territory": "79191", "lon": -0.4601234567890123},
    "place-and-operator": {
        "territory": "79049",
        "address": "3 Rue du Stade",
        "lon": -0.4921,
        "public_phone": "05 36 49 00 01",
        "hours": "Tu 14:00-17:00; We-Su unknown",
    },
    "no-name-column": {"title": "Toilettes, 4 rue Basse", "lat": 46.3251},
    "walloon-schema": {"address": "Rue du Hall 14", "lat": 50.5731, "hours": "Mo-Fr 09:00-12:00"},
    "defibrillators": {"theme": "soins", "access": "Dans le hall, à gauche du guichet"},
    "blank-day": {"hours": "Tu-We 14:00-16:00"},
}


@scenes.scene
def sevres():
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["79"]))
    return territories_actions.open_territory(territory=Territory.objects.get(code="FR-79"))


def list_published():
    return dict(Contribution.objects.filter(state="published").values_list("title", "text"))


@pytest.mark.parametrize("name", PORTALS)
def test_a_portal_file_is_published_as_it_is_meant(sevres, name):
    if name == "walloon-schema":
        territories_actions.load_territories(places=data.list_places(countries=["BE"]))
    territory = Territory.objects.filter(code="BE-62122").first() or sevres
    run = read(territory, (DATA / f"{name}.csv").read_bytes(), choices=CHOICES)
    assert run_import(run) == {"taken": run.total} and len(list_published()) == run.total
    content = lifecycle_queries.get_content(Contribution.objects.earliest("pk"))
    assert {key: content[key] for key in PORTALS[name]} == PORTALS[name]


def test_an_insee_code_is_not_read_as_a_postal_code(sevres):
    run_import(read(sevres, "Nom;Code INSEE\nHalle;79270", choices=CHOICES))
    assert Contribution.objects.get().territory.code == "79270"


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        ("Nom;Commune;Lat;Lon\nHalle;Niort;46.8401;−0.4921", "hors de la commune"),
        ("Nom;Commune;Lat\nHalle;Niort;46.3251", "la longitude"),
        ("Nom;Commune;CP\nHalle;Niort;79300", "Bressuire"),
        ("Nom;Commune;Capacité\nHalle;Niort;200 120", "capacité"),
        ("Nom;site_voie;siege_voie\nHalle;rue Basse;rue Haute", "siege_voie"),
        ("Nom;Commune;CP\nHalle;Niort;79.300", "Bressuire"),
        ("Nom;Commune;Lat;Lon\nHalle;Niort;4.68401E+01;-0.4921", "hors de la commune"),
        (RIVALS, "siege_cp"),
    ],
)
def test_a_row_that_fails_a_check_is_held_with_its_reason(sevres, content, reason):
    run = read(sevres, content, choices=CHOICES)
    assert run_import(run) == {"taken": 1} and not list_published()
    assert reason in run.rows.get().sentence and reason in imports.get_review_warning(Contribution.objects.get())


def test_the_preview_puts_doubts_first_and_offers_both_places(sevres, client):
    client.force_login(accounts.coordinator(sevres))
    run = read(sevres, "Nom;Commune;CP;GPS\nPréau;Niort;79000;46.3251, -0.4601\nHalle;Niort;79300;", choices=CHOICES)
    url = f"/t/{sevres.slug}/import/{run.uid}/"
    page = client.get(url).text
    assert page.index("Halle") < page.index("Préau") and client.get(url).context["map"]
    submit(client, url, **{"try": 1})
    jobs.process_imports()
    assert '<option value="Bressuire (79300)"' in client.get(url).text
    submit(client, url, place_0="Bressuire (79300)", go=1)
    jobs.process_imports()
    assert Contribution.objects.get(title="Halle", state="published").territory.name == "Bressuire"


@pytest.mark.parametrize("answer", ["", "on"])
def test_competing_columns_hold_their_rows_until_they_are_confirmed(sevres, client, answer):
    client.force_login(accounts.coordinator(sevres))
    url = f"/t/{sevres.slug}/import/{read(sevres, RIVALS, choices=CHOICES).uid}/"
    submit(client, url, confirms_columns=answer, go=1)
    jobs.process_imports()
    assert Contribution.objects.get().state == ("published" if answer else "proposed")


def test_a_stopped_import_is_resumed_undone_and_sent_again(sevres, client):
    client.force_login(user := accounts.coordinator(sevres))
    run_import(read(sevres, "Nom;Description\nHalle;Avant", choices=CHOICES, user=user))
    content, expected = "Nom;Description\nHalle;Après\nPréau;Neuf", {"Halle": "Après", "Préau": "Neuf"}
    run = read(sevres, content, choices=CHOICES, user=user)
    batches.start_import(run=run)
    batches.process_batch(run_id=run.pk, limit=1)
    runs.stop_run(run=run)
    client.post(f"/t/{sevres.slug}/import/{run.uid}/", {"action": "resume"})
    assert jobs.process_imports() == 1 and list_published() == expected
    call_command("import", "fiches.csv", "--territory=FR-79", "--undo", stdout=io.StringIO())
    assert list_published() == {"Halle": "Avant"}
    assert run_import(read(sevres, content, choices=CHOICES, user=user)) == {"taken": 1, "revised": 1}
    assert list_published() == expected


def test_without_borders_a_point_nearer_to_a_neighbour_is_held(sevres):
    niort = territories_actions.open_territory(territory=Territory.objects.get(code="79191"))
    run_import(run := read(niort, "Nom;Latitude;Longitude\nHalle;46.325;-0.463\nBenne;46.314;-0.535", choices=CHOICES))
    assert list(list_published()) == ["Halle"] and "Magné" in run.rows.last().doubt


def test_a_file_sent_again_says_what_awaits_approval_and_claims_no_fiche_for_a_namesake(sevres):
    user, text = accounts.coordinator(sevres), "id;Nom;Commune;Description\n1;Benne;Niort;Verre\n2;Benne;Zzyzx;Papier"
    run_import(read(sevres, text, user=user, choices=CHOICES))
    choices = runs.ImportChoices(default_theme="soins", source="list")
    run_import(run := read(sevres, text.replace("Verre", "Carton"), user=user, choices=choices))
    changed, rejected = run.rows.values_list("sentence", flat=True)
    assert "après validation" in changed and "import précédent" not in rejected


@pytest.mark.parametrize(
    ("meanwhile", "published"),
    [
        (lambda run: None, {"Halle"}),
        (lambda run: runs.stop_run(run=run), set()),
        (lambda run: batches.start_dry_run(run=run), set()),
        (lambda run: batches.process_batch(run_id=run.pk, limit=1), {"Halle", "Préau"}),
    ],
    ids=["nothing", "a stop", "a dry run", "another worker"],
)
def test_rows_are_checked_before_the_lock_and_saved_only_if_still_due(sevres, monkeypatch, meanwhile, published):
    run = read(sevres, "Nom;Description\nHalle;Avant\nPréau;Neuf", choices=CHOICES, user=accounts.coordinator(sevres))
    batches.start_import(run=run)
    depth = len(connection.atomic_blocks)
    importer = batches.RowImporter

    def check(*args):
        assert len(connection.atomic_blocks) == depth
        monkeypatch.setattr(batches, "RowImporter", importer)
        checked = importer(*args)
        meanwhile(run)
        return checked

    monkeypatch.setattr(batches, "RowImporter", check)
    batches.process_batch(run_id=run.pk, limit=1)
    assert set(list_published()) == published
