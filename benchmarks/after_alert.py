"""Benchmark the ten minutes after an alert, with the real server, worker and forms.

python -m benchmarks.after_alert [seconds] [forms a second] [--postgresql] [--scripts]

5,000 open connections read, residents send reports and requests for help, 20 staff work, and the alert is being sent.
With --scripts, browsers run JavaScript: staff pages also poll and reload themselves, and forms come through the
outbox, with a position.
"""

import argparse
import asyncio
import gc
import gzip
import itertools
import json
import math
import os
import random
import re
import resource
import time
import uuid
from collections import Counter, defaultdict
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import uvloop

from benchmarks import figures, ground, profiles, sms
from benchmarks.cluster import list_descendants

READERS, ARRIVAL_SECONDS = 5000, 30
READ_PAUSE_SECONDS = (20, 28)  # the server closes a connection that is idle for 30 s
STAFF, STAFF_PAUSE_SECONDS = 20, 5
SUBSCRIBERS = 100_000
EMERGENCY_EVERY = 50  # forms
WATCHED_EVERY, WATCH_PAUSE_SECONDS = 300, 0.5  # one emergency in that many forms is awaited on a staff screen
POLL_SECONDS, RELOAD_SECONDS = 0.5, (1, 1.5)  # as in live.js and board.js
SPREAD_DEGREES = 0.005  # of positions, around the town's centre
TIMEOUT_SECONDS = 60
PROFILED = 6  # requests of each type
MAX_P99_SECONDS = {"reader": 0.25, "staff": 1, "form": 2, "emergency": 2, "emergency on screen": 2}
MAX_MEMORY_MIB = 1024
CSRF_TOKEN = "b" * 32
HIDDEN_FIELD = re.compile(r'<input type="hidden" name="(\w+)" value="([^"]*)"')
Stream = tuple[asyncio.StreamReader, asyncio.StreamWriter]


@dataclass
class Night:
    port: int
    slug: str
    room: int
    end: float
    sessions: list[str]
    centre: tuple[float, float]
    runs_scripts: bool
    rng: random.Random = field(default_factory=lambda: random.Random(ground.SEED))
    seconds: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    errors: Counter[str] = field(default_factory=Counter)
    samples: dict[str, list[bytes]] = field(default_factory=lambda: defaultdict(list))  # requests, to profile
    acknowledged: set[str] = field(default_factory=set)  # form keys
    saved_at: dict[Stream, str] = field(default_factory=dict)  # the cookie of that name
    memory: float = 0  # at its peak, in MiB
    cpu: dict[str, float] = field(default_factory=dict)  # seconds, by process
    backlog: dict[str, int] = field(default_factory=dict)  # of the worker, at the end
    sms_count: int = 0

    async def connect(self) -> Stream:
        return await asyncio.open_connection("127.0.0.1", self.port)

    async def request(
        self, who: str, stream: Stream, url: str, form: dict[str, Any] | None = None, **more: str
    ) -> str | None:
        """Return the page, or None after counting an error. A form succeeds if it redirects or shows a receipt.

        Only the pages that the benchmark parses are decoded; the others are returned empty.
        """
        body, started = urlencode(form or {}).encode(), time.monotonic()
        headers = {"Host": "localhost", "Accept": "text/html", "Accept-Encoding": "gzip", **more}
        if form:
            headers |= {"Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))}
        head = [f"{'POST' if form else 'GET'} {url} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items())]
        raw = "\r\n".join([*head, "", ""]).encode() + body
        label = head[0].removesuffix(" HTTP/1.1")
        if who not in ("reader", "poll") and len(samples := self.samples[label]) < PROFILED:
            samples.append(raw)
        try:
            stream[1].write(raw)
            async with asyncio.timeout(TIMEOUT_SECONDS):
                answer, page = await read_response(stream[0], decodes=who in ("blank form", "staff search", "poll"))
            status = int(answer[9:12])
            if who == "staff" and (cookie := re.search(r"saved_at=\d+", answer)):
                self.saved_at[stream] = cookie[0]
        except (OSError, EOFError):
            status, page = 0, ""
        self.seconds[who].append(time.monotonic() - started)
        if who == "staff":
            self.seconds[f"staff {label}"].append(self.seconds[who][-1])
        if not 200 <= status < 400:
            self.errors[f"{who} {status or 'unanswered'}"] += 1
            return None
        return page

    async def read(self) -> None:
        if (arrival := self.rng.uniform(0, ARRIVAL_SECONDS)) > self.end - time.monotonic():
            return
        await asyncio.sleep(arrival)
        stream = await self.connect()
        while (left := self.end - time.monotonic()) > 0:
            url = f"/t/{self.slug}/" + self.rng.choice(["", "", "alerts/", "checked/"])
            if await self.request("reader", stream, url) is None:
                stream = await self.connect()
            await asyncio.sleep(min(left, self.rng.uniform(*READ_PAUSE_SECONDS)))
        stream[1].close()

    async def send_form(self, number: int) -> None:
        url = f"/t/{self.slug}/" + ("neighbours/ask/" if number % 3 == 0 else "report/")
        visitor = {"X-Forwarded-For": f"10.{number // 256 % 256}.{number % 256}.1", "Cookie": f"csrftoken={CSRF_TOKEN}"}
        stream = await self.connect()
        if page := await self.request("blank form", stream, url, None, **visitor):
            await asyncio.sleep(4)
            who = "emergency" if number % EMERGENCY_EVERY == 1 else "form"
            form = dict(HIDDEN_FIELD.findall(page)) | {
                "text": " ".join(self.rng.sample(ground.PHRASES, 2)),
                "address": f"{number % 90 + 1} rue du Lac",
                "phone": f"06399{number:05}",
                "in_danger": "yes" if who == "emergency" else "no",
                "theme": "manger",
            }
            if self.runs_scripts:
                form["lat"], form["lon"] = (each + self.rng.uniform(-1, 1) * SPREAD_DEGREES for each in self.centre)
                visitor["Outbox-Key"] = str(uuid.uuid4())
            if is_watched := number % WATCHED_EVERY == 1:
                form["text"] = f"Porte w{number}w bloquée. {form['text']}"
            sent_at = time.monotonic()
            if await self.request(who, stream, url, form, **visitor) is not None:
                self.acknowledged.add(form["key"])
                if is_watched:
                    await self.wait_on_screen(stream, f"w{number}w", sent_at)
        stream[1].close()

    async def wait_on_screen(self, stream: Stream, word: str, sent_at: float) -> None:
        """Reload the urgent signals until one shows `word`. It is searched for, since nobody clears the first page."""
        from boucle.during.crisis.enums import Urgency

        url = f"/room/{self.room}/signals/?part&urgency={Urgency.HIGH}&q={word}"
        cookie = f"sessionid={self.sessions[0]}"
        while f"Porte {word}" not in (await self.request("staff search", stream, url, Cookie=cookie) or ""):
            if time.monotonic() - sent_at > TIMEOUT_SECONDS:
                self.errors["emergency never on screen"] += 1
                break
            await asyncio.sleep(WATCH_PAUSE_SECONDS)
        self.seconds["emergency on screen"].append(time.monotonic() - sent_at)

    async def poll(self) -> None:
        from boucle.during.crisis.models import Room
        from boucle.foundation.live.queries import sign_ticket

        stream, ticket, after = await self.connect(), sign_ticket(Room(pk=self.room).channel), 0
        while time.monotonic() < self.end:
            events = await self.request("poll", stream, f"/live/{ticket}/?after={after}") or ""
            after = max(map(int, re.findall(r"\nid: (\d+)", events)), default=after)
            await asyncio.sleep(POLL_SECONDS)
        stream[1].close()

    async def reload(self, session: str, page: str) -> None:
        stream = await self.connect()
        while time.monotonic() < self.end:
            await asyncio.sleep(self.rng.uniform(*RELOAD_SECONDS))
            await self.request("staff", stream, f"/room/{self.room}/{page}?part=1", Cookie=f"sessionid={session}")
        stream[1].close()

    async def work(self, session: str) -> None:
        """Read the overview and the signals, write in the log, and now and then publish a closed road."""
        room, stream = f"/room/{self.room}/", await self.connect()
        for turn in itertools.count(self.rng.randrange(20)):
            await asyncio.sleep(self.rng.uniform(0.5, 1.5) * STAFF_PAUSE_SECONDS)
            if time.monotonic() > self.end:
                break
            token = {"csrfmiddlewaretoken": CSRF_TOKEN, "uid": uuid.uuid4(), "form_key": uuid.uuid4()}
            url, form = [(room, None), (f"{room}signals/", None), (f"{room}log/", {**token, "text": "Point"})][turn % 3]
            if turn % 20 == 19:
                url, form = (
                    f"{room}map/",
                    {**token, "kind": "road", "streets": f"rue {uuid.uuid4().hex[:6]}", "publish": 1},
                )
            cookie = f"sessionid={session}; csrftoken={CSRF_TOKEN}; {self.saved_at.get(stream, '')}"
            if await self.request("staff", stream, url, form, Cookie=cookie) is None:
                stream = await self.connect()
        stream[1].close()


async def read_response(reader: asyncio.StreamReader, *, decodes: bool) -> tuple[str, str]:
    head, body = (await reader.readuntil(b"\r\n\r\n")).decode().lower(), b""
    if length := re.search(r"content-length: (\d+)", head):
        body = await reader.readexactly(int(length[1]))
    elif "chunked" in head:
        while len(chunk := await reader.readexactly(int(await reader.readline(), 16) + 2)) > 2:
            body += chunk[:-2]
    if not decodes:
        return head, ""
    return head, (gzip.decompress(body) if "content-encoding: gzip" in head else body).decode()


def measure_memory(pid: int) -> float:
    """Return the proportional set size of a process and its descendants, in MiB."""
    files = (Path(f"/proc/{each}/smaps_rollup") for each in (pid, *list_descendants(pid)))
    return sum(int(file.read_text().partition("Pss:")[2].split()[0]) for file in files) / 1024


def _measure_cpu(pid: int) -> dict[str, float]:
    """Return the CPU seconds used so far by each process. The server starts its worker first."""
    worker, *web = list_descendants(pid)
    groups = {f"web {number}": [each] for number, each in enumerate(web, 1)}
    groups |= {"worker": [worker], "generator and gateway": [os.getpid()]}
    if (file := Path(os.environ.get("DATABASE_URL", "").partition("?host=")[2], "data/postmaster.pid")).exists():
        postmaster = int(file.read_text().split()[0])
        groups["PostgreSQL"] = [postmaster, *list_descendants(postmaster)]
    return {name: sum(map(_read_cpu_seconds, pids)) for name, pids in groups.items()}


def _read_cpu_seconds(pid: int) -> float:
    try:
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]  # with its ended children
    except OSError:
        return 0
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def _count_backlog() -> dict[str, int]:
    from boucle.during.crisis.models import Signal
    from boucle.foundation.lifecycle.models import Delivery
    from boucle.foundation.messages.models import OutgoingEmail
    from boucle.foundation.sms import queries

    return {
        "jobs": Delivery.objects.count(),
        "ungrouped reports": Signal.objects.exclude(ungrouped_since=None).count(),
        "emails": OutgoingEmail.objects.exclude(next_at=None).count(),
        "SMS": queries.select_queued().count(),
    }


async def _run(night: Night, readers: int, rate: int, pid: int) -> None:
    visitors = (*(night.read() for _ in range(readers)), *map(night.work, night.sessions))
    if night.runs_scripts:
        visitors += tuple(night.poll() for _ in night.sessions)
        visitors += tuple(map(night.reload, night.sessions, itertools.cycle(["", "signals/"])))
    tasks, before, started = [asyncio.create_task(each) for each in visitors], _measure_cpu(pid), time.monotonic()
    for number in range(round(night.end - started) * rate):
        await asyncio.sleep(started + number / rate - time.monotonic())
        tasks.append(asyncio.create_task(night.send_form(number)))
        if number % (5 * rate) == 0:
            night.memory = max(night.memory, await asyncio.to_thread(measure_memory, pid))
    await asyncio.gather(*tasks)
    night.memory = max(night.memory, measure_memory(pid))
    night.cpu = {name: seconds - before.get(name, 0) for name, seconds in _measure_cpu(pid).items()}


def _open_session(user: Any) -> str:
    from django.test import Client

    client = Client()
    client.force_login(user)
    return str(client.session.session_key)


def _renew_keys(request: bytes) -> bytes:
    """Give a form new keys, or the server would answer it as a repeat."""
    return re.sub(
        rb"(?<=[&_\n])(key|uid)=[0-9a-f]{8}", lambda found: found[1] + b"=" + os.urandom(4).hex().encode(), request
    )


def _count_results(night: Night) -> dict[str, Any]:
    from boucle.foundation.lifecycle.models import Contribution

    stored = {str(key) for key in Contribution.objects.values_list("form_key", flat=True)}
    return {
        "requests": {who: len(times) for who, times in night.seconds.items()},
        "errors": night.errors,
        "acknowledged": len(night.acknowledged),
        "lost": len(night.acknowledged - stored),
        "sms": night.sms_count,
        "backlog": night.backlog,
    }


def _report(night: Night, options: argparse.Namespace) -> None:
    p99 = {who: sorted(times)[int(len(times) * 0.99)] for who, times in night.seconds.items()}
    for who, limit in MAX_P99_SECONDS.items():
        figures.report(f"{who}, p99", p99.get(who, math.inf), "s", at_most=limit)
    figures.report("forms acknowledged", len(night.acknowledged))
    figures.report("acknowledged, then lost", _count_results(night)["lost"], at_most=0)
    figures.report("requests refused or unanswered", night.errors.total(), at_most=0)
    share = night.sms_count / min(options.subscribers, options.seconds * sms.RATE)
    figures.report("SMS, of the gateway's rate", 100 * share, "%", at_least=100 * sms.MIN_RATE_SHARE)
    figures.report("memory", night.memory, "MiB", at_most=MAX_MEMORY_MIB)
    print("\nerrors:", dict(night.errors))
    for who, times in sorted(night.seconds.items()):
        print(f"{who}: {len(times)} requests, median {sorted(times)[len(times) // 2]:.2f} s, p99 {p99[who]:.2f} s")
    print("CPU:", ", ".join(f"{name} {seconds:.1f} s" for name, seconds in night.cpu.items()))
    print("worker's backlog:", ", ".join(f"{count} {name}" for name, count in night.backlog.items()))
    for label, requests in sorted(night.samples.items()):
        if figures.missed and len(requests) == PROFILED:
            profiles.profile_requests(label, map(_renew_keys, requests))


def _simulate(options: argparse.Namespace) -> Night:
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    os.environ["BOUCLE_BEHIND_PROXY"] = "1"
    ground.setup_database("after_alert", fresh=True)
    from boucle.foundation.situations.actions import load_themes
    from tests import gateways
    from tests.factories import rooms
    from tests.journeys import servers

    load_themes()
    crew = rooms.crew()
    sms.seed_subscribers(crew, options.subscribers)
    sessions = [_open_session(crew.mayor) for _ in range(options.staff)]
    with gateways.serve("brevo") as gateway:
        gateway.rate, gateway.latency = sms.RATE, sms.LATENCY_SECONDS
        settings = gateway.settings | {"SMS_RATE": sms.RATE * 60}
        settings |= {"MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend"}
        environment = os.environ | {f"BOUCLE_{name}": str(value) for name, value in settings.items()}
        server = servers.start(environment, "--workers", "2")
        try:
            if not options.counts:  # a new site first makes its nightly backup
                sms.wait_until_idle(list_descendants(server.process.pid)[0])
            sms.publish_alert(crew)
            port, town = int(server.address.rpartition(":")[2]), crew.room.situation.territory
            end = time.monotonic() + options.seconds
            night = Night(port, town.slug, crew.room.pk, end, sessions, (town.lat, town.lon), options.scripts)
            gc.freeze()  # or collecting Django's objects would pause the generator, and count as the site's delay
            uvloop.run(_run(night, options.readers, options.rate, server.process.pid))
            if options.counts:
                sms.wait_for(lambda: not any(_count_backlog().values()), TIMEOUT_SECONDS)
                night.end = time.monotonic()
            night.sms_count, night.backlog = sum(at <= night.end for at in gateway.times), _count_backlog()
        finally:
            server.stop()
    return night


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seconds", type=int, nargs="?", default=600)
    parser.add_argument("rate", type=int, nargs="?", default=30, help="forms a second")
    for name, default in (("readers", READERS), ("staff", STAFF), ("subscribers", SUBSCRIBERS)):
        parser.add_argument(f"--{name}", type=int, default=default)
    parser.add_argument("--postgresql", action="store_true", help="use a temporary server, with durable commits")
    parser.add_argument("--scripts", action="store_true", help="add what browsers send with JavaScript")
    parser.add_argument("--counts", action="store_true", help="let the worker finish, and print only counts, as JSON")
    options = parser.parse_args()
    with ExitStack() as stack:
        if options.postgresql:
            from tests import postgresql

            os.environ["DATABASE_URL"] = stack.enter_context(postgresql.server(data_from=postgresql.migrated_data()))
        night = _simulate(options)
        if options.counts:
            print(json.dumps(_count_results(night)))
        else:
            _report(night, options)


if __name__ == "__main__":
    figures.run(main)
