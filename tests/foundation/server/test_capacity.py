"""The estimate of what a server holds, on the status page."""

import pytest
from django.test import Client

from boucle.foundation.server.queries import capacity
from boucle.foundation.server.queries.capacity import Measure
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, library

USUAL = Measure(processors=2, sample_seconds=0.02, sync_seconds=0.001)


def read_card(monkeypatch, measure, population):
    place = library.place("Bron")
    Territory.objects.filter(pk=place.pk).update(population=population, is_open=True)
    monkeypatch.setattr(capacity, "_measure_once", lambda hour: measure)
    client = Client()
    client.force_login(accounts.coordinator(place))
    return client.get("/state/").text.partition('id="capacity"')[2].partition('id="standby"')[0]


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("measure", "population", "advice"),
    [
        (USUAL, 40_000, "Ce serveur devrait suffire"),
        (USUAL, 1_400_000, "plus de processeurs"),
        (Measure(2, 0.02, sync_seconds=0.2), 40_000, "PostgreSQL"),
        (Measure(16, 0.02, sync_seconds=None), 1_400_000, "plusieurs serveurs"),
    ],
)
def test_the_page_says_whether_to_rent_more_and_what(monkeypatch, measure, population, advice):
    card = read_card(monkeypatch, measure, population)
    assert advice in card
    assert f"<strong>{measure.forms_per_second}</strong>" in card


@pytest.mark.django_db
def test_without_a_population_the_page_does_not_say_that_the_server_is_enough(monkeypatch):
    card = read_card(monkeypatch, USUAL, None)
    assert "Formulaires par seconde" in card
    assert "suffire" not in card


def test_fewer_or_slower_processors_hold_less_but_never_nothing():
    measures = (USUAL, Measure(1, 0.02, 0.001), Measure(1, 0.05, 0.001), Measure(0.1, 0.5, 0.001))
    rates = [each.forms_per_second for each in measures]
    assert rates == sorted(set(rates), reverse=True)
    assert rates[-1] == 1


@pytest.mark.parametrize(("content", "expected"), [("50000 100000\n", 0.5), ("max 100000\n", 8), (None, 8)])
def test_a_container_counts_only_its_quota_of_processors(monkeypatch, tmp_path, content, expected):
    monkeypatch.setattr(capacity.os, "sched_getaffinity", lambda pid: range(8), raising=False)
    monkeypatch.setattr(capacity, "CPU_QUOTA_FILE", tmp_path / "cpu.max")
    if content:
        capacity.CPU_QUOTA_FILE.write_text(content)
    assert capacity.count_processors() == expected


def test_a_measurement_leaves_no_file_and_survives_a_missing_folder(settings, tmp_path):
    settings.DATA = tmp_path
    assert capacity.measure().sample_seconds > 0
    assert list(tmp_path.iterdir()) == []
    settings.DATA = tmp_path / "gone"
    assert capacity.measure().sync_seconds is None
