"""Containers for parsed inventory files, and the parsing of dependency rows."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any, BinaryIO

from boucle.before.dominos.engine import cells, dependency_parser, model, table_reader
from boucle.before.dominos.engine.model import Dependencies, Services
from boucle.before.dominos.engine.table_reader import Problem
from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models import Dependency, Inventory, Provenance, Service
from boucle.before.dominos.models.provenance import DEPENDENCY_FIGURES
from boucle.before.dominos.queries import FigureSource
from boucle.foundation.core import errors
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import dates
from boucle.foundation.files.cells.kinds import find_kind

SOURCE_COLUMNS = ("source", "date", "confidence")
SOURCE_ALIASES = table_reader.build_aliases(
    {"source": "source des chiffres", "date": "date de la source", "confidence": "confiance|niveau de confiance"}
)
DEPENDENCY_ALIASES = dependency_parser.HEADER_ALIASES | SOURCE_ALIASES
INVALID_CONFIDENCE = errors.gettext_noop(
    "“%(value)s” is not a confidence level: measured, declared, estimated or assumed."
)
INVALID_DATE = errors.gettext_noop("“%(value)s” is not a date such as 2026-11-18.")
AUTONOMY_COLUMNS = ("autonomy", "autonomy_min", "autonomy_max")
FIGURE_COLUMNS = {
    **dict.fromkeys(("low", "likely", "high"), AUTONOMY_COLUMNS),
    "failure": ("failure",),
    "refill": ("refill",),
}
KEPT_FIGURES = errors.gettext_noop(
    "The dependency of “%(id)s” on “%(value)s” keeps its stored figures where the row gives none."
)
FORMER_SUPPLIER = errors.gettext_noop(
    "“%(id)s” already depends on “%(value)s”, which this file does not list. That dependency is kept: if this row "
    "corrects it, delete it from the service’s page."
)
CONFIDENCE_SYNONYMS = {
    "measured": "mesure|mesuree|releve",
    "declared": "declare|declaree|dit par qui le fait tourner|dit par l exploitant",
    "estimated": "estime|estimee|estimation",
    "assumed": "suppose|supposee|hypothese",
}
DependencyKey = tuple[str, str, str]  # service, supplier, group
# For each dependency: its line in the file, and the cells that the engine ignores.
ExtraCells = dict[DependencyKey, tuple[int, dict[str, str]]]


@dataclass(frozen=True)
class NewDependency:
    service: str
    supplier: str
    fields: dict[str, Any]
    source: FigureSource


@dataclass(frozen=True)
class NewCut:
    """An imported outage of one load-shedding group (`tranche`) or of one service.

    `service` is the service's code. `start` and `end` are minutes since midnight on the schedule's day.
    """

    tranche: str
    service: str
    start: int
    end: int


@dataclass(frozen=True)
class NewOutageSchedule:
    """Imported cuts to add to the schedule `pk`, or to a new schedule if `pk` is None."""

    name: str
    day: date
    season: str
    pk: int | None = None
    cuts: list[NewCut] = field(default_factory=list)


@dataclass
class ParsedFiles:
    """The parsed content of uploaded files, before it is saved.

    `former` maps the code of each changed service to its previous numeric values.
    """

    source: str
    services: list[Service] = field(default_factory=list)
    former: dict[str, dict[str, str]] = field(default_factory=dict)
    sources: dict[str, FigureSource] = field(default_factory=dict)
    needs: list[NewDependency] = field(default_factory=list)
    schedules: list[NewOutageSchedule] = field(default_factory=list)
    problems: list[tuple[str, Problem]] = field(default_factory=list)  # (file name, problem)
    error: str = ""
    unchanged: int = 0
    unchanged_cuts: int = 0
    # (file name, line) → what the accepted row describes
    rows: dict[tuple[str, int], Service | NewDependency | tuple[NewOutageSchedule, NewCut]] = field(
        default_factory=dict
    )


def parse_source(name: str, cell: dict[str, str], figures: Collection[str]) -> FigureSource:
    raw = cell.get("confidence", "")
    confidence = parse_choice(
        Confidence.values, find_kind(raw, CONFIDENCE_SYNONYMS) or raw or Confidence.ASSUMED, INVALID_CONFIDENCE
    )
    dated_on = dates.parse_date(cell.get("date", ""))
    if dated_on.is_unclear:
        raise errors.TranslatableError(INVALID_DATE, value=cell["date"])
    return FigureSource(fit(Provenance, "source", cell.get("source") or name), confidence, dated_on.value, figures)


def parse_choice(values: Iterable[str], value: str, message: str) -> str:
    if value not in values:
        raise errors.TranslatableError(message, value=value)
    return value


def parse_dependencies_file(
    inventory: Inventory, services_by_code: dict[str, Service], file: BinaryIO, file_contents: ParsedFiles
) -> None:
    problems: list[Problem] = []
    services = inventory_queries.build_service_arrays(list(services_by_code.values()))
    arrays = dependency_parser.parse_dependencies(file, services, problems, DEPENDENCY_ALIASES)
    file.seek(0)
    groups, extra = _read_dependency_extras(file)
    for row in range(len(arrays)):
        line = extra[_get_dependency_key(services, arrays, row, groups)][0]
        try:
            file_contents.needs.append(_build_dependency(services, arrays, row, groups, extra, file_contents.source))
            file_contents.rows["dependencies", line] = file_contents.needs[-1]
        except errors.TranslatableError as error:
            problems.append(Problem(line, error.message, error.values))
    problems += _keep_stored_figures(inventory, file_contents.needs, extra)
    problems += _warn_about_unlisted_suppliers(inventory, file_contents.needs, extra)
    file_contents.problems += [
        ("dependencies", problem) for problem in sorted(problems, key=lambda problem: problem.line)
    ]


def _keep_stored_figures(inventory: Inventory, needs: list[NewDependency], extra: ExtraCells) -> list[Problem]:
    """Fill the empty cells of imported dependencies with the stored values. Return a note for each row changed."""
    dependencies = Dependency.objects.filter(service__inventory=inventory)
    stored = {
        (each["service__code"], each["supplier__code"], each["group"]): each
        for each in dependencies.values("service__code", "supplier__code", "group", *FIGURE_COLUMNS)
    }
    problems = []
    for need in needs:
        key = need.service, need.supplier, need.fields["group"]
        if key in stored and key in extra:
            line, cell = extra[key]
            empty = [name for name, columns in FIGURE_COLUMNS.items() if not any(map(cell.get, columns))]
            if kept := {name: stored[key][name] for name in empty if stored[key][name] != need.fields[name]}:
                need.fields.update(kept)
                problems.append(Problem(line, KEPT_FIGURES, {"id": need.service, "value": need.supplier}, True))
    return problems


def _warn_about_unlisted_suppliers(
    inventory: Inventory, needs: list[NewDependency], extra: ExtraCells
) -> Iterator[Problem]:
    """Yield a warning if the file gives a service a new supplier but omits one of its stored suppliers.

    The user may have meant to replace that supplier, whereas the import keeps both.
    """
    stored: dict[str, set[str]] = defaultdict(set)
    dependencies = Dependency.objects.filter(service__inventory=inventory)
    for service, supplier in dependencies.values_list("service__code", "supplier__code"):
        stored[service].add(supplier)
    lines = {key[:2]: line for key, (line, _cells) in extra.items()}
    for need in needs:
        former = sorted(each for each in stored[need.service] if (need.service, each) not in lines)
        if former and need.supplier not in stored[need.service]:
            values = {"id": need.service, "value": ", ".join(former)}
            yield Problem(lines[need.service, need.supplier], FORMER_SUPPLIER, values, is_kept=True)


def _read_dependency_extras(file: BinaryIO) -> tuple[list[str], ExtraCells]:
    names = cells.LabelEncoder()
    found = ExtraCells()
    for block in table_reader.iter_blocks(file, DEPENDENCY_ALIASES, ("service",), []):
        names.codes(block.get("group"))
        columns = {
            name: block.get(name)
            for name in ("service", "supplier", "group", *AUTONOMY_COLUMNS, *DEPENDENCY_FIGURES, *SOURCE_COLUMNS)
        }
        for index, line in enumerate(block.lines.tolist()):
            cell = {name: column[index] for name, column in columns.items()}
            found.setdefault((cell["service"], cell["supplier"], cell["group"]), (line, cell))
    return list(names.known), found


def _get_dependency_key(services: Services, arrays: Dependencies, row: int, groups: list[str]) -> DependencyKey:
    group = int(arrays.group[row])
    service = services.ids[arrays.service[row]]
    supplier = services.ids[arrays.supplier[row]]
    return service, supplier, groups[group] if group >= 0 else ""


def _build_dependency(
    services: Services, arrays: Dependencies, row: int, groups: list[str], extra: ExtraCells, source: str
) -> NewDependency:
    service, supplier, group = _get_dependency_key(services, arrays, row, groups)
    fields = {
        "gate": model.GATES[arrays.gate[row]],
        "need": max(1, int(arrays.need[row])),
        "group": fit(Dependency, "group", group),
        "failure": float(arrays.failure[row]),
        **{name: int(getattr(arrays, name)[row]) for name in ("low", "likely", "high", "refill")},
    }
    cell = extra[service, supplier, group][1]
    return NewDependency(
        service, supplier, fields, parse_source(source, cell, [name for name in DEPENDENCY_FIGURES if cell[name]])
    )
