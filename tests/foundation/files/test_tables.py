"""Files as people save them become the same table."""

import io

import pytest
from odfdo import Document, Element, Table

from boucle.foundation import files
from tests.foundation.files.tables_helpers import CELLS, COLUMNS, ROWS, TEXT, cells_of, codes, read
from tests.foundation.files.workbooks import mark_xlsx, write_xlsx


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252", "mac_roman", "cp850"])
@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
def test_bytes_and_line_ends_do_not_matter(encoding: str, line_end: str) -> None:
    text = TEXT.replace("’", "'").replace("œ", "oe") if encoding == "cp850" else TEXT
    expected = [
        {name: cell.replace("’", "'").replace("œ", "oe") for name, cell in row.items()} if encoding == "cp850" else row
        for row in CELLS
    ]
    assert cells_of(text.replace("\n", line_end).encode(encoding)) == expected


def test_a_file_with_few_accents_is_decoded_as_windows_text() -> None:
    text = "nom;commune\nMairie;Bâgé-le-Châtel\nMairie;Saint-Vaast-en-Chaussée\n"
    assert [row["commune"] for row in cells_of(text.encode("cp1252"))] == ["Bâgé-le-Châtel", "Saint-Vaast-en-Chaussée"]


def test_one_character_in_another_encoding_is_isolated_and_reported() -> None:
    table, rows = read(TEXT.encode().replace("É".encode(), b"\xc9", 1))
    assert [row.cells for row in rows] == CELLS
    assert [(note.code, note.values) for note in table.notes] == [
        ("letters", {"count": 1, "line": 2, "word": "Épicerie"})
    ]


@pytest.mark.parametrize("delimiter", [";", ",", "\t", "|"])
def test_any_usual_delimiter(delimiter: str) -> None:
    lines = [delimiter.join(f'"{cell}"' for cell in cells) for cells in [COLUMNS, *ROWS]]
    assert cells_of("\n".join(lines)) == CELLS


def test_a_line_that_names_the_delimiter_is_obeyed() -> None:
    assert cells_of("sep=|\n" + TEXT.replace(";", "|")) == CELLS


def test_a_title_and_export_details_above_the_header_are_skipped() -> None:
    table, rows = read(f"Liste des associations\nExporté le;12/12/2026\n\n{TEXT}")
    assert [row.cells for row in rows] == CELLS
    assert [row.line for row in rows] == [5, 6]
    assert codes(table) == ["above"]


def test_a_row_of_column_groups_above_the_header_is_recognised() -> None:
    text = "Association;;Contact;\nnom;activité;nom;téléphone\nLes Jardins;Potager;Awa;0472000001\n"
    assert cells_of(text) == [
        {"nom": "Les Jardins", "activité": "Potager", "Contact nom": "Awa", "Contact téléphone": "0472000001"}
    ]


def test_names_under_merged_cells_are_joined() -> None:
    text = "Nom;Adresse;;Téléphone\n;rue;commune;\nLes Jardins;2 rue Haute;Bron;0472000001\n"
    assert cells_of(text) == [
        {"Nom": "Les Jardins", "rue": "2 rue Haute", "commune": "Bron", "Téléphone": "0472000001"}
    ]


def test_a_footer_under_the_list_is_reported_and_is_not_a_row() -> None:
    table, rows = read(f"{TEXT}Total;;2\n\n\nMis à jour par le secrétariat;;\n")
    assert [row.cells for row in rows] == CELLS
    assert [(note.code, note.values["line"]) for note in table.notes] == [("below", 4), ("below", 7)]


@pytest.mark.parametrize("output", ["Total : 2", "TOTAL 2 associations", "Total général : 12 400"])
def test_a_count_in_one_cell_under_the_list_is_no_row(output: str) -> None:
    assert cells_of(f"{TEXT}{output};;\n") == CELLS


def test_a_row_of_one_cell_between_others_is_a_row() -> None:
    assert cells_of(f"{TEXT}Seul;;\nPain;Du pain;Bron\n")[2:] == [
        {"nom": "Seul"}, {"nom": "Pain", "activité": "Du pain", "commune": "Bron"}
    ]  # fmt: skip


def test_empty_lines_empty_columns_and_repeated_headers_are_ignored() -> None:
    text = "nom;;activité;;commune;\n;;;;;\n" + "".join(f"{a};;{b};;{c};\n" for a, b, c in ROWS)
    table, rows = read(text + "nom;;activité;;commune;\n")
    assert table.columns == COLUMNS
    assert [row.cells for row in rows] == CELLS


@pytest.mark.parametrize("line", ["-;-;-\n", ";(mots);\n", "#nom;#activite;#adm3\n"])
def test_a_line_of_units_or_tags_under_the_names_is_no_row(line: str) -> None:
    assert cells_of(TEXT.replace("\n", "\n" + line, 1)) == CELLS


def test_a_list_copied_with_its_fence_is_read_without_it() -> None:
    assert cells_of(f"```csv\n{TEXT}```\n") == CELLS


def test_a_first_line_without_names_is_a_row() -> None:
    table, rows = read("Les Jardins;04 72 00 00 01;Bron\nLe Café;04 72 00 00 02;Lyon\n")
    assert (table.columns, len(rows), codes(table)) == (["#1", "#2", "#3"], 2, ["unnamed"])


def test_a_quote_that_never_closes_costs_one_row() -> None:
    _, rows = read('nom,activité\nSoupe,"Une soupe\nPain,Du pain\n')
    assert [(row.line, row.problem) for row in rows] == [(2, "quote"), (3, "")]


@pytest.mark.parametrize(
    ("lines", "expected", "notes"),
    [
        ('A;"chez nous;1\nB;froid;2\nC;la "soupe";3', [(2, "chez nous"), (3, "froid"), (4, 'la "soupe"')], ["quote"]),
        ('A;"roues;1\nB;de 26";2', [(2, "roues"), (3, 'de 26"')], ["quote"]),
        ('A;"chez; nous;1\nB;la "soupe";2', [(2, "quote"), (3, 'la "soupe"')], []),
        ('A;"midi\net "soir" aussi";1\nB;froid;2', [(2, "quote"), (4, "froid")], []),
        ('A;"chez nous;la "soupe"\nB;froid;2', [(2, "quote"), (3, "froid")], []),
        ('A;"midi; soir\n\nla ""soupe""";1\nB;froid;2', [(2, 'midi; soir\n\nla "soupe"'), (5, "froid")], []),
        ('"\nB;la "soupe";2', [(2, "quote"), (3, 'la "soupe"')], []),
        ('A;chaud;"1\nB;froid;2"', [(2, "chaud")], ["long cell"]),
    ],
)
def test_a_stray_quote_swallows_no_row_silently(lines: str, expected: list[tuple[int, str]], notes: list[str]) -> None:
    table, rows = read(f"nom;texte;tel\n{lines}\n")
    assert [(row.line, row.problem or row.cells["texte"]) for row in rows] == expected
    assert codes(table) == notes


def test_hidden_rows_struck_rows_and_comments_are_reported_by_line() -> None:
    lines = [["nom", "commune"], *([f"Lieu {number}", "Bron"] for number in range(2, 24))]
    table, rows = read(mark_xlsx(write_xlsx({"Fiches": lines}), hidden=range(5, 23), struck=3, commented=4))
    assert [row.line for row in rows if not row.is_withdrawn] == [2, 4, 23]
    notes = [str(note) for note in table.notes]
    assert notes[0].startswith("Line 5 (“Lieu 5”) is hidden")
    assert notes[15:] == [
        "Other hidden lines (3): 20–22.",
        "Line 3 (“Lieu 3”) has text that is struck through. Check that it belongs in the list.",
        "Line 4 (“Lieu 4”) has a comment, which is not imported: “Fermé”.",
    ]


def test_hidden_and_struck_rows_of_an_ods_file_are_reported() -> None:
    workbook, saved, sheet = Document("spreadsheet"), io.BytesIO(), Table("Fiches")
    style = '<style:style style:name="s" style:family="table-cell"><style:text-properties {}/></style:style>'
    workbook.insert_style(Element.from_tag(style.format('style:text-line-through-style="solid"')), automatic=True)
    sheet.set_values([COLUMNS, *ROWS])
    sheet.set_value("A2", "Soupe", style="s")
    sheet.get_elements("table:table-row")[2].set_attribute("table:visibility", "collapse")
    workbook.body.clear()
    workbook.body.append(sheet)
    workbook.save(saved)
    table, _ = read(saved.getvalue())
    assert [(note.code, note.values["line"]) for note in table.notes] == [("hidden", 3), ("struck", 2)]


def test_a_workbook_gives_the_values_of_its_cells() -> None:
    table, rows = read(write_xlsx({"Fiches": [["nom", "code postal", "part"], ["Soupe", 69500, 0.1]]}))
    assert [(row.line, row.cells) for row in rows] == [(2, {"nom": "Soupe", "code postal": "69500", "part": "0.1"})]
    assert (table.worksheet, codes(table)) == ("Fiches", [])


def test_among_several_worksheets_the_list_is_read_and_the_others_are_named() -> None:
    workbook = write_xlsx(
        {"Notice": [["Comment remplir ce fichier"]], "Fiches": [COLUMNS, *ROWS], "Listes": [["oui"], ["non"]]}
    )
    table, rows = read(workbook)
    assert [row.cells for row in rows] == CELLS
    assert (table.worksheet, table.worksheets) == ("Fiches", ("Notice", "Fiches", "Listes"))
    assert [note.values["others"] for note in table.notes] == ["Notice, Listes"]


def test_another_worksheet_can_be_chosen() -> None:
    workbook = write_xlsx({"2026": [COLUMNS, *ROWS], "2025": [COLUMNS, ROWS[0]]})
    assert cells_of(workbook, sheet="2025") == CELLS[:1]
    with pytest.raises(files.UnreadableFileError, match="Its sheets: 2026, 2025"):
        read(workbook, sheet="2024")


def test_a_cell_merged_over_rows_counts_for_each() -> None:
    sheet = [["commune", "nom", "activité"], ["Bron", "Soupe", "Midi"], ["", "Pain", "Matin"], ["Lyon", "Thé", "Soir"]]
    rows = cells_of(write_xlsx({"Fiches": sheet}, merged=["A2:A3"]))
    assert [row["commune"] for row in rows] == ["Bron", "Bron", "Lyon"]


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"", "empty"), (b"\n\n", "empty"), (b"Une phrase.\nUne autre.\n", "columns"),
        (b"\x89PNG\r\n\x1a\n\x00\x00\x00\x01", "binary"), (b"PK\x03\x04 cut short", "damaged"),
        (b'{"type": "FeatureCollection", "feat', "json"), (b'{"features": []}', "empty"),
    ],
)  # fmt: skip
def test_a_file_that_is_no_list_is_refused_with_its_reason(data: bytes, code: str) -> None:
    with pytest.raises(files.UnreadableFileError) as error:
        read(data)
    assert error.value.code == code


def test_idem_in_a_weekday_column_repeats_the_previous_day():
    content = b"Nom;Lieu;Lundi;Mardi;Mercredi\nCCAS;Mairie;9h-12h;10h-11h;\nAccueil;idem;8h-12h;idem;idem\n"
    row = list(files.read_table(io.BytesIO(content)).rows)[1]
    assert list(row.cells.values()) == ["Accueil", "Mairie", "8h-12h", "8h-12h", "8h-12h"]
