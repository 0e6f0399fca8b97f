"""What residents and staff read follows each change of a rescue."""

from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.enums import Origin, Priority
from boucle.during.crisis.log.actions import entries, submission
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.signals.actions import attention, dispatch
from boucle.during.crisis.signals.actions.calls import create_sender_contact
from boucle.during.crisis.signals.reporting.progress import describe_response
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import TaskStatus
from tests import scenes
from tests.during.crisis.signals.attention_helpers import receive
from tests.factories import rooms


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def find_item(signal):
    items = list_open_items(situation=signal.room.situation, kind="signal")[0].items
    return next(each for each in items if each.key == f"signal:{signal.pk}")


def test_help_is_announced_only_while_somebody_has_started(crew, client):
    signal = receive(crew, "Au secours, ma mère ne respire plus", Origin.RESIDENT)
    attention.mark_read(signal)
    assert find_item(signal).due_at is not None
    task = dispatch.create_task(signal=signal, user=crew.mayor, title="Y aller", role="Secours")
    assert "personne ne l’a encore acceptée" in describe_response(signal)
    agent = create_sender_contact(crew.room, name="Yann")
    tasks_actions.assign_to_contact(tasks=[task], contact=agent)
    page = client.get(tasks_queries.build_contact_path(agent)).text
    assert page.index(crew.room.situation.name, page.index("<main")) < page.index("Y aller")
    assert "<header" not in page.partition("<main")[0]
    tasks_actions.update_status_as_contact(task=task, contact=agent, target=TaskStatus.UNDER_WAY)
    assert "a commencé" in describe_response(signal)
    tasks_actions.assign_task(task=task, by=crew.mayor, to=crew.mayor)
    assert "a commencé" not in describe_response(signal)
    tasks_actions.report_failure(task=task, contact=agent, note="")
    assert "ne peut pas intervenir" in describe_response(signal)
    assert crew.room.signals.count() == 1, "the same emergency must not be counted twice"
    assert find_item(signal).title.startswith(f"{signal.title} · L’action n’a pas pu être faite")
    signal.refresh_from_db()
    attention.mark_read(signal)
    tasks_actions.update_status_as_contact(task=task, contact=agent, target=TaskStatus.DONE)
    assert "avoir terminé" in describe_response(signal) and "a terminé" in find_item(signal).status


@pytest.mark.parametrize(("text", "count"), [("Ellé à 3,60 m", 0), ("Eau à 1,50 m", 1), ("Enfant à 3,60 m du bord", 1)])
def test_an_urgent_river_height_is_no_call_for_help(crew, text, count):
    submission.submit_entry(room=crew.room, draft=entries.EntryDraft(text, priority=Priority.URGENT), user=crew.mayor)
    assert crew.room.signals.count() == count


def test_a_confirmed_rumour_is_retitled_as_a_fact(crew, client):
    signal = receive(crew, "On dit sur Facebook que le pont va s'effondrer", Origin.FIELD)
    client.force_login(crew.mayor)
    data = {"messages": signal.messages.get().pk, "fact": "Le pont est fissuré"}
    client.post(reverse("crisis:confirm_signal", args=[crew.room.pk, signal.pk]), data)
    assert "Le pont est fissuré" in crew.room.entries.latest("number").text
    assert crew.room.signals.get().title == "Le pont est fissuré"


def test_an_open_shelter_is_in_each_language_of_an_alert_and_has_its_link_on_the_overview(crew, client):
    client.force_login(crew.mayor)
    draft = opening.ShelterDraft(name="Gymnase", address="rue Haute")
    shelter, _is_new = opening.open_shelter(room=crew.room, user=crew.mayor, draft=draft, form_key=uuid4())
    initial = initial_data.with_open_shelters(crew.room, initial_data.build_blank_initial(crew.room))
    assert initial_data.with_open_shelters(crew.room, initial)["steps_en"] == "Open shelter: Gymnase, rue Haute"
    url = reverse("crisis:shelter_settings", args=[crew.room.pk, shelter.pk])
    page = client.post(url, {"link": 1, "overview": 1}, follow=True)
    shelter.refresh_from_db()
    assert page.redirect_chain[0][0] == reverse("crisis:board", args=[crew.room.pk]) and shelter.link_key in page.text
    client.force_login(crew.phone)
    assert shelter.link_key not in client.get(page.redirect_chain[0][0]).text


@pytest.mark.parametrize("is_urgent", [True, False])
def test_closing_skips_the_preview_only_when_nothing_is_at_stake(crew, client, is_urgent):
    if is_urgent:
        receive(crew, "Au secours, ma mère ne respire plus", Origin.RESIDENT)
    situation = crew.room.situation
    client.force_login(crew.mayor)
    url = reverse("moderation:situation_close", args=[situation.territory.slug, situation.slug])
    client.post(url, {"step": "close_if_unchanged"})
    situation.refresh_from_db()
    assert situation.is_closed != is_urgent
