"""Logs hold no personal data."""

import errno
import io
import json
import logging
import os
import socket
import sqlite3
import subprocess
import sys
from pathlib import Path

import psycopg
import pytest
from PIL import Image

from boucle.foundation.core import counters, logs
from config.environment import ROOT


def line(record: logging.LogRecord) -> dict[str, object]:
    parsed: dict[str, object] = json.loads(logs.JsonFormatter().format(record))
    return parsed


def test_a_line_is_json_with_the_known_fields_only() -> None:
    record = logging.makeLogRecord({"name": "boucle.requests", "msg": "request", "levelname": "INFO"})
    record.route, record.status, record.email = "f", 200, "ana@example.org"
    assert {key: value for key, value in line(record).items() if key != "at"} == {
        "level": "info",
        "logger": "boucle.requests",
        "event": "request",
        "route": "f",
        "status": 200,
    }


def test_a_worker_exit_is_logged_with_its_code() -> None:
    written = line(logging.makeLogRecord({"name": "boucle.serve", "msg": "worker exited", "code": -9, "failures": 2}))
    assert (written["code"], written["failures"]) == (-9, 2)


def test_the_request_url_is_not_logged() -> None:
    record = logging.makeLogRecord({"name": "django.request", "msg": "Not Found: %s", "args": ("/follow/secret/",)})
    assert "secret" not in json.dumps(line(record))


def test_an_exception_keeps_its_type_and_place_and_loses_its_message() -> None:
    try:
        raise ValueError("ana@example.org")
    except ValueError:
        record = logging.makeLogRecord({"name": "boucle", "msg": "failed", "exc_info": sys.exc_info()})
    written = line(record)
    assert written["error"] == "ValueError"
    assert "ana@example.org" not in json.dumps(written)


def fill_database() -> None:
    database = sqlite3.connect(":memory:")
    try:
        database.executescript("PRAGMA max_page_count=2; CREATE TABLE ana(x); INSERT INTO ana VALUES (zeroblob(99999))")
    finally:
        database.close()


@pytest.mark.parametrize(
    ("error", "cause"),
    [
        (OSError(errno.ENOSPC, "full", "/photos/ana.jpg"), "ENOSPC: No space left on device"),
        (socket.gaierror(socket.EAI_NONAME, "ana.example.org"), f"DNS {socket.EAI_NONAME}"),
        (psycopg.errors.DiskFull("row of ana"), "SQLSTATE 53100: DiskFull"),
        (None, "SQLITE_FULL"),
        (KeyError("ana"), "KeyError"),
    ],
)
def test_a_background_failure_is_logged_with_its_place_and_cause(error, cause, monkeypatch, caplog) -> None:
    def write(counts):
        try:
            if error:
                raise error
            fill_database()
        except Exception as original:
            raise RuntimeError("ana") from original

    monkeypatch.setitem(counters.writers, "visits of the test", write)
    counters.increment("visits of the test", "key")
    counters.flush()
    [entry] = map(line, caplog.records)
    assert (entry["error"], entry["cause"]) == ("RuntimeError", cause)
    assert [place.partition(":")[0] for place in entry["where"]] == [
        "boucle/foundation/core/counters.py",
        "tests/foundation/core/test_logs.py",
    ]
    assert "ana" not in json.dumps(entry)


def test_no_failure_is_logged_by_its_type_alone() -> None:
    lines = [line for path in (ROOT / "boucle").rglob("*.py") for line in path.read_text("utf-8").splitlines()]
    assert [line for line in lines if "logger." in line and "__name__" in line] == []


TAKEN_IN = """
import logging, sys
import django
django.setup()
from boucle.foundation.core import images
images.reencode(sys.stdin.buffer.read())
logging.getLogger("boucle.work").debug("looked at")
"""


def test_at_debug_the_metadata_of_a_photo_reaches_no_log(tmp_path: Path) -> None:
    """In a process of its own, with the settings of a real one."""
    photo, metadata = io.BytesIO(), Image.Exif()
    metadata[0x010E] = "zzsecret, chez Awa"  # its description
    Image.new("RGB", (8, 8)).save(photo, "JPEG", exif=metadata)
    known = {"BOUCLE_LOG_LEVEL": "DEBUG", "BOUCLE_DATA": str(tmp_path), "DJANGO_SETTINGS_MODULE": "config.settings"}
    command, environment = [sys.executable, "-c", TAKEN_IN], {**os.environ, **known}
    done = subprocess.run(command, input=photo.getvalue(), env=environment, capture_output=True, check=True)
    output = (done.stdout + done.stderr).decode()
    assert "looked at" in output and "zzsecret" not in output


def test_a_404_is_logged_with_its_status_and_route(client, db, caplog) -> None:
    client.get("/f/SECRET1/")
    [entry] = [line(record) for record in caplog.records if record.name == "django.request"]
    assert (entry["event"], entry["status"], entry["route"]) == ("Not Found", 404, "initiatives:fiche")
    assert "SECRET1" not in json.dumps(entry)
