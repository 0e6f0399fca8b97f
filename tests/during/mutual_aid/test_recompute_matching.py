"""`boucle recompute matching` reads each cell as written, or says that it cannot."""

import json

import pytest
from django.core.management import CommandError, call_command

from tests.commons.opendata.conftest import SHARED

CASES = SHARED / "cases" / "files" / "13-matching"
pytestmark = pytest.mark.shared
PAIRS = {"n1": "o1", "n2": "o2", "n3": "o3", "n4": "o1", "n5": "o4"}


def match(capsys, name):
    files = [CASES / f"{name if name.startswith(side) else side}.csv" for side in ("needs", "offers")]
    call_command("recompute", "matching", *files)
    result = json.loads(capsys.readouterr().out)
    return {pair["need"]: pair["offer"] for pair in result["pairs"]}, result["notes"]


@pytest.mark.parametrize("name", ["needs", "needs-capital", "offers-reach-point", "offers-reach-comma"])
def test_case_and_decimals_change_nothing(capsys, name):
    assert match(capsys, name) == (PAIRS, [])


def test_an_empty_cell_is_reported(capsys):
    pairs, [note] = match(capsys, "needs-one-theme-empty")
    assert {**pairs, "n5": "o4"} == PAIRS and "n5" in note
    with pytest.raises(CommandError, match=r"ligne 2.*lat"):
        match(capsys, "needs-no-latitude")


def test_a_reach_in_metres_is_converted(capsys, tmp_path):
    (tmp_path / "needs.csv").write_text("id;lat;lon\nn1;43,785;4,09\n")
    (tmp_path / "offers.csv").write_text("id;lat;lon;reach\no1;43,875;4,09;500 m\n")
    call_command("recompute", "matching", tmp_path / "needs.csv", tmp_path / "offers.csv")
    result = json.loads(capsys.readouterr().out)
    assert result["unmet"] == ["n1"] and "500 m" in result["notes"][0]
