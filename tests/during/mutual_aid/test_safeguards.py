"""Codes in any field raise the level, a volunteer's scam is not relayed, and a new time or place needs consent."""

from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.mutual_aid.circles import actions as circles_actions
from boucle.during.mutual_aid.engine import scams, text_rules
from boucle.during.mutual_aid.enums import Event, MatchStatus, Stage, TrustLevel
from boucle.during.mutual_aid.matching.actions import notifications, periodic, reports, workflow
from boucle.during.mutual_aid.models import Match, Need, Note, Notification
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.policy.queries import get_required_trust
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.core import clock
from boucle.foundation.core.text import fold
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions import outcome
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.privacy import access
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import read, staff_path
from tests.html_forms import submit

CALM = {"text": "Un pack d'eau", "theme": "manger", "cares": "none"}


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


def test_access_codes_are_distinguished_from_other_numbers() -> None:
    codes = ("Pour entrer faire le 27B46 en bas, 2e gauche", "6 rue Verte, 2580B", "tapez 4512", "A1234", "1789#")
    others = (
        *("112B rue Verte, 69500 Bron", "Rue Haute 112b, 4870 Trooz", "code postal 69500", "appartement B204"),
        *("à 17h30 le 12/01/2027", "par la D12, la D906, l'A432 ou la E411", "composez le 0465 71 20 01"),
        "faire le 112",
    )
    assert [text for text in codes if "home" not in text_rules.infer_sensitivities(fold(text))] == []
    assert [text for text in others if access.find_access_detail(fold(text))] == []


@pytest.mark.parametrize(
    ("field", "value", "level"),
    [
        ("street", "6 rue Verte, digicode 2580B, clé sous le paillasson", TrustLevel.REACHED),
        ("street", "6 rue Verte, ma fille de 8 ans ouvrira", TrustLevel.CHECKED),
        ("name", "Odile (code porte 3344)", TrustLevel.REACHED),
        ("street", "112B rue de l’École", TrustLevel.NEW),
    ],
)
def test_contact_details_set_the_level(place: Territory, field: str, value: str, level: TrustLevel) -> None:
    need, _ = mutual_aid_factories.need(place)
    Contact.objects.filter(contribution=need.pk).update(**{field: value})
    assert get_required_trust(need) == level


def test_a_summary_requires_the_trust_level_of_its_text(place: Territory) -> None:
    (need, _), (offer, _) = mutual_aid_factories.need(place), mutual_aid_factories.offer(place)
    with pytest.raises(workflow.ProposalFormError):
        workflow.propose_match(need=need, offer=offer, user=None, summary="Garder deux enfants")


def test_a_code_added_to_a_reviewed_address_ends_the_match(place: Territory) -> None:
    (need, secret), (offer, helper_secret) = (
        mutual_aid_factories.need(place, CALM["text"]),
        mutual_aid_factories.offer(place),
    )
    needs_actions.review_sensitivities(need=need, sensitivities=["none"], user=accounts.coordinator(place))
    mutual_aid_factories.agreed(need, offer)
    read(Client(), f"/neighbours/need/{secret}/revise/", **CALM, address="7 rue des Canaris, 27B46")
    assert Match.objects.get().status == MatchStatus.ENDED
    assert "27B46" not in read(Client(), f"/neighbours/offer/{helper_secret}/")


def test_scams_are_distinguished_from_refunds() -> None:
    suspicious = (
        *("préparez votre carte bleue et son code, je passe à 17h", "200 euros en liquide", "Prévoyez 300 €"),
        *("N’en parlez pas à la mairie", "ça reste entre nous", "Il me faut votre carte", "Ne dites rien à votre fils"),
        "Pour me rembourser, 1 500 euros en espèces",
        *("Vieille peau, débrouille-toi", "Je sais où tu habites", "Vous allez le regretter", "je vais te frapper"),
    )
    ordinary = (
        *("j'ai gardé le ticket, 12 euros", "Vous me rembourserez en liquide, 23,50 €", "Préparez votre carte Vitale"),
        *("J'ai payé avec ma carte bleue", "Quel est le code de la porte ?", "J'ai pris du liquide vaisselle"),
        *("Pas besoin de votre carte bleue", "Je sais où vous habitez, j'arrive", "J'ai crevé, je serai en retard"),
    )
    assert [text for text in suspicious if not scams.is_suspicious(fold(text))] == []
    assert [text for text in ordinary if scams.is_suspicious(fold(text))] == []


def test_a_scam_goes_to_staff_and_the_requester_is_warned(place: Territory, client: Client) -> None:
    (need, secret), (offer, helper_secret) = (
        mutual_aid_factories.need(place, email=""),
        mutual_aid_factories.offer(place),
    )
    match, path = mutual_aid_factories.agreed(need, offer), f"/neighbours/offer/{helper_secret}/match/"
    assert "pas été transmis" in read(Client(), path, match=match.pk, do="write", text="Préparez votre carte bleue")
    assert not Note.objects.exists() and not Notification.objects.filter(text__contains="carte").exists()
    assert Notification.objects.get(event=Event.PAUSED, is_for_helper=False).is_callback
    assert Match.objects.get().is_reported and Match.objects.get().offer.suspended_at
    assert "carte bleue" not in read(Client(), f"/neighbours/need/{secret}/")
    client.force_login(accounts.coordinator(place))
    assert "non transmis — Préparez votre carte bleue" in read(client, staff_path(need))


@pytest.mark.parametrize("change", [{"due_on": "2099-01-15"}, {"due_time": "07:13"}, {"address": "9 rue des Essais"}])
def test_a_new_time_or_place_needs_consent_again(place: Territory, change: dict[str, str]) -> None:
    (need, secret), (offer, helper_secret) = mutual_aid_factories.need(place), mutual_aid_factories.offer(place)
    match, path = mutual_aid_factories.agreed(need, offer), f"/neighbours/offer/{helper_secret}/"
    assert "doit accepter à nouveau" in read(Client(), f"/neighbours/need/{secret}/revise/", **CALM, **change)
    page = read(Client(), path)
    assert "accepté à nouveau" in page and "rue des" not in page and Need.objects.get().stage == Stage.PROPOSED
    assert "rue des" in read(Client(), f"{path}match/", match=match.pk, do="yes")
    assert Need.objects.get().stage == Stage.GOING and Notification.objects.filter(event=Event.AGREED).count() == 4


def test_a_change_during_a_hold_is_asked_afterwards_and_silence_ends_it(place: Territory) -> None:
    need, secret = mutual_aid_factories.need(place)
    match = reports.report_match(
        match=mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0]), is_helper=True
    )
    needs_actions.change_deadline(need=need, day=clock.today() + timedelta(days=9), time_of_day=None)
    questions = Notification.objects.filter(event=Event.ASKED, is_for_helper=True, is_obsolete=False)
    assert not questions.exists()
    reports.decide_report(match=match, keeps_apart=False)
    assert questions.exists()
    with clock.freeze(clock.now() + timedelta(days=3)):
        periodic.process_matches()
    assert Need.objects.get().stage == Stage.WAITING and Notification.objects.filter(event=Event.ENDED).count() == 2
    assert "aide non confirmée" in read(Client(), f"/neighbours/need/{secret}/")


def test_a_suspended_volunteer_who_signs_up_again_is_promised_nothing(place: Territory, client: Client) -> None:
    volunteers_actions.suspend(
        offer=mutual_aid_factories.offer(place, phone="04 00 00 00 08")[0], user=None, reason="Menaces"
    )
    typed = {"themes": "manger", "means": "foot", "people": 1, "phone": "0400000008", "is_adult": "on"}
    page = submit(client, f"/t/{place.slug}/neighbours/offer/", follow=True, **typed)
    assert page.status_code == 200 and "solliciterons" not in page.text and "aucune demande" in page.text


def test_a_number_is_a_code_unless_its_context_explains_it() -> None:
    codes = [
        "Pour entrer c'est le 1947, puis la porte du fond",
        "En bas il faut 2580 et pousser fort",
        "À gauche : dix-neuf quarante-sept",
        "Je ne ferme jamais, entrez sans sonner",
        "C'est toujours ouvert",
    ]
    others = [
        "Née en 1941",
        "3 rue Haute, 4870 Trooz",
        "1500 kg de bois avant le 12/01/2027",
        "J'ai quatre-vingt-cinq ans",
        "Mon numéro : 0470 12 34 56",
    ]
    assert [text for text in codes + others if access.find_access_detail(fold(text))] == codes


def test_a_cancellation_tells_the_volunteer_which_request_ended(place: Territory) -> None:
    need, offer = mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0]
    mutual_aid_factories.agreed(need, offer)
    workflow.end_match(Match.objects.get(), "changed")
    text = Notification.objects.get(event=Event.ENDED, is_for_helper=True).text
    assert need.contribution.theme.name in text and need.contribution.text not in text


def test_weekly_visits_go_on_while_one_awaits_confirmation(place: Territory) -> None:
    need, (offer, secret) = mutual_aid_factories.need(place, is_weekly=True)[0], mutual_aid_factories.offer(place)
    workflow.record_outcome(match=mutual_aid_factories.agreed(need, offer), is_helper=True, happened=True)
    with clock.freeze(need.due_at + timedelta(days=6, hours=12)):
        for _run in range(3):
            periodic.process_matches()
        assert "Prochaine visite" in read(Client(), f"/neighbours/offer/{secret}/")
    assert Notification.objects.filter(event=Event.UPCOMING, is_for_helper=True).count() == 1


def test_the_author_of_a_circle_note_can_declare_danger(place: Territory) -> None:
    circle, _secret = circles_actions.create_circle(territory=place, name="Rue des Essais", nickname="Lou")
    for declares_danger in (False, True):
        circles_actions.post_note(member=circle.members.get(), text="Bonjour à tous", declares_danger=declares_danger)
        assert [need.is_urgent for need in Need.objects.all()] == [True] * declares_danger


@pytest.mark.parametrize(
    "text",
    [
        "On a rentré le groupe électrogène dans le garage, les petits dorment beaucoup",
        "Pourriez-vous me dire si la route rouvre bientôt ? Ma femme a perdu les eaux.",
        "Simple question : mon frère est parti déplacer les chevaux à 21 h, le chien est revenu seul.",
    ],
)
def test_calmly_worded_danger_is_flagged(text: str) -> None:
    assert detector.may_be_in_danger(text)


def test_delayed_emails_are_true_and_in_order(place: Territory) -> None:
    need, offer = mutual_aid_factories.need(place)[0], mutual_aid_factories.offer(place)[0]
    mutual_aid_factories.agreed(need, offer)
    workflow.end_match(Match.objects.get(), "changed")
    Need.objects.update(stage=Stage.UNMET, ended_at=clock.now(), outcome="Personne")
    notifications.dismiss_after_closing(Need.objects.get())
    emails = OutgoingEmail.objects.filter(contact__contribution=need.contribution).order_by("pk")
    assert "reste ouverte" not in emails.last().once["words"]
    first = emails[0]
    first.attempts = 1
    outcome._postpone_queue(first, "down")
    assert list(emails.order_by("next_at", "pk")) == list(emails)
