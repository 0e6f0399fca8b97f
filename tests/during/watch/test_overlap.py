"""A commune and its basin: each report reaches the people responsible for its place, and is counted."""

import pytest
from django.test import Client

from boucle.during.exchange import actions as exchange_actions
from boucle.during.watch.models import Signal
from boucle.during.watch.open_items.queries import list_open_items
from boucle.during.watch.reports import figures
from boucle.during.watch.signals import sorting
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.territories import actions as territories
from tests import scenes
from tests.factories import accounts, contributions, exchange, situations, watch

TRAPPED = "Mon père est bloqué dans sa cave"


@scenes.scene
def crew() -> watch.Crew:
    contributions.theme()
    made = watch.crew()
    territories.open_territory(territory=made.room.situation.territory.parent)
    return made


def report(slug, **fields):
    response = Client().post(f"/t/{slug}/report/", {"text": TRAPPED, "in_danger": "yes", **fields})
    assert response.status_code == 200
    return response.text


def test_a_commune_keeps_its_reports_and_requests_when_its_basin_opens_a_crisis(crew):
    commune = crew.room.situation.territory
    situations.situation(commune.parent, by=accounts.coordinator(commune.parent))
    report(commune.slug)
    report(commune.parent.slug, commune=commune.name)
    need, _secret = exchange.need(commune)
    assert list(Signal.objects.values_list("room", flat=True)) == [crew.room.pk] * 2
    assert need.contribution.situation_id == crew.room.pk


def test_the_emergency_of_a_commune_without_a_room_goes_to_its_own_members(crew):
    other = contributions.commune("Oullins")
    neighbour = accounts.coordinator(other)
    assert f'value="{other.name}"' in Client().get(f"/t/{other.slug}/report/").text
    assert "Aucune cellule de crise" in report(other.slug, commune=other.name, address="3 rue Basse")
    [group] = list_open_items(user=neighbour)
    assert (group.items[0].title, group.urgent_count, list_open_items(user=crew.mayor)) == (TRAPPED, 1, [])


def test_a_situation_report_counts_emergencies_of_every_kind(crew):
    report("bron")
    needs = [exchange.need(crew.room.situation.territory, text)[0] for text in ("Un lit", "Du pain")]
    exchange_actions.flag_need(need=needs[0], text="Plus d’insuline")
    counted = {figure.name: figure.value for figure in figures.count_open_items(crew.room)}
    assert counted.pop("open.request") == Signal.objects.filter(reading="request").count()
    assert counted == {"open.urgent": 2, "open.need": 2, "open.welfare_call": 0}


def test_an_emergency_is_not_ended_without_saying_what_was_done(crew):
    report("bron")
    with pytest.raises(NotPossible, match="ce qui a été fait"):
        sorting.end_signal(signal=Signal.objects.get(), user=crew.phone)
