"""A report becomes a draft, then articles, then one document again."""

import io
import uuid
import zipfile
from datetime import timedelta
from typing import Any

import pytest
from django.core.exceptions import PermissionDenied
from django.test import Client

from boucle.after.library import jobs
from boucle.after.library.models import Article, Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Contribution, Link
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, library

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return library.place()


@scenes.scene
def whole() -> Article:
    return library.session()


def test_parsing_a_report_publishes_nothing() -> None:
    made = library.draft()
    assert (made.title, made.published_at) == ("Rencontres de l'eau", None)
    assert Contribution.objects.count() == 0


def test_the_same_form_sent_twice_makes_one_draft(place: Territory) -> None:
    coordinator, key = accounts.coordinator(place), uuid.uuid4()
    common: dict[str, Any] = {"territory": place, "user": coordinator, "words": library.REPORT, "form_key": key}
    assert reports_actions.create_draft(**common).pk == reports_actions.create_draft(**common).pk
    assert Draft.objects.count() == 1


def test_a_text_without_a_session_is_explained_and_not_stored() -> None:
    with pytest.raises(NotAllowedError, match="SESSION 1"):
        library.draft("Bonjour.")
    assert Draft.objects.count() == 0


def test_only_coordinators_can_import_a_report() -> None:
    with pytest.raises(PermissionDenied):
        library.draft(user=accounts.user())


def test_a_report_becomes_linked_articles(whole: Article) -> None:
    first, second = whole.parts.order_by("position")
    assert (whole.type, str(whole.held_on), whole.contribution.state) == ("session", "2031-02-04", "published")
    assert [str(each.held_on) for each in (first, second)] == ["2031-02-04", "2031-02-05"]
    assert list(first.parts.order_by("position").values_list("type", flat=True)) == [
        "lead",
        "lead",
        "lead",
        "fieldwork",
        "reference",
        "reference",
    ]
    assert Link.objects.filter(target=first.pk, type=LinkType.LEARNT_FROM).count() == 4
    assert Link.objects.filter(target=first.pk, type=LinkType.SUPPORTS).count() == 2
    assert Article.objects.count() == 1 + 2 + 6 + 3


def test_a_report_is_published_once(place: Territory) -> None:
    coordinator = accounts.coordinator(place)
    made = library.draft(territory=place, user=coordinator)
    reports_actions.publish_draft(draft=made, user=coordinator)
    with pytest.raises(NotAllowedError, match="déjà"):
        reports_actions.publish_draft(draft=made, user=coordinator)
    assert Article.objects.filter(type="session", session=None).count() == 1


def test_a_report_with_an_undated_session_publishes_nothing(place: Territory) -> None:
    coordinator = accounts.coordinator(place)
    made = library.draft(
        library.REPORT.replace("5 FÉVRIER 2031", "").replace("5 Février 2031", ""), territory=place, user=coordinator
    )
    made.found["sessions"][1]["date"] = ""
    made.save()
    with pytest.raises(NotAllowedError, match="Qui prévient qui"):
        reports_actions.publish_draft(draft=made, user=coordinator)
    assert Contribution.objects.count() == 0


def test_a_piece_too_long_for_an_article_is_reported_and_not_truncated(place: Territory) -> None:
    coordinator = accounts.coordinator(place)
    made = library.draft(territory=place, user=coordinator)
    made.found["sessions"][0]["pieces"][0] |= {"title": "Une piste sans fin", "text": "eau " * 2001}
    made.save()
    with pytest.raises(NotAllowedError, match="Une piste sans fin"):
        reports_actions.publish_draft(draft=made, user=coordinator)
    assert Contribution.objects.count() == 0


def test_nobody_is_named_without_their_agreement() -> None:
    library.session(agreed=False)
    texts = str(list(Contribution.objects.values_list("title", "text"))) + str(
        list(Article.objects.values_list("speakers"))
    )
    assert "Tournebride" not in texts
    assert "Loriot" not in texts
    assert "fontainière" in texts
    assert "Ce qu’une personne présente propose" in texts


def test_those_who_agreed_are_named() -> None:
    first = library.session().parts.order_by("position")[0]
    assert first.speakers == [
        {"name": "Zélie Tournebride", "role": "fontainière, régie des eaux de Valbrune"},
        {"name": "Octave Grandpré", "role": "sociologue"},
    ]


def test_an_email_address_in_the_preface_is_not_published() -> None:
    assert "zelie@" not in library.session().contribution.text


def test_excluded_pieces_are_not_published(place: Territory) -> None:
    coordinator = accounts.coordinator(place)
    made = library.draft(territory=place, user=coordinator)
    made.found["sessions"][0]["pieces"][0]["kept"] = False
    made.save()
    reports_actions.publish_draft(draft=made, user=coordinator)
    assert Article.objects.count() == 1 + 2 + 5 + 3


def test_a_draft_is_deleted_on_its_date_and_what_was_published_stays(whole: Article) -> None:
    Draft.objects.update(keep_until=clock.today() - timedelta(days=1))
    assert reports_actions.purge_drafts() == 1
    assert Draft.objects.count() == 0
    assert Contribution.objects.get(pk=whole.pk).state == State.PUBLISHED


# Pages


def coordinator_client(place: Territory) -> Client:
    client = Client()
    client.force_login(accounts.coordinator(place))
    return client


def test_a_report_is_imported_reviewed_and_published_through_its_pages(place: Territory) -> None:
    client = coordinator_client(place)
    answer = client.post(f"/t/{place.slug}/library/import/", {"text": library.REPORT})
    assert answer.status_code == 302
    page = client.get(answer["Location"]).content.decode()
    assert "Boire pendant une coupure" in page
    assert "valbrune.example.fr" in page
    sent = {
        "title": "Rencontres de l’eau",
        "preface": "Deux jours.",
        "s0-title": "Boire pendant une coupure",
        "s0-date": "2031-02-04",
        "s0-agreed": ["0"],
        "s0-aside": ["2"],
        "s1-title": "Qui prévient qui",
        "s1-date": "2031-02-05",
    }
    saved = client.post(answer["Location"], sent)
    assert (saved.status_code, saved["Location"]) == (302, answer["Location"])
    assert Contribution.objects.count() == 0
    done = client.post(answer["Location"], {**sent, "publish": "1"})
    assert done["Location"] == answer["Location"]
    assert 'max="11" value="0"' in client.get(answer["Location"]).content.decode()
    while jobs.publish_next_queued_session():
        pass
    whole = Article.objects.get(type="session", session=None)
    assert f'href="/b/{whole.contribution.reference}/"' in client.get(answer["Location"]).content.decode()
    assert whole.contribution.title == "Rencontres de l’eau"
    assert [each["name"] for each in whole.parts.order_by("position")[0].speakers] == ["Zélie Tournebride", ""]
    assert Article.objects.count() == 1 + 2 + 5 + 3


def test_a_draft_without_a_date_shows_an_error_and_preserves_the_input(place: Territory) -> None:
    client = coordinator_client(place)
    made = library.draft(territory=place)
    sent = {
        "title": "T",
        "preface": "",
        "s0-title": "Autre titre",
        "s0-date": "",
        "s1-title": "B",
        "s1-date": "2031-02-05",
    }
    answer = client.post(f"/library/drafts/{made.key}/", {**sent, "publish": "1"})
    assert answer.status_code == 422
    page = answer.content.decode()
    assert 'value="Autre titre"' in page
    assert "Indiquez sa date" in page


def test_a_draft_shows_nothing_to_a_stranger() -> None:
    made = library.draft()
    client = Client()
    client.force_login(accounts.user())
    assert client.get(f"/library/drafts/{made.key}/").status_code == 404
    assert Client().get(f"/library/drafts/{made.key}/").status_code == 302


def test_a_draft_is_discarded(place: Territory) -> None:
    made = library.draft(territory=place)
    assert coordinator_client(place).post(f"/library/drafts/{made.key}/discard/").status_code == 302
    assert Draft.objects.count() == 0


def test_the_page_of_a_session_shows_its_parts() -> None:
    first = library.session().parts.order_by("position")[0]
    page = Client().get(f"/b/{first.contribution.reference}/").content.decode()
    for texts in ("Garder de l&#x27;eau chez soi", "Zélie Tournebride", "La soif des villes", "revue.example.org"):
        assert texts in page


@pytest.mark.parametrize(
    ("name", "start", "type_"),
    [
        ("html", b"<!doctype html>", "text/html; charset=utf-8"),
        ("pdf", b"%PDF-", "application/pdf"),
        ("odt", b"PK", "application/vnd.oasis.opendocument.text"),
        ("epub", b"PK", "application/epub+zip"),
    ],
)
def test_a_report_becomes_one_document_again(whole: Article, name: str, start: bytes, type_: str) -> None:
    answer = Client().get(f"/b/{whole.contribution.reference}/document/{name}/")
    assert (answer.status_code, answer["Content-Type"]) == (200, type_)
    assert answer.content.lstrip().startswith(start) or start in answer.content[:400]


def test_the_documents_hold_every_piece(whole: Article) -> None:
    address = f"/b/{whole.contribution.reference}/document/"
    odt = zipfile.ZipFile(io.BytesIO(Client().get(address + "odt/").content)).read("content.xml").decode()
    epub = zipfile.ZipFile(io.BytesIO(Client().get(address + "epub/").content))
    book = "".join(epub.read(name).decode() for name in epub.namelist() if name.endswith(".xhtml"))
    html = Client().get(address + "html/").content.decode()
    for texts in ("Compter ensemble", "une clé chez deux voisins", "La soif des villes", "Barnabé Loriot"):
        assert [texts in each for each in (odt, book, html)] == [True, True, True]


def test_only_a_session_can_be_downloaded_as_a_document() -> None:
    one = library.article()
    assert Client().get(f"/b/{one.contribution.reference}/document/pdf/").status_code == 404
