"""The signal queue: contents, order and manual corrections."""

from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.during.crisis.enums import MessageCategory, Origin
from boucle.during.crisis.models import LogEntry, Message, Signal
from boucle.during.crisis.signals import similarity_index
from boucle.during.crisis.signals.actions import ingest, membership, triage
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def test_the_queue_and_its_signals_are_for_those_of_the_room(crew: Crew) -> None:
    message = ingest.ingest_messages(room=crew.room, drafts=[MessageDraft("Le pont est coupé", Origin.PHONE)])[0]
    client = Client()
    client.force_login(crew.phone)
    addresses = [
        reverse("crisis:signals", args=[crew.room.pk]),
        reverse("crisis:signal", args=[crew.room.pk, message.signal_id]),
    ]
    for address in addresses:
        assert "Le pont est coupé" in client.get(address).content.decode()
    client.force_login(crew.outsider)
    assert [client.get(address).status_code for address in addresses] == [403, 403]


def test_one_click_corrects_the_classification(crew: Crew) -> None:
    message = ingest.ingest_messages(room=crew.room, drafts=[MessageDraft("Le pont est coupé", Origin.PHONE)])[0]
    client = Client()
    client.force_login(crew.phone)
    client.post(reverse("crisis:sort_signal", args=[crew.room.pk, message.signal_id]), {"reading": "damage"})
    message.signal.refresh_from_db()
    assert (message.signal.reading, message.signal.is_sorted) == (MessageCategory.DAMAGE, True)
    with pytest.raises(NotAllowedError):
        triage.triage_signal(signal=message.signal, user=crew.phone, changes={"reading": "poem"})


def receive(crew: Crew, *said: str, origin: Origin = Origin.WATCHED, author: str = "") -> list[Message]:
    drafts = [MessageDraft(text, origin, author=author) for text in said]
    return ingest.ingest_messages(room=crew.room, drafts=drafts)


def test_messages_that_say_the_same_thing_are_one_signal(crew: Crew) -> None:
    first = receive(crew, "Le pont de la rue Neuve est sous l'eau, on ne passe plus")[0]
    others = receive(
        crew,
        "RT @bron: Le pont de la rue Neuve est sous l'eau, on ne passe plus http://t.co/1",
        "rue Neuve, le pont est sous l'eau",
        "Ma cave est inondée 8 avenue Jaurès, besoin d'une pompe",
        "Ma cave est inondée 31 avenue Jaurès, besoin d'une pompe",
    )
    assert [message.signal_id == first.signal_id for message in others] == [True, True, False, False]
    assert others[2].signal_id != others[3].signal_id
    assert [message.copies_id for message in others] == [first.pk, None, None, None]
    signal = Signal.objects.get(pk=first.signal_id)
    assert (signal.messages_count, signal.source_count) == (3, 2)


def test_the_same_author_counts_as_one_source_and_stays_anonymous(crew: Crew) -> None:
    said = ("Odeur de gaz rue du Moulin", "Ça sent toujours le gaz rue du Moulin, odeur forte")
    messages = receive(crew, *said, author="06 12 34 56 78")
    signal = Signal.objects.get(pk=messages[0].signal_id)
    assert (signal.messages_count, signal.source_count) == (2, 1)
    assert "06 12" not in messages[0].author


def test_a_message_that_comes_again_is_one(crew: Crew) -> None:
    drafts = [MessageDraft("Il neige", Origin.FILE, external_id=number) for number in ("1", "2", "1")]
    messages = ingest.ingest_messages(room=crew.room, drafts=drafts)
    assert messages[0] == messages[2] != messages[1]
    assert ingest.ingest_messages(room=crew.room, drafts=drafts[:2]) == messages[:2]
    assert crew.room.messages.count() == 2


def read(client: Client, path: str, **typed: Any) -> str:
    response = client.post(path, typed, follow=True) if typed else client.get(path)
    assert response.status_code == 200, response.status_code
    return response.content.decode().replace("\xa0", " ").replace("\u202f", " ")


def test_query_count_does_not_grow_with_the_queue(crew: Crew, django_assert_num_queries: Any) -> None:
    receive(crew, *(f"Route {number} coupée à la sortie {number * 7}" for number in range(3)))
    client = Client()
    client.force_login(crew.phone)
    address = f"/room/{crew.room.pk}/signals/"
    read(client, address)
    with CaptureQueriesContext(connection) as few:
        read(client, address)
    count = len(few)
    receive(crew, *(f"Maison {number} sans courant impasse {number * 11}" for number in range(10, 30)))
    read(client, address)
    with django_assert_num_queries(count):
        read(client, address)


def test_a_call_is_noted_in_seconds_and_one_press_more_writes_the_log(crew: Crew) -> None:
    client = Client()
    client.force_login(crew.phone)
    address = f"/room/{crew.room.pk}/signals/call/"
    key = "01890000-0000-7000-8000-000000000001"
    assert client.post(address, {"text": "", "origin": "phone"}).status_code == 422
    call = {"text": "Fumée noire à l’usine Valor", "phone": "06 00 00 00 01", "origin": "phone", "is_urgent": "on"}
    for _twice in range(2):
        page = read(client, address, **call, key=key, log="1")
    assert "Enregistré comme urgence" in page
    message, entry = Message.objects.get(), LogEntry.objects.exclude(signal=None).get()
    assert entry.signal == message.signal and "06 00" not in entry.text + entry.sender
    assert message.signal.urgency == 2
    signal = f"/room/{crew.room.pk}/signals/{message.signal_id}/"
    assert "06 00 00 00 01" not in read(client, signal)
    assert "06 00 00 00 01" in read(client, f"{signal}?who=1") and ContactReading.objects.get().reader == crew.phone
    read(client, f"{signal}do/", do="log", message=message.pk)
    assert LogEntry.objects.exclude(signal=None).count() == 1


def test_people_merge_signals_and_split_messages_off(crew: Crew) -> None:
    bridge, ford, gas = (
        message.signal for message in receive(crew, "Pont coupé", "Le gué ne passe plus", "Odeur de gaz")
    )
    kept = membership.merge_signals(signal=bridge, other=ford, user=crew.checker)
    assert (kept.messages_count, kept.source_count) == (2, 2)
    assert receive(crew, "Le gué ne passe plus du tout", origin=Origin.PHONE)[0].signal_id == bridge.pk
    client = Client()
    client.force_login(crew.checker)
    assert client.get(f"/room/{crew.room.pk}/signals/{ford.pk}/").headers["Location"].endswith(f"/{bridge.pk}/")
    out = membership.split_message(message=Message.objects.get(text="Pont coupé"), user=crew.checker)
    bridge.refresh_from_db()
    assert (out.title, bridge.title, bridge.source_count) == ("Pont coupé", "Le gué ne passe plus", 2)
    with pytest.raises(NotAllowedError):
        membership.split_message(message=gas.messages.get(), user=crew.checker)
    Signal.objects.filter(pk=gas.pk).update(verification_level="denied")
    Signal.objects.filter(pk=out.pk).update(verification_level="confirmed")
    with pytest.raises(NotAllowedError):
        membership.merge_signals(signal=out, other=gas, user=crew.checker)


def test_an_ended_signal_reopens_on_new_information_but_not_on_a_repeat(crew: Crew) -> None:
    said = "Le pont de la rue Neuve est sous l'eau, on ne passe plus"
    signal = receive(crew, said)[0].signal
    triage.end_signal(signal=signal, user=crew.phone, outcome="Déviation en place")
    assert receive(crew, f"RT @bron: {said}")[0].signal_id == signal.pk
    signal.refresh_from_db()
    assert signal.ended_at is not None
    receive(crew, "Rue Neuve, pont encore sous l'eau")
    signal.refresh_from_db()
    assert signal.ended_at is None


def test_signals_that_may_be_the_same_are_shown_to_a_person(crew: Crew) -> None:
    receive(crew, *(f"Maison {number} sans courant impasse {number * 11}" for number in range(10, 20)))
    one, other = receive(crew, "Le gymnase Pagnol est ouvert, 60 lits", "On peut dormir au gymnase Marcel Pagnol")
    assert one.signal_id != other.signal_id
    assert similarity_index.list_similar_signals(one.signal) == [other.signal]
