"""`boucle recompute matching`: match two anonymous CSV files (docs/reference/recompute-matching.md)."""

import re
from argparse import ArgumentParser
from collections import Counter
from pathlib import Path
from typing import Any

import numpy as np
from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.commons.imports.columns import Matcher
from boucle.during.mutual_aid.engine import pairing
from boucle.during.mutual_aid.enums import ANY_TIME_SLOT
from boucle.foundation import files
from boucle.foundation.core import errors, text
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import numbers, units

HELP = "Match needs with offers at the least total cost, from two anonymous CSV files, and explain each pair."
NEED_DEFAULTS = {"moments": ANY_TIME_SLOT, "trust": 0, "waited": 0}
OFFER_DEFAULTS = {"moments": ANY_TIME_SLOT, "trust": 0, "reach": 5, "people": 1, "helped": 0, "asked": 0}
OTHER_HEADERS = {
    "id": "identifiant",
    "lat": "latitude",
    "lon": "longitude|lng",
    "theme": "materiel|categorie|type",
    "people": "quantite|quantity|personnes|places|nombre de personnes|nb de personnes",
    "reach": "rayon",
    "waited": "attente|jours d attente",
    "trust": "confiance",
}
OWN_NAMES = Matcher({name: name for name in (*OTHER_HEADERS, *OFFER_DEFAULTS)})
OTHER_NAMES = Matcher(OTHER_HEADERS, is_ranked=False)
UNITS = {"reach": numbers.KILOMETRES, "waited": numbers.DAYS, "people": numbers.PEOPLE, "helped": numbers.PEOPLE}
RANGES = {"lat": (-90, 90), "lon": (-180, 180), "moments": (0, ANY_TIME_SLOT), "trust": (0, 3)}
OTHER_RANGE = (0, 10**9)
MAX_THEME_LENGTH = 60
MAX_THEMES = 62  # bits available in an int64 mask


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("needs", metavar="NEEDS.csv", help="columns: id, lat, lon, theme; moments, trust, waited")
    parser.add_argument(
        "offers",
        metavar="OFFERS.csv",
        help="columns: id, lat, lon, theme (several with |); moments, trust, reach, people, helped, asked",
    )


def run(options: dict[str, Any]) -> dict[str, Any]:
    notes: list[str] = []
    needs = _load_rows(options["needs"], NEED_DEFAULTS, notes)
    offers = _load_rows(options["offers"], OFFER_DEFAULTS, notes)
    if needs and offers and needs[0]["has_point"] != offers[0]["has_point"]:
        notes.append(_("Distances are ignored, because one of the files gives no coordinates."))
        for row in (*needs, *offers):
            row["lat"] = row["lon"] = 0
    if not _has_themes(needs) or not _has_themes(offers):
        for row in (*needs, *offers):
            row["themes"] = ["-"]
        notes.append(_("Themes are ignored, because one of the files gives none."))
    notes += [
        _("“%(id)s” has no theme, so it cannot be matched.") % row for row in (*needs, *offers) if not row["themes"]
    ]
    themes = {
        theme: 1 << index for index, theme in enumerate(sorted({each for row in needs for each in row["themes"]}))
    }
    if len(themes) > MAX_THEMES:
        raise CommandError(_("There are more than %(most)d themes: merge some.") % {"most": MAX_THEMES})
    return {**_match(needs, offers, themes), "notes": notes}


def _match(needs: list[dict[str, Any]], offers: list[dict[str, Any]], themes: dict[str, int]) -> dict[str, Any]:
    need_arrays = pairing.Needs(*_build_arrays(needs, themes, "moments", "trust", "waited"))
    offer_arrays = pairing.Offers(
        *_build_arrays(offers, themes, "moments", "trust", "reach", "people", "helped", "asked")
    )
    pairs = pairing.match_all(need_arrays, offer_arrays)
    distances = pairing.compute_distances(need_arrays, offer_arrays, pairs.need, pairs.offer)
    met = set(pairs.need.tolist())
    return {
        "pairs": [
            {
                "need": needs[need]["id"],
                "offer": offers[offer]["id"],
                "kilometres": round(float(distance), 2),
                "moment": bool(need_arrays.moments[need] & offer_arrays.moments[offer]),
                "asked": int(offer_arrays.asked[offer]),
                "cost": round(float(cost), 3),
            }
            for need, offer, cost, distance in zip(*map(np.ndarray.tolist, pairs), distances, strict=True)
        ],
        "unmet": [row["id"] for index, row in enumerate(needs) if index not in met],
    }


def _has_themes(rows: list[dict[str, Any]]) -> bool:
    """Return whether the theme column holds themes, rather than nothing or free text."""
    return 0 < max((row["theme_length"] for row in rows), default=0) <= MAX_THEME_LENGTH


def _build_arrays(rows: list[dict[str, Any]], themes: dict[str, int], *names: str) -> list[np.ndarray]:
    bits = [sum(themes.get(theme, 0) for theme in row["themes"]) for row in rows]
    columns = [[row["lat"] for row in rows], [row["lon"] for row in rows]]
    return [
        *(np.array(column, dtype=float) for column in columns),
        np.array(bits, dtype=np.int64),
        *(np.array([row[name] for row in rows], dtype=float if name == "reach" else np.int64) for name in names),
    ]


def _load_rows(path: str, defaults: dict[str, int], notes: list[str]) -> list[dict[str, Any]]:
    wanted = {"id", "lat", "lon", "theme", *defaults}
    known = Matcher(OTHER_HEADERS | {"": "|".join(wanted)})
    try:
        with Path(path).open("rb") as file:
            table = files.read_table(file, known=known, max_bytes=None)
            matched = OTHER_NAMES.match(table.columns, OWN_NAMES.match(table.columns))
            names = {column: matched.get(column, f"#{column}") for column in table.columns}
            rows = [(row.line, _rename_cells(path, row, names)) for row in table.rows]
    except OSError as error:
        message = _("“%(path)s” cannot be read: %(reason)s.")
        raise CommandError(message % {"path": path, "reason": error.strerror}) from None
    except errors.TranslatableError as refusal:
        raise CommandError(_(refusal.message) % refusal.values) from None
    notes += [f"{Path(path).name}: {_(note.message) % note.values}" for note in table.notes]
    filled = {name for _line, cells in rows for name in cells} - wanted
    if ignored := ", ".join(column for column, name in names.items() if name in filled):
        notes.append(_("%(file)s: ignored columns: %(names)s.") % {"file": Path(path).name, "names": ignored})
    ids = Counter(cells["id"] for _line, cells in rows if "id" in cells)
    note = _("%(file)s: “%(id)s” is on several rows, and each is matched separately.")
    notes += [note % {"file": Path(path).name, "id": each} for each, count in ids.items() if count > 1]
    has_point = any("lat" in cells or "lon" in cells for _line, cells in rows)
    return [_parse_row(path, line, cells, defaults, notes, has_point=has_point) for line, cells in rows]


def _rename_cells(path: str, row: files.Row, names: dict[str, str]) -> dict[str, str]:
    """Return a row's cells under their standard column names, adding the header's unit to bare numbers."""
    if row.problem:
        message = _("“%(path)s”, line %(line)s: the cells do not fit the columns. Check commas and quotation marks.")
        raise CommandError(message % {"path": path, "line": row.line})
    return {
        name: units.add_unit(cell, column, is_duration=name == "waited") if name in UNITS else cell
        for column, cell in row.cells.items()
        for name in [names[column]]
    }


def _parse_row(
    path: str, line: int, cells: dict[str, str], defaults: dict[str, int], notes: list[str], *, has_point: bool
) -> dict[str, Any]:
    values: dict[str, Any] = {"lat": None if has_point else 0, "lon": None if has_point else 0, **defaults}
    for name in [name for name in values if name in cells]:
        parsed = numbers.parse_number(cells[name], units=UNITS.get(name, {}))
        values[name] = parsed.value
        if parsed.note and name in defaults:
            notes.append(f"{Path(path).name}:{line}: {name}: {files_queries.format_cell_note(parsed)}")
    for name, value in values.items():
        low, high = RANGES.get(name, OTHER_RANGE)
        if value is None or not low <= value <= high or (name in defaults and name != "reach" and value != int(value)):
            message = _("“%(path)s”, line %(line)s: “%(column)s” is missing or is not a valid number.")
            raise CommandError(message % {"path": path, "line": line, "column": name})
    themes = {text.fold(theme).strip() for theme in re.split("[|,;]", cells.get("theme", ""))} - {""}
    values["theme_length"] = max(map(len, cells.get("theme", "").split("|")))
    return {"id": cells.get("id") or str(line), "themes": sorted(themes), "has_point": has_point, **values}
