"""Alerts and sign-up codes obey what the gateway can do."""

import pytest
from django.conf import settings

from boucle.during.crisis.alerts.subscribers.preview import preview_audience
from boucle.foundation.sms.actions import receive
from tests import gateways, scenes
from tests.during.crisis.alerts.alerts_helpers import send
from tests.during.crisis.alerts.subscribers.helpers import subscribe, work
from tests.factories import rooms

pytestmark = pytest.mark.essential


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.mark.parametrize(
    ("gateway", "sender", "rights", "has_link", "has_stop"),
    [
        ("ovh", "", ["*"], False, True),
        ("ovh", "", gateways.GUIDE_RIGHTS, False, False),
        ("ovh", "Mairie", ["*"], True, False),
        ("brevo", "Mairie", [], True, False),
        ("brevo", "36180", [], True, False),
    ],
    indirect=["gateway"],
)
def test_nothing_is_blocked_and_no_reply_is_asked_in_vain(
    crew, client, gateway, monkeypatch, sender, rights, has_link, has_stop
):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", sender)
    gateway.rights = rights
    receive.poll_incoming()
    client.post("/t/bron/alerts/sign-up/", {"destination": "06 39 98 00 02", "language": "fr"})
    work()
    subscribe(crew, "+33639980001")
    send(crew)
    work()
    code, alert = (text for _number, text in gateway.sent)
    assert (gateway.blocked, "://" in alert, "STOP" in code) == ([], has_link, has_stop)
    assert has_stop or "répondez" not in (code + alert).lower()


@pytest.mark.parametrize("gateway", ["ovh"], indirect=True)
def test_numbers_that_the_gateway_cannot_text_are_counted_and_listed_as_calls(crew, gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "")
    for number in ("+33639980001", "+32470654321", "+596696201234"):
        subscribe(crew, number)
    alert = send(crew)
    work()
    preview = preview_audience(alert)
    assert (preview.channels["sms"], preview.channels["call"]) == (len(gateway.sent), alert.calls.count()) == (1, 2)
