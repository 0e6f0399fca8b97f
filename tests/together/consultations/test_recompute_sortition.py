"""`boucle recompute sortition`, on the example of its reference page."""

import json
import re
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

import pytest
from django.core.management.base import CommandError
from django.utils import translation

from boucle.together.consultations.management.recompute import sortition
from tests.foundation.files.workbooks import write_xlsx

PAGE = Path(__file__).parents[3] / "docs" / "reference" / "recompute-sortition.md"
TEXT = PAGE.read_text(encoding="utf-8")


def recompute(*words: str | Path) -> dict[str, Any]:
    parser = ArgumentParser()
    sortition.add_arguments(parser)
    with translation.override("en"):
        return sortition.run(vars(parser.parse_args([str(word) for word in words])))


def example(tmp_path: Path, old: str = "\n", new: str = "\n") -> tuple[Path, Path]:
    """The two files of the reference page, changed in one place."""
    paths = tmp_path / "pool.csv", tmp_path / "quotas.csv"
    for path, text in zip(paths, re.findall(r"```csv\n(.*?)```", TEXT, re.S), strict=True):
        path.write_text(text.replace(old, new), encoding="utf-8")
    assert any(new in path.read_text(encoding="utf-8") for path in paths)
    return paths


def get_error(*words: str | Path) -> str:
    with pytest.raises(CommandError) as caught:
        recompute(*words)
    return str(caught.value)


def test_the_page_shows_what_the_command_prints(tmp_path: Path) -> None:
    shown = json.loads(re.findall(r"```json\n(.*?)```", TEXT, re.S)[0])
    assert recompute(*example(tmp_path), "--seed", "2026") == shown


def test_rows_in_another_order_draw_the_same_panel(tmp_path: Path) -> None:
    pool, quotas = example(tmp_path)
    first = recompute(pool, quotas, "--seed", "3")
    for path in (pool, quotas):
        header, *lines = path.read_text(encoding="utf-8").splitlines()
        path.write_text("\n".join([header, *reversed(lines)]), encoding="utf-8")
    assert recompute(pool, quotas, "--seed", "3") == first


def test_semicolons_a_byte_order_mark_and_extra_columns_are_accepted(tmp_path: Path) -> None:
    pool, quotas = example(tmp_path, ",", ";")
    first = recompute(*example(tmp_path), "--seed", "3")
    example(tmp_path, ",", ";")
    header, *lines = pool.read_text(encoding="utf-8").splitlines()
    lines = [f"{header};street", *(f"{line};unsaid" for line in lines), "", ""]
    pool.write_text("\ufeff" + "\r\n".join(lines), encoding="utf-8")
    assert recompute(pool, quotas, "--seed", "3") == first


def test_the_size_may_be_given(tmp_path: Path) -> None:
    found = recompute(*example(tmp_path), "--seed", "3", "--size", "3")
    assert (found["size"], len(found["panel"])) == (3, 3)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("id,", "name,", "“{pool}”: the column “id” is missing from the first line."),
        ("category,", "kind,", "“{quotas}”: the column “category” is missing from the first line."),
        ("p3,", "p1,", "Pool, line 4: “p1” is there twice."),
        ("man,1,2", "man,2,1", "Quotas, line 3: the minimum 2 is above the maximum 1."),
        ("woman,2,2", "woman,two,2", "Quotas, line 2, “min”: “two” is not a whole number, 0 or more."),
    ],
)
def test_unparsable_input_is_reported_in_one_message(tmp_path: Path, old: str, new: str, expected: str) -> None:
    pool, quotas = example(tmp_path, old, new)
    assert get_error(pool, quotas, "--seed", "1") == expected.format(pool=pool, quotas=quotas)


def test_infeasible_quotas_report_what_to_change(tmp_path: Path) -> None:
    pool, quotas = example(tmp_path, "woman,2,2\ngender,man,1,2", "woman,0,0\ngender,man,4,4")
    expected = get_error(pool, quotas, "--seed", "1")
    assert expected.startswith("No panel holds all these quotas. The smallest change after which one does: ")
    assert "gender / man, min 4 → 3" in expected


@pytest.mark.usefixtures("usual_cells")
def test_files_that_cannot_be_read_are_named(tmp_path: Path) -> None:
    pool, quotas = example(tmp_path)
    assert get_error(tmp_path / "none.csv", quotas, "--seed", "1").startswith(
        f"“{tmp_path / 'none.csv'}” cannot be read"
    )
    pool.write_text('id,age,gender\n"' + "x" * 200_000, encoding="utf-8")
    assert get_error(pool, quotas, "--seed", "1").startswith(f"“{pool}”, line 2: a quotation mark is never closed")
    pool.write_text("", encoding="utf-8")
    assert get_error(pool, quotas, "--seed", "1").startswith("The file is empty")


def test_a_pool_in_french_draws_the_same_from_a_workbook(tmp_path: Path) -> None:
    pool, quotas = example(tmp_path)
    drawn = recompute(pool, quotas, "--seed", "1")
    rows = [line.split(",") for line in pool.read_text(encoding="utf-8").splitlines()]
    rows[0] = ["identifiant" if name == "id" else name.upper() for name in rows[0]]
    (tmp_path / "pool.xlsx").write_bytes(
        write_xlsx({"Réponses": [[cell.capitalize() for cell in row] for row in rows]})
    )
    expected = quotas.read_text(encoding="utf-8").replace("category,value", "critère,valeur").replace(",", ";")
    quotas.write_text(expected, encoding="cp1252")
    again = recompute(tmp_path / "pool.xlsx", quotas, "--seed", "1")
    assert (again["quotas"], again["size"], len(again["panel"])) == (drawn["quotas"], drawn["size"], drawn["size"])
