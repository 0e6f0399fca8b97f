"""The wall display."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.actions import take_seat
from boucle.during.crisis.enums import EntryKind, Origin, Topic, VerificationLevel
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals.actions import triage
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.foundation.core import clock
from boucle.foundation.live import queries as live_queries
from tests import scenes
from tests.factories import mutual_aid, rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def read_board(client: Client, crew: Crew, query: str = "") -> str:
    client.force_login(crew.phone)
    answer = client.get(reverse("crisis:board", args=[crew.room.pk]) + query)
    assert answer.status_code == 200
    return answer.content.decode()


def test_the_wall_shows_unattended_items_and_the_latest_events(client: Client, crew: Crew) -> None:
    draft = MessageDraft("Une personne est coincée rue du Lavoir", Origin.PHONE, lat=45.733, lon=4.913)
    signal = ingest_messages(room=crew.room, drafts=[draft])[0].signal
    Signal.objects.filter(pk=signal.pk).update(urgency=2)
    promise = EntryDraft(
        "Rappeler la maison de repos", kind=EntryKind.PROMISE, due_at=clock.now() - timedelta(minutes=5)
    )
    entries.create_entry(room=crew.room, draft=promise, user=crew.phone, role="phone")
    page = read_board(client, crew)
    forgotten = page.partition('id="oublis"')[2].partition('id="fil"')[0]
    assert "coincée rue du Lavoir" in forgotten and "Rappeler la maison de repos" in forgotten
    assert forgotten.index("coincée") < forgotten.index("Rappeler"), "somebody in danger comes first"
    assert "Urgence" in page.partition('aria-label="Légende"')[2]
    Signal.objects.filter(pk=signal.pk).update(
        holder=crew.checker,
        held_until=clock.now() + timedelta(minutes=5),
        topic=Topic.ROAD,
        verification_level=VerificationLevel.CONFIRMED,
    )
    assert "coincée" in read_board(client, crew).partition('id="fil"')[0], "it is true, and nobody was sent"
    for _twice in range(2):
        triage.assign_task(signal=signal, user=crew.mayor, title="Y aller en barque", to="Pompiers")
    part = read_board(client, crew, "?part=1")
    assert "1 urgence" in part and "En cours (" in part, "a task that nobody took is not a rescue"
    ongoing = client.get(reverse("crisis:signals", args=[crew.room.pk]), {"tab": "ongoing"}).text
    assert "action confiée" in ongoing and "non commencée" in ongoing
    drawing = read_board(client, crew, "?part=map")
    assert 'class="spot-danger"' in drawing and "<html" not in part + drawing
    assert drawing.count('class="spot-task"') == 1
    with pytest.raises(PermissionDenied):
        triage.assign_task(signal=signal, user=crew.outsider, title="Y aller", to="Police")


def test_the_map_has_every_located_signal_where_it_is_and_the_emergency_on_top(crew: Crew) -> None:
    drafts = [MessageDraft("Un arbre est tombé", Origin.PHONE, lat=45.733, lon=4.913)]
    model = ingest_messages(room=crew.room, drafts=drafts)[0].signal
    for lat, urgency in [*[(45.733, 0)] * 45, (45.733, 2), (45.9, 0)]:  # the last is outside the commune
        model.pk, model.lat, model.urgency = None, lat, urgency
        model.save(force_insert=True)
    drawn = places.build_map(crew.room.situation.territory, places.list_places(crew.room, []), [])
    assert drawn is not None and len(drawn.marks) == 48
    spots = {(mark.x, mark.y) for mark in drawn.marks}
    assert len(spots) == 2 and all(
        0 < x < drawn.ground.view.width and 0 < y < drawn.ground.view.height for x, y in spots
    )
    assert (drawn.marks[-1].place.shape, drawn.marks[-1].count) == ("danger", 47)
    assert [symbol.shape for symbol in drawn.symbols] == ["danger", "signal"]


@pytest.mark.parametrize("count", [1, 40])
def test_wall_query_count_does_not_grow_with_signals(
    client: Client, crew: Crew, count: int, django_assert_max_num_queries
) -> None:
    drafts = [
        MessageDraft(f"Arbre tombé au numéro {n}", Origin.PHONE, lat=45.73, lon=4.9 + n / 1000) for n in range(count)
    ]
    ingest_messages(room=crew.room, drafts=drafts)
    with django_assert_max_num_queries(80):
        read_board(client, crew)


def test_a_request_for_help_is_announced_to_open_overviews(crew: Crew, django_capture_on_commit_callbacks) -> None:
    before = live_queries.get_last_event_number(crew.room.channel)
    with django_capture_on_commit_callbacks(execute=True):
        mutual_aid.need(crew.room.situation.territory)
    assert live_queries.get_last_event_number(crew.room.channel) > before


def test_a_role_is_taken_over_without_leaving_the_overview(client: Client, crew: Crew) -> None:
    seat = take_seat(room=crew.room, user=crew.press, role="Standard")
    url = reverse("crisis:handover", args=[crew.room.pk]) + "?back=overview"
    assert url in read_board(client, crew)
    assert client.post(url, {"place": "Standard", "seat": seat.pk}).url == reverse("crisis:board", args=[crew.room.pk])
    assert crew.room.seats.get(role="Standard", until=None) != seat


def test_a_room_is_closed_to_others(client: Client, crew: Crew) -> None:
    client.force_login(crew.outsider)
    assert client.get(reverse("crisis:board", args=[crew.room.pk])).status_code == 403
    assert client.get(reverse("crisis:board", args=[999])).status_code == 404
