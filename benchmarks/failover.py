"""Kill a web server, a worker and the database leader in turn, under load, on the deployment of `deploy/`.

python -m benchmarks.failover [kills]
"""

import contextlib
import http.client
import itertools
import os
import signal
import sys
import threading
import time
from collections import Counter
from dataclasses import dataclass, field
from urllib.parse import urlsplit

import psycopg

from benchmarks import cluster as machines
from benchmarks import figures
from benchmarks.bad_week import is_web_process
from benchmarks.cluster import NODES, Cluster
from tests.journeys.kill_helpers import connected, propose

WRITERS, WRITE_PAUSE_SECONDS, READ_PAUSE_SECONDS = 3, 0.5, 0.1
MAX_OUTAGE_SECONDS = 30
SITE = urlsplit(f"http://{NODES[0]}:8080")
SERVE = ("--workers", "1")


@dataclass
class Load:
    """Writers repeat a proposal, with its idempotency key, until it is acknowledged. A reader opens the home page."""

    key: str
    acknowledged: list[tuple[float, str]] = field(default_factory=list)
    reads: Counter[int] = field(default_factory=Counter)  # by HTTP status; 0 if there was no answer
    is_stopped: threading.Event = field(default_factory=threading.Event)

    def write(self, writer: int) -> None:
        number = 0
        while not self.is_stopped.wait(WRITE_PAUSE_SECONDS):
            title = f"Soupe {writer}-{number}"
            with contextlib.suppress(OSError, http.client.HTTPException, ValueError), connected(SITE) as link:
                if propose(link, self.key, title, f"soupe-{writer}-{number}@example.org")[0] == 201:
                    self.acknowledged.append((time.monotonic(), title))
                    number += 1

    def read(self) -> None:
        while not self.is_stopped.wait(READ_PAUSE_SECONDS):
            status = 0
            with contextlib.suppress(OSError, http.client.HTTPException), connected(SITE) as link:
                link.request("GET", "/", headers={"Accept": "text/html"})
                response = link.getresponse()
                status = response.status if b"Tulle" in response.read() else -response.status
            self.reads[status] += 1

    def wait_for_writes(self) -> None:
        count = len(self.acknowledged) + 3 * WRITERS
        machines.wait_until(lambda: len(self.acknowledged) >= count, "writes")

    def measure_outage(self, since: float) -> float:
        times = [since, *(at for at, _title in self.acknowledged if at > since)]
        return max(later - earlier for earlier, later in itertools.pairwise(times))


def start_web(cluster: Cluster, node: str) -> None:
    cluster.start("serve", node, *SERVE)
    machines.wait_until(lambda: machines.answers(f"http://{node}:8000/health"), f"the web server of {node}")
    time.sleep(4)  # HAProxy sends it visitors again


def kill_web(cluster: Cluster, load: Load, node: str) -> None:
    cluster.kill("serve", node)
    load.wait_for_writes()
    start_web(cluster, node)


def kill_worker(cluster: Cluster, load: Load, node: str) -> None:
    """`boucle serve` starts another one."""
    children = machines.list_descendants(cluster.processes["serve", node].pid)
    os.kill(next(pid for pid in children if not is_web_process(pid)), signal.SIGKILL)
    load.wait_for_writes()


def kill_leader(cluster: Cluster, load: Load, _node: str) -> None:
    [leader] = machines.list_nodes("primary")
    cluster.kill("patroni", leader)
    load.wait_for_writes()
    cluster.start("patroni", leader)
    machines.wait_for_replicas()


def create_site(cluster: Cluster) -> str:
    """Follow the how-to, and return an API key."""
    cluster.run_boucle("start", "--only-make", "--territory", "19272", "--email", "maire@example.org")
    key = cluster.run_boucle("apikey", "create", "writer", "--per-hour", "1000000").split()[-1]
    for node in NODES:
        start_web(cluster, node)
    return key


def fetch_column(cluster: Cluster, statement: str) -> list[object]:
    with psycopg.connect(cluster.database_url) as database:
        return [value for (value,) in database.execute(statement)]


def run_kills(cluster: Cluster, load: Load, kills: int) -> dict[str, list[float]]:
    outages: dict[str, list[float]] = {}
    for number, kill in zip(range(kills), itertools.cycle((kill_leader, kill_web, kill_worker)), strict=False):
        since = time.monotonic()
        kill(cluster, load, NODES[number // 3 % 3])
        outages.setdefault(kill.__name__, []).append(load.measure_outage(since))
        print(f"{number + 1}/{kills} {kill.__name__}: no write for {outages[kill.__name__][-1]:.1f} s", file=sys.stderr)
    return outages


def main() -> None:
    with machines.run_cluster() as cluster:
        load = Load(create_site(cluster))
        threads = [threading.Thread(target=load.write, args=[number]) for number in range(WRITERS)]
        threads.append(threading.Thread(target=load.read))
        for thread in threads:
            thread.start()
        try:
            load.wait_for_writes()
            outages = run_kills(cluster, load, int(sys.argv[1]) if sys.argv[1:] else 20)
        finally:
            load.is_stopped.set()
            for thread in threads:
                thread.join()
        machines.wait_until(lambda: not fetch_column(cluster, "SELECT id FROM lifecycle_delivery"), "the workers")
        stored = Counter(fetch_column(cluster, "SELECT title FROM lifecycle_contribution"))
    lost = sum(title not in stored for _at, title in load.acknowledged)
    doubled, unserved = stored.total() - len(stored), load.reads.total() - load.reads[200]
    for name, seconds in outages.items():
        label = f"longest outage, {name.removeprefix('kill_')} killed"
        figures.report(label, max(seconds), "s", at_most=MAX_OUTAGE_SECONDS)
    figures.report(f"of {len(load.acknowledged):,} writes, lost or doubled", lost + doubled, at_most=0)
    if not figures.report(f"of {load.reads.total():,} home pages, not served", unserved, at_most=0):
        print("statuses:", dict(load.reads))


if __name__ == "__main__":
    figures.run(main)
