"""Run the real server on its own database, on the engine under test, and stop it by its process group."""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.request
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit, urlunsplit

from django.db import connection

from tests import databases

SMALL_COMMUNE = """
import django
from django.core.management import call_command
django.setup()
call_command("territories", "load", departments=["19"])
call_command("territories", "open", "19272")
call_command("themes", "load")
call_command("apikey", "create", "writer", per_hour=1000000)
"""


@dataclass
class Server:
    """A running `boucle serve`: its URL, environment and process."""

    address: str
    environment: dict[str, str]
    process: subprocess.Popen[bytes]

    def kill(self) -> None:
        """kill -9 of the server, its web processes and its worker at once."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def stop(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGTERM)
        try:
            self.process.wait(timeout=20)
        except subprocess.TimeoutExpired:
            self.kill()


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port


@contextlib.contextmanager
def own_database(folder: Path) -> Iterator[dict[str, str]]:
    """Yield the environment of an installation with empty tables."""
    environment = {
        **os.environ,
        "BOUCLE_DATA": str(folder),
        "BOUCLE_SECRET_KEY": "a key for one test, long enough for the doctor",
        "DJANGO_SETTINGS_MODULE": "config.settings",
        "BOUCLE_MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend",
        "BOUCLE_LOG_LEVEL": "ERROR",
    }
    if connection.vendor == "sqlite":
        environment.pop("DATABASE_URL", None)
        shutil.copyfile(databases.ensure_sqlite_template(), folder / "boucle.sqlite3")
        yield environment
        return
    name = f"own_{uuid.uuid4().hex[:12]}"
    with databases.locked("postgresql-template"), connection.creation._nodb_cursor() as cursor:
        cursor.execute(f'CREATE DATABASE "{name}" TEMPLATE {databases.ensure_postgresql_template(cursor)}')
    parts = urlsplit(os.environ["DATABASE_URL"])
    environment["DATABASE_URL"] = urlunsplit(parts._replace(path=f"/{name}"))
    try:
        yield environment
    finally:
        execute_autocommit(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')


def execute_autocommit(statement: str) -> None:
    """Creating a database cannot be part of a transaction."""
    import psycopg

    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as plain:
        plain.execute(statement)


def small_commune(environment: dict[str, str]) -> str:
    """Opens Tulle in a database that has its tables; returns the key of a program that may write there."""
    done = subprocess.run(
        [sys.executable, "-c", SMALL_COMMUNE], env=environment, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.split()[-1]


def run(environment: dict[str, str], *arguments: str, stdin: str = "") -> str:
    """Runs one `boucle` command; its failure is the test's."""
    done = subprocess.run(
        [sys.executable, "-m", "config.cli", *arguments],
        env=environment, input=stdin, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def start(environment: dict[str, str], *arguments: str) -> Server:
    port = free_port()
    process = subprocess.Popen(
        [sys.executable, "-m", "config.cli", "serve", "--port", str(port), *arguments],
        env={**environment, "BOUCLE_ORIGIN": f"http://127.0.0.1:{port}"},
        start_new_session=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
    )  # fmt: skip
    server = Server(f"http://127.0.0.1:{port}", environment, process)
    try:
        wait_until_healthy(server)
    except BaseException:
        server.kill()
        raise
    return server


def wait_until_healthy(server: Server, seconds: float = 40) -> None:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        assert server.process.poll() is None, "the server ended by itself"
        with contextlib.suppress(OSError), urllib.request.urlopen(f"{server.address}/health", timeout=2) as answer:
            if answer.status == 200:
                return
        time.sleep(0.1)
    raise AssertionError("the server did not become healthy in time")
