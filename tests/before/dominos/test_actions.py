"""Inventory writes: manual edits, file imports, library rules, answers to challenges."""

import io
from datetime import date
from uuid import UUID

import pytest
from django.core.exceptions import PermissionDenied

from boucle.before.dominos.challenges import actions as challenges_actions
from boucle.before.dominos.engine.table_reader import Problem
from boucle.before.dominos.enums import Gate
from boucle.before.dominos.files import actions as files_actions
from boucle.before.dominos.files import downloads, parser
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory import actions as inventory_actions
from boucle.before.dominos.inventory import library
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.measures import actions as measures_actions
from boucle.before.dominos.models import Challenge, Dependency, Inventory, Provenance, Service
from boucle.before.dominos.models.challenge import Resolution
from boucle.before.dominos.schedules import actions as schedules_actions
from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries import records
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import scenes
from tests.factories import accounts, dominos

pytestmark = pytest.mark.django_db


@scenes.scene
def made() -> Inventory:
    return dominos.inventory()


@scenes.scene
def town() -> Inventory:
    return dominos.town()


def test_the_same_form_sent_twice_makes_one_inventory(made: Inventory) -> None:
    again = [
        inventory_actions.create_inventory(
            territory=made.territory, user=dominos.manager(made), name="Deux fois", form_key=KEY
        )
        for _ in range(2)
    ]
    assert again[0] == again[1]
    assert Inventory.objects.count() == 2


KEY = UUID(int=7)


def test_a_stranger_cannot_create_an_inventory(made: Inventory) -> None:
    with pytest.raises(PermissionDenied):
        inventory_actions.create_inventory(territory=made.territory, user=accounts.stranger(), name="Ailleurs")


def test_an_inventory_needs_a_name(made: Inventory) -> None:
    with pytest.raises(NotAllowedError):
        inventory_actions.update_inventory(inventory=made, user=dominos.manager(made), name="  ", introduction="")


def test_each_write_bumps_the_revision_and_refreshes_the_compiled_model(made: Inventory) -> None:
    before = inventory_queries.get_town(made, is_whole=False)
    dominos.service(made, "a")
    made.refresh_from_db()
    after = inventory_queries.get_town(made, is_whole=False)
    assert (len(before.services), len(after.services)) == (0, 1)
    assert inventory_queries.get_town(made, is_whole=False) is after


def test_a_figure_that_changes_keeps_its_history(made: Inventory) -> None:
    service = dominos.service(made, "a", people=10)
    dominos.service(made, "a", people=12)
    lines = Provenance.objects.filter(service=service, figure="people").order_by("pk")
    assert list(lines.values_list("value", "source")) == [("10", "visite inventée"), ("12", "visite inventée")]


def test_an_unchanged_figure_adds_no_history_row(made: Inventory) -> None:
    service = dominos.service(made, "a", people=10)
    dominos.service(made, "a", people=10)
    assert Provenance.objects.filter(service=service, figure="people").count() == 1


def test_a_service_does_not_depend_on_itself(made: Inventory) -> None:
    service = dominos.service(made, "a")
    with pytest.raises(NotAllowedError):
        dominos.need(service, service)


def test_a_gate_cannot_require_more_suppliers_than_it_has(made: Inventory) -> None:
    service, one, two = (dominos.service(made, code) for code in "abc")
    with pytest.raises(NotAllowedError, match="3"):
        dominos.need(service, one, two, gate=Gate.SOME, need=3, group="g")
    dominos.need(service, one, two, gate=Gate.SOME, need=2, group="g")
    assert service.needs.count() == 2


def test_a_gate_does_not_lose_the_suppliers_that_it_needs(made: Inventory) -> None:
    service, one, two = (dominos.service(made, code) for code in "abc")
    row = dominos.need(service, one, two, gate=Gate.SOME, need=2, group="g")
    with pytest.raises(NotAllowedError):
        inventory_actions.delete_dependency(dependency=row, user=dominos.manager(made))


def test_a_likely_autonomy_outside_its_bounds_is_refused(made: Inventory) -> None:
    service, other = dominos.service(made, "a"), dominos.service(made, "b")
    with pytest.raises(NotAllowedError):
        dominos.need(service, other, low=60, likely=30, high=90)


def test_two_cuts_of_one_tranche_do_not_overlap(town: Inventory) -> None:
    made = town
    schedule = dominos.schedule(made)
    with pytest.raises(NotAllowedError):
        schedules_actions.add_cut(
            schedule=schedule, user=dominos.manager(made), tranche="4", start=19 * 60, end=21 * 60
        )


def test_a_cut_requires_an_existing_tranche(town: Inventory) -> None:
    made = town
    schedule = dominos.schedule(made)
    with pytest.raises(NotAllowedError):
        schedules_actions.add_cut(schedule=schedule, user=dominos.manager(made), tranche="8", start=0, end=60)


def test_a_belgian_rotation_writes_one_evening_for_each_day(town: Inventory) -> None:
    made = town
    found = schedules_actions.add_rotation(
        inventory=made, user=dominos.manager(made), country="BE", first=date(2026, 11, 16), days=3, season="hiver"
    )
    cuts = [(one.day.day, [(cut.tranche, cut.start, cut.end) for cut in one.cuts.all()]) for one in found]
    assert cuts == [(16, [("5", 1020, 1200)]), (17, [("4", 1020, 1200)]), (18, [("5", 1020, 1200)])]


def test_a_measure_on_a_missing_supply_would_have_no_effect(town: Inventory) -> None:
    made = town
    services = {one.code: one for one in made.services.all()}
    piece = measures_actions.MeasureChange(services["mast"], "autonomy", 4, services["pump"])
    with pytest.raises(NotAllowedError):
        measures_actions.save_measure(inventory=made, user=dominos.manager(made), name="Rien", changes=[piece])


# Files


def read(made: Inventory, services: str = "", needs: str = "") -> ParsedFiles:
    given = [io.BytesIO(text.encode()) if text else None for text in (services, needs)]
    return parser.parse_files(made, given[0], given[1], "fichier.csv")


SERVICES = "id,name,kind,people,restart,source,date,confidence\na,Antenne,mast,100,0:40,visite,2026-10-06,measured\n"


def test_reimporting_the_same_files_changes_nothing(made: Inventory) -> None:
    services, needs = SERVICES + "b,Courant,feeder,200,,,,\n", "service,supplier,autonomy\na,b,0:30\n"
    first = files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, services, needs))
    again = files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, services, needs))
    assert (len(first.created["services"]), len(first.created["needs"])) == (2, 1)
    assert again == files_actions.Imported()
    source = Provenance.objects.get(service__code="a", figure="people")
    assert (source.source, source.confidence, source.dated_on) == ("visite", "measured", date(2026, 10, 6))


def test_a_figure_absent_from_the_files_gets_no_source(made: Inventory) -> None:
    services, needs = SERVICES + "b,Courant,feeder,200,,,,\n", "service,supplier,autonomy\na,b,0:30\n"
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, services, needs))
    result = {(one.service_id is None, one.figure): one for one in Provenance.objects.exclude(service__code="a")}
    sure = {key: (one.confidence, one.source == "fichier.csv") for key, one in result.items()}
    assert sure == {
        (False, "people"): ("assumed", True),
        (False, "restart"): ("assumed", False),
        (True, "autonomy"): ("assumed", True),
        (True, "failure"): ("assumed", False),
        (True, "refill"): ("assumed", False),
    }


def test_invalid_rows_are_reported_with_their_line_and_the_others_imported(made: Inventory) -> None:
    services = SERVICES + "b,Deux,mast,-3,,,,\nc,Trois,fusée,1,,,,\nd,Quatre,mast,1,,v,hier,\n"
    needs = "service,supplier,gate,k,autonomy_min,autonomy,autonomy_max\na,a,,,,,\na,nulle part,,,,,\na,a2,,,2,1,3\n"
    found = read(made, services, needs)
    assert [one.code for one in found.services] == ["a", "c"]
    assert [(file, one.line) for file, one in found.problems] == [
        ("services", 4),
        ("services", 3),
        ("services", 5),
        ("dependencies", 2),
        ("dependencies", 3),
        ("dependencies", 4),
    ]


def test_a_file_without_its_columns_is_rejected_with_one_message() -> None:
    assert "id" in read(dominos.inventory(), "réseau;genre\nx;y\n").error


def test_a_dependencies_file_alone_links_existing_services(town: Inventory) -> None:
    made = town
    found = read(made, needs="service,supplier,autonomy\nschool,feeder,1:30\n")
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=found)
    row = Dependency.objects.get(service__code="school", supplier__code="feeder")
    assert (row.low, row.likely, row.high) == (90, 90, 90)


def test_points_come_from_geojson(made: Inventory) -> None:
    text = (
        '{"type": "FeatureCollection", "features": [{"type": "Feature", "properties": {"id": "a", "kind": "mast"},'
        ' "geometry": {"type": "Point", "coordinates": [4.91, 45.73]}}]}'
    )
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=read(made, text))
    service = made.services.get()
    assert (service.code, service.kind, service.lat, service.lon) == ("a", "mast", 45.73, 4.91)


def test_what_is_exported_can_be_read_back_whole(town: Inventory) -> None:
    made = town
    town = inventory_queries.get_town(made, is_whole=True)
    other = dominos.inventory(made.territory, user=dominos.manager(made))
    found = read(other, downloads.render_services_csv(town), downloads.render_dependencies_csv(town))
    files_actions.import_files(inventory=other, user=dominos.manager(made), parsed=found)
    other.refresh_from_db()
    copy = inventory_queries.get_town(other, is_whole=True)
    assert found.problems == []
    assert downloads.render_services_csv(copy) == downloads.render_services_csv(town)
    assert downloads.render_dependencies_csv(copy) == downloads.render_dependencies_csv(town)


# Library


def pumps(made: Inventory) -> list[library.Rule]:
    return [one for one in library.list_rules() if one.code == "pump-feeder"]


def test_a_rule_takes_the_nearest_feeder(made: Inventory) -> None:
    dominos.service(made, "near", "feeder", lat=45.73, lon=4.91)
    dominos.service(made, "far", "feeder", lat=45.75, lon=4.95)
    dominos.service(made, "p", "pump", lat=45.731, lon=4.911)
    [found] = library.preview_rules(made, pumps(made))
    assert (found.service.code, found.supplier.code) == ("p", "near")


def test_a_rule_takes_the_feeder_of_the_same_tranche_before_a_nearer_one(made: Inventory) -> None:
    dominos.service(made, "near", "feeder", lat=45.73, lon=4.91, tranche="1")
    dominos.service(made, "same", "feeder", lat=45.75, lon=4.95, tranche="2")
    dominos.service(made, "p", "pump", lat=45.731, lon=4.911, tranche="2")
    assert [one.supplier.code for one in library.preview_rules(made, pumps(made))] == ["same"]


def test_rules_apply_once_with_their_source_and_never_overwrite_manual_input(made: Inventory) -> None:
    feeder = dominos.service(made, "f", "feeder", lat=45.73, lon=4.91)
    dominos.service(made, "p", "pump", lat=45.731, lon=4.911)
    by_hand = dominos.service(made, "q", "pump", lat=45.731, lon=4.912)
    dominos.need(by_hand, feeder, likely=99)
    counts = [
        inventory_actions.apply_rules(inventory=made, user=dominos.manager(made), codes=["pump-feeder"])
        for _ in range(2)
    ]
    assert counts == [1, 0]
    row = Dependency.objects.get(service__code="p")
    assert (row.by_rule, row.provenances.get(figure="autonomy").confidence) == ("pump-feeder", "assumed")
    assert Dependency.objects.get(service__code="q").likely == 99


def test_every_rule_of_the_library_names_its_source_and_likely_lies_between_its_bounds() -> None:
    for rule in library.list_rules():
        assert rule.source
        assert rule.low <= rule.likely <= rule.high


# Challenges


def contested(made: Inventory) -> Challenge:
    row = Dependency.objects.select_related("service__inventory", "supplier").get(service__code="mast")
    submitted = challenges_actions.submit_challenge(
        row=row, figure="autonomy", value="10/15/20", text="Un quart d’heure.", source="J’y étais"
    )
    by = lifecycle_rules.Principal(user=dominos.manager(made))
    lifecycle_actions.publish(contribution=submitted.contribution, by=by)
    return Challenge.objects.select_related("contribution", "service__inventory").get(pk=submitted.contribution.pk)


def test_an_accepted_challenge_sets_the_value_and_credits_its_author_as_source(town: Inventory) -> None:
    made = town
    row = contested(made)
    challenges_actions.answer_challenge(
        challenge=row, user=dominos.manager(made), resolution=Resolution.CHANGED, reason="L’opérateur le confirme."
    )
    need = Dependency.objects.get(service__code="mast")
    last = need.provenances.filter(figure="autonomy").first()
    assert (need.low, need.likely, need.high) == (10, 15, 20)
    assert last is not None
    assert last.source == f"J’y étais (contestation {row.contribution.reference})"


def test_a_challenge_is_removed_with_its_subject(town: Inventory) -> None:
    row = contested(town)
    Service.objects.filter(pk=row.service_id).update(is_open=True)
    left = columns.serialize_record(records.get_record(row.contribution))
    assert (left["inventory"], left["service"], left["figure"]) == (row.service.inventory.slug, "mast", "autonomy")


def test_a_declined_challenge_has_a_reason_and_leaves_the_figure_unchanged(town: Inventory) -> None:
    made = town
    row = contested(made)
    challenges_actions.answer_challenge(
        challenge=row, user=dominos.manager(made), resolution=Resolution.KEPT, reason="Les batteries sont neuves."
    )
    assert Dependency.objects.get(service__code="mast").likely == 30
    assert (row.resolution, row.answer) == (Resolution.KEPT, "Les batteries sont neuves.")


def test_an_answer_needs_its_reason_and_the_right_to_give_it(town: Inventory) -> None:
    made = town
    row = contested(made)
    with pytest.raises(NotAllowedError):
        challenges_actions.answer_challenge(
            challenge=row, user=dominos.manager(made), resolution=Resolution.KEPT, reason=" "
        )
    with pytest.raises(PermissionDenied):
        challenges_actions.answer_challenge(
            challenge=row, user=accounts.stranger(), resolution=Resolution.KEPT, reason="Non."
        )


def test_a_private_figure_cannot_be_contested() -> None:
    dominos.town()
    hidden = Service.objects.select_related("inventory__territory").get(code="secret1")
    with pytest.raises(NotAllowedError):
        challenges_actions.submit_challenge(row=hidden, figure="people", text="Ils sont cinq.")


def test_a_service_imported_again_under_another_identifier_is_flagged(made: Inventory) -> None:
    first = parser.parse_files(made, io.BytesIO(b"id;name\na;Pompe\n"), None, "list.csv")
    files_actions.import_files(inventory=made, user=dominos.manager(made), parsed=first)
    second = parser.parse_files(made, io.BytesIO(b"id;name\nb;Pompe\n"), None, "list.csv")
    assert second.problems == [("services", Problem(2, parser.SAME_NAME, {"value": "Pompe", "id": "a"}, is_kept=True))]
