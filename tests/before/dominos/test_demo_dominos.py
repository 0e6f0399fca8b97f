"""The demo inventory: seeded fully, on real communes."""

import pytest

from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models import Challenge, Inventory, Part
from boucle.before.dominos.runs import simulation
from boucle.demo import dominos
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.engine.places import Place
from tests import scenes
from tests.factories import accounts

pytestmark = pytest.mark.django_db

PLACES = {
    "BE-62122": ("Trooz", 50.5704, 5.6844), "BE-62022": ("Chaudfontaine", 50.5765, 5.6284),
    "BE-62032": ("Esneux", 50.5343, 5.5839), "BE-62038": ("Fléron", 50.6188, 5.7012),
    "BE-62015": ("Beyne-Heusay", 50.6254, 5.6684), "BE-62063": ("Liège", 50.6219, 5.5978),
}  # fmt: skip


@scenes.scene
def result() -> Inventory:
    territories_actions.load_territories(
        places=[
            Place(code, name, "commune", lat=lat, lon=lon, radius=5000) for code, (name, lat, lon) in PLACES.items()
        ]
    )
    basin = dominos.seed_basin()
    user = accounts.coordinator(basin)
    return dominos.seed_dominos(territory=basin, user=user)


def test_the_demo_inventory_has_the_expected_contents(result: Inventory) -> None:
    public, whole = (inventory_queries.get_town(result, is_whole=is_whole) for is_whole in (False, True))
    assert (len(public.services), len(whole.services), len(whole.needs)) == (65, 68, 118)
    assert (result.schedules.count(), result.measures.count()) == (9, 6)
    assert result.schedules.filter(name__endswith="tranche 4 de nouveau", cuts__start=1020, cuts__end=1200).count() == 2
    assert list(Part.objects.exclude(start=0).values_list("service__code", "start")) == [("m-ry", 1080)]
    assert sorted(Challenge.objects.values_list("resolution", flat=True)) == ["changed", "waiting"]


def test_the_evening_of_tranche_4_is_the_one_of_the_reference_page(result: Inventory) -> None:
    schedule = result.schedules.get(slug="20-novembre-2026-tranche-4")
    schedule.inventory = result
    found = simulation.run_schedule(schedule, is_whole=False)
    rows = {one.code: row for row, one in enumerate(found.town.services)}
    spans = {
        code: simulation.list_loss_spans(found, rows[code])
        for code in ("p-ness", "r-thier", "m-ry", "a-trooz", "d-trooz")
    }
    assert found.direct == 35_700
    assert spans == {
        "p-ness": [(1020, 1220)],
        "r-thier": [(1090, 1275)],
        "m-ry": [(1050, 1240)],
        "a-trooz": [(1050, 1240)],
        "d-trooz": [(1140, 1200)],
    }
