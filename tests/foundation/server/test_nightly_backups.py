"""Nightly backups made by the worker."""

import errno
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from django.urls import reverse
from pytest_django import Settings

from boucle.foundation.accounts.models import User
from boucle.foundation.core import background, clock, formatting
from boucle.foundation.lifecycle import registry
from boucle.foundation.server.backups import dump, failures, retention, state
from tests.factories import territories

PARIS = ZoneInfo("Europe/Paris")
Clock = Callable[[datetime], None]


@pytest.fixture
def folder(tmp_path: Path, settings: Settings, db: None) -> Path:
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path / "copies")}
    return tmp_path / "copies"


@pytest.fixture
def set_clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    return lambda at: monkeypatch.setattr(clock, "now", lambda: at)


def check_backups() -> None:
    registry.PERIODIC_TASKS["copies"].run()
    background.join_all()


def write_empty(*, target: Path) -> None:
    target.parent.mkdir(exist_ok=True)
    target.touch()


def test_retention_is_seven_daily_four_weekly_and_twelve_monthly_backups(
    folder: Path, set_clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dump, "create_backup", write_empty)
    first = datetime(2025, 9, 1, 2, 10, tzinfo=UTC)
    for night in range(500):
        set_clock(first + timedelta(days=night))
        assert retention.is_due()
        retention.create_nightly_backup()
        assert not retention.is_due()
    stored = [copy.made_at.astimezone(PARIS).strftime("%Y-%m-%d") for copy in retention.list_backups()]
    assert stored[:7] == [f"2027-01-{day:02}" for day in range(13, 6, -1)]
    assert stored[7:9] == ["2027-01-03", "2026-12-31"]  # the end of a week, of a month
    assert stored[9:11] == ["2026-12-27", "2026-11-30"]
    assert (stored[-1], len(stored)) == ("2026-02-28", 20)


def test_a_wrong_clock_neither_deletes_nor_blocks_backups(
    folder: Path, set_clock: Clock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dump, "create_backup", write_empty)
    today = datetime(2026, 12, 18, 9, 0, tzinfo=UTC)
    for at in (today - timedelta(days=1), datetime(2030, 1, 1, tzinfo=UTC), datetime(1970, 1, 5, tzinfo=UTC), today):
        set_clock(at)
        assert retention.is_due()
        retention.create_nightly_backup()
    assert [copy.made_at.year for copy in retention.list_backups()] == [2030, 2026, 2026, 1970]


@pytest.mark.django_db(transaction=True)
def test_the_worker_backs_up_in_the_background_and_the_doctor_reports_the_age(
    folder: Path, set_clock: Clock, settings: Settings
) -> None:
    assert state.diagnose_backups().remedy.endswith("boucle backup")
    registry.PERIODIC_TASKS["copies"].run()
    assert background.join_all() <= 1  # it is on a thread of its own
    [copy] = retention.list_backups()
    assert dump.verify_backup(source=copy.path)["rows"]["django_migrations"] > 0
    check_backups()
    assert (retention.list_backups(), state.get_rehearsed()) == ([copy], copy.made_at)
    assert state.diagnose_backups().level == "ok"
    settings.DATA = folder.parent
    assert "BOUCLE_COPIES" in state.diagnose_backups().remedy  # beside the database: lost with it
    set_clock(clock.now() + timedelta(hours=50))
    assert state.diagnose_backups().level == "problem"
    assert formatting.format_numeric_datetime(copy.made_at) in state.diagnose_backups().what


@pytest.mark.django_db(transaction=True)
def test_a_failed_backup_leaves_the_others(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(**_: object) -> None:
        raise OSError("No space left on device")

    folder.mkdir()
    before = folder / "boucle-2026-01-01-030000.tar.gz"
    before.touch()
    monkeypatch.setattr(dump, "create_backup", fail)
    assert retention.create_nightly_backup() is None
    assert [copy.path for copy in retention.list_backups()] == [before]


@pytest.mark.django_db(transaction=True)
def test_a_failure_shows_its_cause_everywhere_until_a_backup_succeeds(folder, client):
    territories.metropole()
    administrator = User.objects.create_superuser("ana@example.org")
    folder.touch()  # a file is in the folder's place
    for _pass in range(3):
        check_backups()
    assert str(folder) in state.find_problem().what
    assert str(folder) in administrator.emails.get().once["text"]
    assert "no backup" in client.get("/ready").json()["problems"]
    folder.unlink()
    check_backups()
    assert "no backup" not in client.get("/ready").json()["problems"]
    [copy] = retention.list_backups()
    copy.path.write_bytes(copy.path.read_bytes()[:500])
    check_backups()
    assert "restauration d’essai" in state.find_problem().what


def test_the_backups_page_says_in_the_readers_language_why_the_journal_is_not_written(folder, client):
    def write():
        raise OSError(errno.EROFS, "", str(folder))

    failures.attempt(failures.JOURNAL, write)
    client.force_login(User.objects.create_superuser("ana@example.org"))
    for language, cause in (("en", "this disk is read-only"), ("fr", "lecture seule")):
        assert cause in client.get(reverse("site:backups"), headers={"Accept-Language": language}).text
