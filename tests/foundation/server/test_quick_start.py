"""`boucle serve` does only what changed since its last start."""

from pathlib import Path

import pytest
from django.core.management import call_command
from pytest_django import Settings

from boucle.foundation.server.actions import static_files
from boucle.foundation.server.queries import diagnostics


@pytest.fixture
def sources(tmp_path: Path, settings: Settings) -> Path:
    """One folder of static files, and another where they are collected."""
    folder = tmp_path / "sources"
    folder.mkdir()
    (folder / "tone.css").write_text("b {}")
    settings.STATICFILES_DIRS = [folder]
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STATIC_ROOT = tmp_path / "collected"
    settings.STORAGES = {"staticfiles": {"BACKEND": "whitenoise.storage.CompressedManifestStaticFilesStorage"}}
    return folder


def test_static_files_are_collected_when_one_changed(sources: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    times = []
    monkeypatch.setattr(
        static_files, "call_command", lambda *args, **options: times.append(call_command(*args, **options))
    )
    static_files.collect_if_changed()
    static_files.collect_if_changed()
    assert len(times) == 1 and len(list((sources.parent / "collected").glob("tone.*.css"))) == 1
    (sources / "tone.css").write_text("b { color: red }")
    static_files.collect_if_changed()
    assert len(times) == 2
    for left in (sources.parent / "collected").iterdir():
        left.unlink()
    static_files.collect_if_changed()
    assert len(times) == 3


@pytest.mark.django_db
def test_migrations_that_were_all_applied_are_not_loaded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(diagnostics, "MigrationExecutor", None)
    assert diagnostics.list_missing_migrations() == []
