"""Pages of watched sources."""

import io
import json

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import LogEntry, Message, Source
from boucle.during.crisis.sources.actions import poller
from tests import scenes
from tests.factories import rooms, sources
from tests.factories.rooms import Crew
from tests.factories.sources import Mastodon
from tests.factories.web import Reply, Web

PAGE = b"""<!doctype html><html><head><title>Mairie</title>
<link rel="alternate" type="application/rss+xml" title="Commentaires (comments)" href="/comments/feed">
<link rel="alternate" type="application/rss+xml" title="Actus" href="/actus.rss"></head><body>Bonjour</body></html>"""


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def enter(crew: Crew, who: str = "mayor") -> Client:
    client = Client()
    client.force_login(getattr(crew, who))
    return client


def watch_url(crew: Crew, name: str) -> str:
    return reverse(f"crisis:{name}", args=[crew.room.situation.territory.slug])


def preview_source(crew: Crew, address: str, status: int = 200) -> str:
    answer = enter(crew).post(watch_url(crew, "look_at_source"), {"address": address})
    assert answer.status_code == status
    return answer.content.decode()


def test_a_url_is_pasted_previewed_and_watched(crew: Crew, server: Web) -> None:
    server.pages |= {"/": Reply(PAGE), "/actus.rss": sources.rss(("1", "Pont coupé")), "/comments/feed": sources.rss()}
    page = preview_source(crew, server.address())
    assert "Mairie de Bron" in page and "Pont coupé" in page and "Commentaires" in page
    assert Source.objects.count() == 0
    found = {"name": "Mairie", "address": server.address("/actus.rss"), "variety": "feed"}
    client = enter(crew)
    for _twice in range(2):
        client.post(watch_url(crew, "add_source"), found)
    assert Source.objects.get().address == found["address"]
    poller.poll_due_sources()
    page = client.get(watch_url(crew, "sources")).content.decode()
    assert "1 message" in page and "Mairie" in page


def test_a_hashtag_an_account_and_an_alert_feed_are_detected_automatically(crew: Crew, server: Web) -> None:
    Mastodon(server, count=2)
    server.pages["/cap"] = Reply(sources.alert("a").encode())
    page = preview_source(crew, server.address("/tags/inondation"))
    assert "#inondation" in page and 'name="variety" value="mastodon"' in page
    assert 'value="@mairie"' in preview_source(crew, server.address("/@mairie"))
    assert 'name="variety" value="alerts"' in preview_source(crew, server.address("/cap"))


@pytest.mark.parametrize(
    ("address", "sentence"),
    [
        ("", "Collez l’adresse à suivre."),
        ("#inondation", "Précisez le serveur"),
        ("inondation", "pas l’adresse d’une page web"),
        ("/rien", "rien à cette adresse"),
        ("/page", "aucun flux"),
    ],
)
def test_an_invalid_source_shows_an_error_and_preserves_the_input(
    crew: Crew, server: Web, address: str, sentence: str
) -> None:
    server.pages["/page"] = Reply(b"<html><body>Bonjour</body></html>")
    typed = server.address(address) if address.startswith("/") else address
    page = preview_source(crew, typed, status=422)
    assert sentence in page
    assert not typed or f'value="{typed}"' in page


def test_localhost_cannot_be_previewed(crew: Crew, server: Web, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()
    assert "réseau interne" in preview_source(crew, server.address("/cap"), status=422)
    assert server.asked == []


def test_a_source_is_paused_resumed_and_removed(crew: Crew) -> None:
    source = sources.watch(crew.room.situation.territory, "https://example.org/flux")
    client, address = enter(crew), reverse("crisis:change_source", args=[source.pk])
    for wanted, is_on in (("off", False), ("on", True)):
        client.post(address, {"do": wanted})
        source.refresh_from_db()
        assert source.is_on is is_on
    client.post(address, {"do": "remove"})
    assert Source.objects.count() == 0
    assert client.post(address, {"do": "on"}).status_code == 404


def test_source_errors_are_displayed_as_messages(crew: Crew) -> None:
    source = sources.watch(crew.room.situation.territory, "https://example.org/flux")
    Source.objects.filter(pk=source.pk).update(error_type="503", failures=1)
    assert "Le serveur a répondu par l’erreur 503." in enter(crew).get(watch_url(crew, "sources")).content.decode()


def test_who_sees_the_territory_reads_the_page_and_who_decides_there_changes_it(crew: Crew) -> None:
    source = sources.watch(crew.room.situation.territory, "https://example.org/flux")
    phone, outsider = enter(crew, "phone"), enter(crew, "outsider")
    page = phone.get(watch_url(crew, "sources"))
    assert page.status_code == 200 and "Ajouter une autre source" not in page.content.decode()
    for name in ("look_at_source", "add_source"):
        found = {"name": "a", "address": "https://example.org/a", "variety": "feed"}
        assert phone.post(watch_url(crew, name), found).status_code == 403
    assert phone.post(reverse("crisis:change_source", args=[source.pk]), {"do": "off"}).status_code == 403
    for name in ("sources", "import_messages"):
        assert outsider.get(watch_url(crew, name)).status_code == 403


def test_the_list_of_sources_has_a_fixed_number_of_queries(
    crew: Crew, django_assert_max_num_queries: object, server: Web
) -> None:
    client = enter(crew)
    place = crew.room.situation.territory
    server.pages["/cap"] = Reply(sources.alert("a").encode())
    for number in range(6):
        sources.watch(place, server.address("/cap"), SourceType.ALERTS, query=str(number))
    poller.poll_due_sources()
    with django_assert_max_num_queries(30):
        page = client.get(watch_url(crew, "sources")).content.decode()
    assert page.count("Vigilance orange orages</h3>") == 1


# Files of messages


def upload_file(crew: Crew, content: bytes, name: str = "messages.csv") -> str:
    file = io.BytesIO(content)
    file.name = name
    data = {"file": file, "situation": crew.room.pk}
    return enter(crew, "phone").post(watch_url(crew, "import_messages"), data).content.decode()


def test_messages_of_a_file_are_imported_once(crew: Crew) -> None:
    written = "Date;Heure;Auteur;Texte;Lieu\n13/07/2021;14h05;Awa;Rue inondée;Bron\n;;;;\n13/07/2021;14h10;Léo;;Bron\n"
    page = upload_file(crew, written.encode("cp1252"))
    assert "1 nouveau message" in page and "Cette ligne ne contient pas de message." in page
    message = Message.objects.get()
    assert (message.text, message.said_at.isoformat()) == ("Rue inondée", "2021-07-13T12:05:00+00:00")
    assert "Déjà présente" in upload_file(crew, written.encode())
    assert Message.objects.count() == 1
    assert [entry.role for entry in LogEntry.objects.all()] == ["phone"]


def test_messages_with_a_point_are_mapped_and_half_a_point_is_a_doubt(crew: Crew) -> None:
    page = upload_file(crew, b"message;lat;lon\nRue sous l eau;45.73;4.91\nArbre au sol;45.74;\n")
    assert page.count('class="pin"') == 1 and "incomplètes ou incorrectes" in page and Message.objects.count() == 2


def test_json_lines_are_parsed_and_a_broken_one_is_reported(crew: Crew) -> None:
    said = {"id_str": "1", "full_text": "De l’eau svp", "user": {"screen_name": "awa"}, "created_at": "1626177900"}
    page = upload_file(crew, (json.dumps(said) + '\n{"id_str": "2", "full').encode(), "posts.jsonl")
    assert "1 nouveau message" in page and "Cette ligne est tronquée." in page


def test_a_column_with_another_name_is_guessed_and_reported(crew: Crew) -> None:
    page = upload_file(crew, b"n,ce que disent les gens\n1,Le pont est sous l eau\n2,La route est barree\n")
    assert "ce que disent les gens" in page and Message.objects.count() == 2


@pytest.mark.parametrize("content", [b"", b"a,b\n1,2\n3,4\n", b"\x89PNG\r\n\x1a\n\x00\x00"])
def test_a_file_without_messages_is_rejected_with_a_message(crew: Crew, content: bytes) -> None:
    assert 'role="alert"' in upload_file(crew, content)
    assert Message.objects.count() == 0


@pytest.mark.shared
def test_real_crisis_messages_are_imported(crew: Crew) -> None:
    path = sources.SHARED / "messages-crise" / "tweets-lac-megantic-2013-debut.csv"
    assert "500 nouveaux messages" in upload_file(crew, path.read_bytes())
