"""Marks on an immutable log entry: struck out, corrected, ticked, settled, given attachments."""

from io import BytesIO
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse
from PIL import Image

from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import annotations, entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry, LogFile, Strike, Tick
from boucle.foundation.accounts.models import User
from boucle.foundation.core import attachments, clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import scenes
from tests.factories import initiatives, rooms
from tests.factories.rooms import Crew


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def bridge(crew: Crew) -> LogEntry:
    draft = EntryDraft("Le pont est coupé", asked_roles=["mayor", "Rescue"])
    return entries.create_entry(room=crew.room, draft=draft, user=crew.phone, role="phone")


def sign_in(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def entry_url(entry: LogEntry, name: str = "line") -> str:
    return reverse(f"crisis:{name}", args=[entry.room_id, entry.number])


def test_an_entry_is_struck_out_and_both_stay(crew: Crew, bridge: LogEntry) -> None:
    client, address = sign_in(crew.phone), entry_url(bridge)
    data = {"corrected": "1", "why": "Un autre pont", "text": "Le pont neuf est coupé"}
    assert client.post(address, data).status_code == 302
    strike = Strike.objects.get(entry=bridge)
    assert strike.correction is not None and strike.correction.happened_at == bridge.happened_at
    page = client.get(reverse("crisis:log", args=[crew.room.pk])).content.decode()
    assert "<del>Le pont est coupé</del>" in page and "Un autre pont" in page and "Le pont neuf est coupé" in page
    assert sign_in(crew.outsider).get(address).status_code == 403


def test_an_entry_may_be_struck_out_alone_but_never_without_a_reason(crew: Crew, bridge: LogEntry) -> None:
    client, address = sign_in(crew.phone), entry_url(bridge)
    answer = client.post(address, {"why": " "})
    assert answer.status_code == 422 and "Indiquez le motif" in answer.content.decode()
    assert client.post(address, {"why": "Doublon"}).status_code == 302
    assert crew.room.entries.count() == 1


def test_the_second_of_two_corrections_applies_to_the_current_entry(crew: Crew, bridge: LogEntry) -> None:
    first, second = sign_in(crew.phone), sign_in(crew.mayor)
    data = {"corrected": "1", "why": "Un autre pont", "text": "Le pont neuf est coupé"}
    first.post(entry_url(bridge), data)
    answer = second.post(entry_url(bridge), data | {"text": "Le pont vieux est coupé"})
    page = answer.content.decode()
    assert answer.status_code == 409
    assert "Le pont vieux est coupé</textarea>" in page
    replacing = LogEntry.objects.get(text="Le pont neuf est coupé")
    assert f'action="{entry_url(replacing)}"' in page
    assert crew.room.entries.count() == 2


def test_a_correction_that_is_sent_twice_is_one(crew: Crew, bridge: LogEntry) -> None:
    draft = EntryDraft("Le pont neuf est coupé")
    for _press in range(2):
        annotations.strike_entry(entry=bridge, user=crew.phone, role="phone", reason="Un autre pont", correction=draft)
    assert crew.room.entries.count() == 2


def test_each_role_ticks_what_it_was_asked(crew: Crew, bridge: LogEntry) -> None:
    mayor, phone = sign_in(crew.mayor), sign_in(crew.phone)
    log, tick = reverse("crisis:log", args=[crew.room.pk]), reverse("crisis:acknowledge_entry", args=[crew.room.pk])
    assert "À pointer par moi (1)" in mayor.get(log).content.decode()
    for _press in range(2):
        assert mayor.post(tick, {"line": bridge.number}).status_code == 302
    assert "À pointer par moi (0)" in mayor.get(log).content.decode()
    assert "ne concerne pas votre rôle" in phone.post(tick, {"line": bridge.number}, follow=True).content.decode()
    assert [each.role for each in Tick.objects.all()] == ["mayor"]
    assert mayor.post(tick, {"line": "x"}).status_code == 404


def test_a_question_is_open_again_when_its_answer_is_struck_out(crew: Crew) -> None:
    def write(text: str, **more: Any) -> LogEntry:
        return entries.create_entry(room=crew.room, draft=EntryDraft(text, **more), user=crew.phone)

    def list_open() -> list[int]:
        page = sign_in(crew.phone).get(reverse("crisis:log", args=[crew.room.pk]), {"open": "1"})
        return [line.entry.number for line in page.context["lines"]]

    question = write("Combien de lits ?", kind=EntryKind.QUESTION)
    assert list_open() == [1]
    answer = write("Quarante", settles=question)
    assert list_open() == []
    annotations.strike_entry(entry=answer, user=crew.phone, role="phone", reason="Autre gymnase")
    assert list_open() == [1]


def test_a_photo_is_reencoded_and_a_document_is_served_as_a_download_only(crew: Crew) -> None:
    client, address = sign_in(crew.phone), reverse("crisis:log", args=[crew.room.pk])
    exif = Image.Exif()
    exif[0x010E] = "chez Madame Untel"
    photo = SimpleUploadedFile("pont.jpg", initiatives.build_image(exif=exif), "image/jpeg")
    paper = SimpleUploadedFile("../plan.pdf", b"%PDF-1.7 <script>", "text/html")
    assert client.post(address, {"text": "Le pont", "files": [photo, paper]}).status_code == 302
    drawn, plan = LogFile.objects.order_by("id")
    assert (drawn.name, drawn.type, plan.name, plan.type) == (
        "pont.webp",
        "image/webp",
        "plan.pdf",
        attachments.DOWNLOAD_CONTENT_TYPE,
    )
    assert b"Untel" not in bytes(drawn.content)
    assert Image.open(BytesIO(bytes(drawn.content))).width == 1600
    given = client.get(entry_url(plan.entry) + f"files/{plan.pk}/")
    assert (
        given["Content-Disposition"].startswith("attachment")
        and given["Content-Type"] == attachments.DOWNLOAD_CONTENT_TYPE
    )
    assert "sandbox" in given["Content-Security-Policy"]
    assert sign_in(crew.outsider).get(entry_url(plan.entry) + f"files/{plan.pk}/").status_code == 403


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("casse.jpg", b"rien"),
        ("lourd.pdf", b"%PDF" + b"0" * attachments.MAX_FILE_BYTES),
    ],
    ids=["broken", "heavy"],
)
def test_a_rejected_file_preserves_the_entered_text(crew: Crew, name: str, content: bytes) -> None:
    client, address = sign_in(crew.phone), reverse("crisis:log", args=[crew.room.pk])
    answer = client.post(address, {"text": "Voici le plan", "files": SimpleUploadedFile(name, content)})
    assert answer.status_code == 422 and "Voici le plan</textarea>" in answer.content.decode()
    assert not crew.room.entries.exists()


@pytest.mark.parametrize("name", ["page.html", "préfecture.eml", "répondeur.m4a", "notes.txt"])
def test_any_other_file_comes_back_whole_as_a_download(crew: Crew, bridge: LogEntry, name: str) -> None:
    client, content = sign_in(crew.phone), "<b>Évacuez</b>".encode("utf-16")
    client.post(entry_url(bridge, "add_line_files"), {"files": SimpleUploadedFile(name, content)})
    given = client.get(entry_url(bridge) + f"files/{bridge.files.get(name=name).pk}/")
    assert (given.content, given["Content-Type"]) == (content, "application/octet-stream")
    assert given["Content-Disposition"].startswith("attachment")


def test_a_photo_may_come_later(crew: Crew, bridge: LogEntry) -> None:
    client, address = sign_in(crew.phone), entry_url(bridge, "add_line_files")
    assert "Choisissez un fichier." in client.post(address, follow=True).content.decode()
    photo = SimpleUploadedFile("pont.png", initiatives.build_image(form="PNG"), "image/png")
    assert 'alt="pont.webp"' in client.post(address, {"files": photo}, follow=True).content.decode()


def test_the_database_rejects_invalid_marks(crew: Crew, bridge: LogEntry) -> None:
    now = clock.now()
    said = {"room": crew.room, "happened_at": now, "written_at": now}
    annotations.acknowledge_entry(entry=bridge, user=crew.mayor, role="mayor")
    wrong = [
        LogEntry(number=2, text="", **said),
        LogEntry(number=2, text="On évacue", kind=EntryKind.DECISION, **said),
        LogEntry(number=2, text="Rien", kind="poem", **said),
        LogEntry(number=bridge.number, text="Un numéro deux fois", **said),
        Strike(entry=bridge, reason="", at=now),
        Tick(entry=bridge, role="mayor", at=now),
    ]
    for row in wrong:
        with pytest.raises(IntegrityError), transaction.atomic():
            row.save()


def test_unauthorised_users_cannot_mark_an_entry(crew: Crew, bridge: LogEntry) -> None:
    with pytest.raises(NotAllowedError):
        annotations.acknowledge_entry(entry=bridge, user=crew.phone, role="phone")
    with pytest.raises(NotAllowedError):
        annotations.attach_files(entry=bridge, user=crew.phone, attachments=[])
