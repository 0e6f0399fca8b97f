"""Helpers that `test_tables.py` shares with other tests."""

import io
from typing import Any

from boucle.foundation import files

COLUMNS = ["nom", "activité", "commune"]
ROWS = [["Épicerie d’été", "Légumes, œufs", "Bâgé-le-Châtel"], ["Prêt d’outils", "Le samedi", "Bron"]]
TEXT = "\n".join(";".join(cells) for cells in [COLUMNS, *ROWS]) + "\n"
CELLS = [dict(zip(COLUMNS, cells, strict=True)) for cells in ROWS]


def read(data: str | bytes, **options: Any) -> tuple[files.Table, list[files.Row]]:
    table = files.read_table(io.BytesIO(data.encode() if isinstance(data, str) else data), **options)
    return table, list(table.rows)


def cells_of(data: str | bytes, **options: Any) -> list[dict[str, str]]:
    _, rows = read(data, **options)
    assert [row.problem for row in rows] == [""] * len(rows)
    return [row.cells for row in rows]


def codes(table: files.Table) -> list[str]:
    return [note.code for note in table.notes]
