"""The test SMS goes through the queue, and the status page ticks off only what has happened."""

import re
from datetime import timedelta
from io import StringIO
from urllib.parse import urlsplit

import pytest
from django.conf import settings
from django.core.management import call_command
from django.test import Client

from boucle.before.plans.models import Recipient
from boucle.during.crisis.models import Signal
from boucle.foundation.core import clock
from boucle.foundation.sms import jobs, rehearsals
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.models import IncomingSms
from tests import gateways
from tests.before.plans.call_out_helpers import activate, work
from tests.factories import accounts, contributions, rooms
from tests.foundation.sms.helpers import NUMBER, call_webhook, reply

pytestmark = [pytest.mark.essential, pytest.mark.django_db]
PAGE = "/state/sms/"


@pytest.fixture
def coordinator(client, gateway, monkeypatch):
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", "")  # nobody can reply to a name
    client.force_login(accounts.coordinator(contributions.commune()))
    return client


def rehearse(coordinator, *, has_worker=True):
    assert coordinator.post(PAGE, {"do": "test", "number": NUMBER}).status_code == 302
    if has_worker:
        jobs.send_all_due()


def read_states(coordinator):
    return " ".join(step.state for step in coordinator.get(PAGE).context["steps"])


def find_link(gateway):
    return urlsplit(re.search(r"http\S+", gateway.sent[-1][1])[0]).path


def test_each_step_is_ticked_when_it_happens(gateway, coordinator):
    rooms.crew()
    rehearse(coordinator, has_worker=False)
    assert (read_states(coordinator), gateway.sent) == ("queued waiting waiting waiting", [])
    jobs.send_all_due()
    assert read_states(coordinator) == "passed waiting waiting waiting" and "TEST" in gateway.sent[0][1]
    call_webhook({"id": "1001", "status": "delivered"})
    phone, link = Client(), find_link(gateway)
    assert phone.get(link).status_code == 200  # as a link preview does
    assert read_states(coordinator) == "passed passed waiting waiting"
    for text in ("Test. ", "« TEST »"):
        assert "Le lien fonctionne" in phone.post(link, follow=True).text
        reply(text)
    assert (read_states(coordinator), Signal.objects.count()) == ("passed passed passed passed", 0)
    rehearse(coordinator)
    phone.post(link)
    assert read_states(coordinator) == "passed waiting waiting waiting"
    assert phone.post("/sms/test/WRONG/").status_code == 404


def test_without_a_worker_it_stays_queued_then_is_given_up(gateway, coordinator):
    rehearse(coordinator, has_worker=False)
    with clock.freeze(clock.now() + timedelta(minutes=3)):
        page = coordinator.get(PAGE).text
    assert "toujours en file d’attente" in page and "peut-être arrêté" in page
    with clock.freeze(clock.now() + timedelta(minutes=61)):
        assert (read_states(coordinator), jobs.send_all_due()) == ("failed blocked blocked blocked", 0)


def test_a_new_test_replaces_the_one_that_waits(gateway, coordinator):
    rehearse(coordinator, has_worker=False)
    rehearse(coordinator)
    assert len(gateway.sent) == 1


def test_a_failure_shows_its_cause(gateway, coordinator):
    def read_cause(index):
        return coordinator.get(PAGE).context["steps"][index].note

    gateway.failure = 402, {}
    rehearse(coordinator)
    assert read_states(coordinator).startswith("queued") and "plus de crédit (HTTP 402)" in read_cause(0)
    gateway.failure = None
    rehearse(coordinator)
    call_webhook({"id": "1001", "status": "failed"})
    assert read_states(coordinator) == "passed failed blocked blocked" and "ne peut pas recevoir" in read_cause(1)
    reply("STOP")
    rehearse(coordinator)
    assert read_states(coordinator) == "failed blocked blocked blocked" and "STOP" in read_cause(0)


@pytest.mark.parametrize(
    ("gateway", "sender", "states"),
    [
        ("ovh", "", "passed waiting unsupported waiting"),
        ("brevo", "Mairie", "passed waiting waiting unsupported"),
        ("android", "", "passed unsupported waiting unsupported"),
    ],
    indirect=["gateway"],
)
def test_the_text_asks_only_for_what_the_gateway_can_do(gateway, coordinator, monkeypatch, settings, sender, states):
    settings.ORIGIN = "http://testserver"
    monkeypatch.setitem(settings.BOUCLE, "SMS_SENDER", sender)
    rehearse(coordinator)
    [(_number, text)] = gateway.sent
    assert read_states(coordinator) == states
    assert ["http" in text, "TEST" in text] == [state == "waiting" for state in states.split()[2:]]


@pytest.mark.parametrize("gateway", ["ovh"], indirect=True)
def test_a_fetched_reply_counts_and_a_missing_right_is_named(gateway, coordinator):
    rehearse(coordinator)
    gateway.rights, gateway.inbox = gateways.GUIDE_RIGHTS, {7: {"sender": NUMBER, "message": "test"}}
    receive.poll_incoming()
    assert "manque un droit" in coordinator.get(PAGE).context["steps"][3].note
    gateway.rights = ["*"]
    receive.poll_incoming()
    receive.dispatch_incoming()
    assert read_states(coordinator).endswith("passed")


@pytest.mark.parametrize(
    ("text", "number"),
    [("Test, mon voisin se noie rue Basse", NUMBER), ("Test 🆘", NUMBER), ("OK", NUMBER), ("TEST", "+33639980002")],
)
def test_any_other_text_reaches_the_crisis_room(gateway, coordinator, text, number):
    rooms.crew()
    rehearse(coordinator)
    reply(text, number)
    assert (Signal.objects.count(), read_states(coordinator)) == (1, "passed waiting waiting waiting")


def test_a_reply_before_the_test_has_left_is_not_its_reply(gateway, coordinator):
    rooms.crew()
    rehearse(coordinator, has_worker=False)
    reply("TEST")
    assert (Signal.objects.count(), read_states(coordinator)) == (1, "queued waiting waiting waiting")


def test_a_later_call_out_gets_its_answer_and_keeps_it(gateway, coordinator):
    rehearse(coordinator)
    activate()
    work(gateway, minutes=1)
    reply("OK")
    assert read_states(coordinator).endswith("waiting")
    reply("TEST")
    assert read_states(coordinator).endswith("passed") and not IncomingSms.objects.exclude(next_at=None)
    assert Recipient.objects.get(sms__number=NUMBER).answer == "coming"


def test_the_command_needs_no_worker_and_asks_for_nothing(gateway, coordinator):
    call_command("sms", test=NUMBER, stdout=StringIO())
    steps = rehearsals.list_steps(rehearsals.select_tests().get())
    assert (len(gateway.sent), [step.state for step in steps]) == (1, ["passed", "waiting", "not_asked", "not_asked"])


@pytest.mark.parametrize("gateway", ["ovh"], indirect=True)
def test_the_page_promises_no_replies_if_the_key_may_not_fetch_them(gateway, coordinator):
    assert "Les destinataires peuvent répondre" in coordinator.get(PAGE).text
    gateway.rights = gateways.GUIDE_RIGHTS
    receive.poll_incoming()
    assert "Les destinataires peuvent répondre" not in coordinator.get(PAGE).text
