"""Two shifts hand over: what is open, who sits where, who takes over."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from pytest_django import DjangoAssertNumQueries

from boucle.during.crisis import queries as crisis_queries
from boucle.during.crisis.enums import Direction, EntryKind, Origin, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry, Strike, Tick
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.workspace import queries as workspace_queries
from boucle.during.crisis.workspace.actions import handover as handover_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks import actions as tasks_actions
from tests import scenes
from tests.factories import rooms, tasks
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def write(crew: Crew, text: str, kind: EntryKind = EntryKind.NOTE, **more: object) -> LogEntry:
    draft = EntryDraft(text, kind=kind, **more)  # type: ignore[arg-type]  # as a test says it
    return entries.create_entry(room=crew.room, draft=draft, user=crew.phone, role="phone")


def handover_url(crew: Crew) -> str:
    return reverse("crisis:handover", args=[crew.room.pk])


def test_a_shift_finds_what_is_open_and_nothing_that_is_settled(crew: Crew) -> None:
    question = write(crew, "Le lycée est-il ouvert ?", EntryKind.QUESTION, direction=Direction.OUT, recipient="Région")
    promise = write(crew, "Rappeler Mme Roux", EntryKind.PROMISE)
    settled = write(crew, "Qui a la clé ?", EntryKind.QUESTION)
    write(crew, "La clé est au poste", settles=settled)
    struck = write(crew, "Erreur", EntryKind.PROMISE)
    Strike.objects.create(entry=struck, reason="Mauvaise pièce", at=clock.now(), by=crew.phone)
    decision = write(crew, "On ouvre le gymnase", EntryKind.DECISION, sender="Maire", reason="Le pont est coupé")
    urgent = write(crew, "L’eau monte quai Perrache", priority=Priority.URGENT)
    old = clock.now() - timedelta(hours=9)
    write(crew, "Ancien", priority=Priority.URGENT, happened_at=old)
    found = workspace_queries.load_handover(crew.room)
    assert (found.decisions, found.promises, found.questions) == ([decision], [promise], [question])
    assert found.urgent == [urgent]
    assert found.summary == "1 décision, 1 engagement, 1 question"


def test_an_entry_settled_by_mistake_is_reopened(crew: Crew) -> None:
    question = write(crew, "Qui a la clé ?", EntryKind.QUESTION)
    answer = write(crew, "La clé est au poste", settles=question)
    assert workspace_queries.load_handover(crew.room).questions == []
    Strike.objects.create(entry=answer, reason="Ce n’est pas la bonne", at=clock.now(), by=crew.phone)
    assert workspace_queries.load_handover(crew.room).questions == [question]


def test_each_role_finds_what_it_has_still_to_tick(crew: Crew) -> None:
    line = write(crew, "Couper l’eau rue Pasteur", asked_roles=["mayor", "press"])
    Tick.objects.create(entry=line, role="mayor", at=clock.now(), by=crew.mayor)
    assert workspace_queries.load_handover(crew.room).asked == [
        workspace_queries.PendingAcknowledgement(line, ["press"])
    ]


def test_a_shift_finds_late_tasks_and_signals_that_somebody_checks(crew: Crew) -> None:
    now = clock.now()
    message = ingest.ingest_messages(room=crew.room, drafts=[MessageDraft("Le pont a bougé", Origin.PHONE)])[0]
    signal = message.signal
    signal.holder, signal.held_until = crew.checker, now + timedelta(minutes=20)
    signal.save()
    situation = crew.room.situation
    draft = tasks_actions.TaskDraft("Ouvrir la salle", role="Logistique", due_at=now - timedelta(hours=1))
    late = tasks_actions.create_task(territory=situation.territory, situation=situation, draft=draft, by=crew.mayor)
    found = workspace_queries.load_handover(crew.room)
    items = {item.key: item.owner for group in found.groups for item in group.items}
    assert items == {f"signal:{signal.pk}": "Checker", f"task:{late.pk}": "Logistique"}


def test_whoever_takes_over_gets_the_role_and_it_is_logged_once(crew: Crew) -> None:
    write(crew, "Rappeler Mme Roux", EntryKind.PROMISE)
    seat = crisis_queries.find_seat(crew.room, crew.phone)
    assert seat is not None
    client = Client()
    client.force_login(crew.press)
    for _press in range(2):
        client.post(handover_url(crew), {"place": "phone", "seat": str(seat.pk)})
    line = crew.room.entries.first()
    assert line is not None and line.number == 2
    assert line.text == "Relève, phone. Encore ouvert à ce moment\N{NO-BREAK SPACE}: 1 engagement."
    assert {one.user: one.role for one in crisis_queries.list_seats(crew.room)} == {
        crew.press: "phone",
        crew.checker: "checker",
        crew.mayor: "mayor",
    }
    places = {place.role: place.left for place in teams_queries.list_role_seats(crew.room)}
    assert places["phone"] is None and places["press"] is not None


def test_the_second_of_two_concurrent_takeovers_gets_an_error(crew: Crew) -> None:
    seat = crisis_queries.find_seat(crew.room, crew.phone)
    handover_actions.take_over_role(room=crew.room, user=crew.press, role="phone", seat=seat)
    with pytest.raises(NotAllowedError, match="entre-temps"):
        handover_actions.take_over_role(room=crew.room, user=crew.checker, role="phone", seat=seat)
    with pytest.raises(NotAllowedError):
        handover_actions.take_over_role(room=crew.room, user=crew.checker, role="", seat=None)
    assert crew.room.entries.count() == 1


def test_the_page_is_for_the_crew_and_has_a_fixed_number_of_queries(
    crew: Crew, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    for number in range(12):
        write(crew, f"Rappeler {number}", EntryKind.PROMISE, asked_roles=["press"])
    client = Client()
    client.force_login(crew.phone)
    client.get(handover_url(crew))
    with django_assert_max_num_queries(60):
        page = client.get(handover_url(crew)).content.decode()
    assert "Rappeler 11" in page and "12 engagements, 12 lignes à pointer" in page
    client.force_login(crew.outsider)
    assert client.get(handover_url(crew)).status_code == 403


def test_a_shift_reads_the_note_of_a_done_task_and_taking_a_role_is_logged_once(crew: Crew, client: Client) -> None:
    task = tasks.task(crew.room.situation.territory, situation=crew.room.situation)
    tasks_actions.finish_task(task=task, by=crew.mayor, evidence="Le pont reste ouvert")
    client.force_login(crew.press)
    for _click in range(2):
        client.post(reverse("crisis:role", args=[crew.room.pk]), {"role": "Maire"})
    assert "Le pont reste ouvert" in client.get(handover_url(crew)).text
    assert crew.room.entries.filter(text__contains="prend le poste").count() == 1
