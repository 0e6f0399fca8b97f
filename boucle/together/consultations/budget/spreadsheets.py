"""Parse spreadsheets of projects and of paper ballots. One error rejects the whole file."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import BinaryIO

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.files.cells import numbers, scalars, units
from boucle.together.consultations.models import Item

MAX_PROJECTS, MAX_BALLOTS, MAX_ERRORS = 500, 5000, 20
TITLE_WORDS = ("titre", "intitule", "nom", "libelle", "projet", "title", "name", "project")
NUMBER_WORDS = ("n", "no", "num", "numero", "number", "id", "ref", "reference")
# A column is matched to the first field whose list contains a word of the column header.
PROJECT_WORDS = {
    "cost": ("cout", "montant", "budget", "prix", "cost", "amount"),
    "detail": ("description", "descriptif", "detail", "details", "resume", "presentation", "summary"),
    "image": ("image", "photo", "illustration", "visuel", "picture"),
    "lat": ("lat", "latitude"),
    "lon": ("lon", "lng", "longitude"),
    "address": ("adresse", "lieu", "localisation", "address", "location"),
    "number": NUMBER_WORDS,
    "private": ("porteur", "porteuse", "auteur", "deposant", "contact", "author"),
    "title": TITLE_WORDS,
}
FINAL_COST = re.compile(r"\b(retenu|valide|final|definitif)")
VERDICT_COLUMN = re.compile(r"(projet )?(recevable|recevabilite|retenu|eligible|eligibilite|faisable|valide)")
REJECTION = re.compile(
    r"(projet )?((non|pas)[ -](recevable|retenu|eligible|faisable|realisable)|irrecevable|ineligible|retire|refuse"
    r"|rejete|abandonne|annule|ecarte|(avis )?defavorable|withdrawn|rejected)e?\b"
)
TOTALS_WORDS = {
    "votes": ("voix", "votes", "total", "points", "suffrages"),
    "number": NUMBER_WORDS,
    "title": TITLE_WORDS,
}


@dataclass(frozen=True)
class Project:
    title: str
    detail: str
    cost: int | None
    address: str
    position: str  # "latitude, longitude", or ""
    image_name: str
    line: int
    rejection: str  # the cell that says that the project is ruled out or withdrawn


@dataclass(frozen=True)
class PaperBallot:
    line: int
    code: str
    votes: dict[Item, int]


def read_rows(file: BinaryIO, limit: int, known: Sequence[str], notes: list[str]) -> tuple[list[str], list[files.Row]]:
    """Return a file's columns and rows, or raise ValidationError. Parsing notes are appended to `notes`."""
    try:
        table = files.read_table(file, known=known)
        rows = [row for _index, row in zip(range(limit + 1), table.rows, strict=False)]
    except files.UnreadableFileError as error:
        raise ValidationError(_(error.message) % error.values) from error
    if len(rows) > limit:
        raise ValidationError(_("This list has more than %(most)s rows: split it.") % {"most": limit})
    if not rows:
        raise ValidationError(_("The file has no row under its header."))
    raise_errors([format_error(row.line, _(files.OTHER_TABLE_ERROR)) for row in rows if row.problem == "table"])
    raise_errors(
        [format_error(row.line, _("A quotation mark or a separator is misplaced.")) for row in rows if row.problem]
    )
    withdrawn = _("This row is hidden or struck through in the workbook.")
    raise_errors([format_error(row.line, withdrawn) for row in rows if row.is_withdrawn])
    notes += [_(note.message) % note.values for note in table.notes]
    return table.columns, rows


def format_error(line: int, message: str) -> str:
    return _("Line %(line)d: %(message)s") % {"line": line, "message": message}


def raise_errors(errors: Sequence[str]) -> None:
    if errors:
        raise ValidationError([*errors[:MAX_ERRORS], *["…"] * (len(errors) > MAX_ERRORS)])


def match_columns(columns: Sequence[str], words: Mapping[str, Sequence[str]]) -> dict[str, str]:
    matched: dict[str, str] = {}
    for column in columns:
        tokens = set(files.normalize_header(column).split())
        if name := next((name for name, aliases in words.items() if tokens & set(aliases)), ""):
            matched.setdefault(name, column)
    return matched


def read_project_rows(file: BinaryIO, notes: list[str]) -> tuple[list[str], list[files.Row]]:
    return read_rows(file, MAX_PROJECTS, [word for words in PROJECT_WORDS.values() for word in words], notes)


def guess_project_mapping(columns: Sequence[str]) -> dict[str, str]:
    """Map each column to a field, or to "" if it is left out."""
    final_first = sorted(
        columns, key=lambda each: (not FINAL_COST.search(text.fold(each)), "ht" in text.tokenize(each))
    )
    matched = match_columns(columns, PROJECT_WORDS) | match_columns(final_first, {"cost": PROJECT_WORDS["cost"]})
    fields = {column: name for name, column in matched.items() if name not in ("number", "private")}
    return {column: fields.get(column, "") for column in columns}


def parse_projects(rows: Sequence[files.Row], mapping: Mapping[str, str], *, needs_cost: bool) -> list[Project]:
    """Return the project of each row. `mapping` gives each column's field."""
    used = {name: column for column, name in mapping.items() if name}
    if "title" not in used:
        raise ValidationError(_("No column gives the projects’ titles: name it “Title”."))
    if len(used) < len(list(filter(None, mapping.values()))):
        raise ValidationError(_("Choose one column for each field."))
    projects, errors = [], []
    for row in rows:
        cells = {name: row.cells.get(used.get(name, ""), "") for name in PROJECT_WORDS}
        cost_cell = units.add_unit(cells["cost"], used.get("cost", ""))
        cost, rejection = _parse_whole_number(cost_cell, numbers.EUROS), _find_rejection(row, mapping)
        position = f"{cells['lat'].replace(',', '.')}, {cells['lon'].replace(',', '.')}".strip(", ")
        title, address = text.clean_line(cells["title"]), text.clean_line(cells["address"])
        project = Project(
            title, text.clean(cells["detail"]), cost, address, position, cells["image"], row.line, rejection
        )
        messages = () if rejection else _list_project_errors(project, cost_cell, needs_cost=needs_cost)
        errors += [format_error(row.line, message) for message in messages]
        projects.append(project)
    raise_errors(errors)
    return projects


def _find_rejection(row: files.Row, mapping: Mapping[str, str]) -> str:
    for column, cell in row.cells.items():
        is_no = VERDICT_COLUMN.fullmatch(files.normalize_header(column)) and scalars.parse_boolean(cell) is False
        if mapping.get(column, "") in ("", "cost") and (is_no or REJECTION.match(text.fold(cell))):
            return f"{column} : {cell}"[:120]
    return ""


def _list_project_errors(project: Project, cost_cell: str, *, needs_cost: bool) -> Iterator[str]:
    if not project.title:
        yield _("The title is missing.")
    if len(project.title) > 600 or len(project.detail) > 4000:
        yield _("A title has at most 600 characters, and a description 4,000.")
    if project.cost is None and (needs_cost or cost_cell):
        yield _("The cost must be a whole number of euros, not “%(cell)s”.") % {"cell": cost_cell[:40]}


def _parse_whole_number(cell: str, accepted: Mapping[str, float]) -> int | None:
    value = numbers.parse_number(cell, is_whole=True, units=accepted).value
    return int(value) if value is not None and 0 <= value <= 10**12 and value == int(value) else None


def find_item(items: Sequence[Item], label: str) -> Item | None:
    """Find an item by its title, by its number, or by its number followed by its title."""
    words = text.tokenize(label)
    numbered = words[1:] if words and words[0] in (*NUMBER_WORDS, "projet", "project") else words
    by_title = (item for item in items if text.tokenize(item.text) == words)
    by_number = (
        each for each in items if numbered in ([str(each.number)], [str(each.number), *text.tokenize(each.text)])
    )
    return next(by_title, None) or next(by_number, None)


def parse_ballots(file: BinaryIO, items: Sequence[Item], notes: list[str]) -> list[PaperBallot]:
    """Parse a sheet with one row per ballot and one column per project. A column of access codes is optional."""
    known = [*(files.normalize_header(item.text) for item in items), "code", "bulletin", "ballot"]
    columns, rows = read_rows(file, MAX_BALLOTS, known, notes)
    by_column = {column: item for column in columns if (item := find_item(items, column))}
    words = {"code": ("code",), "number": ("bulletin", "ballot", *NUMBER_WORDS)}
    others = match_columns([column for column in columns if column not in by_column], words)
    unknown = [column for column in columns if column not in by_column and column not in others.values()]
    if "votes" in match_columns(unknown, TOTALS_WORDS) and not by_column:
        raise ValidationError(_("This file gives totals: enter the number of valid ballots too."))
    raise_errors(
        [_("The column “%(name)s” is not the title or number of a project.") % {"name": each} for each in unknown]
    )
    ballots, errors = [], []
    for row in rows:
        cells = {item: row.cells[column] for column, item in by_column.items() if column in row.cells}
        votes = {item: _parse_votes(cell) for item, cell in cells.items()}
        errors += [_format_not_a_number(row.line, cells[item]) for item, value in votes.items() if value is None]
        code = row.cells.get(others.get("code", ""), "")
        ballots.append(PaperBallot(row.line, code, {item: value for item, value in votes.items() if value}))
    raise_errors(errors)
    return ballots


def _parse_votes(cell: str) -> int | None:
    is_ticked = None if scalars.has_remark(cell) else scalars.parse_boolean(cell)
    return _parse_whole_number(cell, numbers.VOTES) if is_ticked is None else int(is_ticked)


def _format_not_a_number(line: int, cell: str) -> str:
    return format_error(line, _("“%(value)s” is not a number.") % {"value": cell[:40]})


def parse_totals(file: BinaryIO, items: Sequence[Item], notes: list[str]) -> dict[Item, int]:
    """Parse a sheet with one row per project. Each row gives the project's title or number, and its votes."""
    columns, rows = read_rows(file, MAX_PROJECTS, [word for words in TOTALS_WORDS.values() for word in words], notes)
    matched = match_columns(columns, TOTALS_WORDS)
    if "votes" not in matched or len(matched) < 2:
        raise ValidationError(_("Totals need two columns, named “Project” and “Votes”."))
    if unused := [column for column in columns if column not in matched.values()]:
        notes.append(_("Columns not imported: %(names)s.") % {"names": ", ".join(unused)})
    totals, errors = {}, []
    for row in rows:
        # Prefer the title: the number may be a row number rather than the project's number.
        label = row.cells.get(matched.get("title") or matched["number"], "")
        item, cell = find_item(items, label), units.add_unit(row.cells.get(matched["votes"], ""), matched["votes"])
        votes = _parse_whole_number(cell, numbers.VOTES)
        if item is None or item in totals:
            message = _("“%(name)s” is not a project of this vote, or is listed twice.") % {"name": label[:60]}
            errors.append(format_error(row.line, message))
        elif not cell:
            errors.append(format_error(row.line, _("The number of votes is missing. Write 0 if there are none.")))
        elif votes is None:
            errors.append(_format_not_a_number(row.line, cell))
        else:
            totals[item] = votes
    raise_errors(errors)
    return totals
