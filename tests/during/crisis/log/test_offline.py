"""Importing log entries queued offline from a file; the server reports who is signed in."""

import io
import uuid
from io import BytesIO
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.log import exports
from boucle.during.crisis.log.actions import annotations, entries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.offline import queries
from tests import scenes
from tests.during.crisis.log.offline_helpers import import_entries
from tests.factories import rooms
from tests.factories.rooms import Crew

KEPT = (
    '\ufeff"heure";"nature";"de";"quoi";"raison";"rôle";"identifiant"\r\n'
    '"2026-07-15T22:40:00+02:00";"note";"Pompiers";"Le pont ; \'il\' est ""coupé""\r\ndeux sens";"";"Radio";'
    '"0198a1b2-0000-7000-8000-000000000001"\r\n'
    '"2026-07-15T22:41:00+02:00";"décision";"";"On évacue";"";"Radio";"0198a1b2-0000-7000-8000-000000000002"\r\n'
    '"2026-07-15T22:42:00+02:00";"promesse";"";"\'=Rappeler le 04";"";"Radio";'
    '"0198a1b2-0000-7000-8000-000000000003"\r\n'
)


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def import_file(crew: Crew, text: str = KEPT) -> list[SimpleNamespace]:
    file = io.BytesIO(text.encode())
    return import_entries(room=crew.room, file=file, name="lignes.csv", user=crew.mayor, role="mayor")


def test_offline_entries_are_imported_once_with_their_time_and_author(crew: Crew) -> None:
    brought = import_file(crew)
    assert [(one.number, one.is_duplicate, bool(one.error)) for one in brought] == [
        (1, False, False),
        (None, False, True),
        (2, False, False),
    ]
    first, last = crew.room.entries.order_by("number")
    assert first.text == "Le pont ; 'il' est \"coupé\"\ndeux sens"
    assert (first.role, first.written_by, first.sender) == ("Radio", crew.mayor, "Pompiers")
    assert first.happened_at.isoformat() == "2026-07-15T20:40:00+00:00"
    assert (last.text, last.kind) == ("=Rappeler le 04", "promise")
    assert [one.is_duplicate for one in import_file(crew)] == [True, False, True]
    assert crew.room.entries.count() == 2


def test_a_spreadsheet_row_is_one_entry_however_often_it_is_imported(crew: Crew) -> None:
    typed = "Heure;Quoi\n15/07/2026 22:40;Le pont est coupé\n15/07/2026 22:50;La rue Pasteur est sèche\n"
    assert [one.number for one in import_file(crew, typed)] == [1, 2]
    assert [one.number for one in import_file(crew, typed)] == [1, 2]


@pytest.mark.parametrize("text", ["", "a;b\n1;2\n", "\x00\x01", "Quoi\n"])
def test_a_file_without_entries_is_rejected_with_a_message(crew: Crew, text: str) -> None:
    with pytest.raises(NotAllowedError) as error:
        import_file(crew, text)
    assert str(error.value).endswith(".")


def test_the_import_page_reports_what_was_written_and_what_was_rejected(crew: Crew) -> None:
    address = reverse("crisis:import_entries", args=[crew.room.pk])
    client = Client()
    client.force_login(crew.phone)
    assert client.get(address).status_code == 200
    page = client.post(address, {"file": io.BytesIO(KEPT.encode())}).content.decode()
    assert "2 lignes importées" in page and "On évacue" in page and "Une décision doit préciser" in page
    assert client.post(address).status_code == 422
    client.force_login(crew.outsider)
    assert client.post(address, {"file": io.BytesIO(KEPT.encode())}).status_code == 403


def test_a_page_that_was_suspended_learns_who_is_signed_in(crew: Crew) -> None:
    address = reverse("crisis:reader", args=[crew.room.pk])
    client = Client()
    assert client.get(address).status_code == 401
    client.force_login(crew.phone)
    said = client.get(address).json()
    assert (
        said["reader"] == queries.compute_user_fingerprint(crew.phone) != queries.compute_user_fingerprint(crew.mayor)
    )
    assert abs(said["now"] - clock.now().timestamp() * 1000) < 60_000 and said["token"]
    client.force_login(crew.outsider)
    assert client.get(address).status_code == 403


def test_a_key_is_of_one_person(crew: Crew) -> None:
    assert (
        queries.derive_encryption_key(crew.phone)
        == queries.derive_encryption_key(crew.phone)
        != queries.derive_encryption_key(crew.mayor)
    )


def test_a_log_kept_in_a_spreadsheet_is_imported_with_its_dates_and_times(crew: Crew) -> None:
    typed = "Date;Heure;Quoi\n14/07/2021;23h10;Le pont ferme\n15/07/2021;vers l’aube;Il rouvre\n".encode("cp1252")
    brought = import_entries(room=crew.room, file=BytesIO(typed), name="main.csv", user=crew.phone, role="")
    assert [row.number for row in brought] == [1, None]
    assert crew.room.entries.get().happened_at.isoformat() == "2021-07-14T21:10:00+00:00"


def test_an_exported_log_keeps_its_order_strikes_links_and_authors_on_another_site(crew: Crew) -> None:
    def write(text, **fields):
        return entries.create_entry(
            room=crew.room, draft=entries.EntryDraft(text, **fields), user=crew.phone, role="Radio"
        )

    question, wrong = write("Le pont tient-il ?", kind="question"), write("Un enfant se noie")
    write("Il tient", settles=question)
    annotations.strike_entry(
        entry=wrong, user=crew.mayor, role="", reason="Faux", correction=entries.EntryDraft("Un chien")
    )
    exported = b"".join(exports.stream_csv(crew.room, crew.room.entries.order_by("-number"))).decode()
    for entry in crew.room.entries.all():
        exported = exported.replace(str(entry.uid), str(uuid.uuid4()))
    other = rooms.crew()
    entries.create_entry(room=other.room, draft=entries.EntryDraft("Déjà là"))
    for _attempt in range(2):
        assert [row.error for row in import_file(other, exported) if row.error] == []
    found = list(other.room.entries.order_by("number"))[-4:]
    assert [each.text for each in found] == ["Le pont tient-il ?", "Un enfant se noie", "Il tient", "Un chien"]
    assert (found[1].strike.reason, found[1].strike.correction, found[2].settles) == ("Faux", found[3], found[0])
    assert [each.role for each in found[2:]] == ["Radio, Telephone", "Mayor"]
    assert not other.room.signals.exists()


def test_a_log_import_reports_shifted_undated_and_repeated_rows_and_unused_columns(crew: Crew) -> None:
    row, notes = "14/07/2021;23h10;Le pont ferme;Trooz\n", []
    typed = f"Date;Heure;Quoi;Lieu\n{row}{row};0h20;Il rouvre;\n14/07/2021;23h30;Eau; boue;Trooz\n"
    file = BytesIO(typed.encode())
    results = import_entries(room=crew.room, file=file, name="a.csv", user=crew.phone, role="", notes=notes)
    assert [(each.number, each.is_duplicate) for each in results] == [
        (1, False),
        (1, True),
        (None, False),
        (None, False),
    ]
    assert "Lieu" in notes[-1]


def test_a_corrected_spreadsheet_row_names_the_entry_to_strike_out(crew: Crew) -> None:
    def send(rows):
        file, notes = BytesIO(f"Date;Heure;Quoi\n14/07/2021;22h;Ouverture\n{rows}".encode()), []
        import_entries(room=crew.room, file=file, name="a.csv", user=crew.phone, role="", notes=notes)
        return notes

    assert send("14/07/2021;23h10;Niveau 3,10 m\n") == []
    (note,) = send("14/07/2021;23h10;Niveau 3,70 m\n14/07/2021;23h50;Le pont ferme\n")
    assert note.startswith("La ligne 4 ") and note.endswith("barrez la ligne 2.")
