"""The doctor."""

import json
import sqlite3
from contextlib import closing
from datetime import timedelta
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.test import Client
from pytest_django import Settings

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import ErrorType
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.backups import staging
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import diagnostics
from config.translations import insert_no_break_spaces
from tests.factories import addresses, territories
from tests.mailers import build_mailers

pytestmark = pytest.mark.django_db


def test_an_empty_installation_is_told_what_to_do_in_order() -> None:
    remedies = [finding.remedy for finding in diagnostics.run_diagnostics() if finding.level == "problem"]
    assert insert_no_break_spaces("Lancez : boucle territories load, puis boucle territories open CODE") in remedies
    assert insert_no_break_spaces("Lancez : boucle serve, ou boucle work") in remedies


def test_the_command_exits_with_one_when_there_is_a_problem() -> None:
    output = StringIO()
    with pytest.raises(SystemExit) as exit_:
        call_command("doctor", "--json", stdout=output)
    assert exit_.value.code == 1
    assert {finding["level"] for finding in json.loads(output.getvalue())} >= {"ok", "problem"}
    assert list(json.loads(output.getvalue())[0]) == ["level", "what", "mend"]


def test_a_running_worker_is_detected() -> None:
    Heartbeat.objects.create(name="worker", at=clock.now())
    assert diagnostics.diagnose_worker().level == "ok"


def test_every_finding_that_is_not_ok_says_what_to_do() -> None:
    assert all(finding.remedy for finding in diagnostics.run_diagnostics() if finding.level != "ok")


def test_a_mail_server_that_does_not_answer_is_a_problem(settings: pytest.FixtureRequest, closed_port: int) -> None:
    settings.MAILERS = build_mailers(settings.SMTP)
    settings.SMTP_HOST, settings.SMTP_PORT = "127.0.0.1", closed_port
    assert diagnostics.diagnose_mail().level == "problem"


def test_the_health_check_reports_a_missing_worker(client: Client) -> None:
    Heartbeat.objects.create(name="worker", at=clock.now())
    assert client.get("/health").json()["status"] == "ok"
    Heartbeat.objects.update(at=clock.now() - timedelta(minutes=5))
    answer = client.get("/health")
    assert (answer.status_code, answer.json()["status"]) == (200, "no worker")


def test_undeliverable_emails_are_reported_with_advice() -> None:
    assert diagnostics.diagnose_email_queue().level == "ok"
    contact = Contact.objects.create(
        purpose="sender", email="a@b.example", keep_until=clock.today(), consent_at=clock.now()
    )
    messages_actions.enqueue_email(template="receipt", contact=contact, dedupe="one")
    OutgoingEmail.objects.update(error_type=ErrorType.SERVER, error="SMTPDataError 554")
    found = diagnostics.diagnose_email_queue()
    assert (found.level, "boucle undelivered" in found.remedy) == ("problem", True)
    assert "SMTPDataError 554" in found.what


def test_a_database_without_tables_is_told_to_make_them(tmp_path: Path) -> None:
    with staging.use_sqlite_file(tmp_path / "boucle.sqlite3"):
        findings = list(diagnostics.run_diagnostics())
        assert findings[-1] == diagnostics.diagnose_integrity()  # nothing that reads rows comes after
        with pytest.raises(CommandError, match="boucle start"):
            call_command("serve")
    assert [finding.level for finding in findings if finding.remedy.endswith("boucle start")] == ["problem"]


def test_the_command_prints_french_and_aligns_its_status_symbols(settings: Settings) -> None:
    output = StringIO()
    with pytest.raises(SystemExit):
        call_command("doctor", stdout=output)
    *lines, space, place = output.getvalue().splitlines()
    assert space == "" and f"{settings.DATA}/boucle.env" in place
    assert {line[:9] for line in lines} == {"ok       ", "conseil  ", "PROBLÈME "}


def test_a_territory_without_addresses_is_reported_to_the_administrator() -> None:
    territories.metropole()
    found = diagnostics.diagnose_addresses()
    assert found.level == "advice"
    assert "Métropole de Lyon" in found.what
    assert "boucle addresses load" in found.remedy
    addresses.load()
    assert diagnostics.diagnose_addresses().level == "ok"


def test_a_search_index_that_another_process_wrote_is_not_taken_for_damage(tmp_path: Path) -> None:
    path = tmp_path / "boucle.sqlite3"
    with staging.use_sqlite_file(path), closing(sqlite3.connect(path, isolation_level=None)) as worker:
        worker.execute("CREATE VIRTUAL TABLE words USING fts5(text)")
        for _round in range(2):
            worker.executemany("INSERT INTO words VALUES (?)", [(f"mot{number}",) for number in range(40)])
            assert diagnostics.diagnose_integrity().level == "ok"


@pytest.mark.parametrize("command", ["serve", "start"])
def test_a_database_of_a_later_version_is_not_served(command: str) -> None:
    MigrationRecorder(connection).record_applied("cases", "9999_next_year")
    assert diagnostics.diagnose_migrations().level == "problem"
    with pytest.raises(CommandError, match="version plus récente"):
        call_command(command)
