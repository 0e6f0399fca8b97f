"""Residents report what they see without an account, follow the outcome and can withdraw."""

import io
import uuid
from datetime import timedelta
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.urls import reverse
from PIL import Image

from boucle.during.crisis.models import Observation, Signal
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.reports import figures
from boucle.during.crisis.signals.actions import triage, verification
from boucle.during.crisis.signals.reporting import actions
from boucle.during.crisis.signals.reporting.actions import purge_photos
from boucle.foundation.core import clock, isolation
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.during.crisis.signals.observations_helpers import BRIDGE, find_link, read, send
from tests.factories import initiatives, rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def test_a_report_becomes_a_signal_that_the_room_alone_reads(crew: Crew) -> None:
    drawn = io.BytesIO()
    Image.new("RGB", (40, 30), "red").save(drawn, "JPEG")
    photo = SimpleUploadedFile("pont.jpg", drawn.getvalue(), "image/jpeg")
    link = find_link(send(crew, address="rue Neuve", photo=photo, lat="45.733", lon="4.913"))
    signal = Signal.objects.get()
    assert (signal.title, signal.place, signal.lat) == (BRIDGE, "rue Neuve", 45.733)
    assert Observation.objects.get().photo
    assert BRIDGE in read(link)
    client = Client()
    assert BRIDGE not in client.get(f"/t/{crew.room.situation.territory.slug}/").content.decode()
    assert client.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).status_code == 302


@pytest.mark.parametrize("content", [b"", b"not a picture"])
def test_a_bad_photo_is_left_out_and_the_author_is_told(crew: Crew, content: bytes) -> None:
    receipt = send(crew, in_danger="no", photo=SimpleUploadedFile("a.jpg", content))
    assert "enregistré sans elle" in receipt and not Observation.objects.get().photo
    assert "enregistré sans elle" not in send(crew, in_danger="no", text="Un arbre est tombé")
    seen = lifecycle_queries.get_version(Contribution.objects.get(text__startswith=BRIDGE))
    url = reverse("crisis:revise_report", args=[find_link(receipt).split("/")[2]])
    assert "enregistré sans elle" in read(url, text="Pont fermé", seen=seen, photo=SimpleUploadedFile("a.jpg", content))


def test_a_report_is_recorded_when_no_process_is_free_for_its_photo(crew: Crew, monkeypatch) -> None:
    monkeypatch.setattr(isolation, "PHOTOS", isolation.Pool(size=0, memory_mib=1, seconds=1, wait_seconds=0))
    photo = SimpleUploadedFile("a.jpg", initiatives.build_image(40, 30))
    assert "enregistré sans elle" in send(crew, in_danger="no", photo=photo)
    assert BRIDGE in crew.room.messages.get().text


def test_a_photo_from_the_outbox_is_decoded_once_and_outside_the_transaction(crew: Crew, monkeypatch) -> None:
    depths, run = [], isolation.PHOTOS.run
    monkeypatch.setattr(
        isolation.PHOTOS, "run", lambda *args: depths.append(len(connection.atomic_blocks)) or run(*args)
    )
    url = reverse("crisis:report_signal", args=[crew.room.situation.territory.slug])
    photo = SimpleUploadedFile("a.jpg", initiatives.build_image(40, 30))
    Client().post(url, {"text": BRIDGE, "photo": photo}, headers={"Outbox-Key": str(uuid.uuid4())})
    assert Observation.objects.get().photo and depths == [len(connection.atomic_blocks)]


def test_an_emergency_is_accepted_at_once_and_shows_whom_to_call(crew: Crew) -> None:
    danger = "Mon voisin se noie, le 112 ne répond pas"
    page = send(crew, text=danger, in_danger="no")
    assert 'href="tel:112"' in page and "Personne ne l’a encore lu" in page
    assert list(Signal.objects.values_list("title", "urgency")) == [(danger, 2)]


def test_a_declared_danger_is_urgent_whatever_its_text(crew: Crew) -> None:
    send(crew, text="Venez au 4", in_danger="yes")
    send(crew, text="", in_danger="yes", address="rue Neuve")
    assert list(Signal.objects.values_list("urgency", flat=True)) == [2, 2]


@pytest.mark.parametrize(
    ("fields", "kept"),
    [
        ({"email": "odile chez free"}, "odile chez free"),
        ({"phone": "06 39 98 00 01 ou sinon chez ma fille au 04 65 71 20 01"}, "04 65 71 20 01"),
        ({"phone": "demander à la gardienne"}, "demander à la gardienne"),
        ({"phone": "06 39 98", "in_danger": "yes"}, "06 39 98"),
        ({"commune": "Nulle-Part"}, "Nulle-Part"),
        ({"photo": SimpleUploadedFile("a.heic", b"not a picture")}, "photo"),
        ({"lat": "48.85", "lon": "2.35"}, BRIDGE),
        ({"lat": "north", "lon": "2.35", "address": "x" * 300}, BRIDGE),
        ({"stamp": "", "website": "spam"}, BRIDGE),
        ({"text": "Début. " + "Il pleut. " * 900 + "La fin."}, "La fin."),
    ],
)
def test_no_invalid_field_stops_a_report(crew: Crew, fields: dict[str, Any], kept: str) -> None:
    send(crew, **fields)
    assert kept in str(crew.room.messages.values_list("text", "contribution__contacts__phone").get(is_unread=True))


def test_an_author_is_recognised_whatever_the_spelling_of_their_number(crew: Crew) -> None:
    for phone in ("06 39 98 00 01", "+33 (0)6.39.98.00.01", "06 39 98 00 02"):
        send(crew, text=f"{BRIDGE} {phone}", phone=phone)
    first, second, third = crew.room.messages.order_by("pk").values_list("author", flat=True)
    assert first == second != third


def test_a_report_arrives_without_cookies(crew: Crew) -> None:
    response = Client(enforce_csrf_checks=True).post("/t/bron/report/", {"text": BRIDGE})
    assert (response.status_code, Signal.objects.get().title) == (200, BRIDGE)


def test_a_form_opened_before_the_closing_still_arrives(crew: Crew) -> None:
    Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor)
    assert BRIDGE in read(find_link(send(crew)))
    assert [group.count for group in list_open_items(user=crew.mayor)] == [1]


def test_a_correction_is_unread_again_and_can_raise_urgency(crew: Crew) -> None:
    link = find_link(send(crew))
    assert "Personne ne l’a encore lu" in read(link)
    triage.end_signal(signal=Signal.objects.get(), user=crew.phone, outcome="Vu")
    assert "l’a clos" in read(link)
    read(f"{link}revise/", text=f"{BRIDGE}, un enfant se noie")
    signal = Signal.objects.get()
    assert (signal.is_open, signal.urgency, signal.unread_since is not None) == (True, 2, True)


def test_a_device_position_outside_the_territory_is_ignored(crew: Crew) -> None:
    assert "Votre téléphone" in send(crew, text="Un lampadaire est éteint", lat="48.85", lon="2.35", in_danger="no")
    send(crew, lat="48.85", lon="2.35", address="rue Neuve")
    assert [each.lat for each in Signal.objects.all()] == [None, None]


def test_the_same_form_sent_twice_is_one_report(crew: Crew) -> None:
    key = "01890000-0000-7000-8000-000000000001"
    send(crew, key=key)
    send(crew, key=key)
    assert Signal.objects.get().messages_count == 1


def test_a_report_is_edited_withdrawn_restored_and_erased(crew: Crew) -> None:
    link = find_link(send(crew, address="rue Neuve"))
    signal = Signal.objects.get()
    read(f"{link}revise/", text="Le pont de la rue Vieille est sous l’eau", address="rue Vieille")
    signal.refresh_from_db()
    assert (signal.title, signal.place) == ("Le pont de la rue Vieille est sous l’eau", "rue Vieille")
    read(f"{link}withdraw/", sure="1")
    jobs.process_outbox()
    signal.refresh_from_db()
    assert "Vieille" not in signal.title + signal.place and signal.ended_at and not signal.messages.exists()
    read(f"{link}restore/", sure="1")
    jobs.process_outbox()
    back = Signal.objects.get(ended_at=None)
    assert "Vieille" in back.title
    read(f"{link}erase/", sure="1")
    jobs.process_outbox()
    assert not Signal.objects.filter(title__contains="Vieille").exists() and not Observation.objects.exists()
    assert Client().get(link).status_code == 410
    assert Contribution.objects.get(kind="observation").text == ""


def test_without_a_situation_the_page_shows_whom_to_call(crew: Crew) -> None:
    situations_actions.close(situation=crew.room.situation, by=crew.mayor, report={})
    page = read(reverse("crisis:report_signal", args=[crew.room.situation.territory.slug]))
    assert 'href="tel:112"' in page and "<textarea" not in page


def test_reports_of_a_commune_without_a_home_page_reach_the_parent_territory(crew: Crew) -> None:
    bron = crew.room.situation.territory
    around = territories_actions.open_territory(territory=Territory.objects.get(code="200046977"))
    Territory.objects.filter(pk=bron.pk).update(is_open=False)
    typed = {"text": BRIDGE, "stamp": initiatives.stamp(), "commune": "Bron"}
    assert Client().post(reverse("crisis:report_signal", args=[around.slug]), typed).status_code == 200
    assert crew.room.signals.get().title == BRIDGE
    for route in ("report_signal", "public_alerts", "alerts_feed", "notices"):
        assert Client().get(reverse(f"crisis:{route}", args=[bron.slug])).status_code == 200
    assert [figure.value for figure in figures.build_fiche_figures(crew.room)] == [0, 0], (
        "a report is no fiche that waits"
    )


def test_a_photo_is_deleted_some_months_after_the_end_of_its_situation(crew: Crew) -> None:
    send(crew, photo=SimpleUploadedFile("pont.png", initiatives.build_image(form="PNG"), "image/png"))
    Situation.objects.update(closed_at=clock.now(), closed_by=crew.mayor, phase="after")
    assert purge_photos() == 0
    with clock.freeze(clock.now() + timedelta(days=91)):
        assert purge_photos() == 1
    assert Observation.objects.get().photo is None


@pytest.mark.parametrize("verb", ["withdraw", "erase"])
def test_a_withdrawn_emergency_stays_until_somebody_has_checked(crew: Crew, verb: str) -> None:
    link = find_link(send(crew, in_danger="yes", phone="06 39 98 00 01"))
    assert "le garde jusqu’à" in read(f"{link}{verb}/", sure="1")
    jobs.process_outbox()
    assert actions.finish_withdrawals() == 0
    [item] = list_open_items(user=crew.mayor)[0].items
    assert (item.is_urgent, item.status, BRIDGE in item.title) == (True, "retiré par son auteur, à vérifier", True)
    triage.end_signal(signal=Signal.objects.get(), user=crew.phone, outcome="Rappelé")
    assert (actions.finish_withdrawals(), crew.room.messages.count()) == (1, 0)
    assert Client().get(link).status_code == (410 if verb == "erase" else 200)


def test_an_unsent_denial_is_replaced_by_the_confirmation(crew: Crew) -> None:
    send(crew, email="odile@example.org")
    signal, evidence = Signal.objects.get(), verification.Evidence(first_hand="team", note="Patrouille")
    verification.deny_signal(signal=signal, user=crew.checker, evidence=evidence)
    verification.retract_decision(signal=signal, user=crew.checker, reason="Erreur")
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=evidence)
    assert [email.context["rung"] for email in OutgoingEmail.objects.filter(template="signal_checked")] == ["confirmed"]
