"""No word list catches everything, so a dispatcher reads messages, and requests before a stranger is asked."""

from datetime import timedelta
from io import BytesIO

import pytest

from boucle.during.mutual_aid.actions import claim_need
from boucle.during.mutual_aid.engine import scams, text_rules
from boucle.during.mutual_aid.enums import TrustLevel
from boucle.during.mutual_aid.matching import disclosure
from boucle.during.mutual_aid.matching.actions import notes, workflow
from boucle.during.mutual_aid.models import Offer
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.register import parser
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.privacy import access
from tests.factories import accounts, mutual_aid
from tests.foundation.sms.helpers import reply

pytestmark = pytest.mark.django_db


@pytest.fixture
def pair():
    place = mutual_aid.place()
    need, secret = mutual_aid.need(place)
    return mutual_aid.agreed(need, mutual_aid.offer(place)[0]), f"/neighbours/need/{secret}/match/"


def test_an_unread_message_is_an_open_item_until_its_page_was_read(pair, client):
    match, _url = pair
    first = notes.send_note(match=match, is_helper=True, text="Je passe jeudi avec le pain")
    notes.send_note(match=match, is_helper=False, text="Merci, à jeudi")
    assert [item.title for item in mutual_aid.items("note")] == [first.text]
    with clock.freeze(clock.now() + timedelta(hours=3)):
        assert mutual_aid.items("note", unattended=True)
    client.force_login(accounts.coordinator(match.need.contribution.territory))
    page = client.get(mutual_aid.staff_path(match.need))
    assert first.text in page.text and "Merci, à jeudi" in page.text
    client.post(page.context["command_url"], {"do": "read", "last_note": first.pk})
    assert [item.title for item in mutual_aid.items("note")] == ["Merci, à jeudi"]


def test_a_neighbour_can_declare_danger_in_any_words(pair, client):
    match, url = pair
    page = client.post(url, {"match": match.pk, "do": "write", "text": "Venez voir", "danger": "1"}, follow=True)
    match.need.refresh_from_db()
    assert match.need.is_urgent and "appelez le 112" in page.text


@pytest.mark.parametrize("text", ["vous dormez dans quelle tenue ?", "80 euros a regler d'avance par wero"])
def test_harassment_and_advance_payment_are_withheld(text):
    assert scams.is_suspicious(text)


@pytest.mark.parametrize("text", ["conduire lea a son cours de judo", "elle a son rehausseur"])
def test_a_lift_for_a_child_is_recognised(text):
    assert "children" in text_rules.infer_sensitivities(text)


def test_an_unverified_stranger_is_matched_automatically_only_after_a_dispatcher_has_read_the_request(client):
    place = mutual_aid.place()
    need, _secret = mutual_aid.need(place, "Aller chercher Inès à l'étude et la ramener")
    mutual_aid.offer(place)
    Offer.objects.update(trust=TrustLevel.NEW)
    assert workflow.auto_match(need) is None
    client.force_login(accounts.coordinator(place))
    assert "ne sont pas entièrement vérifiés" in mutual_aid.read(client, mutual_aid.staff_path(need))
    needs_actions.review_sensitivities(need=need, sensitivities=[], user=accounts.coordinator(place))
    assert workflow.auto_match(need) is not None


@pytest.mark.parametrize(
    ("number", "text", "status"),
    [
        ("+33639980071", "Désolée je ne pourrai pas venir demain", "SMS non lu"),
        ("+33639980072", "M. Roux ne répond plus, je le vois au sol par la fenêtre", "non lu"),
    ],
)
def test_an_sms_from_either_neighbour_comes_back_on_their_request(gateway, client, number, text, status):
    place = mutual_aid.place()
    need, _secret = mutual_aid.need(place)
    need.contribution.contacts.update(phone="04 65 71 00 72, 06.39.98.00.72")
    mutual_aid.agreed(need, mutual_aid.offer(place, phone="06 39 98 00 71")[0])
    agent = accounts.coordinator(place)
    claim_need(need=need, user=agent)
    reply(text, number)
    [item] = mutual_aid.items("need", unattended=True)
    client.force_login(agent)
    assert item.status == status and text in client.get(item.url).text


@pytest.mark.parametrize(
    "secret",
    [
        "2 38 03 87 085 123 48",
        "238038708512348",
        "38.03.15-123.45",
        "FR76 3000 6000 0112 3456 7890 189",
        "BE68539007547034",
    ],
)
def test_an_identity_or_bank_number_in_a_remark_is_not_imported(secret):
    rows = f"Nom;Tél;Observations\nOdette Essai;+33 4 65 71 00 01;n° {secret}, fille 06 39 98 00 01 06 39 98 00 02\n"
    parsed = parser.parse_register(BytesIO(rows.encode()), "liste.csv")
    assert parsed.people[0].remarks == "n° […], fille 06 39 98 00 01 06 39 98 00 02"
    assert parsed.people[0].phones and "pas été importé" in parsed.warnings[0]


@pytest.mark.parametrize(
    ("text", "is_code"),
    [
        ("interphone en panne, faire 19 42 b", True),
        ("en bas composer le 19-42", True),
        ("a la porte c'est 1 9 4 2", True),
        ("vers 10-12 h, pour 12.50 euros", False),
        ("appelez le 04 65 71 00 01", False),
        ("le 28.12.2026, les 12-13 janvier", False),
    ],
)
def test_a_door_code_in_groups_of_digits_is_recognised(text, is_code):
    assert bool(access.find_access_detail(text)) == is_code


@pytest.mark.parametrize("text", ["m'aider a prendre ma douche", "l'habiller le matin", "le double est sous le pot"])
def test_personal_care_and_a_hidden_key_count_as_entering_the_home(text):
    assert "home" in text_rules.infer_sensitivities(text)


@pytest.mark.parametrize("is_ended", [False, True])
def test_a_message_that_is_not_relayed_reaches_staff_at_once_but_never_the_volunteer(pair, client, is_ended):
    match, url = pair
    if is_ended:
        workflow.end_match(match, "")
    client.post(url, {"match": match.pk, "do": "write", "text": "Le code est 2580A"})
    assert [item.title for item in mutual_aid.items("note", unattended=True)] == ["Le code est 2580A"]
    assert disclosure.build_visible_match(match, is_helper=True).notes == []


@pytest.mark.parametrize(
    "summary", ["Albert a besoin de pain", "pain pour albert", "Pour M. Durand", "Chez Zoé", "91 ans, vit seul"]
)
def test_a_summary_never_names_the_neighbour_for_whom_help_is_asked(summary):
    place = mutual_aid.place()
    need, _ = mutual_aid.need(place, "Pour mon voisin M. Albert Roux : des courses lundi")
    with pytest.raises(workflow.ProposalFormError):
        workflow.propose_match(need=need, offer=mutual_aid.offer(place)[0], user=None, summary=summary)


def test_a_volunteer_who_withdraws_stops_reading_the_request_before_the_worker_runs(pair):
    match, _url = pair
    assert disclosure.build_visible_match(match, is_helper=True).text
    offer = match.offer.contribution
    lifecycle_actions.withdraw(contribution=offer, by=Principal(author_of=offer.uid))
    offer.refresh_from_db()
    seen = disclosure.build_visible_match(match, is_helper=True)
    assert (seen.street, seen.text) == ("", "")
