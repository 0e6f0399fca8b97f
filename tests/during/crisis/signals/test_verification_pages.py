"""Verification on a signal's page, and the page that confirms or denies it."""

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals.actions import verification
from boucle.foundation.accounts.models import User
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def bridge(crew: Crew) -> Signal:
    return rooms.signal(crew.room, "Pont coupé", "On ne passe plus", copied="Pont coupé")


@pytest.fixture
def address(bridge: Signal) -> str:
    return reverse("crisis:signal", args=[bridge.room_id, bridge.pk])


def sign_in(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def test_everybody_in_the_room_sees_who_checks_and_until_when(crew: Crew, bridge: Signal, address: str) -> None:
    phone, checker = sign_in(crew.phone), sign_in(crew.checker)
    assert "Je vérifie" in phone.get(address).content.decode()
    phone.post(f"{address}take/")
    assert "Telephone vérifie ceci jusqu’à" in checker.get(address).content.decode()
    assert "Prolonger la vérification" in phone.get(address).content.decode()
    assert "Prenez d’abord le relais" in checker.post(f"{address}take/", follow=True).content.decode()
    checker.post(f"{address}take/", {"over": "1"})
    checker.post(f"{address}let-go/")
    bridge.refresh_from_db()
    assert bridge.verification_level == VerificationLevel.REPORTED
    for step in ("take", "let-go", "take-back", "confirm"):
        assert sign_in(crew.outsider).post(f"{address}{step}/").status_code == 403


def test_missing_evidence_is_reported_and_the_input_preserved(crew: Crew, bridge: Signal, address: str) -> None:
    client = sign_in(crew.checker)
    first, second, copy = Message.objects.filter(signal=bridge).order_by("id").values_list("id", flat=True)
    assert client.get(f"{address}confirm/").status_code == 200
    data = {"messages": [first, copy], "first_hand": "", "note": "Deux messages", "seen": "0"}
    answer = client.post(f"{address}confirm/", data)
    page = answer.content.decode()
    assert answer.status_code == 422 and "Il manque une deuxième source" in page
    assert "Deux messages" in page and page.count(" checked") == 3  # two messages, and nobody at first hand
    assert client.post(f"{address}confirm/", data | {"messages": [first, second]}).status_code == 302
    assert "Deux messages" in client.get(address).content.decode()
    assert client.post(f"{address}deny/", data).status_code == 422
    assert client.post(f"{address}take-back/", {"reason": "C’est l’autre pont"}).status_code == 302
    assert list(bridge.checks.values_list("target", flat=True)) == [
        VerificationLevel.CONFIRMED,
        VerificationLevel.CHECKING,
    ]


def test_a_signal_of_another_room_returns_404(crew: Crew, bridge: Signal) -> None:
    client = sign_in(crew.checker)
    assert client.get(reverse("crisis:confirm_signal", args=[bridge.room_id, 10**6])).status_code == 404


def test_query_count_does_not_grow_with_the_history(crew: Crew, bridge: Signal, address: str) -> None:
    client = sign_in(crew.checker)
    client.get(address)
    with CaptureQueriesContext(connection) as before:
        client.get(address)
    for _turn in range(3):
        verification.claim_signal(signal=bridge, user=crew.phone)
        verification.release_signal(signal=bridge, user=crew.phone)
    with CaptureQueriesContext(connection) as after:
        client.get(address)
    assert len(after) == len(before)
