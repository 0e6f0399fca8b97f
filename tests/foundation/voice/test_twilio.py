"""What is sent to Twilio and accepted from it, checked with its own package and its API description."""

import json
import sys
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlsplit
from xml.etree.ElementTree import canonicalize

import jsonschema
import pytest
from django.urls import reverse
from twilio.http import HttpClient
from twilio.http.response import Response
from twilio.request_validator import RequestValidator
from twilio.rest import Client as TwilioClient
from twilio.rest.api.v2010.account.call import CallInstance
from twilio.twiml.voice_response import VoiceResponse

from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.voice import numbers, queries, speech
from boucle.foundation.voice.backends import twilio as backend
from boucle.foundation.voice.models import Call
from tests import telephones
from tests.factories import accounts, contributions
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = [pytest.mark.django_db, pytest.mark.essential]
OWN = "+33465710001"
DESCRIPTION = Path(sys.prefix) / "twilio" / "twilio_api_v2010.json"  # see twilio_api.sh


class Recorder(HttpClient):
    def __init__(self):
        self.requests = []

    def request(self, method, url, params=None, data=None, **options):
        fields = {name: value if isinstance(value, list) else [str(value)] for name, value in (data or {}).items()}
        self.requests.append((method, urlsplit(url).path, fields))
        return Response(201, "{}")


@pytest.fixture
def staff():
    return client_for(accounts.coordinator(contributions.commune()))


def ask_for_test(staff, number=OWN):
    url = reverse("voice:status")
    return submit(staff, url, url, number=number, follow=True)


def read_status(staff):
    return read_main(staff.get(reverse("voice:status"))).text


def test_the_requests_are_those_of_twilios_own_client(staff, twilio):
    ask_for_test(staff)
    call = twilio.ring()[OWN]
    row = Call.objects.get()
    twilio.dialer.backend.check(row)
    twilio.dialer.backend.hang_up(row)
    recorder = Recorder()
    theirs = TwilioClient(telephones.ACCOUNT, telephones.TOKEN, http_client=recorder).calls
    theirs.create(
        to=OWN,
        from_=telephones.SHOWN,
        url=backend.build_url(row, "say"),
        status_callback=backend.build_url(row, "status"),
        status_callback_event=["initiated", "ringing", "answered", "completed"],
        timeout=40,
        time_limit=2 * speech.estimate_seconds(row.text),
    )
    theirs(call.sid).fetch()
    theirs(call.sid).update(status=CallInstance.UpdateStatus.COMPLETED)
    assert twilio.requests == recorder.requests
    statuses = {value for name, value in vars(CallInstance.Status).items() if name.isupper()}
    assert statuses - backend.OUTCOMES.keys() == {"queued", "ringing", "in-progress"}


def read_form(fields, properties):
    """Give posted fields the types that the description declares."""
    readers = {"array": list, "integer": lambda values: int(*values)}
    return {name: readers.get(properties[name].get("type"), "".join)(values) for name, values in fields.items()}


@pytest.mark.slow
def test_the_requests_and_the_statuses_are_those_of_twilios_api_description(staff, twilio):
    if not DESCRIPTION.exists():
        pytest.skip("needs the description that `make test-slow` downloads where npm exists")
    api = json.loads(DESCRIPTION.read_text())
    ask_for_test(staff)
    sid = twilio.ring()[OWN].sid
    twilio.dialer.backend.check(Call.objects.get())
    twilio.dialer.backend.hang_up(Call.objects.get())
    operations = []
    for method, path, fields in twilio.requests:
        operation = api["paths"][path.replace(telephones.ACCOUNT, "{AccountSid}").replace(sid, "{Sid}")][method.lower()]
        operations.append(operation["operationId"])
        if fields:
            schema = operation["requestBody"]["content"]["application/x-www-form-urlencoded"]["schema"]
            jsonschema.validate(read_form(fields, schema["properties"]), schema | {"components": api["components"]})
    assert operations == ["CreateCall", "FetchCall", "UpdateCall"]
    assert api["servers"] == [{"url": backend.API}]
    assert api["components"]["securitySchemes"]["accountSid_authToken"]["scheme"] == "basic"
    schemas = api["components"]["schemas"]
    assert {"sid", "status"} <= schemas["api.v2010.account.call"]["properties"].keys()
    assert set(schemas["call_enum_status"]["enum"]) ^ backend.OUTCOMES.keys() == {"queued", "ringing", "in-progress"}


def test_the_message_is_the_twiml_that_twilios_package_writes():
    call = Call(language="nl", text="Ga <nu> weg & bel 112")
    expected = VoiceResponse()
    gather = expected.gather(action=backend.build_url(call, "key"), num_digits=1, timeout=8)
    for seconds in (1, 3):
        gather.pause(length=seconds)
        gather.say(call.text, language="nl-NL", voice="Polly.Lotte")
    assert canonicalize(backend.write_message(call).decode()) == canonicalize(str(expected))
    assert backend.VOICES.keys() == phrases.load_phrases()["languages"].keys()


@pytest.mark.parametrize("signed", ["https://crise.example/a/?b=c", "https://crise.example:443/a/?b=c"])
def test_a_signature_holds_with_or_without_the_port(signed):
    signature = RequestValidator("token").compute_signature(signed, {"To": "+33", "Digits": "é"})
    fields = [("To", ["+33"]), ("Digits", ["é"])]
    assert backend.is_signed("https://crise.example/a/?b=c", fields, signature, "token")
    assert not backend.is_signed("https://crise.example/a/?b=c", fields[:1], signature, "token")


def test_a_test_call_passes_only_with_a_key_that_twilio_signed(staff, twilio):
    ask_for_test(staff)
    call = twilio.ring()[OWN]
    assert "essai des appels" in call.pick_up()
    assert call.press("1", token="a guess").status_code == 403
    assert b"<Say" in call.press("7").content
    assert "appel en cours" in read_status(staff)
    assert b"<Hangup" in call.press("1").content
    assert "touche 1 tapée" in read_status(staff)


@pytest.mark.parametrize(
    ("failure", "problem"),
    [((401, {"code": 20003}), "config"), ((503, {}), "down"), ((400, {"code": 21211}), None)],
)
def test_a_refusal_is_blamed_on_the_number_only_if_twilio_says_so(staff, twilio, failure, problem):
    twilio.failure = failure
    ask_for_test(staff)
    twilio.ring()
    assert queries.find_problem() == problem
    twilio.failure = None
    ask_for_test(staff)
    twilio.ring()[OWN].report("ringing")
    assert queries.find_problem() is None


def test_a_provider_that_never_calls_back_is_a_problem_and_a_lost_end_is_fetched(staff, twilio):
    ask_for_test(staff)
    silent = twilio.ring()[OWN]
    with clock.freeze(clock.now() + timedelta(seconds=45)):
        twilio.ring()
        assert (queries.find_problem(), silent.status) == ("no_news", "completed")
        ask_for_test(staff)
        call = twilio.ring()[OWN]
        call.report("ringing")
        call.status = "busy"
    with clock.freeze(clock.now() + timedelta(seconds=90)):
        twilio.ring()
        assert (Call.objects.last().outcome, queries.find_problem()) == ("busy", None)


@pytest.mark.parametrize(
    ("number", "is_allowed"),
    [
        *((each, True) for each in (OWN, "+33639980001", "+33972101007", "+262262123456", "+31612345678")),
        *((each, False) for each in ("+33899123456", "+33800123456", "+31900123456", "+4915123456789", "112", "")),
    ],
)
def test_only_ordinary_numbers_of_the_allowed_countries_are_rung(settings, number, is_allowed):
    settings.BOUCLE = settings.BOUCLE | {"VOICE_COUNTRIES": "NL"}
    assert numbers.may_ring(number, contributions.commune()) == is_allowed


def test_an_administrator_sets_up_a_trunk_and_is_led_to_a_test_call(client):
    contributions.commune()
    administrator = accounts.user()
    User.objects.update(is_staff=True, is_superuser=True)
    client.force_login(administrator)
    url = reverse("site:settings", args=["voice"])
    trunk = {"voice_backend": "sip", "voice_number": "01 62 00 00 00", "voice_server": "127.0.0.1:5060"}
    assert "point-virgule" in submit(client, url, url, voice_key="a;b", **trunk).text
    assert submit(client, url, url, voice_countries="nl, de", voice_lines=4, **trunk).url == reverse("voice:status")
    assert (queries.has_provider(), queries.get_line_count()) == (True, 4)


def test_times_and_links_are_made_fit_to_be_spoken():
    assert speech.prepare("Partez avant 18 h 30 ou 19 h : https://a.example/b") == "Partez avant 18:30 ou 19:00."
