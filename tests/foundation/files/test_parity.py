"""One workbook, written by XlsxWriter and converted by LibreOffice, reads alike in xlsx, ods and xls."""

import io
from dataclasses import replace
from pathlib import Path

from boucle.foundation import files

SAMPLES = Path(__file__).with_name("samples")


def read(extension: str, sheet: str = "") -> tuple[list[files.Row], list[files.Note]]:
    file = io.BytesIO((SAMPLES / f"parity.{extension}").read_bytes())
    table = files.read_table(file, sheet=sheet, known={"nom", "lieu"})
    return list(table.rows), table.notes


def test_a_workbook_reads_alike_in_every_format_or_the_report_says_what_is_lost() -> None:
    rows, notes = read("xlsx")
    assert [row.cells["Lieu"] for row in rows[:5]] == ["Atelier"] * 3 + ["Hangar"] * 2
    assert [row.line for row in rows if row.is_withdrawn] == [10, 11, 12]
    corrected = next(row for row in rows if row.line == 14)
    assert corrected.cells["Nom"] == "Hache"
    marks = {"hidden", "struck", "partly struck", "comment", "colour"}
    assert {note.code for note in notes} == {*marks, "sheet", "merged", "above"}
    assert read("ods") == (rows, notes)

    rows[0].cells.update({"Autonomie": "3", "Charge": "0.1", "Prêt": "1"})  # in xls, these are number formats
    rows[1].cells.update({"Autonomie": "6"})
    corrected.cells.update({"Nom": "Scie Hache"})  # in xls, struck text is not detected
    xls_rows, xls_notes = read("xls")
    assert xls_rows == [replace(row, is_withdrawn=False) for row in rows]
    assert {note.code for note in xls_notes} == {"xls", "sheet", "merged", "above"}

    for extension in ("xlsx", "ods", "xls"):
        rows, notes = read(extension, "Ancienne liste")
        assert [row.cells["Nom"] for row in rows] == ["Tente"] * 3
        assert "hidden sheet" in {note.code for note in notes}
