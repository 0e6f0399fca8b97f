"""Guess which entry type an imported table holds, and map its columns to fields."""

import csv
import io
import re
from dataclasses import replace
from itertools import accumulate

from boucle.before.town.importing import engine as entries_engine
from boucle.commons.imports.columns import PHONE_WORDS, Matcher
from boucle.foundation.core.text import tokenize
from boucle.foundation.files.engine.documents.blocks import Table
from boucle.foundation.files.engine.table import Row

KEY_FIELDS = {"directory": "function", "means": "name", "refuges": "name", "stakes": "name"}
# Words that announce a list, in a heading or in a table's header.
TOPICS = {
    "directory": re.compile(r"annuaire|contacts|fonction|astreinte|elus|directory"),
    "means": re.compile(r"moyens|materiel|vehicule|equipement|quantite|engins|equipment"),
    "refuges": re.compile(r"hebergement|accueil|refuge|\blits\b|\bplaces\b|repli|couchage|abri|shelter"),
    "stakes": re.compile(r"enjeu|sensible|vulnerable|\berp\b|etablissement|effectif|points? a risque|stakes"),
}
REGISTER_TITLE = re.compile(r"personnes (vulnerables|fragiles|isolees|agees|a risques?)")
PHONE_HEADER = re.compile(rf"\b({PHONE_WORDS})\b")
PHONE_CELL = re.compile(r"\+?[\d ./-]{2,20}")
PLACE_CONTACTS = Matcher(patterns={"contact_phone": PHONE_HEADER.pattern})
DIRECTORY_CONTACTS = Matcher(patterns={**PLACE_CONTACTS.patterns, "contact_name": r"\b(nom|prenom)s?\b"})


def add_missing_header(table: Table) -> Table:
    """Name the columns of a table whose first row holds a phone number, and so is data."""
    width = len(table.rows[0])
    columns = [[row[at] for row in table.rows if at < len(row) and row[at]] for at in range(width)]
    phones = [
        at
        for at, cell in enumerate(table.rows[0])
        if PHONE_CELL.fullmatch(cell) and any(map(entries_engine.FULL_PHONE_NUMBER.fullmatch, columns[at]))
    ]
    if not phones:
        return table
    names = iter(["Fonction", "Nom"])
    header = [
        f"Téléphone {phones.index(at) + 1}".removesuffix(" 1") if at in phones else next(names, f"Colonne {at + 1}")
        for at in range(width)
    ]
    return Table([header, *table.rows], frozenset((row + 1, at) for row, at in table.merged))


def is_register(table: Table, heading: str) -> bool:
    """Return whether the table lists vulnerable residents rather than sites."""
    words = " ".join(tokenize(" ".join([heading, *table.rows[0]])))
    return bool(REGISTER_TITLE.search(words)) and not re.search(r"etablissement|\bsites?\b|\btype\b|effectif", words)


def guess_content(table: Table, heading: str) -> str:
    """Return the most likely entry type for the table, or "" to keep the table as text."""
    if is_register(table, heading):
        return ""
    header = " ".join(tokenize(" ".join(table.rows[0])))
    title = " ".join(tokenize(heading))
    scores = {}
    for content, topic in TOPICS.items():
        fields = set(entries_engine.guess_column_mapping(table.rows[0], content).values()) - {""}
        hints = 2 * bool(topic.search(title)) + bool(topic.search(header))
        is_usable = content != "directory" or (PHONE_HEADER.search(header) and fields & {"function", "organisation"})
        if is_usable and (hints or content == "directory") and len(fields) + bool(hints) > 1 and fields:
            scores[content] = len(fields) + 2 * hints
    return max(scores, key=scores.__getitem__, default="")


def map_columns(columns: list[str], content: str) -> dict[str, str]:
    """Map each column to an entry field, or to "".

    Each entry type has one required field (`KEY_FIELDS`). If no header matches that field, use the first column that is
    unmapped or holds an organisation or a place. Failing that, use the table's first column.
    """
    mapping = entries_engine.guess_column_mapping(columns, content)
    contacts = DIRECTORY_CONTACTS if content == "directory" else PLACE_CONTACTS
    mapping |= contacts.match(columns, {column: field for column, field in mapping.items() if field})
    if KEY_FIELDS[content] not in mapping.values():
        first = next((column for column in columns if mapping[column] in ("", "organisation", "place")), columns[0])
        mapping[first] = KEY_FIELDS[content]
    return mapping


def list_name_words(table: Table) -> set[str]:
    """Return the words of a table's columns of people's names, to recognise those people elsewhere in the text."""
    header = list(table.rows[0])
    mapping = map_columns(header, guess_content(table, "") or "stakes")
    columns = [index for index, column in enumerate(header) if mapping[column].endswith("_name")]
    cells = [row[index] for row in table.rows[1:] for index in columns if index < len(row)]
    return {word for cell in cells for word in tokenize(cell) if len(word) > 3}


def to_csv(table: Table) -> io.BytesIO:
    text = io.StringIO()
    csv.writer(text, delimiter=";", quoting=csv.QUOTE_ALL).writerows(table.rows)
    return io.BytesIO(text.getvalue().encode())


def mark_merged(table: Table, rows: list[Row], columns: list[str]) -> list[Row]:
    """Tell the rows read from `to_csv` which of their cells are merged with the row above, as a workbook does."""
    starts = accumulate((1 + "".join(row).count("\n") for row in table.rows), initial=1)
    numbers = {line: number for number, line in enumerate(starts)}
    return [
        replace(
            row, merged=tuple(name for at, name in enumerate(columns) if (numbers.get(row.line), at) in table.merged)
        )
        for row in rows
    ]
