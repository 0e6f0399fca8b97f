"""`boucle recompute delphi answers.csv --rule FILE`: recompute a Delphi's verdicts from its export.

See docs/reference/recompute-delphi.md for the columns, the rule and the output.
"""

import csv
import re
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from io import StringIO
from pathlib import Path
from typing import Any

import orjson
from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.foundation.core.text import fold
from boucle.together.consultations.engine import delphi_rounds, delphi_rule
from boucle.together.consultations.engine.delphi_rounds import Answer, ItemResult, Round
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.engine.errors import TranslatableError
from boucle.together.consultations.management.recompute import inputs

HELP = "Recompute a Delphi's statistics and verdicts, round by round."

COLUMNS = ("participant", "round", "item", "value", "group")
REQUIRED_COLUMNS = COLUMNS[:4]
NUMBER_PATTERN = re.compile(r"[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d{1,3})?", re.ASCII)
ROUND_PATTERN = re.compile(r"0*[1-9]\d{0,3}", re.ASCII)
SUMMARY_KEYS = ("n", "min", "q1", "median", "q3", "max", "iqr")  # always printed


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument(
        "answers", type=Path, metavar="answers.csv", help="columns: participant, round, item, value, group"
    )
    parser.add_argument(
        "--rule", type=Path, required=True, metavar="FILE", help="the rule, in JSON, as written before round one"
    )
    parser.add_argument(
        "--full", action="store_true", help="print every statistic: distribution, groups, spread, dropout"
    )


def run(options: Mapping[str, Any]) -> dict[str, Any]:
    rule = _read_rule(options["rule"])
    is_full = bool(options.get("full"))
    answers = _read_answers(options["answers"], rule)
    rounds = delphi_rounds.rounds(answers, rule, seed=0 if is_full else None)
    return {"rounds": {str(number): _serialize_round(delphi_round, is_full) for number, delphi_round in rounds.items()}}


def _serialize_round(delphi_round: Round, is_full: bool) -> dict[str, Any]:
    serializer = _serialize_item_full if is_full else _serialize_item_short
    output: dict[str, Any] = {"items": {name: serializer(result) for name, result in delphi_round.items.items()}}
    if is_full:
        output["panel"] = asdict(delphi_round.panel) if delphi_round.panel else None
    return output


def _serialize_item_short(result: ItemResult) -> dict[str, Any]:
    return {
        **{key: getattr(result.item.summary, key) for key in SUMMARY_KEYS},
        "verdict": result.item.verdict,
        "stability": asdict(result.stability) if result.stability else None,
    }


def _serialize_item_full(result: ItemResult) -> dict[str, Any]:
    return {
        **asdict(result.item.summary),
        **_serialize_item_short(result),
        "interval": asdict(result.item.interval) if result.item.interval else None,
        "groups": {group.name: asdict(group.summary) if group.summary else None for group in result.item.groups},
        "dropout": asdict(result.dropout) if result.dropout else None,
    }


def _read_rule(path: Path) -> Rule:
    try:
        return delphi_rule.parse(orjson.loads(inputs.read_text(path)))
    except orjson.JSONDecodeError as error:
        params = {"file": path, "line": error.lineno, "column": error.colno}
        raise CommandError(_("%(file)s is not JSON: line %(line)s, character %(column)s.") % params) from None
    except TranslatableError as error:
        raise CommandError(
            _("%(file)s: %(sentence)s") % {"file": path, "sentence": _(error.message) % error.values}
        ) from None


def _read_answers(path: Path, rule: Rule) -> Iterator[Answer]:
    seen: dict[tuple[str, int, str], int] = {}
    spellings: dict[tuple[str, str], list[str]] = {}
    for line, row in _iter_rows(path):
        inputs.check_not_summary(path, line, "participant", row["participant"])
        _warn_about_spellings(path, row, spellings)
        answer = Answer(
            participant=_get_required_cell(path, line, row, "participant"),
            round=_parse_round(path, line, row),
            item=_get_required_cell(path, line, row, "item"),
            value=_parse_value(path, line, row, rule),
            group=row.get("group", ""),
        )
        first = seen.setdefault((answer.participant, answer.round, answer.item), line)
        if first != line:
            message = _("this participant has answered this item in this round already, on line %(first)s")
            inputs.raise_cell_error(path, line, "participant", message % {"first": first})
        yield answer


def _warn_about_spellings(path: Path, row: Mapping[str, str], spellings: dict[tuple[str, str], list[str]]) -> None:
    for column in ("participant", "item", "group"):
        cell = row.get(column, "")
        if cell not in (seen := spellings.setdefault((column, fold(cell)), [cell])):
            seen.append(cell)
            message = _("“%(first)s” and “%(second)s” are counted separately: use one spelling if they are the same.")
            inputs.warn(path, message % {"first": seen[0], "second": cell})


def _iter_rows(path: Path) -> Iterator[tuple[int, dict[str, str]]]:
    text = inputs.read_text(path)
    first = text.split("\n", 1)[0]
    lines = csv.reader(StringIO(text, newline=""), delimiter=max(inputs.DELIMITERS, key=first.count), strict=True)
    try:
        header = [name.strip().lower() for name in next(lines)]
        _check_header(path, header)
        inputs.warn_about_columns(path, header, COLUMNS)
        for cells in lines:
            if any(cell.strip() for cell in cells):
                if len(cells) != len(header):
                    inputs.raise_width_error(path, lines.line_num, len(cells), len(header))
                yield lines.line_num, dict(zip(header, (cell.strip() for cell in cells), strict=True))
    except csv.Error:
        params = {"file": path, "line": lines.line_num}
        raise CommandError(_("%(file)s, line %(line)s: this is not CSV, check the quotation marks.") % params) from None


def _check_header(path: Path, header: list[str]) -> None:
    for name in COLUMNS:
        if header.count(name) > 1 or (name in REQUIRED_COLUMNS and name not in header):
            params = {"file": path, "column": name, "known": ", ".join(COLUMNS)}
            raise CommandError(
                _("%(file)s: exactly one column must be called “%(column)s”. Columns: %(known)s.") % params
            )


def _get_required_cell(path: Path, line: int, row: Mapping[str, str], column: str) -> str:
    return row[column] or inputs.raise_cell_error(path, line, column, _("the cell is empty"))


def _parse_round(path: Path, line: int, row: Mapping[str, str]) -> int:
    if not ROUND_PATTERN.fullmatch(row["round"]):
        inputs.raise_cell_error(
            path, line, "round", _("“%(value)s” is not a whole number of 1 or more") % {"value": row["round"]}
        )
    return int(row["round"])


def _parse_value(path: Path, line: int, row: Mapping[str, str], rule: Rule) -> float | None:
    text = re.sub(r",(?=\d\d?$)", ".", row["value"])  # three digits after a comma may be thousands
    if not text:
        return None
    if not NUMBER_PATTERN.fullmatch(text):
        message = _("“%(value)s” is not a number; leave the cell empty for “no opinion”")
        inputs.raise_cell_error(path, line, "value", message % {"value": row["value"]})
    low, high = rule.scale
    if not low <= float(text) <= high:
        params = {"value": text, "low": f"{low:g}", "high": f"{high:g}"}
        inputs.raise_cell_error(
            path, line, "value", _("%(value)s is not on the scale from %(low)s to %(high)s") % params
        )
    return float(text)
