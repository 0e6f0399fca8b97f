"""A local Twilio, and the residents' side of its calls. Twilio's own package signs its callbacks."""

import base64
import json
import threading
from contextlib import contextmanager
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlencode, urlsplit

from django.test import Client
from lxml import etree
from twilio.request_validator import RequestValidator

from boucle.foundation.voice.actions.dialer import Dialer

ACCOUNT, TOKEN, SHOWN = "AC" + "0" * 32, "a-token", "+33162000000"
CALLS_PATH = f"/2010-04-01/Accounts/{ACCOUNT}/Calls"


class Handler(BaseHTTPRequestHandler):
    def handle_request(self):
        fields = parse_qs(self.rfile.read(int(self.headers.get("Content-Length") or 0)).decode())
        self.server.requests.append((self.command, self.path, fields))
        status, answer = self.server.failure or self.answer(fields)
        content = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = handle_request  # noqa: N815  # named by http.server

    def answer(self, fields):
        calls = self.server.calls
        if self.headers["Authorization"] != "Basic " + base64.b64encode(f"{ACCOUNT}:{TOKEN}".encode()).decode():
            return 401, {"code": 20003}
        if self.path == f"{CALLS_PATH}.json":
            calls.append(PhoneCall(f"CA{len(calls):032}", fields))
            return 201, {"sid": calls[-1].sid, "status": "queued"}
        [call] = [each for each in calls if self.path == f"{CALLS_PATH}/{each.sid}.json"]
        call.status = fields.get("Status", [call.status])[0]
        return 200, {"sid": call.sid, "status": call.status}

    def log_message(self, *args):
        pass


def call_back(url, token=TOKEN, **fields):
    headers = {"X-Twilio-Signature": RequestValidator(token).compute_signature(url, fields)}
    encoding = "application/x-www-form-urlencoded"
    return Client().generic("POST", urlsplit(url).path, urlencode(fields), encoding, headers=headers)


class PhoneCall:
    def __init__(self, sid, fields):
        self.sid, self.fields, self.number = sid, fields, fields["To"][0]
        self.status, self.twiml = "queued", None

    def report(self, status):
        self.status = status
        return call_back(self.fields["StatusCallback"][0], CallSid=self.sid, CallStatus=status)

    def pick_up(self):
        """Return what is said."""
        self.report("in-progress")
        self.twiml = etree.fromstring(call_back(self.fields["Url"][0], CallSid=self.sid).content)
        return self.twiml.findtext(".//Say") or ""

    def press(self, key, token=TOKEN):
        return call_back(self.twiml.find("Gather").get("action"), token, CallSid=self.sid, Digits=key)

    def listen(self, key=""):
        """Pick up, press the key if any, hang up, and return what was said."""
        said = self.pick_up()
        if key:
            self.press(key)
        self.report("completed")
        return said


class Twilio(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.calls, self.requests, self.failure = [], [], None
        self.dialer = Dialer()
        self.settings = {
            "VOICE_BACKEND": "twilio",
            "VOICE_SERVER": f"http://127.0.0.1:{self.server_port}",
            "VOICE_USER": ACCOUNT,
            "VOICE_KEY": TOKEN,
            "VOICE_NUMBER": SHOWN,
        }

    def ring(self):
        """Run the dialer, without its pauses, until it places no more. Return the new calls by number, in order."""
        before = len(self.calls)
        self.dialer.pause = timedelta()
        while self.dialer.run():
            self.dialer.pause = timedelta()
        return {each.number: each for each in self.calls[before:]}


@contextmanager
def serve():
    server = Twilio()
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    try:
        yield server
    finally:
        server.shutdown()
        server.server_close()
