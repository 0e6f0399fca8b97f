"""On a listing, a person's word outranks the detector's guess, unless the words leave little doubt."""

import csv

import pytest
from django.test import Client
from lxml import html

from boucle.during.initiatives.actions import proposals
from boucle.during.initiatives.models import Report
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from tests import scenes
from tests.conftest import SHARED
from tests.factories import accounts, initiatives
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
DOUBTFUL = "Il y a une faute de frappe dans l'adresse"
PLAIN = "Mon voisin se noie"


@scenes.scene
def lyon():
    return initiatives.metropole()


def test_the_detector_flags_both_texts():
    assert [detector.may_be_in_danger(text) for text in (DOUBTFUL, PLAIN)] == [True, True]


@pytest.mark.parametrize("step", ["report", "message"])
@pytest.mark.parametrize(
    ("text", "answer", "is_urgent"),
    [(DOUBTFUL, "no", False), (DOUBTFUL, "", False), (DOUBTFUL, "yes", True), (PLAIN, "no", True)],
)
def test_a_doubtful_flag_rings_only_if_its_author_says_so(lyon, step, text, answer, is_urgent):
    answers = {"in_danger": answer} if answer else {}
    page = submit(Client(), f"/f/{initiatives.published(lyon).reference}/{step}/", text=text, **answers)
    assert page.status_code == 200
    assert Report.objects.filter(is_urgent=True).exists() == is_urgent
    assert ("signalé comme urgent" in page.text) == is_urgent
    assert ("Oui, ou peut-être" in page.text) == (not answer)


@pytest.mark.parametrize("step", ["report", "message"])
def test_the_receipt_asks_about_a_doubtful_flag_and_a_yes_alarms_the_referents(lyon, step, mailoutbox):
    accounts.coordinator(lyon)
    visitor = Client()
    receipt = submit(visitor, f"/f/{initiatives.published(lyon).reference}/{step}/", text=DOUBTFUL)
    assert "tel:112" in html.fromstring(receipt.text).xpath("//main//@href")
    for _twice in range(2):
        assert "signalé comme urgent" in submit(visitor, receipt, "Oui, ou peut-être").text
    assert list(Report.objects.values_list("text", "is_urgent")) == [(DOUBTFUL, True)]
    assert OutgoingEmail.objects.filter(dedupe__startswith="relay:").count() == (step == "message")
    jobs.send_all_due()
    assert any("URGENT" in each.subject for each in mailoutbox)


@pytest.mark.parametrize(
    ("text", "email", "is_urgent"),
    [(DOUBTFUL, "moi@soupe.example", False), (DOUBTFUL, "", True), (PLAIN, "moi@soupe.example", True)],
)
def test_a_complete_listing_is_urgent_only_if_its_words_leave_little_doubt(lyon, text, email, is_urgent):
    typed = {"title": "Au 12", "theme": "manger", "commune": "Bron", "consent": True}
    assert detector.may_be_in_danger(f"{typed['title']}\n{text}")
    submit(Client(), f"/t/{lyon.slug}/propose/", text=text, email=email, **typed)
    assert Contribution.objects.get().is_urgent == is_urgent


@pytest.mark.parametrize(("note", "is_urgent"), [(DOUBTFUL, False), (PLAIN, True)])
def test_so_is_a_correction(lyon, note, is_urgent):
    proposed = initiatives.proposed(lyon)
    author = rules.Principal(secret=proposed.secret)
    proposals.revise_initiative(contribution=proposed.contribution, content={"title": "Au 12"}, by=author, note=note)
    assert Contribution.objects.get().is_urgent == is_urgent


@pytest.mark.shared
def test_few_real_listings_are_taken_for_a_call_for_help():
    path = SHARED / "data" / "initiatives-alternatiba-limousin" / "initiatives.csv"
    with path.open(encoding="utf-8", newline="") as file:
        texts = [f"{row['nom']}\n{row['description']}" for row in csv.DictReader(file)]
    assert sum(map(detector.is_plain_danger, texts)) <= 0.05 * len(texts)
