"""The copy that the worker keeps: `boucle export refresh`, and when it runs."""

from datetime import timedelta

import pytest
from django.core.management import CommandError, call_command

from boucle.foundation.core import clock
from boucle.foundation.server.actions import restores, static_files
from boucle.foundation.server.queries.static_copy import diagnose_static_copy
from boucle.foundation.territories import actions as territories_actions
from boucle.site.static_copy import exports, folder, jobs, queries
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import LOUD, send, write
from tests.factories import contributions, rooms


@scenes.scene
def crew():
    return rooms.crew()


@pytest.fixture
def root(tmp_path, settings, monkeypatch):
    settings.DATA = tmp_path
    settings.BOUCLE = {**settings.BOUCLE, "STATIC_COPY": str(tmp_path / "copy")}
    monkeypatch.setattr(static_files, "collect_if_changed", lambda: None)  # tests read them from the sources
    return tmp_path / "copy"


@pytest.mark.slow
def test_an_alert_is_added_to_a_copy_of_several_towns_without_redating_the_rest(crew, root):
    other = territories_actions.open_territory(territory=contributions.commune("Oullins"))
    call_command("export", "refresh")
    before = folder.list_files(root)
    assert diagnose_static_copy().level == "ok"
    with clock.freeze(clock.now() + timedelta(hours=3)):
        assert diagnose_static_copy().level == "problem"
        date = (root / "saved-date.js").read_text()
        alert = send(crew)
        call_command("export", "refresh", "--alerts")
    page = (root / f"t/{crew.room.situation.territory.slug}/alerts/index.html").read_text()
    assert (LOUD in page, "saved-date.js" in page, "../about/index" in page) == (True, False, True)
    assert (root / "saved-date.js").read_text() == date
    assert folder.list_files(root) >= {*before, f"alerts/{alert.uid}.xml"}
    assert f"t/{other.slug}/index.html" in (root / "index.html").read_text()


@pytest.mark.slow
def test_a_long_crawl_does_not_overwrite_a_newer_alert(crew, root, monkeypatch):
    def publish_at_the_end_of_the_crawl(territory):
        send(crew)
        return []

    monkeypatch.setattr(queries, "list_tile_urls", publish_at_the_end_of_the_crawl)
    exports.export_site(crew.room.situation.territory, root)
    assert LOUD in (root / "index.html").read_text()


def test_a_failed_refresh_is_a_problem_with_its_cause(crew, root, settings):
    settings.BOUCLE = {**settings.BOUCLE, "MAINTENANCE": root.parent}
    with pytest.raises(CommandError, match="503"):
        call_command("export", "refresh")
    finding = diagnose_static_copy()
    assert (finding.level, "503" in finding.what) == ("problem", True)


def test_publication_and_expiry_are_changes_but_a_draft_is_not(crew):
    calm = queries.compute_alerts_fingerprint()
    write(crew)
    assert queries.compute_alerts_fingerprint() == calm
    alert = send(crew)
    published = queries.compute_alerts_fingerprint()
    with clock.freeze(alert.expires_at):
        assert len({calm, published, queries.compute_alerts_fingerprint()}) == 3


@pytest.mark.parametrize(
    ("command", "fingerprint", "next_at"), [("true", "same", 610), ("true", "changed", 40), ("false", "same", 70)]
)
def test_the_next_run_follows_a_change_a_failure_or_the_period(monkeypatch, command, fingerprint, next_at):
    monkeypatch.setattr(jobs, "COMMAND", (command,))
    refresher = jobs.Refresher((), period=600, rest_factor=3)
    refresher.poll("same", 0)
    refresher.process.wait()
    for now in (10, next_at - 1, next_at):
        refresher.poll(fingerprint, now)
    refresher.process.wait()
    assert refresher.started_at == next_at


def test_a_server_restored_without_a_copy_gets_the_emergency_numbers_and_no_order(crew, root):
    restores.mark_restored(made_at=clock.now())
    call_command("export", "refresh", *jobs.EMERGENCY_PAGE.arguments)
    assert [each.name for each in root.glob("**/*.html")] == ["unavailable.html"]
    assert "112" in (root / "unavailable.html").read_text()
    restores.confirm_restore()
    call_command("export", "refresh")
    assert (root / "index.html").exists()


def test_the_copy_is_kept_until_a_restore_is_confirmed(crew, root, monkeypatch):
    refresher = jobs.Refresher((), period=600, rest_factor=3)
    monkeypatch.setattr(jobs, "COMMAND", ("true",))
    monkeypatch.setattr(jobs, "REFRESHERS", [refresher])
    monkeypatch.setattr(jobs, "EMERGENCY_PAGE", jobs.Refresher((), period=600, rest_factor=0))
    jobs.refresh_if_due()
    restores.mark_restored(made_at=clock.now())
    jobs.refresh_if_due()
    assert refresher.process is None and jobs.EMERGENCY_PAGE.process.wait() == 0
    with pytest.raises(CommandError, match="conservée"):
        call_command("export", "refresh", "--alerts")
    restores.confirm_restore()
    jobs.refresh_if_due()
    assert refresher.process.wait() == 0
