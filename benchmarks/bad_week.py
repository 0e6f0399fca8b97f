"""Chaos test: clients keep writing while mail, processes, disk and clock fail in turn.

python -m benchmarks.bad_week [--postgresql]

The site, its mail server and the clients all run on this machine. Reports what was acknowledged, lost, duplicated and
late, and the stored addresses and open items that differ from their rebuild.
BENCH_SECONDS is the duration of each fault.
"""

import contextlib
import http.client
import itertools
import json
import os
import resource
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from benchmarks import figures
from benchmarks.bad_week_crisis import Resident
from benchmarks.bad_week_mail import MailServer
from tests import postgresql
from tests.journeys import servers
from tests.journeys.kill_helpers import connected, propose

FAULT_SECONDS = float(os.environ.get("BENCH_SECONDS", "25"))
WRITE_INTERVAL_SECONDS = 0.2
RESIDENT_EVERY = 5  # fiches
MAX_WRITE_SECONDS = 2.0  # while the database and web processes are healthy
MIN_HANG_SECONDS = 0.0
RETRY_TIMEOUT_SECONDS = 180.0  # per fiche
MAX_RETRY_DELAY_SECONDS = 8.0
MAX_DELIVERY_SECONDS = 180.0  # at the end, once the mail server has recovered
MAX_EMAILS_IN_FLIGHT = 3  # when a worker is killed
WRONG_CLOCK_SCRIPT = """
import sys, datetime, django
from django.utils import timezone
right = timezone.now
timezone.now = lambda: right() + datetime.timedelta(days=int(sys.argv[1]))
django.setup()
from django.core.management import call_command
call_command("work", once=True)
"""
ROW_COUNTS_SQL = (
    "SELECT (SELECT count(*) FROM lifecycle_contact), (SELECT count(*) FROM lifecycle_contribution), "
    "(SELECT count(*) FROM lifecycle_contribution WHERE state = 'archived')"
)


@dataclass
class Clients:
    """Each client submits one fiche, retries with the same key until acknowledged, and expects one email.

    Residents ask for transport meanwhile, and retry likewise.
    """

    key: str
    address: str
    fault: str = "nothing"
    is_degraded: bool = False  # database or web processes are down, so writes may wait
    acknowledged: dict[str, float] = field(default_factory=dict)  # client → time
    fiches: int = 0
    residents: int = 0
    slow: Counter[str] = field(default_factory=Counter)  # fault → unexpectedly slow writes
    longest: dict[str, float] = field(default_factory=dict)
    stopped: threading.Event = field(default_factory=threading.Event)
    threads: list[threading.Thread] = field(default_factory=list)

    def write_until_stopped(self) -> None:
        for number in itertools.count():
            if self.stopped.wait(WRITE_INTERVAL_SECONDS):
                return
            self.fiches += 1
            self.start(partial(self.propose, f"personne-{number}"))
            if number % RESIDENT_EVERY == 0:
                self.residents += 1
                self.start(Resident(self.residents).ask_for_transport)

    def start(self, send: Callable[[http.client.HTTPConnection], bool]) -> None:
        thread = threading.Thread(target=self.write, args=[send])
        self.threads.append(thread)
        thread.start()

    def propose(self, who: str, connection: http.client.HTTPConnection) -> bool:
        if propose(connection, self.key, f"Soupe de {who}", f"{who}@example.org")[0] == 201:
            self.acknowledged[who] = time.monotonic()
        return who in self.acknowledged

    def write(self, send: Callable[[http.client.HTTPConnection], bool]) -> None:
        """Retry with exponential backoff: retrying all at once would keep a struggling server down."""
        deadline, pause = time.monotonic() + RETRY_TIMEOUT_SECONDS, 0.5
        while time.monotonic() < deadline:
            fault, may_wait, started = self.fault, self.is_degraded, time.monotonic()
            with (
                contextlib.suppress(OSError, http.client.HTTPException, ValueError),
                connected(urlsplit(self.address)) as connection,
            ):
                if send(connection):
                    self.note(fault, time.monotonic() - started, may_wait or self.is_degraded)
                    return
            time.sleep(pause)
            pause = min(MAX_RETRY_DELAY_SECONDS, 2 * pause)

    def note(self, trouble: str, seconds: float, may_wait: bool) -> None:
        self.longest[trouble] = max(seconds, self.longest.get(trouble, 0))
        if seconds > MAX_WRITE_SECONDS and not may_wait:
            self.slow[trouble] += 1


@dataclass
class Site:
    """A temporary installation, with its clients and mail server."""

    environment: dict[str, str]
    mail: MailServer
    clients: Clients
    server: servers.Server
    kills: int = 0  # of a worker
    wrong_items: set[str] = field(default_factory=set)

    def list_pids(self) -> list[int]:
        """Return the server's pid, then its worker's, then those of its web processes."""
        server = self.server.process.pid
        threads = Path(f"/proc/{server}/task").glob("*/children")
        children = [int(each) for thread in threads for each in thread.read_text().split()]
        return [server, *sorted(children, key=is_web_process)]

    @contextlib.contextmanager
    def mark_fault(self, trouble: str, *, is_database_ill: bool = False) -> Iterator[None]:
        self.clients.fault, self.clients.is_degraded = trouble, is_database_ill
        print(f"{trouble}…", file=sys.stderr)
        yield
        time.sleep(1)
        self.clients.fault, self.clients.is_degraded = "nothing", False


def is_web_process(process: int) -> bool:
    """All are forks with the server's name; only web processes have the HTTP server's threads."""
    with contextlib.suppress(OSError):
        names = [each.read_text().strip() for each in Path(f"/proc/{process}/task").glob("*/comm")]
        return any(name.startswith("tokio") for name in names)
    return False


def disrupt_mail(site: Site, seconds: float) -> None:
    for state in ("hangs", "refuses", "is slow"):
        with site.mark_fault(f"mail {state}"):
            site.mail.state = state
            time.sleep(max(MIN_HANG_SECONDS, seconds) if state == "hangs" else seconds)
        site.mail.state = "is well"


def kill_worker(site: Site, seconds: float) -> None:
    with site.mark_fault("the worker is killed"):
        site.kills += 1
        os.kill(site.list_pids()[1], signal.SIGKILL)
        time.sleep(seconds)


def _kill_web_then_all(site: Site, seconds: float) -> None:
    with site.mark_fault("a web process is killed", is_database_ill=True):
        os.kill(site.list_pids()[-1], signal.SIGKILL)
        time.sleep(seconds)
    with site.mark_fault("everything is killed", is_database_ill=True):
        site.kills += 1
        site.server.kill()
        site.server = servers.start(site.environment, "--workers", "2")
        site.clients.address = site.server.address


def _fill_disk(site: Site, seconds: float) -> None:
    """Simulate a full disk with a file size limit on the site's processes."""
    if "DATABASE_URL" in site.environment:
        return
    with site.mark_fault("the disk is full", is_database_ill=True):
        processes = site.list_pids()
        for process in processes:
            resource.prlimit(process, resource.RLIMIT_FSIZE, (4096, resource.RLIM_INFINITY))
        time.sleep(seconds)
        for process in processes:
            with contextlib.suppress(ProcessLookupError):
                resource.prlimit(process, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))


def _restart_database(site: Site, seconds: float) -> None:
    if "DATABASE_URL" not in site.environment:
        return
    with site.mark_fault("the database starts again", is_database_ill=True):
        folder = Path(site.environment["DATABASE_URL"].split("host=")[1])
        control = [str(postgresql.binaries() / "pg_ctl"), "-D", str(folder / "data"), "-w", "-l", str(folder / "log")]
        postgresql.run([*control, "-m", "fast", "restart"], folder)
        time.sleep(seconds / 2)


def _skew_clock(site: Site, seconds: float) -> None:
    """Check that a worker whose clock is a day, then four years, ahead deletes and archives nothing."""
    before = _fetch_rows(site.environment, ROW_COUNTS_SQL)[0]
    with site.mark_fault("the clock is wrong"):
        for days in ("1", "1500"):
            command = [sys.executable, "-c", WRONG_CLOCK_SCRIPT, days]
            subprocess.run(command, env=site.environment, check=True, timeout=300)
    after = _fetch_rows(site.environment, ROW_COUNTS_SQL)[0]
    if after[0] < before[0] or after[1] < before[1] or after[2] > before[2]:
        raise SystemExit(f"A wrong clock ended something for good: {before} → {after}")


def _run_backup(site: Site, seconds: float) -> None:
    """Make and verify a backup while clients write."""
    with site.mark_fault("a backup is made"), tempfile.TemporaryDirectory() as name:
        servers.run(site.environment, "backup", f"{name}/copy.tar.gz")
        servers.run(site.environment, "backup", f"{name}/copy.tar.gz", "--prove")


FAULTS: tuple[Callable[[Site, float], None], ...] = (
    disrupt_mail, kill_worker, _kill_web_then_all, _fill_disk, _restart_database, _skew_clock, _run_backup,
)  # fmt: skip


def _fetch_rows(environment: dict[str, str], statement: str) -> list[tuple[Any, ...]]:
    """Query the database directly, outside Django."""
    if "DATABASE_URL" in environment:
        import psycopg

        with psycopg.connect(environment["DATABASE_URL"]) as other:
            return other.execute(statement).fetchall()
    import sqlite3

    with contextlib.closing(sqlite3.connect(Path(environment["BOUCLE_DATA"]) / "boucle.sqlite3")) as plain:
        return plain.execute(statement).fetchall()


def run_faults(
    environment: dict[str, str], key: str, seconds: float, faults: tuple[Callable[[Site, float], None], ...]
) -> list[str]:
    """Inject the faults into a prepared installation, print the results and return the failures."""
    _run_crisis(environment, "start")
    with MailServer() as mail:
        environment = {**environment, **mail.settings}
        server = servers.start(environment, "--workers", "2")
        clients = Clients(key, server.address)
        site = Site(environment, mail, clients, server)
        writing = threading.Thread(target=clients.write_until_stopped)
        try:
            writing.start()
            time.sleep(min(5, seconds))
            for fault in faults:
                fault(site, seconds)
                _check_items(site)
            clients.stopped.set()
            writing.join()
            for thread in clients.threads:
                thread.join()
            _wait_for_emails(site)
        finally:
            clients.stopped.set()
            site.server.stop()
        return _report_results(site)


def _check_items(site: Site) -> None:
    """Compare them before a worker corrects them. This holds the write lock, so writes may wait."""
    with site.mark_fault("open items are compared", is_database_ill=True):
        site.wrong_items.update(_run_crisis(site.environment, "check")["items"])


def _run_crisis(environment: dict[str, str], verb: str) -> Any:
    command = [sys.executable, "-m", "benchmarks.bad_week_crisis", verb]
    return json.loads(subprocess.run(command, env=environment, check=True, stdout=subprocess.PIPE).stdout)


def _wait_for_emails(site: Site) -> None:
    end = time.monotonic() + MAX_DELIVERY_SECONDS
    while set(site.clients.acknowledged) - set(site.mail.arrived) and time.monotonic() < end:
        time.sleep(0.5)
    time.sleep(2)  # leave time for duplicates to arrive


def _report_results(site: Site) -> list[str]:
    clients, mail = site.clients, site.mail
    titles = {title for (title,) in _fetch_rows(site.environment, "SELECT title FROM lifecycle_contribution")}
    duplicates = _fetch_rows(site.environment, "SELECT count(*) - count(DISTINCT title) FROM lifecycle_contribution")[
        0
    ][0]
    lost = sum(f"Soupe de {who}" not in titles for who in clients.acknowledged)
    unsent = sum(who not in mail.arrived for who in clients.acknowledged)
    twice = sum(len(timestamps) == 2 for timestamps in mail.arrived.values())
    more = sum(len(timestamps) > 2 for timestamps in mail.arrived.values())
    unacknowledged = clients.fiches - len(clients.acknowledged)
    delays = sorted(mail.arrived[who][0] - when for who, when in clients.acknowledged.items() if who in mail.arrived)
    known = len(figures.missed)
    figures.report(f"of {clients.fiches} fiches, lost", lost, at_most=0)
    figures.report("doubled or never acknowledged", duplicates + unacknowledged, at_most=0)
    figures.report("emails lost", unsent, at_most=0)
    figures.report("emails sent three times", more, at_most=0)
    figures.report("emails sent twice", twice, at_most=MAX_EMAILS_IN_FLIGHT * site.kills)
    figures.report("longest email delay", delays[-1], "s")
    figures.report(f"writes over {MAX_WRITE_SECONDS:.0f} s with the site up", clients.slow.total(), at_most=0)
    fault = max(clients.longest, key=clients.longest.__getitem__)
    figures.report(f"longest write (fault: {fault})", clients.longest[fault], "s")
    _report_crisis(site)
    return figures.missed[known:]


def _report_crisis(site: Site) -> None:
    found = _run_crisis(site.environment, "check")
    count = site.clients.residents
    waiting = Counter(found["waiting"])
    wrong = sum(waiting[f"Foyer {house}"] != 1 for house in range(1, count + 1))
    figures.report(f"of {count} households, lost, doubled, misplaced or without an open item", wrong, at_most=0)
    figures.report("stored addresses unlike a new reading", len(found["addresses"]), at_most=0)
    figures.report("open items unlike their rebuild", len(site.wrong_items.union(found["items"])), at_most=0)


def _prepare_site(environment: dict[str, str]) -> str:
    """Set up a small commune and return an API key that may write."""
    servers.run(environment, "migrate", "--verbosity", "0")
    return servers.small_commune(environment)


def main() -> None:
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="boucle-week-"))
        environment = {**os.environ, "BOUCLE_DATA": folder, "BOUCLE_LOG_LEVEL": "ERROR"}
        environment["DJANGO_SETTINGS_MODULE"] = "config.settings"
        environment.pop("DATABASE_URL", None)
        if "--postgresql" in sys.argv[1:]:
            url = stack.enter_context(postgresql.server())
            host = url.split("host=")[1]
            subprocess.run([postgresql.binaries() / "createdb", "-h", host, "-U", "boucle", "boucle"], check=True)
            environment["DATABASE_URL"] = url
        run_faults(environment, _prepare_site(environment), FAULT_SECONDS, FAULTS)


if __name__ == "__main__":
    figures.run(main)
