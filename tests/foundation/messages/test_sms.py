"""Neighbours with only a mobile number get an SMS; when it fails, staff are asked to call them."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.conf import settings
from django.db import connection

from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Match, Notification, SmsReply
from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms import jobs as sms_jobs
from boucle.foundation.sms.actions import enqueue, receive
from boucle.foundation.sms.backends.base import Receipt
from boucle.foundation.sms.models import OutgoingSms
from tests.factories import mutual_aid
from tests.foundation.sms.helpers import reply
from tests.renamed_models import load_apps_with_former_fields

pytestmark = pytest.mark.django_db


def ask_somebody_without_mail(phone="06 39 98 08 99"):
    place = mutual_aid.place()
    need, _ = mutual_aid.need(place)
    need.contribution.contacts.update(email="", phone=phone)
    OutgoingEmail.objects.all().delete()  # the receipt was for an address
    workflow.propose_match(need=need, offer=mutual_aid.offer(place)[0], user=None)
    jobs.send_due()
    sms_jobs.send_all_due()


def test_a_gateway_url_alone_selects_the_generic_protocol(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_BACKEND", "")
    ask_somebody_without_mail()
    [(number, text)] = gateway.sent
    assert number == "+33639980899"
    assert text.startswith("Bron: ") and "Acceptez-vous" in text and "/neighbours/need/" in text
    assert not OutgoingEmail.objects.filter(next_at__isnull=False).exists() and not mutual_aid.items("callback")


@pytest.mark.parametrize(("status", "is_retried"), [(429, True), (401, True), (402, True), (503, True), (422, False)])
def test_only_a_wrong_number_is_not_retried_and_every_failure_asks_for_a_call(gateway, status, is_retried):
    gateway.failure = status, {}
    ask_somebody_without_mail()
    assert (OutgoingSms.objects.exclude(error="").get().next_at is not None) == is_retried
    assert len(mutual_aid.items("callback")) == 1


def test_a_failed_receipt_asks_for_a_call(gateway):
    ask_somebody_without_mail()
    receive.record_events([Receipt(is_delivered=False, gateway_id="1001")])
    assert len(mutual_aid.items("callback")) == 1


def test_a_sent_sms_does_not_become_a_call_when_it_is_purged(gateway):
    ask_somebody_without_mail()
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert enqueue.purge_messages()
        assert not mutual_aid.items("callback")


def test_of_two_numbers_the_mobile_gets_the_text_message(gateway):
    ask_somebody_without_mail("04 65 71 08 99 / 0639980899")
    assert [number for number, _text in gateway.sent] == ["+33639980899"]


def test_a_landline_gets_no_text_message(gateway):
    ask_somebody_without_mail("04 65 71 08 99")
    assert gateway.sent == [] and len(mutual_aid.items("callback")) == 1


def test_without_a_gateway_no_sms_is_queued():
    ask_somebody_without_mail()
    assert not OutgoingSms.objects.exists() and len(mutual_aid.items("callback")) == 1


@pytest.mark.parametrize(("text", "agrees"), [("Oui, merci !", True), ("NON", False), ("Oui mais demain", None)])
def test_only_a_plain_yes_or_no_by_sms_answers_a_proposal(gateway, text, agrees):
    ask_somebody_without_mail()
    reply(text, "+33639980899")
    assert Match.objects.get().needy_agrees is agrees and SmsReply.objects.exists() == (agrees is None)


@pytest.mark.parametrize("text", ["Je n'ai plus de chauffage depuis hier", "Au secours, je suis tombée"])
def test_the_queue_shows_a_requesters_last_sms_rather_than_their_request(gateway, text):
    ask_somebody_without_mail()
    reply(text, "+33639980899")
    [item] = mutual_aid.items("need")
    assert item.title == text


def test_a_question_texted_before_the_upgrade_can_still_be_answered(gateway):
    ask_somebody_without_mail()
    letter = OutgoingEmail.objects.first()
    Notification.objects.exclude(sms=None).update(sms=None, email=letter)
    OutgoingSms.objects.update(batch=f"email:{letter.pk}/0a1b")
    import_module("boucle.during.mutual_aid.migrations.0019_notifier").link_sms(
        load_apps_with_former_fields(), SimpleNamespace(connection=connection)
    )
    reply("OUI", "+33639980899")
    assert Match.objects.get().needy_agrees
