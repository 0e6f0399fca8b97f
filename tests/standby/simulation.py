"""A real site and a real standby laptop, with a faulty link between them, and seeded random outages."""

import base64
import contextlib
import http.client
import json
import random
import re
import subprocess
import sys
import threading
import time
from collections import Counter
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import urllib3

from tests import gateways
from tests.journeys import servers

ACTOR = """
import json, sys, traceback, django
django.setup()
from tests.standby.actor import Actor
actor = Actor()
for line in sys.stdin:
    name, *arguments = json.loads(line)
    try:
        print(json.dumps([getattr(actor, name)(*arguments), ""], default=str), flush=True)
    except Exception:
        print(json.dumps([None, traceback.format_exc()]), flush=True)
"""
OPENING = "write_line create_task take_call open_shelter close_road start_calls evacuate".split()
OPERATIONS = [
    *OPENING,
    *"start_crisis strike_line finish_task drop_task end_signal merge_signals report_as_resident ask_for_help".split(),
    *"check_in commit_resource end_zone record_call report_status send_alert sign_report".split(),
    *["take_news", "place_household", "order_a_street"] * 2,
]
FAULTS = ("502", "lost answer", "truncated")
CSRF = "a" * 32


class Link(ThreadingHTTPServer):
    """A proxy in front of the site. `fault` spoils every transfer, and `transferred` counts bytes both ways."""

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), LinkHandler)
        self.port, self.fault, self.transferred = port, "", 0
        self.during_copy = []  # functions to call, once, while the laptop waits for the site's rows
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()

    def handle_error(self, request, client_address):
        pass  # the laptop was killed


class LinkHandler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        endpoint = self.path.partition("?")[0].rpartition("/")[2]
        fault = "" if endpoint in ("ping", "pair") else self.server.fault
        if fault == "502" or (self.server.fault == "down" and endpoint != "pair"):
            return self.send_error(502)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.port)) as site:
            site.request("POST", self.path, body, dict(self.headers))
            response = site.getresponse()
            content = response.read()
        self.server.transferred += len(body) + len(content) + len(f"{self.path}{self.headers}{response.headers}")
        while endpoint == "copy" and self.server.during_copy:
            self.server.during_copy.pop()()
        if self.server.fault == "other version":
            fault, content = "", content.replace(b'"version": "', b'"version": "9')
        if fault != "lost answer":
            self.send_response(response.status)
            self.send_header("Content-Encoding", response.getheader("Content-Encoding", "identity"))
            self.send_header("Transfer-Encoding", "chunked")  # a truncated answer then looks complete
            self.end_headers()
            content = content[: len(content) // 2] if fault else content
            self.wfile.write(b"%x\r\n%s\r\n0\r\n\r\n" % (len(content), content))
        return None

    def log_message(self, *arguments):
        pass


class Side:
    """The site or the laptop: its server, a process that runs actions on its database, and a browser's cookies."""

    def __init__(self, environment, *command):
        self.port = servers.free_port()
        self.environment, self.command = environment, [*command, "--host", "127.0.0.1", "--port", str(self.port)]
        self.cookies, self.actor = {"csrftoken": CSRF}, None
        self.start()

    def start(self):
        with (Path(self.environment["BOUCLE_DATA"]) / "server.log").open("a") as log:
            arguments = [sys.executable, "-m", "config.cli", *self.command]
            process = subprocess.Popen(arguments, env=self.environment, start_new_session=True, stdout=log, stderr=log)
        self.server = servers.Server(f"http://127.0.0.1:{self.port}", self.environment, process)

    def restart(self):
        self.server.kill()
        self.start()
        servers.wait_until_healthy(self.server)

    def call(self, *request):
        if self.actor is None:
            pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
            self.actor = subprocess.Popen([sys.executable, "-c", ACTOR], env=self.environment, **pipes)
        print(json.dumps(request), file=self.actor.stdin, flush=True)
        result, error = json.loads(self.actor.stdout.readline())
        assert not error, error
        return result

    def request(self, path, fields=None, **headers):
        """Send a GET, or a POST if there are fields, and follow redirects."""
        cookie = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        headers = {"Cookie": cookie, "X-CSRFToken": self.cookies["csrftoken"], "Accept-Language": "en", **headers}
        headers["Accept-Encoding"] = "gzip"
        with urllib3.PoolManager(retries=False, timeout=600) as pool:
            method = "GET" if fields is None else "POST"
            response = pool.request(method, self.server.address + path, fields=fields, headers=headers)
        self.cookies |= dict(each.partition(";")[0].split("=", 1) for each in response.headers.getlist("Set-Cookie"))
        assert response.status != 500, (Path(self.environment["BOUCLE_DATA"]) / "server.log").read_text()[-3000:]
        return self.request(response.headers["Location"]) if response.status in (302, 303) else response

    def read(self, path, fields=None):
        return self.request(path, fields).data.decode()

    def close(self):
        self.server.kill()
        if self.actor:
            self.actor.kill()
            self.actor.communicate()


@contextlib.contextmanager
def run_town(folder, environment):
    """Start a site on the database of `environment`, and a laptop in `folder`, each with an SMS gateway."""
    shared = {"BOUCLE_STATIC": str(folder / "static"), "BOUCLE_COPIES": "", "BOUCLE_SMS_RATE": "60000"}
    own = {name: value for name, value in environment.items() if name not in ("DATABASE_URL", "BOUCLE_SECRET_KEY")}
    (folder / "laptop").mkdir()
    with contextlib.ExitStack() as stack:
        gateway, modem = stack.enter_context(gateways.serve()), stack.enter_context(gateways.serve())
        sms = {f"BOUCLE_{name}": str(value) for name, value in gateway.settings.items()}
        site = Side(environment | shared | sms, "serve", "--workers", "1")
        stack.callback(site.close)
        mayor = site.call("set_up")
        servers.wait_until_healthy(site.server)  # it has collected the static files
        laptop = Side(own | shared | {"BOUCLE_DATA": str(folder / "laptop")}, "box")
        stack.callback(laptop.close)
        servers.wait_until_healthy(laptop.server)
        link = stack.enter_context(Link(site.port))
        stack.callback(link.shutdown)
        site.cookies["sessionid"] = site.call("create_session")
        laptop.read("/box/sms/", {name.lower(): str(value) for name, value in modem.settings.items()})
        yield Town(site, laptop, link, (gateway, modem), mayor)


class Town:
    def __init__(self, site, laptop, link, sms_gateways, mayor):
        self.site, self.laptop, self.link, self.gateways, self.mayor = site, laptop, link, sms_gateways, mayor
        self.facts, self.totals, self.room, self.marks = [], Counter(), 0, 0
        self.only_on_site = []  # facts that the laptop may not have received

    @property
    def state(self):
        return json.loads((Path(self.laptop.environment["BOUCLE_DATA"]) / "laptop.json").read_text())

    def press(self, action, **fields):
        return self.laptop.read("/box/", {"action": action, **fields})

    def pair(self):
        return self.press("pair", site=f"http://127.0.0.1:{self.link.server_port}", code=self.site.call("create_code"))

    def download(self):
        return self.laptop.request("/box/", {"action": "download"}).data

    def upload(self, file):
        return self.site.read("/standby/", {"file": ("night.journal", file)})

    def upload_on_full_disk(self, file):
        return self.site.call("receive_on_full_disk", base64.b64encode(file).decode())

    def operate(self, side, name, minutes=0, crisis="Crue"):
        self.marks += 1
        facts = side.call("operate", name, self.room, f"{crisis} repère{self.marks}x", minutes)
        self.facts += facts
        self.only_on_site += facts if side is self.site else []
        self.totals["operations"] += bool(facts)
        return facts

    def open_crisis(self, name="Crue"):
        self.facts = []
        self.room = self.operate(self.site, "start_crisis", crisis=name)[0][2]["pk"]
        for operation in OPENING:
            self.operate(self.site, operation)

    def wait_for_sms(self, side):
        deadline = time.monotonic() + 30
        while side.call("count_unsent"):
            assert time.monotonic() < deadline, "the SMS are not sent"
            time.sleep(0.05)

    def list_violations(self):
        self.wait_for_sms(self.site)
        sent = Counter(each for gateway in self.gateways for each in gateway.sent if re.search(r"rep.re\d+x", each[1]))
        self.totals["alert SMS"] = len(sent)
        twice = [each for each, count in sent.items() if count > 1]
        return self.site.call("list_violations", self.facts, self.room) + twice

    def compare_addresses(self):
        """Return the stored addresses that only one side has. The laptop opens its copy only when it takes over."""
        self.press("take_over")
        for _attempt in range(3):  # the workers may still be writing
            self.exchange()
            site, laptop = (set(side.call("list_address_keys")) for side in (self.site, self.laptop))
            if site == laptop:
                break
        self.link.fault = ""
        self.press("hand_back")
        self.totals["addresses"] = len(site)
        return [["only on the site" if each in site else "only on the laptop", each] for each in sorted(site ^ laptop)]

    def exchange(self, *meanwhile):
        """Bring the link back for one exchange, during which the laptop runs these operations."""
        self.link.during_copy = [partial(self.operate, self.laptop, name) for name in meanwhile]
        self.link.fault = ""
        page = self.press("synchronize")
        assert not self.state["error"], self.state["error"]
        self.link.fault, self.only_on_site = "down", []
        self.totals["exchanges"] += 1
        return page

    def back_up(self):
        self.wait_for_sms(self.site)  # a restored queue is sent again, on any site
        self.site.call("back_up")

    def lose_server(self):
        """Restore the backup. What the laptop never received is lost with the server."""
        self.wait_for_sms(self.site)
        if "DATABASE_URL" in self.site.environment:  # PostgreSQL's restore could deadlock with the worker
            self.site.server.kill()
            self.site.call("restore")
            self.site.start()
            servers.wait_until_healthy(self.site.server)
        else:
            self.site.call("restore")
        received = self.laptop.call("keep_present", self.only_on_site)
        self.facts = [fact for fact in self.facts if fact not in self.only_on_site or fact in received]
        self.totals["restores"] += 1

    def run_outage(self, seed, *, steps=14, kill_rate=0.0, restore_rate=0.3):
        """Work on both sides of a link that comes and goes, hand back through faults, and return the violations."""
        rng, crisis, violations = random.Random(seed), f"Crue{seed}", []
        restore_at = rng.randrange(steps) if rng.random() < restore_rate else None
        back_up_at = None if restore_at is None else rng.choice([-1, rng.randint(0, restore_at)])
        if back_up_at == -1:
            self.back_up()
        self.open_crisis(crisis)
        self.operate(self.site, "take_news", crisis=crisis)
        self.exchange()
        self.press("take_over")
        assert self.state["mode"] == "active"
        minutes, files, link_rate = rng.choice([0, 0, -90, 90, -60 * 24 * 400]), [], rng.choice([0, 0.15, 0.3])
        for step in range(steps):
            if step == back_up_at:
                self.back_up()
            if step == restore_at:
                self.lose_server()
            side = rng.choice([self.site, self.laptop, self.laptop])
            self.operate(side, rng.choice(OPERATIONS), minutes if side is self.laptop else 0, crisis)
            violations += side.call("list_wrong_items")  # an exchange would rebuild them
            if rng.random() < link_rate / 2:
                self.link.fault = rng.choice(FAULTS)
                self.press("synchronize")
                self.link.fault = "down"
                self.totals["cuts"] += 1
            if rng.random() < link_rate:
                if rng.random() < kill_rate:
                    self.link.fault = ""
                    self.kill_during("synchronize", rng)
                self.exchange(*rng.choices(OPERATIONS, k=rng.randrange(3)))
                violations += [["laptop", *each] for each in self.laptop.call("list_violations", self.facts, self.room)]
            if rng.random() < 0.03:  # a hand-back by file that comes too early
                self.press("hand_back")
                files.append(self.download())
                if rng.random() < 0.5:
                    self.upload(files[-1])
                self.press("resume")
                self.totals["resumed"] += 1
        violations += [["laptop", *each] for each in self.laptop.call("list_wrong_addresses")]
        self.hand_back(rng, files, rng.random() < kill_rate)
        violations += self.list_violations()
        self.totals["conflicts"] += len(self.site.call("settle_conflicts", seed))
        self.facts = []
        violations += self.list_violations()
        violations += self.compare_addresses()
        self.totals["open items"] += self.site.call("count_items")
        self.site.call("end_night")
        return violations

    def hand_back(self, rng, files, is_killed):
        self.link.fault = rng.choice([*FAULTS, "", ""])
        self.totals["cuts"] += bool(self.link.fault)
        if is_killed:
            self.kill_during("hand_back", rng)
        self.press("hand_back")
        if self.state["mode"] == "returning" and rng.random() < 0.5:
            files += [self.download()]
        for file in rng.choices(files, k=2 * len(files)):
            assert re.search("Conflicts to settle|was restored from a backup|does not follow", self.upload(file))
            self.totals["files"] += 1
        self.link.fault = ""
        page = self.press("synchronize") if self.state["mode"] != "standby" else ""
        assert self.state["mode"] == "standby", (self.state["error"], page)

    def kill_during(self, action, rng):
        def press():
            with contextlib.suppress(urllib3.exceptions.HTTPError):
                self.press(action)

        victim, request = rng.choice([self.site, self.laptop]), threading.Thread(target=press)
        self.wait_for_sms(victim)  # an SMS in flight when its worker dies is sent again, on any site
        request.start()
        time.sleep(rng.random() * 1.5)
        victim.restart()
        request.join()
        self.totals["kills"] += 1
