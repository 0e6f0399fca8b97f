"""Imports declare their headers to the one matcher."""

import ast

from tests.architecture.test_conventions import CODE, name, parse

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
    for path in CODE:
        if "known=" in path.read_text("utf-8"):
            names = {getattr(node, "attr", getattr(node, "id", "")) for node in ast.walk(parse(path))}
            if names & READERS and not names & {"Matcher", "build_matcher"}:
                without.add(name(path))
    assert without == DECLARED_ELSEWHERE
