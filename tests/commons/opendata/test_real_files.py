"""The two real files: every row is accounted for, and imported rows appear in the list, search and exports."""

import csv
import io
import json

import pytest
from django.test import Client

from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.enums import Outcome
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries import imports
from boucle.foundation.lifecycle import jobs
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import data
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.conftest import SHARED
from tests.factories import accounts

LIMOUSIN = SHARED / "initiatives-alternatiba-limousin" / "initiatives.csv"
NIORT = SHARED / "lieux-niort-osm" / "lieux.geojson"
NIORT_CODE = "79191"
pytestmark = pytest.mark.shared


@scenes.scene
def limousin() -> Territory:
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["19", "23", "87"]))
    communes = Territory.objects.filter(level="commune")
    basin = territories_actions.save_basin(name="Limousin", communes=list(communes))
    return territories_actions.open_territory(territory=basin)


@scenes.scene
def niort() -> Territory:
    situations_actions.load_themes()
    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["79"]))
    commune = territories_queries.find_by_code(NIORT_CODE)
    assert commune is not None
    return territories_actions.open_territory(territory=commune)


@pytest.fixture
def niortais(niort: Territory) -> Territory:
    """Niort and the communes around it."""
    assert niort.parent is not None
    return territories_actions.open_territory(territory=niort.parent)


def publish(path: object, territory: Territory, **choices: object) -> ImportRun:
    with open(str(path), "rb") as file:  # noqa: PTH123  # a path of either type
        run = runs.create_run(
            file=file, name=str(path), territory=territory, situation=None, kind="initiative",
            user=accounts.coordinator(territory),
            choices=runs.ImportChoices(publishes=True, publishes_personal_data=True, **choices),
        )  # fmt: skip
    batches.start_import(run=run)
    while batches.process_batch(run_id=run.pk, limit=200):
        pass
    while jobs.process_outbox(limit=500):
        pass
    return run


def exported(client: Client, territory: Territory, form: str) -> bytes:
    response = client.get(f"/t/{territory.slug}/list/?format={form}")
    assert response.status_code == 200
    assert response.streaming
    return b"".join(response.streaming_content)


def test_the_limousin_cards_are_all_accounted_for(limousin: Territory, client: Client) -> None:
    run = publish(LIMOUSIN, limousin, default_theme="liens")
    counts = imports.count_outcomes(run)
    assert sum(counts.values()) == run.total == 202
    assert counts["waiting"] == 0
    aside = [(row.number, row.title, row.sentence) for row in run.rows.filter(outcome=Outcome.SKIPPED)]
    assert counts["taken"] >= 190, aside
    assert all(sentence for _, _, sentence in aside)
    taken = counts["taken"]
    features = json.loads(exported(client, limousin, "geojson"))["features"]
    table = list(csv.DictReader(io.StringIO(exported(client, limousin, "csv").decode())))
    assert (len(features), len(table)) == (taken, taken)
    assert [row["id"] for row in table] == [feature["id"] for feature in features]
    found = client.get(f"/t/{limousin.slug}/list/?format=json&q=couchotheque").json()
    assert [item["title"] for item in found["items"]][:1] == ["1,2,3...Parents"]


def test_the_places_in_and_around_niort_are_imported(niortais: Territory, client: Client) -> None:
    run = publish(NIORT, niortais)
    counts = imports.count_outcomes(run)
    assert sum(counts.values()) == run.total == 81
    assert counts["taken"] >= 75, "without borders, a point at the edge may be taken for its neighbour's"
    features = json.loads(exported(client, niortais, "geojson"))["features"]
    assert len(features) == counts["taken"]
    assert {feature["properties"]["licence"] for feature in features} == {"ODbL-1.0"}


def test_the_places_outside_the_commune_are_skipped_with_a_reason(niort: Territory) -> None:
    run = publish(NIORT, niort)
    counts = imports.count_outcomes(run)
    assert sum(counts.values()) == run.total == 81
    aside = list(run.rows.filter(outcome=Outcome.SKIPPED))
    assert counts["taken"] >= 50
    assert all("Niort" in row.sentence for row in aside)


def test_reimporting_a_real_file_creates_no_duplicates(niort: Territory) -> None:
    first = imports.count_outcomes(publish(NIORT, niort))
    second = imports.count_outcomes(publish(NIORT, niort))
    assert second["taken"] == 0
    assert second["known"] == first["taken"] + first["known"]
