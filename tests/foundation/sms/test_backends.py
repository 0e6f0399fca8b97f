"""Each backend against a local server that enforces its provider's documented contract."""

import hmac
import json

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command

from boucle.foundation.sms import backends, queries
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends import base
from boucle.foundation.sms.models import IncomingSms
from tests.foundation.sms.helpers import NUMBER, call_webhook, send

pytestmark = [pytest.mark.essential, pytest.mark.django_db]
every_gateway = pytest.mark.parametrize("gateway", ["generic", "brevo", "ovh", "android"], indirect=True)


def only(provider):
    return pytest.mark.parametrize("gateway", [provider], indirect=True)


def post_receipt(gateway, is_delivered):
    match gateway.provider:
        case "generic":
            return call_webhook({"id": "1001", "status": "delivered" if is_delivered else "failed"})
        case "brevo":
            body = {"messageId": 1001, "to": NUMBER[1:], "msg_status": "delivered" if is_delivered else "hard_bounce"}
            return call_webhook(body, "?" + gateway.webhooks["receipt"].partition("?")[2])
    return call_webhook(None, f"?id=1001&dlr={1 if is_delivered else 16}")


@every_gateway
@pytest.mark.parametrize(("text", "sent"), [("Forêt évacuée & l’école", "Foret évacuée & l'école"), ("Увага", "Увага")])
def test_a_message_is_accepted_and_its_text_is_not_kept(gateway, text, sent, settings):
    settings.ORIGIN = "http://bron.example"  # so that the Android phone cannot ask for a retry
    message = send(text)
    assert gateway.sent == [(NUMBER, sent)]
    assert (message.status, message.gateway_id, message.text) == ("sent", "1001", "")


@pytest.mark.parametrize("gateway", ["generic", "brevo", "ovh"], indirect=True)
@pytest.mark.parametrize(("receipts", "status"), [([True, True, False], "delivered"), ([False, False], "failed")])
def test_receipts_may_be_repeated_and_delivery_is_final(gateway, receipts, status):
    message = send()
    assert {post_receipt(gateway, each).status_code for each in receipts} == {200}
    message.refresh_from_db()
    assert (message.status, message.needs_call) == (status, status == "failed")


@every_gateway
def test_a_wrong_number_fails_alone(gateway):
    gateway.invalid = {NUMBER}
    assert (send().error, send(number="+33639980002").status) == ("recipient", "sent")


@every_gateway
def test_a_wrong_key_is_our_error_and_the_message_stays_queued(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_KEY", "another")
    message = send()
    assert (message.status, message.needs_call, queries.get_blocking_error()) == ("queued", True, "config")


@pytest.mark.parametrize(
    ("gateway", "failure", "error"),
    [
        ("brevo", (400, {"code": "not_enough_credits"}), "credit"),
        ("brevo", (400, {"code": "invalid_parameter", "message": "Invalid sender name"}), "config"),
        ("ovh", (402, {"message": "Not enough credits (left: 0.00)"}), "credit"),
        ("brevo", (400, {"code": "invalid_parameter", "message": "Maximum number of messages reached"}), "config"),
        ("ovh", (403, {"message": "Not enough credits (left: 0.00)"}), "credit"),
        ("ovh", (422, {}), "config"),
        ("android", (400, {"message": "Unknown SIM"}), "config"),
        ("android", (200, b"<html>Sign in to the Wi-Fi</html>"), "config"),
        ("generic", (429, {}), "rate"),
        ("generic", (302, {}), "config"),
        ("generic", (503, {}), "down"),
    ],
    indirect=["gateway"],
)
def test_errors_are_classified(gateway, failure, error):
    gateway.failure = failure
    assert (send().status, queries.get_blocking_error()) == ("queued", error)


def test_a_gateway_that_hangs_times_out(gateway, monkeypatch):
    monkeypatch.setattr(base, "TIMEOUT_SECONDS", 0.1)
    gateway.latency = 30
    assert (send().status, queries.get_blocking_error()) == ("queued", "down")


@pytest.mark.parametrize(("name", "value"), [("SMS_BACKEND", "pigeon"), ("SMS", "")])
def test_a_wrong_setting_is_named(gateway, monkeypatch, name, value):
    monkeypatch.setitem(settings.BOUCLE, name, value)
    assert (send().status, queries.get_gateway_state().detail) == ("queued", f"BOUCLE_{name}")
    with pytest.raises(CommandError, match=f"BOUCLE_{name}"):
        call_command("sms", "--test", NUMBER)


@only("ovh")
def test_ovh_replies_are_stored_before_they_are_deleted_there(gateway):
    gateway.inbox = {7: {"sender": NUMBER, "message": "J'arrive"}, 8: {"sender": NUMBER, "message": "dans 5 min"}}
    receive.poll_incoming()
    assert (list(IncomingSms.objects.values_list("text", flat=True)), gateway.inbox) == (["J'arrive", "dans 5 min"], {})


@only("brevo")
def test_a_brevo_reply_is_stored_once(gateway):
    for text in ("Oui", "Oui", "Non"):
        call_webhook({"messageId": 1, "to": NUMBER[1:], "msg_status": "replied", "reply": text, "ts_event": 5})
    assert list(IncomingSms.objects.values_list("number", "text")) == [(NUMBER, "Oui"), (NUMBER, "Non")]


@only("android")
def test_an_android_message_needs_the_right_signature(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SIGNING_KEY", "secret")
    body = json.dumps({"event": "sms:received", "id": "e1", "payload": {"sender": "0639980001", "message": "Aide"}})
    signature = hmac.new(b"secret", f"{body}123".encode(), "sha256").hexdigest()
    calls = [call_webhook(body, **{"X-Signature": signature, "X-Timestamp": stamp}) for stamp in ("124", "123", "123")]
    assert [each.status_code for each in calls] == [403, 200, 200]
    assert IncomingSms.objects.get().number == NUMBER


@pytest.mark.parametrize(("gateway", "count"), [("android", 3), ("ovh", 1), ("generic", 0)], indirect=["gateway"])
def test_the_command_registers_the_webhook(gateway, count, capsys, settings):
    settings.ORIGIN = "https://bron.example"
    call_command("sms", "--webhook")
    assert list(gateway.webhooks.values()) == [backends.build_webhook_url()] * count
    assert backends.build_webhook_url() in capsys.readouterr().out


@every_gateway
@pytest.mark.parametrize("body", ["[1]", "{", '{"event": "sms:received", "payload": 3}', '{"msg_status": "replied"}'])
def test_a_malformed_call_is_refused(gateway, body):
    assert call_webhook(body).status_code == 400
