"""People with only a phone number get an SMS, through a real local gateway."""

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest
from django.conf import settings

from boucle.during.exchange.matching.actions import workflow
from boucle.foundation.messages import engine, jobs
from boucle.foundation.messages.enums import ErrorType
from boucle.foundation.messages.models import OutgoingEmail
from tests.factories import exchange

pytestmark = pytest.mark.django_db


class Gateway(BaseHTTPRequestHandler):
    taken: list[tuple[str, dict[str, str]]] = []
    status = 202

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.taken.append((self.headers["Authorization"], json.loads(body)))
        self.send_response(self.status)
        self.end_headers()

    def log_message(self, *args: Any) -> None:
        pass


@pytest.fixture
def gateway(monkeypatch: pytest.MonkeyPatch) -> Iterator[type[Gateway]]:
    server = HTTPServer(("127.0.0.1", 0), Gateway)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    monkeypatch.setitem(settings.BOUCLE, "SMS", f"http://127.0.0.1:{server.server_port}/send")
    monkeypatch.setitem(settings.BOUCLE, "SMS_KEY", "a key")
    Gateway.taken, Gateway.status = [], 202
    yield Gateway
    server.shutdown()
    server.server_close()


def ask_somebody_without_mail(phone: str = "06 39 98 08 99") -> None:
    place = exchange.place()
    need, _ = exchange.need(place)
    need.contribution.contacts.update(email="", phone=phone)
    OutgoingEmail.objects.all().delete()  # the receipt was for an address
    workflow.propose_match(need=need, offer=exchange.offer(place)[0], user=None)
    jobs.send_due()


def test_a_neighbour_without_an_email_address_gets_an_sms(gateway: type[Gateway]) -> None:
    ask_somebody_without_mail()
    [(key, message)] = gateway.taken
    assert (key, message["to"]) == ("Bearer a key", "+33639980899")
    assert message["text"].startswith("Un voisin pourrait vous aider http") and "/neighbours/need/" in message["text"]
    assert not OutgoingEmail.objects.filter(next_at__isnull=False).exists()


@pytest.mark.parametrize(("status", "error", "is_tried_again"), [(429, "server", True), (422, "mailbox", False)])
def test_a_gateway_error_is_retried_or_not_depending_on_its_status(
    gateway: type[Gateway], status: int, error: str, is_tried_again: bool
) -> None:
    gateway.status = status
    ask_somebody_without_mail()
    email = OutgoingEmail.objects.exclude(trouble="").get()
    assert (email.trouble, email.next_at is not None) == (ErrorType(error), is_tried_again)


def test_a_landline_gets_no_text_message(gateway: type[Gateway]) -> None:
    ask_somebody_without_mail("04 65 71 08 99")
    assert gateway.taken == [] and len(exchange.items("callback")) == 1


def test_without_a_gateway_no_sms_is_queued() -> None:
    ask_somebody_without_mail()
    assert not OutgoingEmail.objects.filter(contact__email="").exists()


@pytest.mark.parametrize(
    ("entered", "country", "number"),
    [
        ("04 65 71 08 60", "FR", "+33465710860"),
        ("0470/12.34.56", "BE", "+32470123456"),
        ("+32 470 12 34 56", "FR", "+32470123456"),
        ("0033 4 65 71 08 60", "BE", "+33465710860"),
        ("demander à la gardienne", "FR", ""),
    ],
)
def test_numbers_are_converted_to_international_format(entered: str, country: str, number: str) -> None:
    assert engine.format_e164(entered, country) == number
