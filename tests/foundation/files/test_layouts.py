"""Headers on two rows, second tables, totals, coordinates and colours."""

import io

import pytest
import xlsxwriter

from boucle.foundation import files
from boucle.foundation.files.cells import opening_hours, statuses
from tests.foundation.files.workbooks import write_xlsx

KNOWN = ("nom", "adresse", "commune", "telephone", "tel", "prenom", "responsable")


def read(content: str | bytes) -> tuple[files.Table, list[files.Row]]:
    table = files.read_table(io.BytesIO(content.encode() if isinstance(content, str) else content), known=KNOWN)
    return table, list(table.rows)


@pytest.mark.parametrize(
    "header",
    [
        "Structure;;Responsable;\nNom;Commune;Nom;Téléphone",
        "Nom;Commune;Responsable;\n;;Nom;Téléphone",
        "Nom;Commune;Responsable;\nNom;Commune;Nom;Téléphone",
    ],
)
def test_a_group_header_says_whose_columns_they_are(header: str) -> None:
    table, rows = read(f"{header}\nRestos;Bron;Gay;0472000001")
    assert (table.columns, len(rows)) == (["Nom", "Commune", "Responsable Nom", "Responsable Téléphone"], 1)


def test_a_centred_title_is_no_group_header() -> None:
    table, _rows = read(";Numéros d’urgence;\nNom;Commune;Téléphone\nPompiers;Bron;18")
    assert table.columns == ["Nom", "Commune", "Téléphone"]


def test_a_second_table_is_read_by_its_own_header() -> None:
    _table, rows = read(
        "Nom;Adresse;Téléphone\nA;1 rue Haute;18\n\nPharmacies\nPharmacie;Tél;Adresse\nB;15;2 rue Basse\n"
        "\nNom;Prénom;Commune\nGay;Zoé;Bron\nTOTAL;3 lignes\n"
    )
    assert rows[1] == files.Row(6, {"Nom": "B", "Téléphone": "15", "Adresse": "2 rue Basse"}, heading="Pharmacies")
    assert [row.problem for row in rows] == ["", "", "table", "table"]


def test_tables_side_by_side_are_refused() -> None:
    with pytest.raises(files.UnreadableFileError, match="side by side"):
        read(write_xlsx({"A": [["Nom", "Adresse", "", "Nom", "Adresse"], ["A", "rue Haute", "", "B", "rue Basse"]]}))


def test_totals_and_footnotes_are_reported() -> None:
    table, rows = read("Nom;Adresse;Commune\nTotal;12 rue Haute;Bron\nSous-total Bron;1\nTOTAL;1 lieu\n(1) à confirmer")
    assert ([row.line for row in rows], [note.values["line"] for note in table.notes]) == ([2], [3, 4, 5])


@pytest.mark.parametrize("cells", ["48°6'36″N;1°40'48″O", "N 48° 6,6';W 1° 40,8'", "-1,68;48,11"])
def test_coordinates_become_decimal_degrees_in_order(cells: str) -> None:
    _table, [row] = read(f"Nom;Latitude;Longitude\nA;{cells}")
    assert [float(row.cells[name].replace(",", ".")) for name in ("Latitude", "Longitude")] == [48.11, -1.68]


def test_a_row_coloured_unlike_the_rest_is_reported() -> None:
    output = io.BytesIO()
    with xlsxwriter.Workbook(output) as workbook:
        sheet, red = workbook.add_worksheet(), workbook.add_format({"font_color": "red"})
        for index, name in enumerate(["Nom", "A", "B", "C"]):
            sheet.write(index, 0, name, red if name == "B" else None)
            sheet.write(index, 1, "Bron" if index else "Commune")
    table, rows = read(output.getvalue())
    assert [note.values for note in table.notes] == [{"lines": "3"}] and not rows[1].is_withdrawn


def test_hours_without_days_stay_a_remark() -> None:
    parsed = [opening_hours.parse_weekly_hours(cell).value for cell in ("9h-12h", "09:00-12:00", "24h/24", "24/7")]
    assert parsed == ['"9h-12h"', '"09:00-12:00"', "24/7", "24/7"]


def test_only_an_unconditional_closure_is_found() -> None:
    cells = (
        "Collecte (annulée)",
        "fermé pour travaux",
        "La Ferme",
        "fermé le lundi",
        "annulé si pluie",
        "local fermé à clé",
    )
    assert [statuses.find_closure(cell) for cell in cells] == ["annulée", "fermé", "", "", "", ""]
