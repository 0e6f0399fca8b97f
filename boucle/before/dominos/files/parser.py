"""Parse inventory files into unsaved rows and row errors."""

from typing import Any, BinaryIO

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.dominos import queries
from boucle.before.dominos.engine import cells, reading, table_reader
from boucle.before.dominos.engine.model import Services
from boucle.before.dominos.engine.table_reader import Problem
from boucle.before.dominos.enums import VITAL_KINDS, Kind, Vulnerability
from boucle.before.dominos.files import parsed_rows, schedule_parser, sectors
from boucle.before.dominos.files.parsed_rows import (
    SOURCE_ALIASES,
    ParsedFiles,
    parse_choice,
    parse_source,
)
from boucle.before.dominos.models import Inventory, Service
from boucle.before.dominos.models.provenance import SERVICE_FIGURES
from boucle.commons.imports import columns as vocabulary
from boucle.foundation.core import errors, text, tiles
from boucle.foundation.files.cells import numbers, scalars
from boucle.foundation.files.cells.confidentiality import is_confidential
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import geocoder, reader
from boucle.foundation.territories.models import Territory

SERVICE_ALIASES = reading.HEADER_ALIASES | SOURCE_ALIASES | table_reader.build_aliases({
    "lat": vocabulary.LATITUDE,
    "lon": vocabulary.LONGITUDE,
    "address": vocabulary.STREET,
    "postcode": vocabulary.POSTAL_CODE,
    "open": "ouvert|publiable|diffusable|visible du public",
    "confidential": "confidentiel|confidentielle|confidentialite|site confidentiel|sensible|site sensible|secret|prive"
    "|private|ne pas publier|ne pas diffuser|diffusion restreinte",
})  # fmt: skip
MARKED_PRIVATE = errors.gettext_noop(
    "“%(id)s” is kept private: the file marks it as confidential, or is unclear (“%(value)s”)."
)
SAME_NAME = errors.gettext_noop(
    "A service named “%(value)s” already exists with the identifier “%(id)s”. Check for a duplicate."
)
UNKNOWN_KIND = errors.gettext_noop(
    "“%(value)s” is not a listed service type: it is imported as “other” and stays confidential until you select its "
    "type."
)
GUESSED_KIND = errors.gettext_noop(
    "“%(value)s” is a sector: the type “%(kind)s” is a guess from the name, to be checked. The service is confidential."
)
UNKNOWN_VULNERABILITY = errors.gettext_noop("“%(value)s” is not a listed vulnerability.")
UNKNOWN_COMMUNE = errors.gettext_noop("“%(value)s” is not a commune in this territory.")
INVALID_POINT = errors.gettext_noop("“%(value)s” is not a latitude and longitude in degrees.")
UNRESOLVED_ADDRESS = errors.gettext_noop(
    "“%(value)s” does not match one definite address: the service has no point on the map."
)
NO_ADDRESS_BASE = errors.gettext_noop(
    "“%(value)s” cannot be located, because no addresses are loaded for this territory: the service has no point on "
    "the map."
)
POINT_KEPT = errors.gettext_noop("The address “%(value)s” is not used: the service keeps its point on the map.")
EMPTY_POINT = errors.gettext_noop("“%(id)s” has no latitude and longitude in the file: it keeps its point on the map.")
EMPTY_OPEN = errors.gettext_noop("The file does not say whether “%(id)s” may be published: it stays public.")
EMPTY_CELLS = errors.gettext_noop("“%(id)s” keeps the stored values whose cell is empty: %(names)s.")
TRUNCATED = errors.gettext_noop("“%(value)s” is too long: only its first %(limit)s characters are kept.")
MAX_LENGTHS = {"id": 40, "name": 120, "network": 40, "tranche": 40}
FORCED_PRIVATE = errors.gettext_noop(
    "“%(id)s” is a home, a device or a few vulnerable people: it is imported as confidential and is never public."
)


def parse_files(
    inventory: Inventory,
    services: BinaryIO | None,
    needs: BinaryIO | None,
    source: str,
    cuts: BinaryIO | None = None,
) -> ParsedFiles:
    file_contents = ParsedFiles(source)
    services_by_code = {service.code: service for service in inventory.services.select_related("place")}
    try:
        if services is not None:
            _parse_services_file(inventory, services_by_code, services, file_contents)
        if needs is not None:
            parsed_rows.parse_dependencies_file(inventory, services_by_code, needs, file_contents)
        if cuts is not None:
            schedule_parser.parse_cuts(inventory, services_by_code, cuts, file_contents)
    except errors.TranslatableError as error:
        file_contents.error = _format_error(error)
    return file_contents


def _format_error(error: errors.TranslatableError) -> str:
    values = dict(error.values)
    if error.message == table_reader.MISSING_COLUMN:
        headers = {
            "id": pgettext("header", "id"),
            "supplier": pgettext("header", "supplier"),
            "from": pgettext("header", "from"),
        }
        values["column"] = headers.get(str(values["column"]), values["column"])
    return _(error.message) % values


def _parse_services_file(
    inventory: Inventory, services_by_code: dict[str, Service], file: BinaryIO, file_contents: ParsedFiles
) -> None:
    problems: list[Problem] = []
    arrays, lines = reading.parse_services(file, problems, SERVICE_ALIASES)
    file.seek(0)
    extra = _read_raw_cells(file)
    places = CommuneResolver(inventory.territory)
    listed = {code[: MAX_LENGTHS["id"]] for code in arrays.ids}
    unlisted = {each.name.casefold(): code for code, each in services_by_code.items() if code not in listed}
    for row, code in enumerate(arrays.ids):
        if code not in services_by_code and (other := unlisted.get(arrays.names[row].casefold())):
            problems.append(Problem(lines[row], SAME_NAME, {"value": arrays.names[row], "id": other}, is_kept=True))
        try:
            _parse_service_row(
                inventory, services_by_code, arrays, row, extra.get(lines[row], {}), places, file_contents, lines[row]
            )
        except errors.TranslatableError as error:
            problems.append(Problem(lines[row], error.message, {**error.values, "id": code}))
    file_contents.problems += [("services", problem) for problem in sorted(problems, key=lambda problem: problem.line)]


def _read_raw_cells(file: BinaryIO) -> dict[int, dict[str, str]]:
    rows: dict[int, dict[str, str]] = {}
    for block in table_reader.iter_blocks(file, SERVICE_ALIASES, ("id",), [], fallback="name"):
        for index, line in enumerate(block.lines.tolist()):
            rows[line] = {name: column[index] for name, column in block.columns.items()}
    return rows


class CommuneResolver:
    def __init__(self, territory: Territory) -> None:
        self.territory = territory
        self.known: dict[str, Territory | None] = {"": None}

    def find(self, name: str) -> Territory | None:
        if name not in self.known:
            exact = territories_queries.search_places(name, inside=self.territory).best_inside
            by_code = territories_queries.find_by_code(name)
            if by_code is not None and territories_queries.is_within(by_code.pk, self.territory.pk):
                self.known[name] = by_code
            elif len(exact) == 1:
                self.known[name] = exact[0].territory
            else:
                raise errors.TranslatableError(UNKNOWN_COMMUNE, value=name)
        return self.known[name]


def _parse_service_row(
    inventory: Inventory,
    services_by_code: dict[str, Service],
    arrays: Services,
    row: int,
    cell: dict[str, str],
    places: CommuneResolver,
    file_contents: ParsedFiles,
    line: int,
) -> None:
    code = arrays.ids[row][: MAX_LENGTHS["id"]]
    service = services_by_code.get(code)
    former, before = (queries.serialize_figures(service), _get_comparable_values(service)) if service else (None, None)
    fields = _parse_service_fields(arrays, row, cell, places)
    if (kind := _get_label(arrays, "kind", row)) and kind not in Kind.values:
        file_contents.problems.append(("services", _replace_unknown_kind(kind, fields, cell, line)))
    if mark := _find_private_mark(cell):
        fields["is_open"] = False
        file_contents.problems.append(("services", Problem(line, MARKED_PRIVATE, {"id": code, "value": mark}, True)))
    source = parse_source(file_contents.source, cell, [name for name in SERVICE_FIGURES if cell.get(name)])
    if service is None:
        service = Service(inventory=inventory, code=code, **{"name": code, "kind": Kind.OTHER, **fields})
        services_by_code[code] = service
    else:
        file_contents.problems += [("services", problem) for problem in _list_kept(service, fields, cell, line)]
        file_contents.problems += [("services", problem) for problem in _update_service(service, fields, cell, line)]
    if cell.get("address") and not cell.get("lat") and (warning := _locate_service(service, inventory.territory, cell)):
        file_contents.problems.append(("services", Problem(line, warning, {"value": cell["address"]}, is_kept=True)))
    file_contents.problems += [("services", problem) for problem in _list_truncations(cell, line)]
    _make_private_if_required(service, line, file_contents)
    file_contents.rows["services", line] = service
    if before is not None and before == _get_comparable_values(service):
        file_contents.unchanged += 1
        return
    if former is not None:
        file_contents.former[code] = former
    service.by_rule = ""
    file_contents.sources[code] = source
    file_contents.services.append(service)


def _replace_unknown_kind(kind: str, fields: dict[str, Any], cell: dict[str, str], line: int) -> Problem:
    """Make a service private, guess its type if the file gives its sector, and return a warning."""
    fields["is_open"] = False
    if not (guess := sectors.guess_kind(kind, cell.get("name") or cell.get("id", ""))):
        return Problem(line, UNKNOWN_KIND, {"value": kind}, is_kept=True)
    fields["kind"] = guess
    if not cell.get("vital"):
        fields["is_vital"] = guess in VITAL_KINDS
    return Problem(line, GUESSED_KIND, {"value": kind, "kind": str(Kind(guess).label)}, is_kept=True)


def _list_kept(service: Service, fields: dict[str, Any], cell: dict[str, str], line: int) -> list[Problem]:
    """Return a warning for each empty cell that leaves a stored service's position or public status unchanged."""
    is_kept = {
        EMPTY_POINT: "lat" in cell and "lat" not in fields and service.lat is not None and not cell.get("address"),
        EMPTY_OPEN: "open" in cell and "is_open" not in fields and service.is_open,
    }
    return [Problem(line, message, {"id": service.code}, is_kept=True) for message in is_kept if is_kept[message]]


def _update_service(service: Service, fields: dict[str, Any], cell: dict[str, str], line: int) -> list[Problem]:
    """Copy a row's non-empty cells to a stored service. Return a note that lists the stored values left in place."""
    labels = {
        "name": _("the name"), "kind": _("the type"), "network": _("the network"), "place": _("the commune"),
        "people": _("the number of people"), "vulnerability": _("the vulnerability"), "tranche": _("the tranche"),
        "restart": _("the restart time"), "is_vital": _("whether it is vital"),
    }  # fmt: skip
    written = cell | {"is_vital": cell.get("vital", cell.get("kind", ""))}
    empty = {name for name in labels if not written.get(name)}
    empty |= {name for name in ("people", "restart") if text.fold(cell.get(name, "")) in numbers.EMPTY_VALUES}
    kept = [labels[name] for name, value in fields.items() if name in empty and value != getattr(service, name)]
    for name in fields.keys() - empty:
        setattr(service, name, fields[name])
    return [Problem(line, EMPTY_CELLS, {"id": service.code, "names": ", ".join(kept)}, is_kept=True)] if kept else []


def _make_private_if_required(service: Service, line: int, file_contents: ParsedFiles) -> None:
    if service.is_open and service.must_be_private:
        service.is_open = False
        file_contents.problems.append(("services", Problem(line, FORCED_PRIVATE, {"id": service.code}, is_kept=True)))


def _find_private_mark(cells_by_column: dict[str, str]) -> str:
    """Return the cell that says that a service is, or may be, confidential. Return "" if there is none."""
    for column, cell in cells_by_column.items():
        answer = scalars.parse_boolean(cell)
        is_marked = answer is not False if is_confidential(column) else is_confidential(cell)
        if cell and (is_marked or (column == "open" and scalars.parse_consent(cell) is None)):
            return cell[:60]
    return ""


def _list_truncations(cell: dict[str, str], line: int) -> list[Problem]:
    return [
        Problem(line, TRUNCATED, {"value": cell[name], "limit": limit}, is_kept=True)
        for name, limit in MAX_LENGTHS.items()
        if len(cell.get(name, "")) > limit
    ]


def _locate_service(service: Service, territory: Territory, cell: dict[str, str]) -> str:
    """Geocode a service that has no coordinates. Return a warning if the address is not used, or ""."""
    has_addresses = geocoder.has_addresses(territory)
    commune = f"{cell.get('postcode', '')} {cell.get('place', '')}".strip()
    address = reader.read_address(f"{cell['address']}, {commune}", territory).likeliest
    found = address.position
    if service.lat is not None:
        return "" if found == (service.lat, service.lon) else POINT_KEPT
    if found is None:
        return UNRESOLVED_ADDRESS if has_addresses else NO_ADDRESS_BASE
    service.lat, service.lon = found
    service.tile = tiles.encode(*found)
    if service.place_id is None:
        service.place_id = reader.find_commune(address, territory).pk
    return ""


def _get_comparable_values(service: Service) -> tuple[Any, ...]:
    return (
        *queries.serialize_figures(service).values(), service.name, service.kind, service.network, service.place_id,
        service.lat, service.lon, service.vulnerability, service.tranche, service.is_vital, service.is_open,
    )  # fmt: skip


def _parse_service_fields(arrays: Services, row: int, cell: dict[str, str], places: CommuneResolver) -> dict[str, Any]:
    def word(name: str) -> str:
        return _get_label(arrays, name, row)

    values = {
        "name": arrays.names[row][: MAX_LENGTHS["name"]],
        "network": word("network")[: MAX_LENGTHS["network"]],
        "tranche": word("tranche")[: MAX_LENGTHS["tranche"]],
        "people": int(arrays.people[row]),
        "restart": int(arrays.restart[row]),
        "is_vital": bool(arrays.is_vital[row]),
        "kind": word("kind") if word("kind") in Kind.values else Kind.OTHER,
        "vulnerability": parse_choice(
            Vulnerability.values, word("vulnerability") or Vulnerability.EVERYBODY, UNKNOWN_VULNERABILITY
        ),
        "place": places.find(word("place")) if "place" in cell else None,
    }
    columns = {"is_vital": "vital"}
    present = {name: value for name, value in values.items() if columns.get(name, name) in cell}
    if "is_vital" not in present and "kind" in present:
        present["is_vital"] = values["is_vital"]
    if cell.get("open"):
        present["is_open"] = bool(scalars.parse_boolean(cell["open"]))
    return {**present, **_parse_point(cell)}


def _get_label(arrays: Services, name: str, row: int) -> str:
    column = getattr(arrays, name)
    return str(column.names[column.codes[row]])


def _parse_point(cell: dict[str, str]) -> dict[str, Any]:
    raw = (cell.get("lat", ""), cell.get("lon", ""))
    if not any(raw):
        return {}
    lat, lon = (cells.parse_number(part) for part in raw)
    if not (-90 <= lat <= 90 and -180 <= lon <= 180):
        raise errors.TranslatableError(INVALID_POINT, value=" ".join(raw).strip())
    return {"lat": lat, "lon": lon, "tile": tiles.encode(lat, lon)}
