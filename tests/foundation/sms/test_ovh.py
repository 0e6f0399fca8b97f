"""OVHcloud's rights, receipts and short number."""

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command

from boucle.foundation.sms import backends, queries
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.models import IncomingSms
from tests import gateways
from tests.factories import accounts, contributions
from tests.foundation.sms.helpers import NUMBER, call_webhook, send
from tests.roles import read_main

pytestmark = [pytest.mark.essential, pytest.mark.django_db, pytest.mark.parametrize("gateway", ["ovh"], indirect=True)]
ACCOUNT = f"/sms/{gateways.ACCOUNT}"


@pytest.fixture(autouse=True)
def short_number(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "")


def test_the_key_of_the_guides_sends_and_staff_read_the_missing_right(gateway, client):
    gateway.rights = gateways.GUIDE_RIGHTS
    receive.poll_incoming()
    assert (send().status, queries.get_blocking_error(), queries.can_receive_replies()) == ("sent", None, False)
    client.force_login(accounts.coordinator(contributions.commune()))
    page = client.get("/state/sms/").text
    assert f"manque un droit à la clé de la passerelle SMS (GET {ACCOUNT}/incoming)" in page
    assert f"DELETE {ACCOUNT}/incoming/*" in page
    gateway.rights = ["*"]
    receive.poll_incoming()
    assert (queries.get_reply_error(), queries.can_receive_replies()) == (None, True)


def test_the_declared_rights_are_enough(gateway):
    gateway.rights, gateway.inbox = backends.get_capabilities().rights, {7: {"sender": NUMBER, "message": "Oui"}}
    receive.poll_incoming()
    assert (backends.get_backend().register_webhook(), send().status, gateway.inbox) == (True, "sent", {})


def test_a_virtual_number_uses_its_own_routes(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "06 39 98 00 00")
    gateway.rights = [each for each in backends.get_capabilities().rights if "/virtualNumbers/0033639980000/" in each]
    gateway.inbox = {7: {"sender": NUMBER, "message": "Oui"}}
    receive.poll_incoming()
    assert (send().status, IncomingSms.objects.get().text, gateway.inbox) == ("sent", "Oui", {})


def test_a_key_without_the_virtual_numbers_rights_still_sends(gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "+33639980000")
    gateway.rights = [f"POST {ACCOUNT}/jobs"]
    receive.poll_incoming()
    assert (send().status, queries.can_receive_replies()) == ("sent", False)


def test_a_missing_right_to_send_or_to_register_is_named(gateway):
    gateway.rights = []
    assert (send().status, queries.get_gateway_state().detail) == ("queued", f"POST {ACCOUNT}/jobs")
    with pytest.raises(GatewayError, match=f"PUT {ACCOUNT}"):
        backends.get_backend().register_webhook()


def test_replies_that_cannot_be_read_or_deleted_do_not_hide_the_others(gateway):
    gateway.rights = ["GET *"]
    gateway.inbox = {6: {}, 7: {"sender": NUMBER, "message": "Oui"}, 8: {"sender": NUMBER, "message": "Non"}}
    receive.poll_incoming()
    receive.poll_incoming()
    assert list(IncomingSms.objects.values_list("text", flat=True)) == ["Oui", "Non"]
    assert (queries.get_reply_error().detail, queries.can_receive_replies()) == (f"DELETE {ACCOUNT}/incoming/*", True)


@pytest.mark.parametrize("failure", [(503, {}), (429, {}), (402, {}), (200, 5)])
def test_no_failure_to_read_replies_stops_sending(gateway, failure):
    gateway.failure = failure
    receive.poll_incoming()
    gateway.failure = None
    assert (bool(queries.get_reply_error()), send().status) == (True, "sent")


@pytest.mark.parametrize(
    ("query", "status"),
    [
        ("ptt=4&date=2027-01-12&description=1&descriptionDlr=Delivered", "delivered"),
        ("ptt=4", "delivered"),
        ("dlr=1&description=Delivered", "delivered"),
        ("ptt=5&description=2", "failed"),
        ("ptt=1&description=8", "sent"),
    ],
)
def test_a_receipt_is_read_in_the_form_of_the_guide_and_of_clients(gateway, query, status):
    message = send()
    assert call_webhook(None, f"?id=1001&{query}").status_code == 200
    message.refresh_from_db()
    assert message.status == status


def test_what_the_short_number_cannot_send_fails_alone_with_its_true_cause(gateway):
    messages = [send(number="+32470000001"), send("Sortez. " * 120), send(batch="alert:2")]
    assert [(each.error, each.needs_call) for each in messages] == [("country", True), ("too_long", True), ("", False)]


def test_a_job_without_credit_is_not_blamed_on_the_number(gateway, monkeypatch):
    answer = 200, {"ids": [], "invalidReceivers": [], "creditsLeft": 0}
    monkeypatch.setattr(gateways.Handler, "answer_ovh_job", lambda self: answer)
    assert (send().status, queries.get_blocking_error()) == ("queued", "credit")


@pytest.mark.parametrize("repair", ["button", "call"])
def test_no_receipt_is_promised_while_the_gateway_refuses_the_webhook(gateway, client, repair):
    gateway.rights = gateways.GUIDE_RIGHTS
    with pytest.raises(CommandError):
        call_command("sms", webhook=True)
    client.force_login(accounts.coordinator(contributions.commune()))
    client.post("/state/sms/", {"do": "connect"})
    page = read_main(client.post("/state/sms/", {"do": "test", "number": NUMBER}, follow=True))
    assert f"PUT {ACCOUNT}" in page.get("alert", "accusés de réception").text
    assert "ne peut pas confirmer" in page.text and f"PUT {ACCOUNT}" in page.get("listitem", "Accusé").text
    if repair == "button":
        gateway.rights = ["*"]
        client.post("/state/sms/", {"do": "connect"})
    else:
        call_webhook(None, "?id=1&dlr=1")
    page = read_main(client.get("/state/sms/"))
    assert not page.all("alert") and "La passerelle peut confirmer" in page.text
