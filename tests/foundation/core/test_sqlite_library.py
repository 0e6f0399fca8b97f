"""Every process chooses the same SQLite library: one that has the WAL-reset fix, wherever there is one."""

import os
import sqlite3
import subprocess
import sys
import tomllib
from importlib.util import find_spec
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from boucle.foundation.core import sqlite_library
from tests import tiers

ROOT = Path(__file__).resolve().parents[3]
WITH_PYSQLITE3 = pytest.mark.skipif(find_spec("pysqlite3") is None, reason="pysqlite3 has no wheel for this platform")

OLD_SYSTEM = "import sqlite3; sqlite3.sqlite_version_info = (3, 40, 1)"
RECENT_SYSTEM = "import sqlite3; sqlite3.sqlite_version_info = (3, 51, 3)"
NO_PYSQLITE3 = "import sys; sys.modules['pysqlite3'] = None"
OLD_PYSQLITE3 = "import pysqlite3.dbapi2; pysqlite3.dbapi2.sqlite_version_info = (3, 51, 2)"
EARLY_DJANGO = "import django.db.backends.sqlite3.base"

ASK_SQLITE = "import sqlite3; print(sqlite3.connect(':memory:').execute('SELECT sqlite_version()').fetchone()[0])"
ASK_DJANGO = (
    "from django.db import connection; print(connection.cursor().execute('SELECT sqlite_version()').fetchone()[0])"
)
SPAWN = """
import multiprocessing
from boucle.before.dominos.engine import parallel
with multiprocessing.get_context("spawn").Pool(1, id, [parallel._init_worker]) as pool:
    print(pool.apply(eval, ["__import__('sqlite3').sqlite_version"]))
"""
ENTRY_POINTS = {
    "the boucle command": [str(Path(sys.executable).with_name("boucle")), "shell", "-v", "0", "-c", ASK_DJANGO],
    "config.cli": [sys.executable, "-m", "config.cli", "shell", "-v", "0", "-c", ASK_DJANGO],
    "django-admin": [sys.executable, "-m", "django", "shell", "-v", "0", "-c", ASK_DJANGO],
    "wsgi": [sys.executable, "-c", f"import config.wsgi; {ASK_DJANGO}"],
    "asgi": [sys.executable, "-c", f"import config.asgi; {ASK_DJANGO}"],
    "the settings alone": [sys.executable, "-c", ASK_DJANGO],
    "a module before the settings": [sys.executable, "-c", f"import boucle.foundation.core.write_lock; {ASK_SQLITE}"],
    "a spawned child": [sys.executable, "-c", SPAWN],
    "a benchmark": [sys.executable, "-c", f"import benchmarks; {ASK_SQLITE}"],
}


def run(command: list[str], folder: Path) -> str:
    environment = {**os.environ, "BOUCLE_DATA": str(folder), "DJANGO_SETTINGS_MODULE": "config.settings"}
    environment.pop("DATABASE_URL", None)
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert done.stdout, done.stderr
    return done.stdout.strip()


def run_python(folder: Path, *lines: str) -> str:
    return run([sys.executable, "-c", "\n".join(lines)], folder)


@WITH_PYSQLITE3
def test_the_tests_run_on_a_library_that_has_the_fix() -> None:
    assert sqlite_library.has_wal_fix(sqlite3.sqlite_version_info)


@pytest.mark.slow
@pytest.mark.parametrize("name", tiers.sample(ENTRY_POINTS, ["the boucle command", "asgi", "a spawned child"]))
def test_each_entry_point_runs_on_the_same_library(name: str, tmp_path: Path) -> None:
    assert run(ENTRY_POINTS[name], tmp_path) == sqlite3.sqlite_version


@pytest.mark.parametrize(
    ("machine", "module"),
    [
        pytest.param([OLD_SYSTEM], "pysqlite3.dbapi2", id="old system", marks=WITH_PYSQLITE3),
        pytest.param([RECENT_SYSTEM], "sqlite3", id="recent system"),
        pytest.param([OLD_SYSTEM, NO_PYSQLITE3], "sqlite3", id="no pysqlite3"),
        pytest.param([OLD_SYSTEM, OLD_PYSQLITE3], "sqlite3", id="old pysqlite3", marks=WITH_PYSQLITE3),
        pytest.param([OLD_SYSTEM, EARLY_DJANGO], "sqlite3", id="Django has chosen"),
    ],
)
def test_django_and_an_earlier_import_share_the_chosen_library(machine: list[str], module: str, tmp_path: Path) -> None:
    printed = run_python(
        tmp_path,
        *machine,
        "import boucle",
        "from django.db.backends.sqlite3.base import Database, SQLiteCursorWrapper",
        "cursor = sqlite3.connect(':memory:').cursor(SQLiteCursorWrapper)",
        "print(sqlite3.Error.__module__, Database.Error.__module__)",
    )
    assert printed.split() == [module, module]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("machine", "source", "is_warned"),
    [
        pytest.param([OLD_SYSTEM], "(pysqlite3)", False, id="old system", marks=WITH_PYSQLITE3),
        pytest.param([RECENT_SYSTEM], "(bibliothèque du système)", False, id="recent system"),
        pytest.param([OLD_SYSTEM, NO_PYSQLITE3], "(bibliothèque du système)", True, id="no pysqlite3"),
    ],
)
def test_the_doctor_names_the_library(machine: list[str], source: str, is_warned: bool, tmp_path: Path) -> None:
    printed = run_python(tmp_path, *machine, "from config import cli", "cli.run_command(['doctor'])")
    assert source in printed
    assert ("WAL-reset" in printed) == is_warned


@pytest.mark.slow
@WITH_PYSQLITE3
def test_a_site_is_created_and_backed_up_on_the_bundled_library(tmp_path: Path) -> None:
    """A Python that has its own recent SQLite runs no other test of the ORM on pysqlite3."""
    printed = run_python(
        tmp_path,
        OLD_SYSTEM,
        "from config import cli",
        "cli.run_command(['start', '--only-make', '--territory', '87085', '--email', 'mairie@boucle.example'])",
        "cli.run_command(['backup'])",
        "from boucle.foundation.territories.models import Territory",
        "print(sqlite3.Error.__module__, Territory.objects.open().get().name)",
    )
    assert printed.splitlines()[-1] == "pysqlite3.dbapi2 Limoges"


def list_declarations() -> list[Requirement]:
    """The lines that ask for pysqlite3, in the package and in both lock files."""
    lines = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["dependencies"]
    for name in ("requirements.lock", "requirements-runtime.lock"):
        lines += (ROOT / name).read_text("utf-8").splitlines()
    return [Requirement(line.removesuffix(" \\")) for line in lines if line.startswith("pysqlite3")]


@pytest.mark.parametrize(
    ("system", "processor", "python", "version", "has_wheel"),
    [
        ("linux", "x86_64", "CPython", "3.14", True),
        ("linux", "x86_64", "CPython", "3.15", True),
        ("darwin", "arm64", "CPython", "3.14", True),
        ("linux", "aarch64", "CPython", "3.14", False),
        ("darwin", "x86_64", "CPython", "3.14", False),
        ("freebsd14", "amd64", "CPython", "3.14", False),
        ("linux", "x86_64", "PyPy", "3.14", False),
        ("linux", "x86_64", "CPython", "3.16", False),
    ],
)
def test_pysqlite3_is_installed_only_where_it_has_a_wheel(system, processor, python, version, has_wheel) -> None:
    platform = {
        "sys_platform": system,
        "platform_machine": processor,
        "platform_python_implementation": python,
        "python_version": version,
        "python_full_version": f"{version}.0",
    }
    assert [each.marker.evaluate(platform) for each in list_declarations()] == [has_wheel] * 3
