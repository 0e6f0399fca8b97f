"""Parse a territory's services and dependencies files. Invalid rows are skipped and reported with their line.

Columns and units: docs/reference/recompute-dominos.md.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, BinaryIO

import numpy as np

from boucle.before.dominos.engine import cells, dependency_parser, table_reader
from boucle.before.dominos.engine.model import Dependencies, Flags, Longs, Services
from boucle.before.dominos.engine.table_reader import Block, Problem
from boucle.before.dominos.enums import VITAL_KINDS
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import kinds, scalars

HEADER_ALIASES = table_reader.build_aliases({
    "id": "identifiant|code du service|code du site",
    "name": "nom|nom du service|nom du site|nom de l'ouvrage|designation|libelle|intitule|etablissement|ouvrage",
    "kind": "type|type de service|type de site|type d'ouvrage|type d'equipement|categorie|nature",
    "network": "reseau|reseau ou operateur|operateur",
    "place": "commune|lieu|ville|localite|code insee",
    "people": "personnes|population|habitants|usagers|residents|effectif|personnes concernees|population concernee",
    "vulnerability": "vulnerabilite|type de population",
    "restart": "redemarrage|delai de redemarrage|temps de redemarrage|duree de redemarrage|remise en service"
    "|delai de remise en service|temps de remise en service",
    "tranche": "tranche de delestage|bloc de delestage",
    "vital": "vitale|service vital|fonction vitale",
})  # fmt: skip
COLUMNS = ("id", "name", "kind", "network", "place", "people", "vulnerability", "restart", "tranche", "vital")
CATEGORICAL_COLUMNS = ("kind", "network", "place", "vulnerability", "tranche")
KIND_SYNONYMS = {
    **{name: labels for name, labels in kinds.PLACE_ALIASES.items() if name not in {"nursery", "farm"}},
    "school": f"{kinds.PLACE_ALIASES['school']}|{kinds.PLACE_ALIASES['nursery']}",
}
PEOPLE_SYNONYMS = {**kinds.PEOPLE_ALIASES, "everybody": f"{kinds.PEOPLE_ALIASES['everybody']}|le public"}
SYNONYMS = {"kind": KIND_SYNONYMS, "vulnerability": PEOPLE_SYNONYMS}

MISSING_ID = _("The service has no id.")
DUPLICATE_ID = _("“%(id)s” is a duplicate: the first row is used.")
INVALID_PEOPLE = _("“%(value)s” is not a number of people, 0 or more.")
INVALID_RESTART = _("“%(value)s” is not a restart time in hours, 0 or more.")
UNUSED_SERVICE = _("“%(id)s” serves nobody and feeds nothing: its losses cost nothing.")
UNCLEAR_VITAL = _("“%(value)s” is neither yes nor no: the type of service decides whether it is vital.")
MAX_PEOPLE = 10**10


@dataclass(frozen=True)
class Territory:
    """The parsed services and dependencies, and the problems found in each file ("services" or "dependencies")."""

    services: Services
    dependencies: Dependencies
    problems: dict[str, list[Problem]]


def territory(services_file: BinaryIO, dependencies_file: BinaryIO) -> Territory:
    """Parse a services file and a dependencies file. Raise a ValueError if one has no header or lacks a column."""
    problems: dict[str, list[Problem]] = {"services": [], "dependencies": []}
    found, lines = parse_services(services_file, problems["services"])
    dependencies = dependency_parser.parse_dependencies(dependencies_file, found, problems["dependencies"])
    idle = found.people == 0
    idle[dependencies.supplier] = False
    problems["services"] += [
        Problem(lines[row], UNUSED_SERVICE, {"id": found.ids[row]}, is_kept=True) for row in np.flatnonzero(idle)
    ]
    return Territory(found, dependencies, problems)


def parse_services(
    file: BinaryIO, problems: list[Problem], aliases: Mapping[str, str] = HEADER_ALIASES
) -> tuple[Services, list[int]]:
    encoders = {name: cells.LabelEncoder("") for name in CATEGORICAL_COLUMNS}
    rows: dict[str, int] = {}
    parts: dict[str, list[Any]] = {name: [] for name in (*COLUMNS, "line")}
    for block in table_reader.iter_blocks(file, aliases, ("id",), problems, fallback="name"):
        valid = np.flatnonzero(_flag_valid_rows(block, rows, problems))
        _append_block(block, valid, encoders, parts)
    columns = {name: np.concatenate([np.empty(0), *parts[name]]) for name in ("people", "restart", "vital")}
    coded = {name: np.concatenate([np.empty(0, np.int32), *parts[name]]) for name in CATEGORICAL_COLUMNS}
    kinds = np.array([kind in VITAL_KINDS for kind in encoders["kind"].known], bool)
    vital = np.where(np.isnan(columns["vital"]), kinds[coded["kind"]], columns["vital"] == 1)
    found = Services(
        ids=parts["id"],
        names=parts["name"],
        people=np.rint(np.nan_to_num(columns["people"])).astype(np.int64),
        restart=cells.to_minutes(columns["restart"]),
        is_vital=vital,
        **{name: encoders[name].to_column(coded[name]) for name in CATEGORICAL_COLUMNS},
    )
    return found, parts["line"]


def _flag_valid_rows(block: Block, rows: dict[str, int], problems: list[Problem]) -> Flags:
    people = cells.parse_numbers(block.get("people"), is_whole=True)
    restart = cells.parse_hours(block.get("restart"))
    table_reader.note_ambiguous_numbers(block, "people", problems)
    if unclear := {cell for cell in set(block.get("vital")) if cell and scalars.parse_boolean(cell) is None}:
        listed = zip(block.lines.tolist(), block.get("vital"), strict=True)
        problems += [Problem(line, UNCLEAR_VITAL, {"value": cell}, True) for line, cell in listed if cell in unclear]
    if remarks := set(filter(scalars.has_remark, set(block.get("vital")))):
        listed = zip(block.lines.tolist(), block.get("vital"), strict=True)
        problems += [
            Problem(line, scalars.REMARK_NOTE, {"cell": cell}, True) for line, cell in listed if cell in remarks
        ]
    is_valid = np.ones(len(block.lines), bool)
    table_reader.reject_rows(is_valid, (people < 0) | (people > MAX_PEOPLE), INVALID_PEOPLE, block, "people", problems)
    table_reader.reject_rows(is_valid, (restart < 0) | np.isinf(restart), INVALID_RESTART, block, "restart", problems)
    for index, service_id in enumerate(block.get("id")):
        if not is_valid[index]:
            continue
        if not service_id or service_id in rows:
            problems.append(
                Problem(int(block.lines[index]), DUPLICATE_ID if service_id else MISSING_ID, {"id": service_id})
            )
            is_valid[index] = False
        else:
            rows[service_id] = len(rows)
    return is_valid


def _append_block(
    block: Block, valid: Longs, encoders: dict[str, cells.LabelEncoder], parts: dict[str, list[Any]]
) -> None:
    def column(name: str) -> Sequence[str]:
        values = block.get(name)
        return [values[index] for index in valid.tolist()]

    parts["id"] += column("id")
    parts["name"] += [name or service_id for name, service_id in zip(column("name"), column("id"), strict=True)]
    parts["line"] += block.lines[valid].tolist()
    parts["people"].append(cells.parse_numbers(block.get("people"), is_whole=True)[valid])
    parts["restart"].append(cells.parse_hours(column("restart")))
    parts["vital"].append(cells.map_distinct(column("vital"), parse_flag))
    for name in CATEGORICAL_COLUMNS:
        labels = cells.normalize_kinds(column(name), SYNONYMS[name]) if name in SYNONYMS else column(name)
        parts[name].append(encoders[name].codes(labels))


def parse_flag(cell: str) -> float:
    is_true = scalars.parse_boolean(cell)
    return cells.MISSING if is_true is None else float(is_true)
