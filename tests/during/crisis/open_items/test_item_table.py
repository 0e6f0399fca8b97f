"""The stored open items follow every write, can be rebuilt, and rank households as the crisis room needs."""

import threading
from datetime import timedelta
from unittest import mock

import pytest
from django.core import mail
from django.db import connection, connections, transaction
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.group import queries as group_queries
from boucle.during.crisis.models import Signal
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.orders.actions import roll
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.signals.actions import triage
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.foundation.core import clock
from boucle.foundation.messages.jobs import send_all_due
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items import queries, registry
from boucle.foundation.open_items.enums import Tab
from boucle.foundation.open_items.models import Change, Item
from tests import scenes
from tests.during.crisis.open_items.open_items_helpers import DROWNING, receive
from tests.during.crisis.people.news import helpers
from tests.factories import contributions, groups, mutual_aid, open_items, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.foundation.lifecycle.races_helpers import run_concurrently
from tests.html_forms import submit

pytestmark = pytest.mark.essential

TREE = "Un arbre est couché sur la route"


@scenes.scene
def flood():
    contributions.theme()
    return helpers.build_flood()


def list_rows(crew, tab=Tab.WAITING):
    situation = crew.room.situation
    rows = worklist.list_rows(worklist.select_items(situation), situation, tab)
    return [row for row in rows if row.kind not in ("shelter", "evacuation", "log_entry", "alert_calls")]


def test_a_trapped_family_comes_before_older_guesses_and_lifts(flood):
    roll.presume_transport([helpers.find(flood, "Collard").pk])
    helpers.call(flood, "information", text=TREE)
    helpers.tell(flood, "transport", name="Anne Dewez", address="Rue de la Fenderie 3")
    helpers.tell(flood, "information", page="report", text=DROWNING)
    helpers.tell(flood, "danger", name="Famille Renkin", size=4, address=helpers.INSIDE, text="L’eau monte")
    mentions.catch_up()
    rows = list_rows(flood)
    assert [row.label for row in rows] == [
        "À secourir",
        "Danger possible",
        "À transporter",
        "Transport à confirmer",
        "",
    ]
    assert rows[0].item.person.title.startswith("Famille Renkin, 4 personnes")


def test_a_household_is_one_row_which_waits_again_when_its_team_is_late(flood):
    helpers.tell(flood, "danger", name="Famille Renkin", size=4, address=helpers.INSIDE, text="L’eau monte")
    signal = Signal.objects.get()
    assert [row.kind for row in list_rows(flood)] == ["signal"]
    triage.mark_signal_read(signal=signal, user=flood.mayor)
    task = triage.assign_task(signal=signal, user=flood.mayor, title="Y aller en barque", to="Pompiers")
    assert (list_rows(flood), [row.others for row in list_rows(flood, Tab.ONGOING)]) == ([], [1])
    with clock.freeze((task.due_at or task.created_at) + timedelta(hours=5)):
        assert [(row.kind, row.label) for row in list_rows(flood)] == [("task", "À secourir")]
        assert list_rows(flood, Tab.ONGOING) == []


def test_a_household_keeps_its_row_when_its_signal_ends_without_news_of_it(flood):
    helpers.tell(flood, "danger", name="Famille Renkin", size=4, address=helpers.INSIDE, text="L’eau monte")
    assert [row.kind for row in list_rows(flood)] == ["signal"]
    Signal.objects.update(ended_at=clock.now())
    assert [(row.kind, row.label) for row in list_rows(flood)] == [("party", "À secourir")]


@pytest.mark.parametrize(("is_declared", "label"), [(True, "Danger signalé"), (False, "Danger possible")])
def test_the_danger_of_a_request_is_called_possible_only_if_nobody_declared_it(flood, is_declared, label):
    need, _secret = mutual_aid.need(flood.room.situation.territory)
    mutual_aid_actions.flag_need_as_urgent(need=need, text=DROWNING, is_declared=is_declared)
    [row] = list_rows(flood)
    assert row.label == label
    assert "possible" not in row.item.status


def test_the_table_holds_no_words(flood):
    helpers.tell(flood, "danger", name="Famille Renkin", address=helpers.INSIDE, text="Coincés au grenier")
    stored = str(list(queries.select_current().values()))
    assert [word for word in ("Renkin", "Fenderie", "grenier", "signal") if word in stored] == ["signal"]


def test_the_worker_corrects_and_logs_a_difference(flood, caplog):
    signal = receive(flood.room, DROWNING)
    assert open_items_actions.reconcile() == 0
    Item.objects.filter(kind="signal").delete()
    assert open_items.list_differences() == [f"signal:{signal.pk}"]
    assert (open_items_actions.reconcile(), open_items.list_differences()) == (1, [])
    assert f"signal:{signal.pk}" in caplog.text


def test_a_rebuild_puts_back_the_triggers_and_what_was_written_without_them(flood):
    open_items_actions.drop()
    signal = receive(flood.room, DROWNING)
    assert list_rows(flood) == []
    open_items_actions.rebuild()
    assert [row.record_id for row in list_rows(flood)] == [signal.pk]
    assert not open_items_actions.install()


def test_every_kind_can_follow_each_of_its_watches(db):
    assert queries.find_concerned((name, 0) for name in registry.get_watchers()).keys() <= registry.get_kinds().keys()
    assert queries.compare({name: {0} for name in registry.get_kinds()}).keys == []
    names = [kind.name for provider in registry.PROVIDERS for kind in provider()]
    assert len(names) == len(set(names))


def test_settling_a_danger_takes_a_few_statements(flood):
    open_items_actions.settle_leftovers()
    helpers.tell(flood, "danger", name="Famille Renkin", address=helpers.OUTSIDE, text="L’eau monte")
    with CaptureQueriesContext(connection) as statements:
        open_items_actions.settle()
    assert len(statements) <= 10


@pytest.mark.django_db(transaction=True)
def test_an_item_is_written_and_undone_with_its_record():
    room = rooms.crew().room
    signal = receive(room, DROWNING)
    assert (Item.objects.get().key, Change.objects.count()) == (f"signal:{signal.pk}", 0)
    with transaction.atomic():
        receive(room, TREE)
        transaction.set_rollback(True)
    with transaction.atomic():
        Signal.objects.update(urgency=Urgency.LOW)
    assert (Item.objects.get().is_urgent, Change.objects.count()) == (False, 0)
    Signal.objects.update(urgency=Urgency.HIGH)  # outside any transaction
    assert queries.select_current().get().is_urgent


@pytest.mark.django_db(transaction=True)
def test_items_are_still_written_after_a_reconnection_under_other_wrappers():
    with mock.patch.object(connections["default"], "execute_wrappers", []):
        open_items_actions.watch_connection(connections["default"])
    signal = receive(rooms.crew().room, DROWNING)
    assert Item.objects.get().record_id == signal.pk


@pytest.mark.django_db(transaction=True)
def test_a_call_for_help_is_saved_and_found_even_if_its_item_fails_at_first(monkeypatch, caplog):
    room = rooms.crew().room
    with monkeypatch.context() as broken:
        broken.setattr(queries, "compare", lambda records: 1 / 0)
        signal = receive(room, DROWNING)
    assert "open items not settled" in caplog.text
    assert queries.select_current().get().record_id == signal.pk


@pytest.mark.django_db(transaction=True)
def test_two_transactions_that_each_change_half_of_a_household_leave_it_listed():
    crew = helpers.build_flood()
    helpers.tell(crew, "danger", name="Famille Renkin", address=helpers.OUTSIDE, text="L’eau monte")
    both_have_written = threading.Barrier(2 if connection.vendor == "postgresql" else 1)

    def write(rows, **values):
        with transaction.atomic():
            rows.update(**values)
            both_have_written.wait(timeout=20)

    results = run_concurrently(
        lambda: write(Signal.objects.all(), ended_at=clock.now()),
        lambda: write(Case.objects.filter(name="Famille Renkin"), status="transport"),
    )
    assert (results, open_items.list_differences()) == ([None, None], [])
    assert [row.label for row in list_rows(crew)] == ["À transporter"]


def test_a_village_without_a_crisis_reads_its_own_emergency_and_no_other(db):
    hosting = groups.hosting()
    crisis = situations.situation(hosting.group.place, by=hosting.group.lead)
    actions.get_or_create_room(crisis)
    visitor = Client()
    url = f"/t/{hosting.collonges.place.slug}/report/"
    answers = {"what": "danger", "text": "Un blessé devant la boulangerie", "phone": "06 39 98 00 07"}
    assert submit(visitor, url, **answers).status_code == 200
    counts = {row.place: row.emergencies for row in group_queries.load_event(crisis).communes if row.emergencies}
    assert counts == {hosting.collonges.place: 1}
    page = reverse("crisis:escalated")
    send_all_due()
    assert [each.to for each in mail.outbox if page in each.body] == [[hosting.collonges.lead.email]]
    mayor = client_for(hosting.collonges.lead)
    home = mayor.get("/moderation/").text
    assert "boulangerie" in home and f'href="{page}"' in home
    assert "tel:0639980007" in mayor.get(page).text.replace("+33", "0")
    assert crisis.room.entries.filter(text__contains=f"lu par {hosting.collonges.place.name}").count() == 1
    neighbour = client_for(hosting.bron.lead)
    assert not any("boulangerie" in neighbour.get(each).text for each in ("/moderation/", page))
