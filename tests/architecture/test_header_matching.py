"""Imports declare their headers to the one matcher."""

import ast
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
READERS = {"read_table", "read_sheet"}
# These take their matcher from their caller or from a module beside them.
DECLARED_ELSEWHERE = {
    "boucle/before/town/importing/importer.py",
    "boucle/commons/imports/sheets.py",
    "boucle/commons/opendata/actions/runs.py",
    "boucle/during/mutual_aid/register/parser.py",
}


def test_a_module_that_looks_for_a_header_row_declares_a_matcher() -> None:
    without = set()
    for path in (ROOT / "boucle").rglob("*.py"):
        if "known=" in path.read_text("utf-8"):
            names = {getattr(node, "attr", getattr(node, "id", "")) for node in ast.walk(ast.parse(path.read_bytes()))}
            if names & READERS and not names & {"Matcher", "build_matcher"}:
                without.add(path.relative_to(ROOT).as_posix())
    assert without == DECLARED_ELSEWHERE
