"""Parse spreadsheets of paper ballots, given one per row or as totals. One error rejects the whole file."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import BinaryIO

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.imports import sheets
from boucle.commons.imports.columns import Matcher
from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import numbers, scalars, units
from boucle.together.consultations.budget import spreadsheets
from boucle.together.consultations.budget.spreadsheets import NUMBER_WORDS, TITLE_WORDS, format_error, raise_errors
from boucle.together.consultations.models import Item

MAX_BALLOTS = 5000
UNKNOWN = "unknown"  # the column may hold a misspelt project's votes, so the user must choose
BALLOTS = Matcher.from_keywords({"code": "code", "number": f"bulletin|ballot|{NUMBER_WORDS}"})
TOTALS = Matcher.from_keywords(
    {"votes": "voix|votes|total|points|suffrages", "number": NUMBER_WORDS, "title": TITLE_WORDS}
)
NOT_COUNTED = re.compile(
    r"((bulletin|vote)s? )?(nuls?|blancs?|annulee?s?|invalides?|non valables?|doublon|spoil[te]d?|blank|void)\b"
    r"|(sous[ -]?)?tota(l|ux)\b"
)
# Unlike NOT_COUNTED, these may follow other words. “Blanc” is absent because it is also a surname.
VOID_REMARK = re.compile(
    r"([,;:.(]| -| et| donc| declare) ?(bulletin |vote )?(nul|annule|invalide|non valable|void|cancell?ed)\b(?! part)"
    r"|\bne pas (le )?(compter|comptabiliser|prendre en compte)|\bnon (compte|comptabilise)\b|\bdo not count"
    r"|^a (annuler|ecarter|exclure|ignorer)\b"
)
CHOICE_COLUMN = re.compile(r"(choix|voeu|choice) (n )?\d+|\d+ ?\w{0,4} (choix|voeu|choice)")
CHOICE_HEADERS = [
    header
    for word in ("choix", "voeu", "choice")
    for n in range(1, 11)
    for header in (f"{word} {n}", f"{word} n {n}", *(f"{n}{ending} {word}" for ending in ("er", "e", "eme")))
]
WEIGHT_COLUMN = re.compile(
    r"(nombre|nbre?|nb|quantite|qte|effectif|count|poids|weight)"
    r"|((nombre|nbre?|nb|quantite|qte|total|number) (de |d |of )?)(bulletins?|ballots?|votants?|exemplaires?|fois)\b.*"
    r"|bulletins( identiques)?|votants|exemplaires"
)
LEFT_OUT_COLUMN = re.compile(r"(remarque|observation|commentaire|remark|comment|note)s?|bureau( de vote)?|urne")
# A polling station or a row number says nothing about whether a ballot is valid.
REFERENCE = re.compile(r"((bureau( de vote)?|bv|urne|ligne|row|ordre|n|no|num|numero|id|\d+) )+\d+")
PROJECT_NUMBER = re.compile(r"((n|no|num|numero|number|id|ref|reference|projet|project) )?\d+")
VALIDITY_COLUMN = re.compile(r"(bulletin )?(valide?|valable|validite)")


@dataclass(frozen=True)
class PaperBallot:
    line: int
    code: str
    votes: dict[Item, int]
    number: str = ""


def read_sheet(file: BinaryIO, items: Sequence[Item], worksheet: str = "") -> sheets.Sheet:
    known = [*BALLOTS.headers.values(), *TOTALS.headers.values()]
    known += [files.normalize_header(label) for item in items for label in (item.text, f"projet {item.number}")]
    known += CHOICE_HEADERS  # or a ballot that lists titles would be taken for the header
    matcher = Matcher({"": "|".join(known)})
    # A ballot with a single “X” looks like a heading.
    return sheets.read_sheet(file, known=matcher, max_rows=MAX_BALLOTS, sheet=worksheet, has_headings=False)


def guess_mapping(columns: Sequence[str], items: Sequence[Item]) -> dict[str, str]:
    """Map each column to a project's number, or to a field of a ballot or of the totals."""
    named = [column for column in columns if not column.startswith("#")]  # “#2” is a column without a header
    numbered = [column for column in named if _is_project_number(items, column)]
    # One number that the site does not have shows that the file numbers the projects in its own way.
    doubtful = [] if all(find_item(items, column) for column in numbered) else numbered
    fields = {each: str(item.number) for each in named if each not in doubtful and (item := find_item(items, each))}
    # With one column per polling station, the votes to count are in the “Total” column.
    total_first = sorted(columns, key=lambda column: "total" not in files.normalize_header(column).split())
    totals = TOTALS.find_first(total_first)
    if "votes" in totals and not fields and not doubtful:
        # Prefer the title: the number may be a row number rather than the project's number.
        fields = {totals["votes"]: "votes", totals.get("title") or totals.get("number", ""): "title"}
        return {column: fields.get(column, "") for column in columns}
    others = BALLOTS.find_first([column for column in columns if column not in (*fields, *doubtful)])
    fields |= {column: name for name, column in others.items()}
    left_out = {column: "" for column in columns if LEFT_OUT_COLUMN.fullmatch(files.normalize_header(column))}
    return dict.fromkeys(columns, UNKNOWN) | left_out | fields


def _is_project_number(items: Sequence[Item], label: str) -> bool:
    words = text.tokenize(label)
    return bool(PROJECT_NUMBER.fullmatch(" ".join(words))) and all(text.tokenize(each.text) != words for each in items)


def uses_project_numbers(rows: Sequence[files.Row], mapping: Mapping[str, str], items: Sequence[Item]) -> bool:
    """Return whether a column header, or a row of totals, names a project by its number alone."""
    labels = [column for column in mapping if not column.startswith("#")]
    labels += [cell for row in rows for column, cell in row.cells.items() if mapping.get(column) == "title"]
    return any(_is_project_number(items, label) for label in labels)


def find_item(items: Sequence[Item], label: str) -> Item | None:
    """Find an item by its title, by its number, or by its number followed by its title."""
    words = text.tokenize(label)
    numbered = words[1:] if words and words[0] in (*NUMBER_WORDS, "projet", "project") else words
    by_title = (item for item in items if text.tokenize(item.text) == words)
    by_number = (
        each for each in items if numbered in ([str(each.number)], [str(each.number), *text.tokenize(each.text)])
    )
    return next(by_title, None) or next(by_number, None)


def parse_ballots(
    rows: Sequence[files.Row], mapping: Mapping[str, str], items: Sequence[Item], notes: list[str]
) -> list[PaperBallot]:
    """Parse a sheet with one row per ballot and one column per project. A column of access codes is optional."""
    _refuse_weights(rows, mapping)
    used = _check_mapping(mapping, notes)
    columns = {item: used[str(item.number)] for item in items if str(item.number) in used}
    notes += _list_absent_notes([item for item in items if item not in columns])
    ballots = []
    errors = []
    counted = []
    first_lines: dict[str, int] = {}
    for row in rows:
        if reason := _find_exclusion(row, mapping):
            notes.append(_format_not_counted(row.line, reason))
            continue
        number = row.cells.get(used.get("number", ""), "")
        if number and (first := first_lines.setdefault(number, row.line)) != row.line:
            note = _("Ballot “%(number)s” is also on line %(first)d. Both rows are counted.")
            notes.append(format_error(row.line, note % {"number": text.truncate(number), "first": first}))
        cells = {item: row.cells[column] for item, column in columns.items() if column in row.cells}
        votes = {item: _parse_mark(cell) for item, cell in cells.items()}
        errors += [_format_not_a_number(row.line, cells[item]) for item, value in votes.items() if value is None]
        code = row.cells.get(used.get("code", ""), "")
        ballots.append(PaperBallot(row.line, code, {item: n for item, n in votes.items() if n}, number[:40]))
        counted.append(row)
    raise_errors(errors)
    notes += _list_remark_notes(counted, mapping)
    return ballots


def parse_totals(
    rows: Sequence[files.Row], mapping: Mapping[str, str], items: Sequence[Item], notes: list[str]
) -> dict[Item, int]:
    """Parse a sheet with one row per project. Each row gives the project's title or number, and its votes."""
    used = _check_mapping(mapping, notes)
    if used.keys() != {"title", "votes"}:
        raise ValidationError(_("Totals need two columns, named “Project” and “Votes”."))
    totals = {}
    errors = []
    counted = []
    for row in rows:
        label = row.cells.get(used["title"], "")
        item = find_item(items, label)
        cell = units.add_unit(row.cells.get(used["votes"], ""), used["votes"])
        if item is None and NOT_COUNTED.match(text.fold(label)):
            notes.append(_format_not_counted(row.line, f"{label} : {cell}"))
        elif item is None or item in totals:
            message = _("“%(name)s” is not a project of this vote, or is listed twice.") % {
                "name": text.truncate(label)
            }
            errors.append(format_error(row.line, message))
        elif not cell:
            errors.append(format_error(row.line, _("The number of votes is missing. Write 0 if there are none.")))
        elif (votes := _parse_votes(cell)) is None:
            errors.append(_format_not_a_number(row.line, cell))
        else:
            totals[item] = votes
            counted.append(row)
    raise_errors(errors)
    figures = {column: "votes" for column in mapping if all(_is_figure(row.cells.get(column, "")) for row in counted)}
    notes += _list_remark_notes(counted, {**mapping, **figures})
    notes += _list_absent_notes([item for item in items if item not in totals])
    return totals


def _is_figure(cell: str) -> bool:
    return not cell or cell.isdecimal()


def _refuse_weights(rows: Sequence[files.Row], mapping: Mapping[str, str]) -> None:
    """Raise ValidationError if a column says that a row stands for several ballots, even if it is left out."""
    message = _(
        "The column “%(name)s” seems to give a number of ballots for each row, and cannot be read. Make one row per"
        " ballot and delete this column, or give totals: columns “Project” and “Votes”."
    )
    for column, name in mapping.items():
        is_weight = not name.isdigit() and WEIGHT_COLUMN.fullmatch(files.normalize_header(column))
        if is_weight and any(row.cells.get(column, "") not in ("", "1") for row in rows):
            raise ValidationError(message % {"name": column})


def _check_mapping(mapping: Mapping[str, str], notes: list[str]) -> dict[str, str]:
    """Return each field's column, and note the columns left out. Raise ValidationError if a choice is still needed."""
    unknown = [column for column, name in mapping.items() if name == UNKNOWN]
    if choice := next((each for each in unknown if CHOICE_COLUMN.fullmatch(files.normalize_header(each))), ""):
        message = _(
            "Columns such as “%(name)s” cannot be read. Make one column per project, with its votes or crosses."
        )
        raise ValidationError(message % {"name": choice})
    if numbered := [each for each in unknown if each[0] != "#" and _is_project_number((), each)]:
        message = _("The file’s project numbers do not match the site’s. Choose the project of each column: %(names)s.")
        raise ValidationError(message % {"names": ", ".join(numbered)[:500]})
    message = _("The column “%(name)s” is not the title or number of a project.")
    raise_errors([message % {"name": column} for column in unknown])
    used = {name: column for column, name in mapping.items() if name}
    if len(used) < len(list(filter(None, mapping.values()))):
        raise ValidationError(_("Choose one column for each field."))
    if unused := [column for column, name in mapping.items() if not name]:
        notes.append(_("Columns not imported: %(names)s.") % {"names": ", ".join(unused)})
    return used


def _list_remark_notes(rows: Sequence[files.Row], mapping: Mapping[str, str]) -> Iterator[str]:
    lines: dict[str, list[str]] = {}
    for row in rows:
        remarks = {column: cell for column, cell in row.cells.items() if not _is_reference(column, cell)}
        if words := files_queries.quote_unmapped_cells(remarks, mapping):
            lines.setdefault(words, []).append(str(row.line))
    for words, listed in lines.items():
        message = ngettext(
            "Line %(lines)s is counted, and says “%(words)s”. Remove it from the file if it is void.",
            "Lines %(lines)s are counted, and say “%(words)s”. Remove them from the file if they are void.",
            len(listed),
        )
        yield message % {"lines": ", ".join(listed), "words": words}


def _is_reference(column: str, cell: str) -> bool:
    label = f"{files.normalize_header(column)} {cell}" if cell.isdecimal() else cell
    return bool(REFERENCE.fullmatch(" ".join(text.tokenize(label))))


def _list_absent_notes(items: Sequence[Item]) -> Iterator[str]:
    if items:
        names = ", ".join(item.text for item in items)[:500]
        yield _("Projects that are not in this file, and get no votes from it: %(names)s.") % {"names": names}


def _find_exclusion(row: files.Row, mapping: Mapping[str, str]) -> str:
    """Return the cell that marks a row as a spoilt ballot, a blank ballot or a total. Return "" for a valid ballot."""
    for column, cell in row.cells.items():
        header = files.normalize_header(column)
        answer = scalars.parse_boolean(cell)
        is_ticked = answer and NOT_COUNTED.match(header) and "tota" not in header
        is_invalid = answer is False and VALIDITY_COLUMN.fullmatch(header)
        is_void = NOT_COUNTED.match(text.fold(cell)) or VOID_REMARK.search(text.fold(cell))
        if not mapping.get(column, "").isdigit() and (is_ticked or is_invalid or is_void):
            return f"{column} : {cell}"
    return ""


def _parse_mark(cell: str) -> int | None:
    is_ticked = None if scalars.has_remark(cell) else scalars.parse_boolean(cell)
    return _parse_votes(cell) if is_ticked is None else int(is_ticked)


def _parse_votes(cell: str) -> int | None:
    value = numbers.parse_number(cell, is_whole=True, units=numbers.VOTES).value
    is_exact = not numbers.APPROXIMATION.search(text.fold(cell))
    return int(value) if is_exact and value is not None and 0 <= value <= spreadsheets.MAX_AMOUNT else None


def _format_not_counted(line: int, words: str) -> str:
    return format_error(line, _("This row is not counted: it says “%(words)s”.") % {"words": words[:120]})


def _format_not_a_number(line: int, cell: str) -> str:
    return format_error(line, _("“%(value)s” is not a number.") % {"value": text.truncate(cell)})
