"""Parse Pabulib participatory budget files (.pb): META, PROJECTS and VOTES sections, separated by `;`.

See Faliszewski et al., Participatory Budgeting: Data, Tools and Analysis, 2023; pabulib.org/format.

Votes may be approval, choose-1, cumulative, scoring or ordinal (the first of k projects gets k points, the last 1).
Amounts are scaled to integers: `unit` is the factor (1 without decimals, 100 for cents).
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from boucle.together.consultations.engine import ballots, errors, pabulib_sections
from boucle.together.consultations.engine.errors import gettext_noop as _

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
    sections = pabulib_sections.split_sections(text)
    meta = {row["key"]: row["value"] for _, row in sections["META"]}
    vote_type = meta.get("vote_type", "")
    if vote_type not in VOTE_TYPES:
        raise errors.TranslatableError(UNKNOWN_VOTE_TYPE, value=vote_type, known=", ".join(VOTE_TYPES))
    if "budget" not in meta:
        raise errors.TranslatableError(NO_BUDGET)
    lines = {row["key"]: line for line, row in sections["META"]}
    if len({row["value"] for _, row in sections["META"] if row["key"] == "budget"}) > 1:
        raise errors.TranslatableError(
            pabulib_sections.DUPLICATE_VALUE, section="META", line=lines["budget"], value="budget"
        )
    unit = pabulib_sections.compute_unit(sections)
    projects = tuple(
        _parse_project(row, line, unit)
        for line, row in pabulib_sections.iter_unique_rows(sections["PROJECTS"], "PROJECTS", "project_id")
    )
    project_ids = frozenset(parsed_project.id for parsed_project in projects)
    votes = list(pabulib_sections.iter_unique_rows(sections["VOTES"], "VOTES", "voter_id"))
    max_length = _get_meta_int(meta, lines, "max_length")
    amounts = [meta["budget"], *(row["cost"] for _, row in sections["PROJECTS"])]
    election = Election(
        meta=meta,
        vote_type=vote_type,
        budget=int(pabulib_sections.parse_decimal(meta["budget"], "META", lines["budget"]) * unit),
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
    return pabulib_sections.parse_int(meta[key], "META", lines[key]) if meta.get(key) else None


def _parse_project(row: dict[str, str], line: int, unit: int) -> Project:
    return Project(
        id=row["project_id"],
        cost=int(pabulib_sections.parse_decimal(row["cost"], "PROJECTS", line) * unit),
        name=row.get("name", ""),
        votes=pabulib_sections.parse_int(row["votes"], "PROJECTS", line) if row.get("votes") else None,
        score=pabulib_sections.parse_int(row["score"], "PROJECTS", line) if row.get("score") else None,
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
            raise errors.TranslatableError(pabulib_sections.DUPLICATE_VALUE, section="VOTES", line=line, value=name)
    if kind in POINT_TYPES or (kind == ORDINAL and not is_ranking):
        points = [pabulib_sections.parse_int(point, "VOTES", line) for point in _split_list(row.get("points", ""))]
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
