"""The site never says both that something is true and that it is false, and corrects what it has emailed."""

from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import Origin, VerificationLevel
from boucle.during.crisis.models import Notice, Signal
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.workspace.actions import closure
from boucle.foundation.core import clock
from boucle.foundation.danger import detector
from boucle.foundation.messages import jobs as messages_jobs
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import draft
from tests.during.crisis.signals.attention_helpers import deny, receive
from tests.during.crisis.signals.contradictions_helpers import RUMOUR, SEEN, publish_denial
from tests.factories import rooms, situations
from tests.foundation.sms.helpers import reply


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@scenes.scene
def denial(crew):
    return publish_denial(crew)


def test_a_witness_in_other_words_reopens_the_denied_rumour(crew, denial):
    seen = receive(crew, "Le barrage de Sainte-Cécile a débordé, je le vois de chez moi", Origin.RESIDENT)
    assert (seen, seen.verification_level) == (denial.signal, VerificationLevel.REPORTED)


@pytest.mark.parametrize(
    ("text", "level"),
    [
        ("Au secours, je suis coincé sur mon toit depuis que le barrage déborde", VerificationLevel.REPORTED),
        ("Au secours, ma mère ne respire plus", VerificationLevel.DENIED),
    ],
)
def test_an_emergency_grouped_elsewhere_reopens_the_denial_that_it_resembles(crew, text, level):
    rumour = publish_denial(crew).signal
    assert receive(crew, text, Origin.RESIDENT, place="3 chemin des Vignes") != rumour
    rumour.refresh_from_db()
    assert rumour.verification_level == level


@pytest.mark.parametrize(("text", "must_choose"), [("Barrage débordé", True), ("La retenue passe par-dessus", False)])
def test_publishing_offers_to_withdraw_a_denial_about_another_signal(crew, client, text, must_choose):
    other = receive(crew, "Vu depuis le belvédère", Origin.FIELD)
    Signal.objects.filter(pk=other.pk).update(title=text)
    denial = publish_denial(crew)
    verification.confirm_signal(signal=other, user=crew.mayor, evidence=SEEN)
    client.force_login(crew.mayor)
    url, data = reverse("crisis:write_notice", args=[crew.room.pk, other.pk]), {"title": "Il déborde", "topic": "flood"}
    assert "Le site affirme que ceci est faux" in client.get(url).text
    if must_choose:
        assert client.post(url, data).status_code == 422
    assert client.post(url, {**data, f"keeps_{denial.pk}": "withdraw"}).status_code == 302
    assert [each.contribution.title for each in Notice.objects.published()] == ["Il déborde"]


@pytest.mark.parametrize("was_sent", [True, False])
def test_a_retracted_denial_is_corrected_or_never_sent(crew, was_sent):
    data = {"text": RUMOUR, "in_danger": "no", "email": "resident@example.org"}
    Client().post(f"/t/{crew.room.situation.territory.slug}/report/", data)
    messages_jobs.send_due()
    mail.outbox.clear()
    signal = Signal.objects.get()
    deny(crew, signal)
    if was_sent:
        messages_jobs.send_due()
    verification.retract_decision(signal=signal, user=crew.checker, reason="Erreur")
    messages_jobs.send_due()
    assert [each.subject.startswith("Rectificatif") for each in mail.outbox] == ([False, True] if was_sent else [])
    deny(crew, signal)
    messages_jobs.send_due()
    assert "pas le cas" in mail.outbox[-1].subject


def test_a_message_that_the_detector_nearly_flagged_is_read_first(crew, monkeypatch):
    grades = {"Des phares sous la surface": detector.Grade.BORDERLINE}
    monkeypatch.setattr(detector, "grade_text", lambda text: grades.get(text, detector.Grade.CALM))
    receive(crew, "Il nous faut des sacs de sable aujourd'hui")
    worrying = receive(crew, *grades)
    assert rooms.list_waiting_signals(crew.room)[0] == worrying
    assert worrying.attention_at <= clock.now() + timedelta(minutes=5)


@pytest.mark.parametrize(("headline", "is_disputed"), [("Le barrage déborde", True), ("Nuage toxique", False)])
def test_an_alert_of_any_room_lists_the_denials_and_reopens_those_that_it_resembles(
    crew, client, denial, headline, is_disputed
):
    room = crisis_actions.get_or_create_room(situations.situation(crew.room.situation.territory, by=crew.mayor))
    alert = publication.create_alert(room=room, user=crew.press, draft=draft(headline=headline))
    client.force_login(crew.mayor)
    assert denial.contribution.title in client.get(reverse("crisis:alert", args=[room.pk, alert.pk])).text
    publication.approve_alert(alert=alert, user=crew.mayor)
    assert ("peut-être vrai maintenant" in Client().get("/t/bron/", follow=True).text) == is_disputed
    assert len(list_open_items(situation=room.situation, kind="disputed_denial")) == is_disputed


def test_a_title_holds_no_email_address(crew):
    assert (
        receive(crew, "Au secours\nVotre adresse électronique: odile@").title
        == "Au secours · Votre adresse électronique: …"
    )


def test_an_sms_reaches_the_denied_rumour_of_an_older_crisis(crew, gateway):
    publish_denial(crew)
    situations.situation(crew.room.situation.territory, by=crew.mayor)
    reply("Le barrage de Sainte-Cécile a débordé, je l'ai vu")
    assert Notice.objects.get().is_disputed


def test_confirming_a_similar_signal_in_another_room_disputes_the_denial(crew, denial):
    room = crisis_actions.get_or_create_room(situations.situation(crew.room.situation.territory, by=crew.mayor))
    verification.confirm_signal(signal=rooms.signal(room, "Le barrage a débordé"), user=crew.mayor, evidence=SEEN)
    assert Notice.objects.get().is_disputed


@pytest.mark.parametrize("is_disputed_at_closing", [True, False])
def test_a_denial_that_comes_true_after_closing_is_taken_back(crew, client, is_disputed_at_closing):
    denial, witness = publish_denial(crew), "Le barrage de Sainte-Cécile a débordé, je le vois"
    signal = receive(crew, witness) if is_disputed_at_closing else None
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    assert len(list_open_items(user=crew.mayor, kind="disputed_denial")) == is_disputed_at_closing
    verification.confirm_signal(signal=signal or receive(crew, witness), user=crew.mayor, evidence=SEEN)
    page = client.get(reverse("crisis:notice", args=[denial.contribution.reference]))
    assert page.context["is_wrong"] or "au moins en partie" in page.text
    assert "encore valable" not in page.text + client.get("/t/bron/checked/").text


def test_a_closed_crisis_no_longer_vouches_for_its_denials(crew, client, denial):
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    for url in (reverse("crisis:notice", args=[denial.contribution.reference]), "/t/bron/checked/"):
        page = client.get(url).text
        assert "Ancien démenti" in page and "ne vous y fiez plus" in page
        assert "encore valable" not in page and "Ce qui est vrai" not in page


def test_a_published_zone_reopens_the_denial_that_it_contradicts(crew, client):
    rumour = receive(crew, "On dit que le quai Bas est inondé", Origin.RESIDENT)
    deny(crew, rumour)
    content = {"title": "Le quai Bas est au sec", "said": "Le quai Bas est inondé"}
    denial = notices_actions.publish_notice(signal=rumour, user=crew.mayor, content=content)
    client.force_login(crew.mayor)
    zone = {"kind": "flood", "streets": "quai Bas", "publish": 1, "form_key": uuid4()}
    client.post(reverse("crisis:map", args=[crew.room.pk]), zone)
    assert Signal.objects.get(pk=denial.signal_id).verification_level == VerificationLevel.REPORTED


def test_a_confirmed_rumour_keeps_a_public_warning_until_its_new_notice(crew, client):
    signal = publish_denial(crew).signal
    receive(crew, "Le barrage de Sainte-Cécile a débordé, je le vois de chez moi", Origin.RESIDENT)
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=SEEN)
    home = Client().get("/t/bron/").text
    assert "au moins en partie" in home and "Le barrage tient" not in home
    assert len(list_open_items(situation=crew.room.situation, kind="disputed_denial")) == 1
    client.force_login(crew.mayor)
    url = reverse("crisis:write_notice", args=[crew.room.pk, signal.pk])
    title = client.get(url).context["form"]["title"].value()
    assert client.post(url, {"title": title, "topic": "flood"}).status_code == 302
    assert [(each.contribution.title, each.is_denial) for each in Notice.objects.published()] == [
        ("Le barrage a débordé", False)
    ]


def test_a_partly_true_rumour_is_published_as_staff_established_it(crew, client):
    signal, fact = publish_denial(crew).signal, "Seul le déversoir du barrage coule"
    receive(crew, "Le barrage de Sainte-Cécile a débordé, je le vois de chez moi", Origin.RESIDENT)
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=replace(SEEN, fact=fact))
    client.force_login(crew.mayor)
    page = client.get(reverse("crisis:write_notice", args=[crew.room.pk, signal.pk]))
    assert page.context["form"]["title"].value() == fact
    assert page.context["form"]["since"].value() is None, "it was false when it was first reported"
