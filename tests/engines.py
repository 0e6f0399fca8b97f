"""Select the tests that each push also runs on PostgreSQL: those whose result can differ there.

The ORM generates most SQL and is tested upstream on both engines. That leaves raw SQL, constraints and triggers, locks
and races, migrations and backups, each action once (through the demo seed) and each page once (through the
planted-secrets test). `make test-all` runs the rest there as well.
"""

import ast
import re
import sys
from functools import cache
from pathlib import Path
from typing import TypeGuard

ROOT = Path(__file__).resolve().parents[1]
# Packages with raw SQL, and the tests that run it.
SQL_OF_OUR_OWN = {
    "boucle/after/lessons": ("tests/after/lessons/test_loop.py", "tests/after/lessons/test_pagination.py"),
    "boucle/commons/moderation": ("tests/commons/moderation/test_export.py",),
    "boucle/commons/opendata": ("tests/commons/opendata/test_exports.py",),
    "boucle/commons/search": ("tests/commons/search/",),
    "boucle/foundation/accounts": ("tests/foundation/accounts/test_routing.py",),
    "boucle/foundation/core": ("tests/foundation/core/test_rows.py",),
    "boucle/foundation/live": ("tests/foundation/live/",),
    "boucle/foundation/open_items": ("tests/during/crisis/open_items/test_item_table.py",),
    "boucle/foundation/personal_data": ("tests/foundation/personal_data/test_canary.py",),
    "boucle/foundation/server": ("tests/foundation/server/",),
    "boucle/foundation/sms": (
        "tests/foundation/sms/test_queue.py",
        "tests/during/crisis/alerts/subscribers/test_sending.py",
    ),
    "boucle/foundation/territories": ("tests/foundation/territories/",),
    "boucle/standby/copies": ("tests/standby/test_outage.py",),
    "boucle/standby/journals": ("tests/standby/test_outage.py",),
    "boucle/standby/laptop": ("tests/standby/test_outage.py",),
    "boucle/standby/management": ("tests/standby/test_outage.py",),
    "boucle/together/consultations": ("tests/together/consultations/test_votes_export.py",),
    "boucle/together/directory": (
        "tests/together/directory/test_directory.py::test_a_person_is_exported_as_open_data_only_if_they_agreed_to_that_too",
        "tests/together/directory/test_directory.py::test_the_list_is_searched_by_text_role_and_themes",
    ),
}
END_TO_END = (
    "tests/site/test_demo.py",
    "tests/site/test_demo_story.py",
    "tests/site/test_planted_secrets.py",
    "tests/journeys/test_kill.py",
)
PATTERNS = ("tests/during/crisis/log/test_log_pages.py",)  # each engine has its own regular expressions
# Tests of the files above that would run no more SQL on PostgreSQL than the others do.
REPEATS = (
    "tests/commons/search/test_filter.py::",
    "tests/journeys/test_kill.py::",
    "tests/foundation/server/test_work.py::test_urls_are_loaded_before_a_transaction_needs_them",
    "tests/foundation/territories/addresses/test_real_spellings.py::test_addresses_as_people_write_them",
    "tests/site/test_planted_secrets.py::test_no_route_leaks_a_private_marker[anonymous]",
    "tests/site/test_planted_secrets.py::test_the_static_copy_holds_no_private_marker",
)
WRITTEN_SQL = re.compile(r"connection\.vendor|\.execute(many)?\(|RawSQL|\.raw\(")
# Source text that reveals a test of constraints, threads or real transactions.
ABOUT_THE_ENGINE = re.compile(r"IntegrityError|DatabaseError|OperationalError|Thread|run_concurrently|transaction=True")
WHOLE = ""  # instead of a test name: a match outside any test selects the whole file


@cache
def list_engine_specific_tests(test_file: str) -> frozenset[str]:
    """The tests of a file that PostgreSQL runs at each push, or `WHOLE`."""
    chosen = tuple(path for paths in SQL_OF_OUR_OWN.values() for path in paths) + END_TO_END + PATTERNS
    text = (ROOT / test_file).read_text("utf-8")
    if test_file.startswith(chosen):
        return frozenset({WHOLE})
    named = frozenset(path.partition("::")[2] for path in chosen if path.startswith(f"{test_file}::"))
    if not ABOUT_THE_ENGINE.search(text):
        return named
    parts = [part for part in ast.parse(text).body if not isinstance(part, ast.Import | ast.ImportFrom)]
    lines = text.splitlines()
    found = [
        part for part in parts if ABOUT_THE_ENGINE.search("\n".join(lines[get_first_line(part) - 1 : part.end_lineno]))
    ]
    return named.union(part.name if is_test(part) else WHOLE for part in found)


def get_first_line(part: ast.stmt) -> int:
    """Return the first line of a statement, decorators included."""
    return min([part.lineno, *(mark.lineno for mark in getattr(part, "decorator_list", ()))])


def is_test(part: ast.stmt) -> TypeGuard[ast.FunctionDef]:
    return isinstance(part, ast.FunctionDef) and part.name.startswith("test_")


def is_engine_specific(node_id: str) -> bool:
    test_file, _, test = node_id.partition("[")[0].partition("::")
    return not node_id.startswith(REPEATS) and bool(list_engine_specific_tests(test_file) & {WHOLE, test})


if __name__ == "__main__":  # the files that `tests/run.sh` runs on PostgreSQL; others are not collected
    tests = sorted(path.relative_to(ROOT).as_posix() for path in (ROOT / "tests").rglob("test_*.py"))
    sys.stdout.write("\n".join(test for test in tests if list_engine_specific_tests(test)) + "\n")
