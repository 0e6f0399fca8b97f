"""What two sides decided differently becomes a question, and two crises can become one."""

import re
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.alerts.queries import is_in_force
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Commitment, Resource, Room, Shelter, Signal, Stay
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.teams.actions import resources
from boucle.during.crisis.teams.stocks import list_stocks
from boucle.during.crisis.workspace.actions import merge
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.standby.journals import changes
from boucle.standby.journals.actions import rows
from boucle.standby.models import Laptop, Receipt
from tests.during.crisis.alerts.alerts_helpers import send
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.merged_crises_helpers import hand_back
from tests.during.crisis.people.town import check_in, evacuate, find, tally
from tests.factories import contributions, plan_entries, plans, rooms, situations, tasks

pytestmark = pytest.mark.engine


@pytest.fixture
def twin(crew):
    situation = situations.situation(crew.room.situation.territory, by=crew.mayor, name="Tempête")
    Situation.objects.filter(pk=situation.pk).update(name=crew.room.situation.name)
    return replace(crew, room=actions.get_or_create_room(situation))


def ask(crew, kind):
    return [item for group in list_open_items(situation=crew.room.situation, kind=kind) for item in group.items]


def merge_into(client, duplicate, kept):
    [question] = ask(duplicate, "duplicate_crisis")
    assert client.get(question.url).status_code == 200
    for _click in range(2):
        assert client.post(question.url, {"into": kept.room.pk}).url == f"/room/{kept.room.pk}/"


def test_a_merged_crisis_brings_its_work_and_its_links_still_lead_to_it(crew, twin, mayor):
    signal, alert = rooms.signal(crew.room, "Bloqué dans la cave"), send(crew)
    need = contributions.contribution(territory=crew.room.situation.territory, situation=crew.room.situation)
    draft = entries.EntryDraft("Qui a la clé ?", kind="question")
    entries.create_entry(room=crew.room, draft=draft, user=crew.mayor)
    merge_into(mayor, crew, twin)
    assert is_in_force(twin.room.alerts.get(pk=alert.pk)) and ask(twin, "duplicate_crisis") == []
    assert twin.room.shelters.exists() and twin.room.situation.contributions.filter(pk=need.pk).exists()
    assert "Bloqué" in mayor.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).text
    entries.create_entry(room=twin.room, draft=draft, user=crew.mayor)
    assert sum(each.title.startswith("Qui a la clé ?") for each in ask(twin, "log_entry")) == 1
    mayor.post(reverse("crisis:log", args=[crew.room.pk]), {"text": "Resté en attente", "uid": uuid4(), "kind": "note"})
    assert twin.room.entries.first().text == "Resté en attente"
    public = f"/t/{crew.room.situation.territory.slug}/s/"
    assert mayor.get(f"{public}{crew.room.situation.slug}/").url == f"{public}{twin.room.situation.slug}/"
    assert "fusionnée" in mayor.get(reverse("crisis:log", args=[crew.room.pk])).text


def test_people_and_planned_tasks_of_both_crises_are_counted_once(crew, twin, mayor):
    place = crew.room.situation.territory
    origin = plans.section(plans.plan(place)).contribution
    for each in (crew, twin):
        evacuate(each)
        tasks.task(place, situation=each.room.situation, title="Barrer la route", origin=origin)
    say(mayor, find(twin, "Aimé"), "missing")
    total = tally(crew).total
    merge_into(mayor, twin, crew)
    assert tally(crew).total == total
    assert crew.room.situation.held_cases.get(name__contains="Aimé", merged_into=None).status == "missing"
    assert crew.room.situation.tasks.open().filter(title="Barrer la route").count() == 1


def test_an_exercise_is_not_merged_with_a_real_crisis(crew, twin):
    Situation.objects.filter(pk=twin.room.pk).update(nature="exercise")
    with pytest.raises(NotAllowedError):
        merge.merge_situations(duplicate=crew.room.situation, into=twin.room.situation, user=crew.mayor)


def test_a_merge_knows_every_table_of_a_room():
    related = {each.related_model for each in Room._meta.get_fields(include_hidden=True) if each.one_to_many}
    apart = {each.__name__ for each in related - set(merge.OF_ROOM)}
    assert apart == {"Seat", "LogEntry", "Decree", "SituationReport"}


def test_a_closed_shelter_with_people_in_it_is_an_urgent_question(crew):
    check_in(crew, "Famille Morvan", 12)
    Shelter.objects.filter(occupancy=12).update(closed_at=clock.now())
    item = ask(crew, "shelter")[0]
    assert item.is_urgent and "leur trouver une place" in item.status and not item.wakes


def test_equipment_that_both_sides_sent_is_a_question_until_one_releases_it(crew):
    section = plan_entries.section(Content.MEANS, plans.plan(crew.room.situation.territory))
    means = plan_entries.entry(section, quantity=2)
    for _side in range(2):
        resource = Resource.objects.create(means=means, name=means.name, quantity=2)
        Commitment.objects.create(resource=resource, room=crew.room, quantity=2, since=clock.now(), form_key=uuid4())
    [stock] = list_stocks(crew.room)
    assert stock.excess == 2 and [bool(each.due_at) for each in ask(crew, "commitment")] == [True, True]
    resource.commitments.update(released_at=clock.now())
    assert [each.due_at for each in ask(crew, "commitment")] == [None]
    with pytest.raises(NotAllowedError, match="Disponible"):
        resources.commit(room=crew.room, user=crew.mayor, stock=stock, draft=resources.CommitmentDraft(1, uuid4()))


def change_on_laptop(model, pk, **values):
    old = changes.load_row(model, pk)
    return changes.Change(model, old, old | values)


def test_what_the_laptop_adds_to_a_crisis_merged_meanwhile_joins_the_one_that_remains(crew, twin, mayor):
    renamed = change_on_laptop(Signal, rooms.signal(twin.room, "Arbre").pk, title="Arbre sur la voie")
    merge_into(mayor, twin, crew)
    late = Case.objects.create(
        origin="self",
        territory=twin.room.situation.territory,
        situation=twin.room.situation,
        key="hand:1",
        kind="person",
        name="Katell",
    )
    entries.create_entry(room=twin.room, draft=entries.EntryDraft("Tardive", is_follow_up=True))
    for _exchange in range(2):
        hand_back(renamed)
    assert "Katell" in mayor.get(reverse("crisis:party", args=[twin.room.pk, late.pk])).text
    assert crew.room.entries.filter(text__startswith="Tardive (main courante fusionnée").count() == 1
    assert crew.room.signals.get().title == "Arbre sur la voie"


def test_a_household_that_left_on_one_side_is_not_counted_where_the_other_moved_it(crew):
    case = check_in(crew, "Famille Hamon", 6)
    left = change_on_laptop(Stay, case.stays.get().pk, left_at=clock.now())
    gym = opening.open_shelter(room=crew.room, user=crew.mayor, draft=opening.ShelterDraft("Dojo"), form_key=uuid4())[0]
    opening.close_shelter(shelter=case.stays.get().shelter, user=crew.mayor, destination=gym)
    hand_back(left)
    assert Shelter.objects.get(pk=gym.pk).occupancy == 0 and find(crew, "Hamon").status != "arrived"


@pytest.mark.parametrize(("quantity", "standing"), [(1, 2), (2, 0)])
def test_crossed_releases_do_not_free_equipment_that_both_sides_believe_in_use(crew, quantity, standing):
    resource = Resource.objects.create(room=crew.room, name="Groupe", quantity=quantity)
    one, other = (
        resource.commitments.create(room=crew.room, quantity=1, since=clock.now(), form_key=uuid4()) for _ in "12"
    )
    since = clock.now()
    Commitment.objects.filter(pk=one.pk).update(released_at=clock.now())
    hand_back(change_on_laptop(Commitment, other.pk, released_at=clock.now()), since=since)
    assert len(ask(crew, "commitment")) == standing


def test_an_arrival_sent_to_the_laptops_twin_of_a_shelter_reaches_the_merged_register(crew, twin, mayor):
    shelter, merged = Shelter.objects.first(), rows.Merge({})
    row = changes.load_row(Shelter, shelter.pk) | {"id": 10**6, "room_id": twin.room.pk, "form_key": None}
    merged.apply_all([changes.Change(Shelter, None, row)])
    Receipt.objects.create(takeover=uuid4(), number=1, received_at=clock.now(), mapping=merged.mapping)
    mayor.post(
        reverse("crisis:shelter", args=[twin.room.pk, 10**6]), {"name": "Morvan", "size": 6, "form_key": uuid4()}
    )
    assert shelter.households.get().size == 6


def test_a_residents_page_warns_once_the_laptop_is_cut_off(crew, client, settings):
    settings.BOUCLE = settings.BOUCLE | {"HAS_LAPTOP": "1"}
    receipt = client.post(f"/t/{crew.room.situation.territory.slug}/report/", {"text": "Fumées", "in_danger": "yes"})
    path = re.search(r"/reported/[\w-]+/", receipt.text)[0]
    assert "panne de réseau" not in client.get(path).text
    then = clock.now() - timedelta(minutes=5)
    Laptop.objects.create(is_in_use=True, **dict.fromkeys(("created_at", "paired_at", "copied_at", "heard_at"), then))
    assert "panne de réseau" in client.get(path).text


def test_a_report_that_crossed_the_merge_follows_it(crew, twin, mayor):
    merge_into(mayor, crew, twin)
    signal = rooms.signal(crew.room, "Bloqué dans la cave")
    assert merge.move_late_reports() and not merge.move_late_reports()
    assert "Bloqué dans la cave" in mayor.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).text


def test_a_journal_from_before_cases_is_still_handed_back(crew):
    row = check_in(crew, "Famille Hamon", 6)
    added = ("territory_id", "lent", "distinct_ids", "split_from_id", "continued_as_id", "visit_at")
    party = changes.format_change(changes.Change(Case, None, changes.load_row(Case, row.pk)))[2]
    party = {name: value for name, value in party.items() if name not in added} | {
        "stay_id": None,
        "subscriber_id": None,
    }
    update = {"id": 10**6, "party_id": 10**6, "status": "missing", "source": "staff", "at": clock.now().isoformat()}
    update |= dict.fromkeys(("seen_at", "user_id", "counts", "need_id")) | {
        "team": "",
        "place": "",
        "note": "",
        "is_unanswered": False,
    }
    stay = changes.format_change(changes.Change(Stay, None, changes.load_row(Stay, row.stays.get().pk)))[2]
    stay = {name: value for name, value in stay.items() if name not in ("case_id", "replaced_by_id")} | {
        "similar_to_id": None
    }
    journal = [
        ["watch.Party", None, party | {"id": 10**6, "key": "staff:1", "name": "Katell"}],
        ["watch.StatusUpdate", None, update],
        ["watch.Household", stay, stay | {"needs": "Un lit"}],
    ]
    hand_back(*map(changes.parse_change, journal))
    assert (find(crew, "Katell").status, row.stays.get().needs) == ("missing", "Un lit")
