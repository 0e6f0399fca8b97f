"""Start the three machines of `deploy/` on loopback addresses, as processes of this machine."""

import contextlib
import os
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from tests import postgresql

DEPLOY = Path(__file__).resolve().parents[1] / "deploy"
NODES = ("127.0.0.11", "127.0.0.12", "127.0.0.13")
PORTS = (2379, 2380, 5000, 5432, 8000, 8008, 8080)
SECRETS = (
    "BOUCLE_SECRET_KEY", "BOUCLE_DATABASE_PASSWORD",
    "PATRONI_SUPERUSER_PASSWORD", "PATRONI_REPLICATION_PASSWORD", "PATRONI_RESTAPI_PASSWORD",
)  # fmt: skip


class Cluster:
    def __init__(self, folder: Path, patroni: Path) -> None:
        self.folder = folder
        self.processes: dict[tuple[str, str], subprocess.Popen[bytes]] = {}
        self.shared = {
            "PATH": os.environ["PATH"],
            "PYTHONPATH": str(DEPLOY.parent),  # this checkout, even if another is installed
            **{f"NODE{number}": node for number, node in enumerate(NODES, 1)},
            **{name: secrets.token_hex(32) for name in SECRETS},
            "BOUCLE_ORIGIN": f"http://{NODES[0]}:8080",
            "BOUCLE_HOSTS": ",".join(["localhost", *NODES]),
            "BOUCLE_BIN": str(Path(sys.executable).parent),
            "BOUCLE_LOG_LEVEL": "ERROR",
            "BOUCLE_MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend",
            "PATRONI_BIN": str(patroni.parent),
            "POSTGRESQL_BIN": str(postgresql.binaries()),
        }
        shutil.copytree(DEPLOY, folder / "deploy")  # PostgreSQL's account may be unable to read the sources

    @property
    def database_url(self) -> str:
        return f"postgresql://boucle:{self.shared['BOUCLE_DATABASE_PASSWORD']}@{NODES[0]}:5000/boucle"

    def get_environment(self, node: str) -> dict[str, str]:
        return {**self.shared, "NODE": node, "CLUSTER_DATA": str(self.folder / node)}

    def start(self, service: str, node: str, *arguments: str) -> None:
        own = self.folder / node / service
        own.mkdir(parents=True, exist_ok=True)
        command = [str(self.folder / "deploy" / "run"), service, *arguments]
        with (self.folder / f"{node}-{service}.log").open("ab") as log:
            self.processes[service, node] = subprocess.Popen(
                postgresql.as_server_user(command, own) if service == "patroni" else command,
                env=self.get_environment(node), stdout=log, stderr=log, start_new_session=True,
            )  # fmt: skip

    def run_boucle(self, *arguments: str) -> str:
        command = [str(self.folder / "deploy" / "run"), "boucle", *arguments]
        return subprocess.check_output(command, env=self.get_environment(NODES[0]), text=True)

    def kill(self, service: str, node: str) -> None:
        """Kill a service with everything that it started, as a power cut would."""
        process = self.processes.pop((service, node))
        pids = [process.pid, *self._find_postmaster(service, node)]
        for pid in [*pids, *(each for parent in pids for each in list_descendants(parent))]:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        process.wait()

    def _find_postmaster(self, service: str, node: str) -> list[int]:
        """Patroni detaches PostgreSQL from itself. The pid file may be stale, so the process's folder is checked."""
        data = self.folder / node / service / "data"
        with contextlib.suppress(OSError, IndexError):
            pid = int((data / "postmaster.pid").read_text().split()[0])
            if Path(f"/proc/{pid}/cwd").resolve() == data.resolve():
                return [pid]
        return []


def list_descendants(pid: int) -> list[int]:
    children = []
    for thread in Path(f"/proc/{pid}/task").glob("*/children"):
        with contextlib.suppress(OSError):
            children += map(int, thread.read_text().split())
    return [*children, *(each for child in children for each in list_descendants(child))]


def answers(url: str) -> bool:
    with contextlib.suppress(OSError), urllib.request.urlopen(url, timeout=3):
        return True
    return False


def list_nodes(role: str) -> list[str]:
    """Return the nodes that Patroni reports as "primary", "replica" or "synchronous"."""
    return [node for node in NODES if answers(f"http://{node}:8008/{role}")]


def wait_until(condition: Callable[[], object], what: str, seconds: float = 180) -> None:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise SystemExit(f"Still waiting after {seconds:.0f} s for {what}.")
        time.sleep(0.5)


def wait_for_replicas() -> None:
    wait_until(lambda: len(list_nodes("replica")) == 2 and list_nodes("synchronous"), "two replicas")


@contextlib.contextmanager
def run_cluster() -> Iterator[Cluster]:
    """Start etcd, Patroni and HAProxy on each node, and stop everything afterwards."""
    patroni = shutil.which("patroni")
    if not (patroni and shutil.which("etcd") and Path("/usr/sbin/haproxy").exists()):
        raise SystemExit("This needs etcd, HAProxy and Patroni: see docs/how-to/run-several-servers.md.")
    for address in ((node, port) for node in NODES for port in PORTS):
        socket.create_server(address).close()  # fails if another program has one of the ports
    with TemporaryDirectory(prefix="boucle-cluster-") as name:
        Path(name).chmod(0o755)
        cluster = Cluster(Path(name), Path(patroni))
        try:
            for service in ("etcd", "patroni", "haproxy"):
                for node in NODES:
                    cluster.start(service, node)
            wait_until(lambda: list_nodes("primary"), "a database leader", 60)
            wait_for_replicas()
            yield cluster
        except BaseException:
            for log in sorted(Path(name).glob("*.log")):
                print(f"== {log.name}", *log.read_text().splitlines()[-8:], sep="\n", file=sys.stderr)
            raise
        finally:
            for service, node in list(cluster.processes):
                cluster.kill(service, node)
