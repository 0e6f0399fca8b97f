"""Name a table's columns from one or two header lines, and recognise the headers of private columns."""

import re
from collections.abc import Container, Sequence
from itertools import zip_longest

from boucle.foundation.core import text
from boucle.foundation.files.engine.table import Line, UnreadableFileError

DATA_VALUE = re.compile(r"[+-]?[\d\s.,/()-]*\d[\d\s.,/()-]*|\S+@\S+\.\S+|https?://\S+")  # cannot be a column name
MIN_VALUE_DIGITS = 5  # a column may be named “2025”
MAX_GROUP_WORDS = 6  # a longer cell above the header is a title
TITLE = re.compile(
    r"\d\d|:|^(liste|annuaire|registre|tableau|inventaire|document|numeros|plan|page|(commune|mairie|ville) d)"
)
# Header words for a person who is not the subject of the row.
ROLE_WORDS = frozenset(
    "administrateur animateur animatrice concierge contact contacter coordinateur coordinatrice correspondant"
    " correspondante delegue deleguee detenteur directeur directrice dirigeant elu elue exploitant gardien gardienne"
    " gerant gerante interlocuteur interlocutrice maire pdt president presidente proprietaire referent referente"
    " representant resp responsable secretaire tresorier tresoriere".split()
)
THIRD_PARTY_WORDS = ROLE_WORDS | frozenset(
    "aidant confiance medecin prevenir proche remplacant suppleant suppleante tuteur urgence voisin".split()
)
PRIVATE_HEADER = re.compile(
    r"\b(privee?s?|perso|personnel(le)?s?|confidenti\w+|internes?|ne pas \w+|non (publi|diffus|communi)\w+"
    r"|(usage|reservee?) (a la )?(mairie|commune|services?|administration)|liste rouge|astreinte)\b"
    r"|\b(tel|telephone|adresse|fixe) (du |au )?(domicile|dom|maison)\b"
)


def normalize_header(name: str) -> str:
    """Normalize for comparison: `Code_Postal (obligatoire) *` becomes `code postal`."""
    return " ".join(text.tokenize(re.sub(r"\([^)]*\)", " ", name))) or " ".join(text.tokenize(name))


def is_private_header(name: str) -> bool:
    """Return whether a header says that its column is private: `Tél. domicile`, `Adresse (ne pas diffuser)`."""
    asides = text.tokenize(" ".join(re.findall(r"\([^)]*\)", name)))
    return bool(PRIVATE_HEADER.search(" ".join(text.tokenize(name))) or ROLE_WORDS.intersection(asides))


def is_data_row(cells: Sequence[str], known: Container[str]) -> bool:
    values = [cell for cell in cells if DATA_VALUE.fullmatch(cell)]
    has_values = any(not cell[-1].isdecimal() or sum(map(str.isdecimal, cell)) >= MIN_VALUE_DIGITS for cell in values)
    return has_values and not any(normalize_header(cell) in known for cell in cells if cell)


def is_header(line: Line, known: Container[str]) -> bool:
    """Return whether a line in the middle of a table is a header: it has no digit, and most cells are in `known`."""
    cells = [cell for cell in line.cells if cell]
    if any(char.isdecimal() for cell in cells for char in cell):
        return False
    return len({name for name in map(normalize_header, cells) if name in known}) >= max(2, 0.6 * len(cells))


def read_header(lines: Sequence[Line], index: int, known: Container[str]) -> tuple[list[str], int, int]:
    """Return (column names, start, end), where `lines[start:end]` is the header.

    The header is the line at `index`, and may include the line above or below it. `known` holds the normalized column
    names that the caller expects.
    """
    header = lines[index].cells
    if index + 1 < len(lines) and _is_subheader(header, lines[index + 1], known):
        return _join_headers(header, lines[index + 1].cells, known), index, index + 2
    if index and lines[index - 1].number + 1 == lines[index].number and _is_group_line(lines[index - 1].cells, header):
        return _join_headers(lines[index - 1].cells, header, known), index - 1, index + 1
    _check_single_table(header)
    return name_columns(header), index, index + 1


def name_columns(cells: Sequence[str]) -> list[str]:
    """Return unique, non-empty column names."""
    names: list[str] = []
    for index, cell in enumerate(cells, start=1):
        name = " ".join(cell.split()) or f"#{index}"
        names.append(name if name not in names else f"{name} ({index})")
    return names


def match_columns(cells: Sequence[str], columns: Sequence[str], known: Container[str]) -> tuple[list[str], bool]:
    """Match a second table's header with the first table's columns.

    Return the column names, and whether they all matched. `Tél` matches `Téléphone`. An unknown first header, such as
    `Pharmacie`, matches the first column.
    """
    free = {normalize_header(column): column for column in columns}
    names = []
    for index, name in enumerate(map(normalize_header, cells)):
        similar = [each for each in free if len(name) > 2 and " " not in each and each.startswith(name)]
        first = normalize_header(columns[0]) if not index and name not in known else ""
        names.append(free.pop(name if name in free else next(iter(similar), first), "") if name else "")
    is_same_list = all(name for name, cell in zip(names, cells, strict=True) if cell)
    return name_columns([name or cell for name, cell in zip(names, cells, strict=True)]), is_same_list


def _is_subheader(header: Sequence[str], below: Line, known: Container[str]) -> bool:
    """Return whether `below` is a second header line, which names the columns under the first line's merged cells.

    For example, `Nom;Adresse;;Téléphone` is followed by `;rue;commune;`.
    """
    width = max((index + 1 for cells in (header, below.cells) for index, cell in enumerate(cells) if cell), default=0)
    upper, lower = [[*cells, *[""] * width][:width] for cells in (header, below.cells)]
    # A cell merged across both lines appears twice.
    lower = ["" if cell == above else cell for above, cell in zip(upper, lower, strict=True)]
    grouped = [not cell or (index + 1 < width and not upper[index + 1]) for index, cell in enumerate(upper)]
    if not any(cell and not above for above, cell in zip(upper, lower, strict=True)):
        return False
    fits = sum(grouped) < width and all(bool(cell) == group for cell, group in zip(lower, grouped, strict=True))
    names = [normalize_header(cell) for cell in below.cells if cell and not DATA_VALUE.fullmatch(cell)]
    has_only_names = len(names) == sum(map(bool, below.cells))
    return fits or (has_only_names and sum(name in known for name in names) >= max(2, len(names) / 2))


def _is_group_line(above: Sequence[str], header: Sequence[str]) -> bool:
    """Return whether the line above the header names groups of columns, rather than being the document's title."""
    cells = [cell for cell in above if cell]
    is_short = all(len(cell.split()) <= MAX_GROUP_WORDS and not TITLE.search(text.fold(cell)) for cell in cells)
    is_title = len(cells) == 1 and (bool(above[0]) or not any(header[: above.index(cells[0])]))
    return bool(cells) and is_short and not is_title


def _join_headers(upper: Sequence[str], lower: Sequence[str], known: Container[str]) -> list[str]:
    """Merge two header lines into column names. The upper line names groups of columns.

    A name gets its group as a prefix, as in “Président Téléphone”, in three cases: the group is about a person or is
    private, the name is repeated, or the group is in `known` and the name is not.
    """
    group = ""
    names = []
    for above, cell in zip_longest(upper, lower, fillvalue=""):
        group = above or group
        if cell in ("", above):
            names.append(above)
            group = "" if above else group
            continue
        is_personal = bool(THIRD_PARTY_WORDS.intersection(text.tokenize(group))) or is_private_header(group)
        is_repeated = any(name == cell or name.endswith(f" {cell}") for name in names)
        is_qualifier = normalize_header(group) in known and normalize_header(cell) not in known
        names.append(f"{group} {cell}" if is_personal or is_qualifier or is_repeated else cell)
    return name_columns(names)


def _check_single_table(header: Sequence[str]) -> None:
    """Raise UnreadableFileError for two tables side by side, whose headers repeat after an empty column."""
    for gap in (index for index, cell in enumerate(header) if not cell):
        left, right = ([cell.lower() for cell in side if cell] for side in (header[:gap], header[gap:]))
        if len(left) > 1 and len(right) > 1 and (left[0] == right[0] or left[1:] == right[1:]):
            raise UnreadableFileError("side_by_side")
