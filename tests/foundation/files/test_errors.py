"""Oversized, empty and unreadable files each get one error message."""

import io
import zipfile
from pathlib import Path

import pytest

from boucle.foundation import files
from boucle.foundation.files.engine import readers
from tests.foundation.files.tables_helpers import CELLS, COLUMNS, ROWS, TEXT, cells_of, codes, read
from tests.foundation.files.workbooks import write_xlsx

OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"


def build_zip(**members: str | bytes) -> bytes:
    """An archive; `liste_csv` is called `liste.csv`."""
    output = io.BytesIO()
    with zipfile.ZipFile(output, "w") as archive:
        for name, content in members.items():
            archive.writestr(name.replace("_", "."), content)
    return output.getvalue()


def test_one_of_twenty_worksheets_is_read_and_a_few_others_are_named() -> None:
    table, rows = read(write_xlsx({f"Quartier {number}": [COLUMNS, *ROWS] for number in range(20)}))
    assert [row.cells for row in rows] == CELLS
    assert (table.worksheet, len(table.worksheets)) == ("Quartier 0", 20)
    assert [str(note) for note in table.notes] == [
        "The sheet “Quartier 0” was read. The workbook has others: Quartier 1, Quartier 2, Quartier 3, Quartier 4,"
        " Quartier 5 (+14)."
    ]


def test_a_formula_uses_its_cached_result_and_a_missing_one_is_reported() -> None:
    workbook = write_xlsx({"Fiches": [["nom", "places"], ["Soupe", 30], ["Pain", 12]]})
    unpacked = {
        member.filename: zipfile.ZipFile(io.BytesIO(workbook)).read(member)
        for member in zipfile.ZipFile(io.BytesIO(workbook)).infolist()
    }

    def change(old: bytes, new: bytes) -> bytes:
        output = io.BytesIO()
        with zipfile.ZipFile(output, "w") as archive:
            for name, content in unpacked.items():
                archive.writestr(name, content.replace(old, new))
        return output.getvalue()

    table, rows = read(change(b"<v>30</v>", b"<f>10*3</f><v>30</v>"))
    assert ([row.cells["places"] for row in rows], codes(table)) == (["30", "12"], [])
    table, rows = read(change(b"<v>30</v>", b"<f>10*3</f>"))
    assert ([row.cells.get("places") for row in rows], codes(table)) == ([None, "12"], ["formulas"])


def test_the_one_file_of_an_archive_is_read() -> None:
    assert cells_of(build_zip(liste_csv=TEXT)) == CELLS
    assert cells_of(build_zip(liste_xlsx=write_xlsx({"Fiches": [COLUMNS, *ROWS]}))) == CELLS


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (OLE + bytes(504) + "EncryptedPackage".encode("utf-16-le") + bytes(480), "password"),
        (OLE + bytes(1016), "damaged"), (build_zip(a_csv=TEXT, b_csv=TEXT), "damaged"),
        (build_zip(a_zip=build_zip(b_zip=build_zip(liste_csv=TEXT))), "damaged"),
        (b"%PDF-1.7\n" + bytes(range(256)) * 8, "binary"),
        (build_zip(**{"word/document_xml": "<w/>", "a": ""}), "document"),
    ],
)  # fmt: skip
def test_each_rejected_file_has_its_reason(data: bytes, code: str) -> None:
    with pytest.raises(files.UnreadableFileError) as error:
        read(data)
    assert error.value.code == code


def test_a_file_that_is_too_heavy_is_refused_before_it_is_read(tmp_path: Path) -> None:
    path = tmp_path / "liste.csv"
    with path.open("wb") as file:
        file.write(TEXT.encode())
        file.truncate(300 * 1024 * 1024)  # takes no room on the disk
    with path.open("rb") as file, pytest.raises(files.UnreadableFileError, match="more than 256 MB: cut it in several"):
        files.read_table(file)
    assert readers.MAX_FILE_BYTES == 256 * 1024 * 1024
