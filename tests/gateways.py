"""Local SMS gateways that enforce the providers' documented contracts, and record what they accept."""

import base64
import hashlib
import json
import re
import threading
import time
from contextlib import contextmanager, suppress
from fnmatch import fnmatch
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from django.utils.http import parse_http_date

from boucle.foundation.core import clock, sms

KEY, USER, CONSUMER, ACCOUNT = "a key", "boucle", "a consumer", "sms-ab12-1"
CLOCK_OFFSET = 3600  # OVHcloud's clock differs from ours
GUIDE_RIGHTS = ["GET /sms", "GET /sms/*/jobs", "POST /sms/*/jobs"]  # of the key that OVHcloud's guides create
LINK = re.compile(r"://|\w\.[a-z]{2}")


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # one packet a response

    def handle_request(self):
        server = self.server
        self.raw = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.body = json.loads(self.raw) if self.raw else {}
        server.released.wait(server.latency)
        status, answer = server.failure or server.check_rate() or getattr(self, f"answer_{server.provider}")()
        content = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
        with suppress(OSError):  # the client has stopped waiting
            self.send_response(status)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)
            self.wfile.flush()

    do_GET = do_POST = do_PUT = do_DELETE = handle_request  # noqa: N815  # named by http.server

    def log_message(self, *args):
        pass

    def answer_generic(self):
        if self.headers["Authorization"] != f"Bearer {KEY}":
            return 401, {}
        if set(self.body) != {"to", "text"} or self.body["to"] in self.server.invalid:
            return 422, {}
        self.server.validities.append(parse_http_date(self.headers["Expires"]) - clock.now().timestamp())
        return 202, {"id": self.server.accept(self.body["to"], self.body["text"])}

    def answer_brevo(self):
        body = self.body
        if self.headers["api-key"] != KEY:
            return 401, {"code": "unauthorized", "message": "Key not found"}
        if (self.command, self.path) != ("POST", "/transactionalSMS/send"):
            return 404, {}
        if not re.fullmatch(r"[A-Za-z0-9]{1,11}", body["sender"]):
            return 400, {"code": "invalid_parameter", "message": "Invalid sender name"}
        if f"+{body['recipient']}" in self.server.invalid:
            return 400, {"code": "invalid_parameter", "message": "Invalid telephone number"}
        if body["type"] != "transactional" or (
            sms.measure_message(body["content"]).non_gsm and not body["unicodeEnabled"]
        ):
            return 400, {"code": "invalid_parameter"}
        if "STOP" in body["content"]:  # advertising, which is held back at night
            self.server.blocked.append(body["content"])
            return 201, {"messageId": 1}
        self.server.webhooks["receipt"] = body["webUrl"]
        return 201, {"messageId": self.server.accept(f"+{body['recipient']}", body["content"])}

    def answer_ovh(self):
        server, now, body = self.server, int(time.time()) + CLOCK_OFFSET, self.body
        if self.path == "/auth/time":
            return 200, now
        stamp = self.headers["X-Ovh-Timestamp"]
        signed = "+".join([KEY, CONSUMER, self.command, server.url + self.path, self.raw.decode(), stamp])
        signature = "$1$" + hashlib.sha1(signed.encode(), usedforsecurity=False).hexdigest()
        if (self.headers["X-Ovh-Application"], self.headers["X-Ovh-Consumer"]) != (USER, CONSUMER):
            return 403, {"errorCode": "INVALID_KEY"}
        if self.headers["X-Ovh-Signature"] != signature or abs(int(stamp) - now) > 180:
            return 400, {"errorCode": "INVALID_SIGNATURE"}
        if not any(fnmatch(f"{self.command} {self.path}", right) for right in server.rights):
            return 403, {"errorCode": "NOT_GRANTED_CALL", "message": "This call has not been granted"}
        match self.command, self.path.removeprefix(f"/sms/{ACCOUNT}").split("/")[1:]:
            case "POST", ["jobs"] if body["noStopClause"] and ("sender" in body) != ("senderForResponse" in body):
                return self.answer_ovh_job()
            case "POST", ["virtualNumbers", "0033639980000", "jobs"] if body.keys() <= {
                "message",
                "receivers",
                "coding",
                "validityPeriod",
            }:
                return self.answer_ovh_job()
            case "GET", ["incoming"] | ["virtualNumbers", "0033639980000", "incoming"]:
                return 200, list(server.inbox)
            case "GET", [*_, "incoming", number]:
                return 200, server.inbox[int(number)]
            case "DELETE", [*_, "incoming", number]:
                del server.inbox[int(number)]
                return 200, None
            case "PUT", []:
                server.webhooks["receipt"] = body["callBack"]
                return 200, None
        return 404, {}

    def answer_ovh_job(self):
        server, text, numbers = self.server, self.body["message"], self.body["receivers"]
        is_short_number = "senderForResponse" in self.body
        if len(text) > 918:
            return 400, {"message": "Message is too long"}
        if is_short_number and LINK.search(text):  # accepted, and never sent
            server.blocked.append(text)
            return 200, {"ids": [1], "invalidReceivers": []}
        invalid = [each for each in numbers if each in server.invalid or (is_short_number and each[:3] != "+33")]
        server.validities.append(self.body["validityPeriod"] * 60)
        ids = [server.accept(number, text) for number in numbers if number not in invalid]
        return 200, {"ids": ids, "invalidReceivers": invalid}

    def answer_android(self):
        if self.headers["Authorization"] != "Basic " + base64.b64encode(f"{USER}:{KEY}".encode()).decode():
            return 401, b""
        if self.path == "/webhooks":
            if not self.body["url"].startswith("https://"):
                return 400, {"message": "url must start with https://"}
            self.server.webhooks[self.body["event"]] = self.body["url"]
            return 201, self.body
        [number] = self.body["phoneNumbers"]
        if self.path != "/message" or number in self.server.invalid or self.body["ttl"] < 5:
            return 400, {"message": "invalid phone number"}
        self.server.validities.append(self.body["ttl"])
        self.server.priorities.append(self.body.get("priority", 0))
        return 202, {"id": str(self.server.accept(number, self.body["textMessage"]["text"])), "state": "Pending"}


class Gateway(ThreadingHTTPServer):
    """`sent` lists (number, text). `failure` is a (status, body) to answer with, `rate` the calls allowed a second."""

    request_queue_size = 128

    def __init__(self, provider):
        super().__init__(("127.0.0.1", 0), Handler)
        self.provider, self.url = provider, f"http://127.0.0.1:{self.server_port}"
        self.sent, self.times, self.invalid, self.webhooks, self.inbox = [], [], set(), {}, {}
        self.failure, self.latency, self.rate = None, 0.0, 0
        self.rights, self.blocked, self.priorities = ["*"], [], []
        self.validities = []  # in seconds
        self.lock, self.released = threading.Lock(), threading.Event()

    def accept(self, number, text):
        with self.lock:
            self.sent.append((number, text))
            self.times.append(time.monotonic())
            return 1000 + len(self.sent)

    def check_rate(self):
        """Averaged over five seconds."""
        allowed = 5 * self.rate
        return (
            (429, {})
            if allowed and len(self.times) >= allowed and time.monotonic() - self.times[-allowed] < 5
            else None
        )

    def handle_error(self, request, client_address):
        pass

    @property
    def settings(self):
        return {
            "SMS_BACKEND": self.provider,
            "SMS": self.url,
            "SMS_KEY": KEY,
            "SMS_USER": USER,
            "SMS_SENDER": "Mairie",
            "SMS_ACCOUNT": ACCOUNT,
            "SMS_CONSUMER_KEY": CONSUMER,
            "SMS_RATE": 60_000,
        }


@contextmanager
def serve(provider="generic"):
    with Gateway(provider) as server:
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        try:
            yield server
        finally:
            server.released.set()
            server.shutdown()
