"""Read a budget's spreadsheets, and parse those that list projects. One error rejects the whole file."""

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import BinaryIO

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from boucle.commons.imports import sheets
from boucle.commons.imports.columns import Matcher
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.files.cells import numbers, scalars, units

MAX_PROJECTS = 500
MAX_ERRORS = 20
MAX_BYTES = 5_000_000
MAX_AMOUNT = 10**12
TITLE_WORDS = "titre|intitule|nom|libelle|projet|title|name|project"
NUMBER_WORDS = "n|no|num|numero|number|id|ref|reference"
# A column is matched to the first field whose list contains a word of the column header.
PROJECT_WORDS = {
    "cost": "cout|montant|budget|prix|cost|amount",
    "detail": "description|descriptif|detail|details|resume|presentation|summary",
    "image": "image|photo|illustration|visuel|picture",
    "lat": "lat|latitude",
    "lon": "lon|lng|longitude",
    "address": "adresse|lieu|localisation|address|location",
    "number": NUMBER_WORDS,
    "private": "porteur|porteuse|auteur|deposant|contact|author",
    "title": TITLE_WORDS,
}
PROJECTS = Matcher.from_keywords(PROJECT_WORDS)
NUMBERS = Matcher.from_keywords({"number": NUMBER_WORDS})
FINAL_COST = re.compile(r"\b(retenu|valide|final|definitif)")
REQUESTED_COST = re.compile(r"\b(demande|souhaite|sollicite|requested)")
TAX = re.compile(r"\s*\(?(?<![a-z])(?:(h\.?t\.?|htva|hors (?:taxes?|tva))|t\.?t\.?c\.?|tvac)\)?$", re.IGNORECASE)
VERDICT_COLUMN = re.compile(r"(projet )?(recevable|recevabilite|retenu|eligible|eligibilite|faisable|valide)")
REJECTION = re.compile(
    r"(projet )?((non|pas)[ -](recevable|retenu|eligible|faisable|realisable)|irrecevable|ineligible|retire|refuse"
    r"|rejete|abandonne|annule|ecarte|(avis )?defavorable|withdrawn|rejected)e?\b"
)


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
    cost_note: str = ""
    number: int | None = None  # the file's own number, which the site does not keep


def select_rows(rows: Sequence[files.Row], report: Report[None], *, keeps_withdrawn: bool) -> list[files.Row]:
    """Return the rows to import, and report the others. Raise ValidationError if one is malformed."""
    raise_errors([format_error(row.line, _(files.OTHER_TABLE_ERROR)) for row in rows if row.problem == "table"])
    raise_errors(
        [format_error(row.line, _("A quotation mark or a separator is misplaced.")) for row in rows if row.problem]
    )
    withdrawn = _("This row is hidden or struck through in the workbook.")
    for row in rows:
        if row.is_withdrawn and not keeps_withdrawn:
            report.add(row.line, Display(" · ".join(row.cells.values())), Outcome.LEFT_OUT, withdrawn)
    return [row for row in rows if keeps_withdrawn or not row.is_withdrawn]


def format_error(line: int, message: str) -> str:
    return _("Line %(line)d: %(message)s") % {"line": line, "message": message}


def raise_errors(errors: Sequence[str]) -> None:
    if errors:
        raise ValidationError([*errors[:MAX_ERRORS], *["…"] * (len(errors) > MAX_ERRORS)])


def read_projects(file: BinaryIO, worksheet: str = "") -> sheets.Sheet:
    return sheets.read_sheet(file, known=PROJECTS, max_rows=MAX_PROJECTS, sheet=worksheet)


def guess_project_mapping(columns: Sequence[str]) -> dict[str, str]:
    """Map each column to a field, or to "" if it is left out."""
    costs = [each for each in columns if PROJECTS.classify(each) == "cost"]
    matched = PROJECTS.find_first([*sorted(costs, key=_rank_cost_column), *columns])
    fields = {column: name for name, column in matched.items() if name not in ("number", "private")}
    return {column: fields.get(column, "") for column in columns}


def _rank_cost_column(column: str) -> tuple[bool, bool, bool]:
    header = text.fold(column)
    return not FINAL_COST.search(header), bool(REQUESTED_COST.search(header)), "ht" in text.tokenize(column)


def parse_projects(rows: Sequence[files.Row], mapping: Mapping[str, str], *, needs_cost: bool) -> list[Project]:
    """Return the project of each row. `mapping` gives each column's field."""
    used = {name: column for column, name in mapping.items() if name}
    if "title" not in used:
        raise ValidationError(_("No column gives the projects’ titles: name it “Title”."))
    if len(used) < len(list(filter(None, mapping.values()))):
        raise ValidationError(_("Choose one column for each field."))
    used |= NUMBERS.find_first([column for column, name in mapping.items() if not name])
    projects = []
    errors = []
    for row in rows:
        cells = {name: row.cells.get(used.get(name, ""), "") for name in PROJECT_WORDS}
        (cost, note) = _parse_cost(cells["cost"], used.get("cost", ""))
        rejection = _find_rejection(row, mapping)
        if cost and used["cost"] in row.merged:
            note = _("This cost is merged with the row above, and each project gets all of it. Check both costs.")
        position = f"{cells['lat'].replace(',', '.')}, {cells['lon'].replace(',', '.')}".strip(", ")
        title = text.clean_line(cells["title"])
        address = text.clean_line(cells["address"])
        number = int(cells["number"]) if re.fullmatch(r"\d{1,4}", cells["number"]) else None
        detail = text.clean(cells["detail"])
        project = Project(title, detail, cost, address, position, cells["image"], row.line, rejection, note, number)
        messages = () if rejection else _list_project_errors(project, cells["cost"], needs_cost=needs_cost)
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
        yield _("The cost must be one amount in euros, not “%(cell)s”.") % {"cell": text.truncate(cost_cell)}


def _parse_cost(cell: str, column: str) -> tuple[int | None, str]:
    """Return a cost in whole euros, and a note if the cost was rounded, is approximate or excludes tax.

    Cents are rounded up, to stay within budget.
    """
    amount = units.add_unit(TAX.sub("", cell), column)
    tax = TAX.search(cell)
    value = numbers.parse_number(amount, is_whole=True, units=numbers.EUROS).value
    value = numbers.parse_number(amount, units=numbers.EUROS).value if value is None else value
    if value is None or not 0 <= value <= MAX_AMOUNT:
        return None, ""
    cost = math.ceil(value)
    note = ""
    if tax and tax[1]:
        note = _("“%(cell)s” excludes tax, and is read as %(cost)d €. Check that the budget excludes tax too.")
    elif cost != value or numbers.APPROXIMATION.search(text.fold(amount)):
        note = _("“%(cell)s” is read as %(cost)d €.")
    return cost, note % {"cell": text.truncate(cell), "cost": cost}
