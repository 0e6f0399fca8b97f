"""A full report through the pages: imported, reviewed, published by the worker, read; nothing is lost.

The invented report always runs; the real one too when the shared texts are present. Nobody in the real one is named
here, since we do not have their consent.
"""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from boucle.after.library import jobs
from boucle.after.library.engine import formats, items, links
from boucle.after.library.models import Article, Draft
from boucle.foundation.core import text
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution, Link
from tests.factories import accounts, library, search

pytestmark = [pytest.mark.django_db, pytest.mark.shared]

SHARED = Path(__file__).parents[4] / "shared" / "seeds" / "001_5443ef7ba8d0d898.txt"
TEXTS = {"invented": library.REPORT} | ({"001": SHARED.read_text(encoding="utf-8")} if SHARED.exists() else {})


@dataclass
class ImportedReport:
    """A report in the library: its text, its draft and the importer's client."""

    words: str
    draft: Draft
    client: Client
    place: Any


def import_report(client: Client, place: Any, words: str) -> Draft:
    """Upload a file, tick every other speaker, request publication and run the worker."""
    file = SimpleUploadedFile("compte-rendu.txt", words.encode(), "text/plain")
    answer = client.post(f"/t/{place.slug}/library/import/", {"file": file})
    assert answer.status_code == 302
    draft = Draft.objects.order_by("-pk")[0]
    assert client.get(answer["Location"]).status_code == 200
    done = client.post(answer["Location"], {**build_form_data(draft), "publish": "1"})
    assert done.status_code == 302
    while jobs.publish_next_queued_session():
        pass
    draft.refresh_from_db()
    return draft


def build_form_data(draft: Draft) -> dict[str, Any]:
    sent: dict[str, Any] = {"title": draft.title, "preface": draft.found["preface"]}
    for number, session in enumerate(draft.found["sessions"]):
        sent[f"s{number}-title"], sent[f"s{number}-date"] = session["title"], session["date"]
        sent[f"s{number}-agreed"] = [str(each) for each in range(0, len(session["speakers"]), 2)]
    return sent


@pytest.fixture(params=sorted(TEXTS))
def imported_report(request: pytest.FixtureRequest) -> ImportedReport:
    place = library.place()
    client = Client()
    client.force_login(accounts.coordinator(place))
    words = TEXTS[request.param]
    return ImportedReport(words, import_report(client, place, words), client, place)


def test_a_full_report_becomes_linked_articles_and_is_imported_once(imported_report: ImportedReport) -> None:
    assert (imported_report.draft.stage, imported_report.draft.known) == ("done", 0)
    check_sessions(imported_report)
    check_speakers(imported_report)
    check_links(imported_report)
    check_joined(imported_report)
    check_pages(imported_report)
    check_references(imported_report)
    written = Article.objects.count()
    again = import_report(imported_report.client, imported_report.place, imported_report.words)
    assert (again.written, again.known, Article.objects.count()) == (written, written, written)


def check_sessions(imported_report: ImportedReport) -> None:
    """Each heading of the text is one session, in its order, with a day."""
    top = Article.objects.get(type="session", session=None)
    sessions = top.parts.order_by("position")
    headings = re.findall(r"(?m)^SESSION \d+ – (.+?)\s*$", imported_report.words)
    assert [each.contribution.title for each in sessions] == headings
    assert all(each.held_on for each in sessions)


def check_speakers(imported_report: ImportedReport) -> None:
    """Each speaker appears in their session with their role, by name only if they agreed.

    Those who did not are named in no other article, except as the authors of works.
    """
    parts = re.findall(r"(?ms)^Intervenant\.e\.s :$(.*?)^PISTES", imported_report.words)
    shown = [
        each.speakers for each in Article.objects.filter(type="session").exclude(session=None).order_by("position")
    ]
    assert [len(each) for each in shown] == [len(re.findall(r"(?m)^- ", part)) for part in parts]
    read = [speaker for session in imported_report.draft.found["sessions"] for speaker in session["speakers"]]
    assert [each["name"] for session in shown for each in session] == [
        each["name"] if each["agreed"] else "" for each in read
    ]
    assert all(each["role"] for session in shown for each in session)
    texts = " ".join(Contribution.objects.exclude(sheet__type="reference").values_list("text", flat=True))
    silent = [each["name"] for each in read if not each["agreed"]]
    assert [name for name in silent if re.search(rf"(?<!\w){re.escape(name)}(?!\w)", texts)] == []


def check_links(imported_report: ImportedReport) -> None:
    """Each URL is in one article, as often as in the text, and each reference links to its own."""
    texts = " ".join(Contribution.objects.order_by("pk").values_list("text", flat=True))
    expected = sorted(each.url for each in links.find_links(imported_report.words))
    assert sorted(each.url for each in links.find_links(texts)) == expected
    for article in Article.objects.exclude(link="").select_related("contribution"):
        assert article.link in {each.url for each in links.find_links(article.contribution.text)}


def check_joined(imported_report: ImportedReport) -> None:
    """Each piece is attached to its session twice: as a part, and by a `Link`."""
    pieces = Article.objects.exclude(type="session")
    assert pieces.filter(session=None).count() == 0
    joined = Link.objects.filter(type__in=[LinkType.LEARNT_FROM, LinkType.SUPPORTS])
    assert sorted(joined.values_list("source", "target")) == sorted(pieces.values_list("pk", "session"))
    assert set(Contribution.objects.values_list("state", flat=True)) == {"published"}


def check_pages(imported_report: ImportedReport) -> None:
    """Each session page shows all its parts to anybody."""
    for article in Article.objects.filter(type="session").select_related("contribution"):
        page = Client().get(f"/b/{article.contribution.reference}/").content.decode()
        assert page.count('href="/b/') >= article.parts.count()
        assert text.tokenize(article.contribution.title)[0] in text.fold(page)


def check_references(imported_report: ImportedReport) -> None:
    """The report's references are exported in each format and parse back unchanged."""
    search.work()
    pieces = [piece for session in imported_report.draft.found["sessions"] for piece in session["pieces"]]
    expected = [strip_id(piece["item"]) for piece in pieces if piece["variety"] == "reference"]
    for name, form in formats.FORMATS.items():
        written = Client().get(f"/t/{imported_report.place.slug}/library/references/{name}/?type=reference")
        found = form.parse(written.content.decode())
        assert found.rejected == []
        assert sorted(map(strip_id, found.items), key=str) == sorted(expected, key=str)


def strip_id(item: items.Item) -> list[tuple[str, Any]]:
    """Drop the key, which each file generates anew; a reference with only a URL is a web page."""
    return sorted((name, value) for name, value in item.items() if name != "id")
