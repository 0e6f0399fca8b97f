"""Parse a dependencies file. Each row is validated, then each gate (a group of suppliers that share a reserve)."""

from collections.abc import Iterable, Mapping
from dataclasses import fields
from typing import Any, BinaryIO

import numpy as np
from numpy.typing import NDArray

from boucle.before.dominos.engine import cells, table_reader
from boucle.before.dominos.engine.model import ALL, GATES, SOME, Dependencies, Flags, Longs, Services, group_into_gates
from boucle.before.dominos.engine.table_reader import Block, Problem
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import numbers

HEADER_ALIASES = table_reader.build_aliases({
    "service": "dependant|service dependant",
    "supplier": "fournisseur|fournisseurs|depend de|depends on|alimente par|alimentee par|fourni par|a besoin de",
    "gate": "porte|fournisseurs requis",
    "k": "",
    "group": "groupe",
    "autonomy": "autonomie|duree d'autonomie|autonomie estimee|autonomie probable",
    "autonomy_min": "autonomie min|autonomie mini|autonomie minimale|autonomie minimum",
    "autonomy_max": "autonomie max|autonomie maxi|autonomie maximale|autonomie maximum",
    "failure": "panne|probabilite de panne",
    "refill": "recharge|temps de recharge|duree de recharge",
})  # fmt: skip
GATE_SYNONYMS = {
    "all": "tous|toutes|tout",
    "any": "un seul suffit|un seul|une seule|un|une|n importe lequel|au moins un|au moins une|any one of them",
    "some": "au moins k|k|at least k of them",
    "network": "reseau|au moins un dans chaque reseau|un par reseau|at least one in each network",
}
DURATION_COLUMNS = ("autonomy_min", "autonomy", "autonomy_max", "refill")

UNKNOWN_SERVICE = _("No service has the id “%(value)s”.")
SELF_DEPENDENCY = _("“%(value)s” cannot depend on itself.")
INVALID_GATE = _("“%(value)s” is not a gate: all, any, some or network.")
INVALID_HOURS = _("“%(value)s” is not a number of hours, 0 or more, in the column “%(column)s”.")
AUTONOMY_OUT_OF_RANGE = _("The likely autonomy must be between the minimum and maximum: %(value)s is not.")
MISSING_AUTONOMY = _("A minimum or maximum autonomy needs a likely value in the column “autonomy”.")
INVALID_PROBABILITY = _("“%(value)s” is not a probability, from 0 to 1.")
INVALID_K = _("“%(value)s” is not a number of suppliers, 1 or more, in the column “k”.")
UNUSED_K = _("“%(value)s” in the column “k” is ignored, because the gate is not “some”.")
DUPLICATE_DEPENDENCY = _("This dependency is a duplicate: the first row is used.")
TOO_FEW_SUPPLIERS = _("The gate needs %(need)s suppliers and has %(size)s: its rows are rejected.")
INCONSISTENT_GATE = _("The figures differ from this gate’s first row, which is the one used.")


def parse_dependencies(
    file: BinaryIO, services: Services, problems: list[Problem], aliases: Mapping[str, str] = HEADER_ALIASES
) -> Dependencies:
    rows = {service_id: row for row, service_id in enumerate(services.ids)}
    groups = cells.LabelEncoder()
    parts: list[Dependencies] = []
    lines = [np.empty(0, np.int64)]
    for block in table_reader.iter_blocks(file, aliases, ("service", "supplier"), problems):
        part = _parse_block(block, rows, groups)
        valid = _select_valid_rows(block, part, problems)
        parts.append(_select_rows(part, valid))
        lines.append(block.lines[valid])
    return _drop_invalid_gates(services, _concatenate_parts(parts), np.concatenate(lines), problems)


def _concatenate_parts(parts: list[Dependencies]) -> Dependencies:
    none = np.empty(0, np.int32)
    no_gate = np.empty(0, np.int8)
    no_share = np.empty(0)
    parts = parts or [Dependencies(none, none, no_gate, none, none, none, none, none, no_share, none)]
    return Dependencies(
        *(np.concatenate([getattr(part, field.name) for part in parts]) for field in fields(Dependencies))
    )


def _parse_block(block: Block, rows: dict[str, int], groups: cells.LabelEncoder) -> Dependencies:
    low, likely, high, refill = (cells.parse_hours(block.get(name)) for name in DURATION_COLUMNS)
    need = cells.parse_numbers(block.get("k"), units={})
    codes = {gate: code for code, gate in enumerate(GATES)} | {"": GATES.index(ALL)}
    named = block.get("group")
    return Dependencies(
        service=cells.lookup_rows(block.get("service"), rows),
        supplier=cells.lookup_rows(block.get("supplier"), rows),
        gate=np.array(
            [codes.get(gate.lower(), -1) for gate in cells.normalize_kinds(block.get("gate"), GATE_SYNONYMS)], np.int8
        ),
        need=np.where(np.isfinite(need), np.clip(need, 0, 2**30), 0).astype(np.int32),
        group=np.where([bool(name) for name in named], groups.codes(named), -1).astype(np.int32),
        low=cells.to_minutes(np.where(np.isnan(low), likely, low)),
        likely=cells.to_minutes(likely),
        high=cells.to_minutes(np.where(np.isnan(high), likely, high)),
        failure=np.nan_to_num(cells.parse_numbers(block.get("failure"), units=numbers.PROBABILITY)),
        refill=cells.to_minutes(refill),
    )


def _select_valid_rows(block: Block, part: Dependencies, problems: list[Problem]) -> Longs:
    is_valid = np.ones(len(block.lines), bool)

    def reject(is_bad: Flags, sentence: str, column: str) -> None:
        table_reader.reject_rows(is_valid, is_bad, sentence, block, column, problems)

    reject(part.service < 0, UNKNOWN_SERVICE, "service")
    reject(part.supplier < 0, UNKNOWN_SERVICE, "supplier")
    reject(part.service == part.supplier, SELF_DEPENDENCY, "service")
    reject(part.gate < 0, INVALID_GATE, "gate")
    found = {name: cells.parse_hours(block.get(name)) for name in DURATION_COLUMNS}
    for name, hours in found.items():
        reject((hours < 0) | np.isinf(hours), INVALID_HOURS, name)
    is_bound = ~np.isnan(found["autonomy_min"]) | ~np.isnan(found["autonomy_max"])
    reject(is_bound & np.isnan(found["autonomy"]), MISSING_AUTONOMY, "autonomy")
    reject((part.low > part.likely) | (part.likely > part.high), AUTONOMY_OUT_OF_RANGE, "autonomy")
    reject((part.failure < 0) | (part.failure > 1), INVALID_PROBABILITY, "failure")
    count = cells.parse_numbers(block.get("k"), units={})
    reject((part.gate == GATES.index(SOME)) & ~((count >= 1) & (count == np.rint(count))), INVALID_K, "k")
    unused = np.flatnonzero(is_valid & (part.gate != GATES.index(SOME)) & (count > 1)).tolist()
    problems += [
        Problem(int(block.lines[row]), UNUSED_K, {"value": block.get("k")[row]}, is_kept=True) for row in unused
    ]
    return np.flatnonzero(is_valid)


def _select_rows(dependencies: Dependencies, valid: NDArray[Any]) -> Dependencies:
    return Dependencies(*(getattr(dependencies, field.name)[valid] for field in fields(dependencies)))


def _drop_invalid_gates(
    services: Services, dependencies: Dependencies, lines: Longs, problems: list[Problem]
) -> Dependencies:
    is_duplicate = _flag_duplicates(services, dependencies)
    problems += [Problem(int(lines[row]), DUPLICATE_DEPENDENCY) for row in np.flatnonzero(is_duplicate)]
    dependencies = _select_rows(dependencies, ~is_duplicate)
    lines = lines[~is_duplicate]
    order, is_first = group_into_gates(services, dependencies)
    gate = np.cumsum(is_first) - 1
    first = order[is_first][gate]
    names = ("need", "low", "likely", "high", "failure", "refill")
    differs = np.any(
        [getattr(dependencies, name)[order] != getattr(dependencies, name)[first] for name in names], axis=0
    )
    problems += [Problem(int(lines[row]), INCONSISTENT_GATE, is_kept=True) for row in np.sort(order[differs])]
    sizes = np.bincount(gate, minlength=1)[gate]
    need = np.where(dependencies.gate[first] == GATES.index(SOME), dependencies.need[first], 0)
    broken = order[need > sizes]
    problems += _build_gate_problems(zip(lines[broken], need[need > sizes], sizes[need > sizes], strict=True))
    valid = np.ones(len(dependencies), bool)
    valid[broken] = False
    return _select_rows(dependencies, valid)


def _flag_duplicates(services: Services, dependencies: Dependencies) -> Flags:
    pair = dependencies.service.astype(np.int64) * max(len(services), 1) + dependencies.supplier
    kind = (dependencies.group.astype(np.int64) + 1) * len(GATES) + dependencies.gate
    order = np.lexsort((kind, pair))
    is_duplicate = np.zeros(len(dependencies), bool)
    is_duplicate[order[1:]] = (pair[order][1:] == pair[order][:-1]) & (kind[order][1:] == kind[order][:-1])
    return is_duplicate


def _build_gate_problems(found: Iterable[tuple[int, int, int]]) -> list[Problem]:
    return [Problem(int(line), TOO_FEW_SUPPLIERS, {"need": int(need), "size": int(size)}) for line, need, size in found]
