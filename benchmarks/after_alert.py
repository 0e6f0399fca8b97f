"""Benchmark the ten minutes after an alert, with the real server, worker and forms.

python -m benchmarks.after_alert [seconds] [forms a second]

5,000 open connections read, residents send reports and requests for help, 20 staff work, and the alert is being sent.
"""

import asyncio
import gzip
import itertools
import os
import random
import re
import resource
import shutil
import sys
import time
import uuid
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from benchmarks import ground, profiles, sms
from benchmarks.cluster import list_descendants

READERS, ARRIVAL_SECONDS = 5000, 30
READ_PAUSE_SECONDS = (20, 28)  # the server closes a connection that is idle for 30 s
STAFF, STAFF_PAUSE_SECONDS = 20, 5
SUBSCRIBERS = 100_000
EMERGENCY_EVERY = 50  # forms
TIMEOUT_SECONDS = 60
PROFILED = 6  # requests of each type
MAX_P99_SECONDS = {"reader": 0.25, "staff": 1, "form": 2, "emergency": 2}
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
    rng: random.Random = field(default_factory=lambda: random.Random(ground.SEED))
    seconds: dict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    errors: Counter[str] = field(default_factory=Counter)
    samples: dict[str, list[bytes]] = field(default_factory=lambda: defaultdict(list))  # requests, to profile
    acknowledged: set[str] = field(default_factory=set)  # form keys

    async def connect(self) -> Stream:
        return await asyncio.open_connection("127.0.0.1", self.port)

    async def request(
        self, who: str, stream: Stream, url: str, form: dict[str, Any] | None = None, **more: str
    ) -> str | None:
        """Return the page, or None after counting an error. A form succeeds if it redirects or shows a receipt."""
        body, started = urlencode(form or {}).encode(), time.monotonic()
        headers = {"Host": "localhost", "Accept": "text/html", "Accept-Encoding": "gzip", **more}
        if form:
            headers |= {"Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))}
        head = [f"{'POST' if form else 'GET'} {url} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items())]
        raw = "\r\n".join([*head, "", ""]).encode() + body
        if who != "reader" and len(samples := self.samples[f"{'POST' if form else 'GET'} {url}"]) < PROFILED:
            samples.append(raw)
        try:
            stream[1].write(raw)
            status, page = await asyncio.wait_for(_read_response(stream[0]), TIMEOUT_SECONDS)
        except (OSError, EOFError):
            status, page = 0, ""
        self.seconds[who].append(time.monotonic() - started)
        if not 200 <= status < 400:
            self.errors[f"{who} {status or 'unanswered'}"] += 1
            return None
        return page

    async def read(self) -> None:
        await asyncio.sleep(self.rng.uniform(0, ARRIVAL_SECONDS))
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
            who = "form" if number % EMERGENCY_EVERY else "emergency"
            form = dict(HIDDEN_FIELD.findall(page)) | {
                "text": " ".join(self.rng.sample(ground.PHRASES, 2)),
                "address": f"{number % 90 + 1} rue du Lac",
                "phone": f"06399{number:05}",
                "in_danger": "yes" if who == "emergency" else "no",
                "theme": "manger",
            }
            if await self.request(who, stream, url, form, **visitor) is not None:
                self.acknowledged.add(form["key"])
        stream[1].close()

    async def work(self, session: str) -> None:
        """Read the overview and the signals, write in the log, and now and then publish a closed road."""
        room, stream = f"/room/{self.room}/", await self.connect()
        cookie = f"sessionid={session}; csrftoken={CSRF_TOKEN}"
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
            if await self.request("staff", stream, url, form, Cookie=cookie) is None:
                stream = await self.connect()
        stream[1].close()


async def _read_response(reader: asyncio.StreamReader) -> tuple[int, str]:
    head, body = (await reader.readuntil(b"\r\n\r\n")).decode().lower(), b""
    if length := re.search(r"content-length: (\d+)", head):
        body = await reader.readexactly(int(length[1]))
    elif "chunked" in head:
        while len(chunk := await reader.readexactly(int(await reader.readline(), 16) + 2)) > 2:
            body += chunk[:-2]
    return int(head[9:12]), (gzip.decompress(body) if "content-encoding: gzip" in head else body).decode()


def _measure_memory(pid: int) -> float:
    """Return the proportional set size of a process and its descendants, in MiB."""
    files = (Path(f"/proc/{each}/smaps_rollup") for each in (pid, *list_descendants(pid)))
    return sum(int(file.read_text().partition("Pss:")[2].split()[0]) for file in files) / 1024


async def _run(night: Night, sessions: list[str], rate: float, pid: int) -> float:
    tasks = [
        asyncio.create_task(each) for each in (*(night.read() for _ in range(READERS)), *map(night.work, sessions))
    ]
    started, memory = time.monotonic(), 0.0
    for number in range(int((night.end - started) * rate)):
        await asyncio.sleep(started + number / rate - time.monotonic())
        tasks.append(asyncio.create_task(night.send_form(number)))
        if number % int(5 * rate) == 0:
            memory = max(memory, _measure_memory(pid))
    await asyncio.gather(*tasks)
    return max(memory, _measure_memory(pid))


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


def _report(night: Night, memory: float, sent: int) -> None:
    from boucle.foundation.lifecycle.models import Contribution

    stored = {str(key) for key in Contribution.objects.values_list("form_key", flat=True)}
    p99 = {who: sorted(times)[int(len(times) * 0.99)] for who, times in night.seconds.items()}
    for who, times in night.seconds.items():
        print(f"{who}: {len(times)} requests, median {sorted(times)[len(times) // 2]:.2f} s, p99 {p99[who]:.2f} s")
    lost = len(night.acknowledged - stored)
    results = {
        f"errors: {dict(night.errors) or 0}, target 0": not night.errors,
        f"{len(night.acknowledged)} forms acknowledged, {lost} lost, target 0": not lost,
        **{f"{who} p99, target {limit} s": p99[who] < limit for who, limit in MAX_P99_SECONDS.items()},
        f"memory {memory:.0f} MiB, target {MAX_MEMORY_MIB}": memory <= MAX_MEMORY_MIB,
        f"{sent} SMS of the alert sent meanwhile": sent > 0,
    }
    for label, is_met in results.items():
        print(f"{label}: {'met' if is_met else 'MISSED'}")
    if not all(results.values()):
        for label, requests in sorted(night.samples.items()):
            if len(requests) == PROFILED:
                profiles.profile_requests(label, map(_renew_keys, requests))
        raise SystemExit("A target is missed.")


def main() -> None:
    seconds, rate = map(int, [*sys.argv[1:], *["600", "30"][len(sys.argv) - 1 :]])
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    shutil.rmtree(ground.DATA_DIR / "after_alert", ignore_errors=True)
    os.environ["BOUCLE_BEHIND_PROXY"] = "1"
    ground.setup_database("after_alert")
    from boucle.foundation.situations.actions import load_themes
    from tests import gateways
    from tests.factories import watch
    from tests.journeys import servers

    load_themes()
    crew = watch.crew()
    sms.seed_subscribers(crew, SUBSCRIBERS)
    sessions = [_open_session(crew.mayor) for _ in range(STAFF)]
    with gateways.serve("brevo") as gateway:
        options = {f"BOUCLE_{name}": str(value) for name, value in gateway.settings.items()}
        options |= {"BOUCLE_MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend"}
        server = servers.start({**os.environ, **options}, "--workers", "2")
        try:
            sms.publish_alert(crew)
            port = int(server.address.rpartition(":")[2])
            night = Night(port, crew.room.situation.territory.slug, crew.room.pk, time.monotonic() + seconds)
            memory = asyncio.run(_run(night, sessions, rate, server.process.pid))
        finally:
            server.stop()
    _report(night, memory, len(gateway.sent))


if __name__ == "__main__":
    main()
