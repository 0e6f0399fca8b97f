"""Parse Pabulib participatory budget files (.pb): META, PROJECTS and VOTES sections, separated by `;`.

See Faliszewski et al., Participatory Budgeting: Data, Tools and Analysis, 2023; pabulib.org/format.

Votes may be approval, choose-1, cumulative, scoring or ordinal (the first of k projects gets k points, the last 1).
Amounts are scaled to integers: `unit` is the factor (1 without decimals, 100 for cents).
"""

import csv
import io
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal, InvalidOperation

from boucle.together.consultations.engine import ballots, errors
from boucle.together.consultations.engine.errors import gettext_noop as _

SECTIONS = ("META", "PROJECTS", "VOTES")
REQUIRED_COLUMNS = {"META": ("key", "value"), "PROJECTS": ("project_id", "cost"), "VOTES": ("voter_id", "vote")}
DUPLICATE_SECTION = _("Line %(line)s: the section %(section)s begins a second time.")
NO_SECTION = _("Line %(line)s comes before the first section: the file begins with a line “META”.")
SECTION_MISSING = _("The section %(section)s is missing: a line that holds this word alone.")
MALFORMED_ROW = _("%(section)s, line %(line)s: more cells than columns, or a quotation mark that is not closed.")
COLUMN_MISSING = _("%(section)s, line %(line)s: the column “%(column)s” is missing from the first line of the section.")
EMPTY_CELL = _("%(section)s, line %(line)s: “%(column)s” is empty.")
DUPLICATE_VALUE = _("%(section)s, line %(line)s: “%(value)s” appears twice.")
INVALID_NUMBER = _("%(section)s, line %(line)s: “%(value)s” is not a valid number here.")
META_HEADER = re.compile(r"^\"?key\"?([;,\t])\"?value\"?", re.IGNORECASE | re.MULTILINE)
Row = tuple[int, dict[str, str]]

APPROVAL_TYPES = ("approval", "choose-1")
POINT_TYPES = ("cumulative", "scoring")
ORDINAL = "ordinal"
VOTE_TYPES = (*APPROVAL_TYPES, *POINT_TYPES, ORDINAL)
LIKE_THOUSANDS = re.compile(r"[1-9]\d{0,2}\.\d{3}")

UNKNOWN_VOTE_TYPE = _("META, “vote_type”: “%(value)s” is not a known vote type. Known: %(known)s.")
NO_BUDGET = _("META has no line “budget”.")
UNKNOWN_PROJECT = _("%(section)s, line %(line)s: no project is called “%(value)s”.")
POINTS_MISMATCH = _("%(section)s, line %(line)s: %(given)s points for %(needed)s projects.")
TOO_MANY_RANKED = _("%(section)s, line %(line)s: %(given)s projects are ranked, “max_length” allows %(allowed)s.")
COUNT_MISMATCH = _("META, “%(key)s” declares %(said)s, the file has %(found)s: it was truncated or changed.")


@dataclass(frozen=True)
class Project:
    """A project; `votes`, `score` and `selected` are None unless the file publishes them."""

    id: str
    cost: int
    name: str
    votes: int | None
    score: int | None
    selected: bool | None


@dataclass(frozen=True)
class Election:
    """A parsed file; `given` holds each voter's points by project (1 each for approvals)."""

    meta: Mapping[str, str]
    vote_type: str
    budget: int
    unit: int
    projects: tuple[Project, ...]
    voters: tuple[str, ...]
    given: tuple[Mapping[str, int], ...]
    threshold: int
    ambiguous_amounts: tuple[str, ...] = ()  # such as “12.000”, which is read as twelve

    def to_currency(self, amount: float) -> float:
        return amount // self.unit if amount % self.unit == 0 else amount / self.unit


def read(text: str) -> Election:
    sections = split_sections(text)
    meta = {row["key"]: row["value"] for _, row in sections["META"]}
    vote_type = meta.get("vote_type", "")
    if vote_type not in VOTE_TYPES:
        raise errors.TranslatableError(UNKNOWN_VOTE_TYPE, value=vote_type, known=", ".join(VOTE_TYPES))
    if "budget" not in meta:
        raise errors.TranslatableError(NO_BUDGET)
    lines = {row["key"]: line for line, row in sections["META"]}
    if len({row["value"] for _, row in sections["META"] if row["key"] == "budget"}) > 1:
        raise errors.TranslatableError(DUPLICATE_VALUE, section="META", line=lines["budget"], value="budget")
    unit = compute_unit(sections)
    projects = tuple(
        _parse_project(row, line, unit)
        for line, row in iter_unique_rows(sections["PROJECTS"], "PROJECTS", "project_id")
    )
    project_ids = frozenset(parsed_project.id for parsed_project in projects)
    votes = list(iter_unique_rows(sections["VOTES"], "VOTES", "voter_id"))
    max_length = _get_meta_int(meta, lines, "max_length")
    amounts = [meta["budget"], *(row["cost"] for _, row in sections["PROJECTS"])]
    election = Election(
        meta=meta,
        vote_type=vote_type,
        budget=int(parse_decimal(meta["budget"], "META", lines["budget"]) * unit),
        unit=unit,
        projects=projects,
        voters=tuple(row["voter_id"] for _, row in votes),
        given=tuple(_parse_ballot(row, line, vote_type, project_ids, max_length) for line, row in votes),
        threshold=_get_meta_int(meta, lines, "min_project_score_threshold") or 0,
        ambiguous_amounts=tuple(filter(LIKE_THOUSANDS.fullmatch, amounts)),
    )
    _check_counts(election, lines)
    return election


def _get_meta_int(meta: Mapping[str, str], lines: Mapping[str, int], key: str) -> int | None:
    return parse_int(meta[key], "META", lines[key]) if meta.get(key) else None


def _parse_project(row: dict[str, str], line: int, unit: int) -> Project:
    return Project(
        id=row["project_id"],
        cost=int(parse_decimal(row["cost"], "PROJECTS", line) * unit),
        name=row.get("name", ""),
        votes=parse_int(row["votes"], "PROJECTS", line) if row.get("votes") else None,
        score=parse_int(row["score"], "PROJECTS", line) if row.get("score") else None,
        selected=row["selected"] == "1" if row.get("selected") else None,
    )


def _parse_ballot(
    row: dict[str, str], line: int, kind: str, project_ids: frozenset[str], max_length: int | None
) -> Mapping[str, int]:
    names = _split_list(row["vote"])
    is_ranking = kind == ORDINAL and not row.get("points")
    for index, name in enumerate(names):
        if name not in project_ids:
            raise errors.TranslatableError(UNKNOWN_PROJECT, section="VOTES", line=line, value=name)
        if is_ranking and name in names[:index]:
            raise errors.TranslatableError(DUPLICATE_VALUE, section="VOTES", line=line, value=name)
    if kind in POINT_TYPES or (kind == ORDINAL and not is_ranking):
        points = [parse_int(point, "VOTES", line) for point in _split_list(row.get("points", ""))]
        if len(points) != len(names):
            raise errors.TranslatableError(
                POINTS_MISMATCH, section="VOTES", line=line, given=len(points), needed=len(names)
            )
        return _sum_points(zip(names, points, strict=True))
    if kind == ORDINAL:
        if max_length and len(names) > max_length:
            raise errors.TranslatableError(
                TOO_MANY_RANKED, section="VOTES", line=line, given=len(names), allowed=max_length
            )
        return ballots.compute_points(names, ballots.Rule(ballots.RANKING, project_ids, most=len(names)))
    return _sum_points((name, 1) for name in names)


def _sum_points(pairs: Iterable[tuple[str, int]]) -> Mapping[str, int]:
    """Sum the points of each project. A project repeated on a ballot counts each time, as in Pabulib's totals."""
    given: Counter[str] = Counter()
    for name, number in pairs:
        given[name] += number
    return dict(given)


def _split_list(cell: str) -> list[str]:
    return [part.strip() for part in cell.split(",")] if cell else []


def _check_counts(found: Election, lines: Mapping[str, int]) -> None:
    """Detect a truncated file by comparing its declared numbers of projects and votes with its rows."""
    for key, actual in (("num_projects", len(found.projects)), ("num_votes", len(found.voters))):
        if (declared := _get_meta_int(found.meta, lines, key)) not in (None, actual):
            raise errors.TranslatableError(COUNT_MISMATCH, key=key, said=declared, found=actual)


def split_sections(text: str) -> dict[str, list[Row]]:
    sections: dict[str, list[Row]] = {}
    section = ""
    columns = None
    for line, cells in _iter_rows(text):
        if cells[0].strip().upper() in SECTIONS and not any(cell.strip() for cell in cells[1:]):
            section = cells[0].strip().upper()
            columns = None
            if section in sections:
                raise errors.TranslatableError(DUPLICATE_SECTION, section=section, line=line)
            sections[section] = []
        elif not section:
            raise errors.TranslatableError(NO_SECTION, line=line)
        elif columns is None:
            columns = _parse_header(cells, section, line)
        else:
            sections[section].append((line, _to_row_dict(columns, cells, section, line)))
    if missing := [name for name in SECTIONS if name not in sections]:
        raise errors.TranslatableError(SECTION_MISSING, section=missing[0])
    return sections


def _iter_rows(text: str) -> Iterator[tuple[int, list[str]]]:
    text = text.removeprefix("\ufeff")
    header_match = META_HEADER.search(text)  # a spreadsheet may have changed the delimiter
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=header_match[1] if header_match else ";")
    try:
        for cells in reader:
            if any(cell.strip() for cell in cells):
                yield reader.line_num, cells
    except csv.Error:
        raise errors.TranslatableError(MALFORMED_ROW, section="", line=reader.line_num) from None


def _parse_header(cells: list[str], section: str, line: int) -> list[str]:
    columns = [cell.strip().lower() for cell in cells]
    while columns and not columns[-1]:
        columns.pop()
    for name in REQUIRED_COLUMNS[section]:
        if name not in columns:
            raise errors.TranslatableError(COLUMN_MISSING, section=section, line=line, column=name)
    return columns


def _to_row_dict(columns: list[str], cells: list[str], section: str, line: int) -> dict[str, str]:
    """Map a row's cells to columns. Trailing empty cells may be omitted, and a META value may contain semicolons."""
    if section == "META":
        cells = [cells[0], ";".join(cells[1:]).rstrip("; ")]
    if any(cells[len(columns) :]):
        raise errors.TranslatableError(MALFORMED_ROW, section=section, line=line)
    padded = [*cells, *[""] * (len(columns) - len(cells))]
    return dict(zip(columns, (cell.strip() for cell in padded), strict=False))


def iter_unique_rows(parsed: list[Row], section: str, column: str) -> Iterator[Row]:
    seen = set()
    for line, row in parsed:
        if not row[column]:
            raise errors.TranslatableError(EMPTY_CELL, section=section, line=line, column=column)
        if row[column] in seen:
            raise errors.TranslatableError(DUPLICATE_VALUE, section=section, line=line, value=row[column])
        seen.add(row[column])
        yield line, row


def compute_unit(sections: dict[str, list[Row]]) -> int:
    """Return the power of ten that makes every amount in the file an integer."""
    amounts = [parse_decimal(row["cost"], "PROJECTS", line) for line, row in sections["PROJECTS"]]
    amounts += [parse_decimal(row["value"], "META", line) for line, row in sections["META"] if row["key"] == "budget"]
    exponents = (amount.normalize().as_tuple().exponent for amount in amounts)
    return int(10 ** max([0, *(-exponent for exponent in exponents if isinstance(exponent, int))]))


def parse_int(cell: str, section: str, line: int) -> int:
    parsed = parse_decimal(cell, section, line, minimum=None)
    if parsed != parsed.to_integral_value():
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell)
    return int(parsed)


def parse_decimal(cell: str, section: str, line: int, minimum: int | None = 0) -> Decimal:
    try:
        parsed = Decimal(cell)
    except InvalidOperation:
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell) from None
    if not parsed.is_finite() or abs(parsed.adjusted()) > 15 or (minimum is not None and parsed < minimum):
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell)
    return parsed
