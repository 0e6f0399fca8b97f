"""A possible emergency is always accepted, reaches staff, and stays urgent until a person says otherwise."""

import csv
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from boucle.during.mutual_aid.engine import text_rules
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import notes, periodic, workflow
from boucle.during.mutual_aid.models import HelpRules, Match, Need, Note
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.conftest import SHARED
from tests.during.mutual_aid.emergencies_helpers import ask
from tests.factories import accounts, contributions
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import read, staff_path

pytestmark = pytest.mark.essential

GRAVE = "Mon mari est inconscient, il ne respire plus"
CALM = {"text": "Monter mes courses", "theme": "manger", "phone": "04 65 71 20 01"}
CALL_NOW = "appelez le 112 maintenant"


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


@pytest.mark.parametrize(
    "data",
    [
        {"text": GRAVE},
        {"in_danger": "yes"},
        {"text": GRAVE, "in_danger": "no", "theme": "?", "due_on": "hier", "due_time": "vite", "cares": ["?"]},
        {"text": GRAVE + " …" * 900, "name": "n" * 200, "lat": "x", "territory": "?", "moments": ["9"], "key": "?"},
        {"text": GRAVE + "\0", "website": "spam", "lat": "0", "lon": "0", "commune": "Nulle part"},
    ],
)
def test_an_emergency_is_accepted_whatever_else_is_wrong(place: Territory, data: Any, alarms: list[str]) -> None:
    receipt = ask(place, **data)
    assert CALL_NOW in receipt and "aucun agent ne l’a encore pris" in receipt and "cherchons un voisin" not in receipt
    assert "nous ne pourrons pas vous recontacter" in receipt
    assert mutual_aid_factories.items("need", unattended=True)[0].is_urgent and len(alarms) == 1


def test_staff_see_the_invalid_details_of_an_emergency(place: Territory, client: Client) -> None:
    ask(place, text=GRAVE, address="3 rue des Essais", email="odile@exemple")
    client.force_login(accounts.coordinator(place))
    page = read(client, staff_path(Need.objects.get()))
    assert "3 rue des Essais" in page and "odile@exemple" in page


def test_an_agent_can_enter_an_incomplete_emergency(place: Territory, client: Client) -> None:
    client.force_login(accounts.coordinator(place))
    assert "Envoyez quelqu’un à l’adresse" in read(client, f"/t/{place.slug}/neighbours/board/new/", text=GRAVE)


@pytest.mark.parametrize(("country", "shown", "hidden"), [("FR", "tel:15", "tel:101"), ("BE", "tel:101", "tel:15")])
def test_forms_show_the_numbers_of_the_country(place: Territory, country: str, shown: str, hidden: str) -> None:
    Territory.objects.update(country=country)
    _need, secret = mutual_aid_factories.need(place)
    for path in (f"/t/{place.slug}/neighbours/ask/", f"/neighbours/need/{secret}/revise/"):
        page = read(Client(), path)
        assert 'name="in_danger"' in page and shown in page and hidden not in page


def test_a_revision_raises_urgency_and_never_lowers_it(place: Territory, client: Client) -> None:
    need, secret = mutual_aid_factories.need(place)
    workflow.close_need(need, Stage.MET)
    revise = f"/neighbours/need/{secret}/revise/"
    assert CALL_NOW in read(Client(enforce_csrf_checks=True), revise, text=GRAVE, due_on="?", seen=0)
    assert CALL_NOW in read(Client(), revise, **CALM, in_danger="no")
    dispatcher = accounts.coordinator(place)
    client.force_login(dispatcher)
    assert GRAVE in read(client, f"/t/{place.slug}/neighbours/board/")
    assert "nouvelle information" in read(client, f"{staff_path(need)}do/?seen=0", do="lower")
    read(client, f"{staff_path(need)}do/", do="claim")
    assert "Un agent a lu" in read(Client(), f"/neighbours/need/{secret}/")
    read(client, f"{staff_path(need)}do/", do="lower")
    assert "Urgence levée" in read(client, f"{staff_path(need)}?view=history")
    need.refresh_from_db()
    assert (need.is_urgent, need.urgency_lowered_by, need.is_open) == (False, dispatcher, True)


def test_a_form_sent_again_with_new_information_is_not_dropped(place: Territory) -> None:
    key = "0190b1f4-0000-7000-8000-000000000001"
    ask(place, **CALM, key=key)
    assert CALL_NOW in ask(place, **CALM, key=key, in_danger="yes") and Need.objects.count() == 1
    ask(place, **{**CALM, "text": "Et de l’eau"}, key=key)
    assert Need.objects.count() == 2


def test_emergencies_and_possible_spam_are_never_matched_automatically(place: Territory) -> None:
    HelpRules.objects.create(territory=place).themes.add(contributions.theme())
    helper, _ = mutual_aid_factories.offer(place)
    ask(place, **{**CALM, "text": GRAVE})
    ask(place, **CALM, website="spam")
    periodic.match_new_needs()
    periodic.process_matches()
    assert not Match.objects.exists()
    assert [item.status for item in mutual_aid_factories.items("need")] == ["non lu", "à vérifier"]
    for need in Need.objects.all():
        with pytest.raises(NotAllowedError, match="d’abord lire"):
            workflow.propose_match(need=need, offer=helper, user=None)


@pytest.mark.parametrize("do", ["write", "report"])
@pytest.mark.parametrize("is_over", [False, True])
def test_an_alarming_message_reaches_staff_even_after_the_match(place: Territory, do: str, is_over: bool) -> None:
    need, _ = mutual_aid_factories.need(place)
    helper, secret = mutual_aid_factories.offer(place)
    match = mutual_aid_factories.agreed(need, helper)
    if is_over:
        workflow.record_outcome(match=match, is_helper=False, happened=True)
    assert CALL_NOW in read(Client(), f"/neighbours/offer/{secret}/match/", match=match.pk, do=do, text=GRAVE)
    assert mutual_aid_factories.items("need", unattended=True)[0].is_urgent
    assert Note.objects.filter(is_withheld=False).exists() == (do == "write" and not is_over)


def test_neighbours_cannot_close_an_urgent_need(place: Territory) -> None:
    match = mutual_aid_factories.agreed(mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0])
    notes.send_note(match=match, is_helper=False, text=GRAVE)
    workflow.record_outcome(match=match, is_helper=False, happened=True)
    assert mutual_aid_factories.items("need", unattended=True)[0].is_urgent


def test_the_emailed_receipt_announces_no_publication(place: Territory) -> None:
    ask(place, **CALM, email="odile@exemple.fr")
    messages_jobs.send_due()
    [receipt] = mail.outbox
    assert "112" in receipt.body and "/neighbours/need/" in receipt.body and "référent" not in receipt.body


@pytest.mark.parametrize(
    ("text", "is_paid"),
    [
        ("Je ne demande aucune rémunération", False),
        ("Je sais lire une facture ou un devis", False),
        ("J’habite dans le 15e, au 3e étage", False),
        ("Je peux avancer 20 € pour les courses", False),
        ("Aide pour choisir un forfait, non payante", False),
        ("Repassage 12e/h", True),
        ("Pas cher, 10 euros la course", True),
        ("Chèques CESU bienvenus", True),
        ("Petits travaux sur devis", True),
    ],
)
def test_only_a_price_makes_an_offer_paid(text: str, is_paid: bool) -> None:
    assert text_rules.asks_for_payment(fold(text)) == is_paid


@pytest.mark.shared
def test_the_shared_samples_of_emergencies_and_paid_offers_are_classified(place: Territory) -> None:
    with (SHARED / "data/cases/neighbours/words.csv").open(encoding="utf-8") as file:
        for form, words, expected in list(csv.reader(file, delimiter=";"))[1:]:
            if form == "offer":
                assert text_rules.asks_for_payment(fold(words)) == (expected != "accepted"), words
            else:
                assert (CALL_NOW in ask(place, **{**CALM, "text": words})) == (expected != "sent at once"), words


@pytest.mark.parametrize("is_handed_over", [True, False])
def test_a_corrected_emergency_is_urgent_again_and_shows_what_changed(place: Territory, is_handed_over: bool) -> None:
    ask(place, text=GRAVE, address="4 rue Nord")
    need, agent = Need.objects.get(), accounts.coordinator(place)
    if is_handed_over:
        workflow.close_need(need, Stage.REFERRED, service="SAMU 15", user=agent)
    author = Principal(author_of=need.contribution.uid)
    needs_actions.revise_need(need=need, content={"text": GRAVE}, by=author, contact={"street": "44 rue Nord"})
    need.refresh_from_db()
    assert need.is_urgent and need.danger_text.endswith(" 4 rue Nord")
    assert ("SAMU 15" in need.danger_text) == is_handed_over
