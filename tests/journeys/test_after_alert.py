"""A few seconds of `benchmarks.after_alert`, with the real server and worker."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.journeys import servers

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.exhaustive]


def test_a_rush_is_served_and_stored_while_the_alert_is_sent(tmp_path: Path) -> None:
    arguments = "5 6 --readers 600 --staff 4 --subscribers 100 --addresses 500 --counts".split()
    with servers.own_database(tmp_path) as environment:
        done = subprocess.run(
            [sys.executable, "-m", "benchmarks.after_alert", *arguments],
            env=environment | {"BOUCLE_BENCH": str(tmp_path), "BOUCLE_COPIES": ""},
            capture_output=True, text=True, check=False,
        )  # fmt: skip
    assert done.returncode == 0, done.stderr
    counts = json.loads(done.stdout.splitlines()[-1])
    assert (counts["errors"], counts["acknowledged"], counts["lost"], counts["sms"]) == ({}, 30, 0, 100)
    assert counts["requests"].keys() >= {"reader", "staff", "poll", "emergency on screen"}
    assert not any(counts["backlog"].values())
