"""Running a schedule against an inventory: the results shown on the page."""

import io

import pytest
from django.db import OperationalError, connection
from django.utils import translation

from boucle.before.dominos.engine import model, reading, reading_plan, run, tally
from boucle.before.dominos.files import downloads
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.inventory.forms import ServiceForm
from boucle.before.dominos.models import Computed, Inventory
from boucle.before.dominos.models.computed import Stage
from boucle.before.dominos.runs import actions as runs_actions
from boucle.before.dominos.runs import causes, fairness, losses, results, simulation, snapshot
from boucle.before.dominos.runs.simulation import Run
from boucle.foundation.core import formatting
from tests import scenes
from tests.factories import dominos

pytestmark = pytest.mark.django_db


@scenes.scene
def made() -> Inventory:
    return dominos.town()


def run_demo_schedule(made: Inventory | None = None, *, is_whole: bool = False) -> Run:
    made = made or dominos.town()
    schedule = dominos.schedule(made)
    made.refresh_from_db()
    schedule.inventory = made
    return simulation.run_schedule(schedule, is_whole=is_whole)


def spans(found: Run) -> dict[str, tuple[list[simulation.Span], list[simulation.Span]]]:
    return {one.service.code: (one.reserve, one.lost) for one in losses.list_affected(found)}


def test_the_timeline_matches_the_reference_page_to_the_minute() -> None:
    assert spans(run_demo_schedule()) == {
        "feeder": ([], [(1020, 1200)]),
        "pump": ([], [(1020, 1220)]),
        "mast": ([(1020, 1050)], [(1050, 1240)]),
        "water": ([(1020, 1090)], [(1090, 1275)]),
    }


@scenes.scene
def found() -> Run:
    return run_demo_schedule()


def test_knock_on_losses_are_distinguished_from_the_cut_itself(found: Run) -> None:
    assert found.direct == 11_900 * 3
    assert round(found.indirect, 6) == round(7_400 * 190 / 60 + 5_200 * 185 / 60, 6)


def test_summaries_are_generated_from_the_figures(found: Run) -> None:
    assert losses.format_run_title(found.schedule) == "Si la tranche 4 est coupée de 17\xa0h à 20\xa0h"
    assert losses.summarise_run(found, losses.list_affected(found)) == (
        "Par ricochet, 7\xa0400 personnes perdent le téléphone et 5\xa0200 l’eau. La première fonction vitale cède à"
        " 17\xa0h\xa030\xa0: Relais du Ry."
    ).replace("7\xa0400", formatting.format_integer(7400)).replace("5\xa0200", formatting.format_integer(5200))


def test_a_snapshot_shows_what_is_down_what_holds_and_what_fails_next(found: Run) -> None:
    at = snapshot.build_snapshot(found, 17 * 60 + 40)
    names = [found.town.services[row].code for row in at.lost]
    assert sorted(names) == ["feeder", "mast", "pump"]
    assert [found.town.services[row].code for row in at.on_reserve] == ["water"]
    assert at.groups[1].names == "Eau du Thier (encore 30\xa0min)"
    assert (at.next_clock, at.next_names) == ("18\xa0h\xa010", "Eau du Thier")


def test_the_causal_chain_reaches_the_cut_and_names_the_source_of_each_delay(found: Run) -> None:
    why = causes.explain_loss(found, losses.list_affected(found), "water")
    assert why is not None
    assert [row[0] for row in why.figure.table.rows] == ["Courant de Bron", "Pompage", "Courant de Bron"]
    assert why.figure.table.rows[1] == (
        "Pompage",
        "70\xa0min (50–100)",
        "Eau du Thier",
        "visite inventée, mesuré, 2026",
    )


def test_a_service_that_holds_has_no_causal_chain(made: Inventory) -> None:
    schedule = dominos.schedule(made, tranche="5")
    schedule.inventory.refresh_from_db()
    found = simulation.run_schedule(schedule, is_whole=False)
    why = causes.explain_loss(found, losses.list_affected(found), "mast")
    assert why is not None
    assert why.code == "school"


def test_a_rotation_is_fair_when_everybody_is_cut_alike(made: Inventory) -> None:
    dominos.service(made, "other", "feeder", place=None)
    one, two = dominos.schedule(made), dominos.schedule(made, tranche="5", name="Le lendemain")
    made.refresh_from_db()
    found = fairness.build_fairness_report(made, one, is_whole=False)
    assert two.season == one.season
    assert found is not None
    assert [value for _label, value, _unit in found.counts] == ["3,00", "0", "× 1"]


def test_the_public_files_give_the_figures_of_the_public_page(found: Run) -> None:
    """What anybody computes from the files is what the page shows, draw for draw."""
    services, needs, cuts = (
        io.BytesIO(text.encode())
        for text in (
            downloads.render_services_csv(found.town),
            downloads.render_dependencies_csv(found.town),
            downloads.render_schedule_csv(found.town, found.schedule),
        )
    )
    read = reading.territory(services, needs)
    town = model.compile(read.services, read.dependencies)
    plan = reading_plan.schedule(cuts, read.services)
    again = tally.tally(town, run.run(town, plan.outages, found.horizon))
    assert (again.total, read.services.ids) == (found.tally.total, found.town.model.services.ids)
    assert town.autonomy.tolist() == found.town.model.autonomy.tolist()


def test_private_services_are_aggregated_and_only_from_five_people(made: Inventory) -> None:
    schedule = dominos.schedule(made)
    made.refresh_from_db()
    schedule.inventory = made
    [group] = fairness.summarize_private_groups(schedule)
    assert (group.people, group.lost, group.person_hours) == (5, 5, 5)
    dominos.service(made, "secret2", "devices", people=0, is_open=False, vulnerability="devices")
    made.refresh_from_db()
    assert fairness.summarize_private_groups(schedule) == []


def test_a_gate_without_its_private_supplier_requires_no_more_than_it_has() -> None:
    made = dominos.inventory()
    service, shown = dominos.service(made, "a"), dominos.service(made, "b")
    hidden = dominos.service(made, "c", is_open=False)
    dominos.need(service, shown, hidden, gate="some", need=2, group="g")
    made.refresh_from_db()
    assert inventory_queries.get_town(made, is_whole=False).model.slack.tolist() == [0]
    assert inventory_queries.get_town(made, is_whole=True).model.slack.tolist() == [0]


# The worker


def request_computation(made: Inventory) -> Computed:
    schedule = dominos.schedule(made)
    runs_actions.queue_missing_computations()
    return Computed.objects.get(schedule=schedule, is_whole=False)


def test_the_worker_queues_missing_computations_once() -> None:
    request_computation(dominos.town())
    runs_actions.queue_missing_computations()
    assert sorted(Computed.objects.values_list("is_whole", "stage")) == [(False, Stage.WAITING), (True, Stage.WAITING)]


def test_what_is_computed_holds_bands_measures_and_rankings(made: Inventory) -> None:
    row = request_computation(made)
    runs_actions.run_computation(row.pk)
    row.refresh_from_db()
    assert row.stage == Stage.DONE
    assert row.steps_done == len(results.STEPS)
    assert row.result is not None
    low, high = row.result["bands"]["ricochet"]
    assert low < 7_400 * 190 / 60 + 5_200 * 185 / 60 < high
    assert row.result["measures"][0]["spared"] == pytest.approx(7_400 * 190 / 60)
    assert row.result["single"][0]["services"] == ["feeder"]


def test_the_same_seed_gives_the_same_bands(made: Inventory) -> None:
    row = request_computation(made)
    found = Computed.objects.select_related("schedule__inventory").get(pk=row.pk)
    assert results.compute_results(found)["bands"] == results.compute_results(found)["bands"]


def test_what_was_computed_from_another_revision_is_not_shown(made: Inventory) -> None:
    row = request_computation(made)
    runs_actions.run_computation(row.pk)
    schedule = row.schedule
    dominos.service(made, "new")
    schedule.inventory.refresh_from_db()
    assert results.find_results(schedule, is_whole=False).row is None
    runs_actions.queue_missing_computations()
    [new] = Computed.objects.filter(stage=Stage.WAITING, is_whole=False)
    runs_actions.run_computation(new.pk)
    assert Computed.objects.filter(is_whole=False).count() == 1


def test_a_failed_computation_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    row = request_computation(dominos.town())

    def fail(*_args: object) -> None:
        raise MemoryError

    monkeypatch.setattr(results, "compute_results", fail)
    runs_actions.run_computation(row.pk)
    row.refresh_from_db()
    assert row.stage == Stage.FAILED
    again = runs_actions.queue_computation(
        schedule=row.schedule, user=dominos.manager(row.schedule.inventory), draws=row.draws, seed=row.seed
    )
    assert (again.pk, again.stage) == (row.pk, Stage.WAITING)


def test_a_computation_ends_although_the_database_was_too_busy_to_note_its_progress() -> None:
    row = request_computation(dominos.town())
    refused = []

    def refuse_progress(execute, sql, *rest):
        if 'SET "steps_done"' in sql and '"stage"' not in sql:
            refused.append(sql)
            raise OperationalError("database is locked")
        return execute(sql, *rest)

    with connection.execute_wrapper(refuse_progress):
        runs_actions.run_computation(row.pk)
    row.refresh_from_db()
    assert refused
    assert row.stage == Stage.DONE


@pytest.mark.parametrize(("at_the_pump", "counted"), [(0, 100), (100, 200)])
def test_the_people_of_a_chain_are_added_up_as_their_field_says(at_the_pump: int, counted: int) -> None:
    inventory = dominos.inventory()
    feeder = dominos.service(inventory, "feeder", "feeder", tranche="4", people=0)
    pump = dominos.service(inventory, "pump", "pump", people=at_the_pump)
    dominos.need(pump, feeder)
    dominos.need(dominos.service(inventory, "water", "reservoir", people=100), pump)
    found = run_demo_schedule(inventory)
    assert found.direct + found.indirect == counted * 3  # hours
    with translation.override("en"):
        assert "0 for a pump that only fills a reservoir" in ServiceForm.base_fields["people"].help_text
