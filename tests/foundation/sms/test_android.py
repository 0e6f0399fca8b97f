"""The Android phone's own failures, receipts by part, priorities and rate."""

from datetime import timedelta

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command

from boucle.foundation.core import clock
from boucle.foundation.sms import backends, jobs, queries
from boucle.foundation.sms.actions import enqueue, outcome
from boucle.foundation.sms.actions import send as sending
from boucle.foundation.sms.enums import Priority
from boucle.foundation.sms.models import OutgoingSms
from tests.factories import accounts, contributions
from tests.foundation.sms.helpers import NUMBER, call_webhook, send

pytestmark = [
    pytest.mark.essential,
    pytest.mark.django_db,
    pytest.mark.parametrize("gateway", ["android"], indirect=True),
]
LIMIT, NO_SERVICE = "Send result: RESULT_ERROR_LIMIT_EXCEEDED", "Send result: RESULT_ERROR_NO_SERVICE"
UNDELIVERED = "Delivery result from SC +33639980000: 65"


@pytest.fixture(autouse=True)
def https(gateway, settings):
    settings.ORIGIN = "https://bron.example"


def report(reason=None):
    payload = {"messageId": "1001", "recipient": NUMBER, "reason": reason}
    return call_webhook({"id": "e", "event": "sms:failed" if reason else "sms:delivered", "payload": payload})


def later(**delay):
    return clock.freeze(clock.now() + timedelta(**delay))


@pytest.mark.parametrize(("reason", "words"), [(LIMIT, "sa propre limite"), (NO_SERVICE, "signale une panne")])
def test_the_phones_own_failure_pauses_the_queue_and_is_retried_once(gateway, client, reason, words):
    send()
    assert [report(reason).status_code, jobs.send_all_due(), send(batch="alert:2").status] == [200, 0, "queued"]
    report(reason)
    client.force_login(accounts.coordinator(contributions.commune()))
    assert words in client.get("/state/sms/").text
    with later(seconds=61):
        jobs.send_all_due()
    assert (gateway.sent, queries.get_blocking_error()) == ([(NUMBER, "Restez chez vous")] * 3, None)


def test_a_failure_reported_before_the_id_is_saved_is_asked_for_again(gateway):
    enqueue.enqueue_sms(batch="a", number=NUMBER, text="Venez", territory=None)
    [message] = outcome.claim_messages(1)
    assert report(LIMIT).status_code == 503
    outcome.record_outcomes([(message, "1001")])
    assert (report(LIMIT).status_code, OutgoingSms.objects.get().status) == (200, "queued")


def test_a_cancelled_message_is_not_retried(gateway):
    send()
    enqueue.cancel_batch(batch="alert:1")
    report(LIMIT)
    assert list(OutgoingSms.objects.values_list("status", "error")) == [("failed", "own_limit")]


def test_the_text_is_kept_only_until_its_receipt_or_its_expiry(gateway):
    send()
    send("Venez", batch="alert:2")
    report()
    assert list(OutgoingSms.objects.values_list("text", flat=True)) == ["", "Venez"]
    with later(hours=25):
        enqueue.expire_queued()
    assert list(OutgoingSms.objects.values_list("text", flat=True)) == ["", ""]


@pytest.mark.parametrize("reasons", [(None, UNDELIVERED), (UNDELIVERED, None), (None, UNDELIVERED, None)])
def test_one_failed_part_fails_the_message_in_any_order(gateway, reasons):
    message = send("Sortez. " * 30)
    assert {report(reason).status_code for reason in reasons} == {200}
    message.refresh_from_db()
    assert (message.status, message.error, message.needs_call) == ("failed", "recipient", True)


def test_a_site_without_https_is_told_so(gateway, settings):
    settings.ORIGIN = "http://bron.example"
    with pytest.raises(CommandError, match="que des adresses HTTPS"):
        call_command("sms", "--webhook")


def test_call_outs_skip_the_slow_rate_and_the_phones_backlog(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_RATE", 0)
    monkeypatch.setattr(sending, "limiter", sending.RateLimiter())
    monkeypatch.setattr(sending, "round_robin", sending.RoundRobin())
    monkeypatch.setattr(sending, "RUN_SECONDS", 2.5)
    numbers = [NUMBER, "+33639980002"]
    enqueue.enqueue_many(batch="alert:1", numbers=numbers, text="Sortez", territory=None)
    enqueue.enqueue_many(batch="c", numbers=numbers, text="Venez", territory=None, priority=Priority.CALL_OUT)
    sending.send_due()
    assert (gateway.priorities, round(backends.get_rate() * 3600)) == ([100, 100, 0], 180)


def test_no_reply_is_asked_for_while_the_phone_refuses_the_webhook(gateway):
    gateway.failure = (401, {})
    with pytest.raises(CommandError):
        call_command("sms", webhook=True)
    assert (queries.can_receive_replies(), queries.can_receive_receipts()) == (False, False)
    gateway.failure = None
    call_command("sms", webhook=True)
    assert (queries.can_receive_replies(), queries.can_receive_receipts()) == (True, True)
