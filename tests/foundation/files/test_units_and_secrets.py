"""What a cell says beside its value: a unit in its number format, or a request for secrecy."""

import io
import zipfile

import xlsxwriter

from boucle.foundation.files.cells import confidentiality
from boucle.foundation.files.engine import workbooks


def test_a_number_keeps_the_unit_that_its_format_shows() -> None:
    cases = [
        (3, '0" jours"', "3 jours"),
        (2.5, r"General\ \t", "2,5 t"),
        (2, '0.00" €/kg"', "2,00 €/kg"),
        (0.1, "0%", "10 %"),
        (10, '0" %"', "10 %"),
        (1200, "#,##0", "1200"),
        (12.5, '#,##0.00" €"', "12.5"),
        (12.5, r"#,##0.00\ [$€-40C]", "12.5"),
        (466804401, '0#" "##" "##" "##" "##', "466804401"),
        (1170, "00000", "1170"),
        (46388, "dd/mm/yyyy", "2027-01-01"),
        ("à voir", '0" jours"', "à voir"),
    ]
    file = io.BytesIO()
    with xlsxwriter.Workbook(file) as workbook:
        sheet = workbook.add_worksheet()
        for index, (value, code, _shown) in enumerate(cases):
            sheet.write(index, 0, "Forage")
            sheet.write(index, 1, value, workbook.add_format({"num_format": code}))
    assert [line.cells[1] for line in workbooks.read_worksheet(file).lines] == [case[2] for case in cases]


def test_an_ods_number_keeps_the_unit_that_it_displays() -> None:
    cases = [
        ("float", 2, "2 jours", "2 jours"),
        ("float", 1500, "1\u202f500<text:s/>L", "1500 L"),
        ("float", 1.5, "2 t", "1,5 t"),
        ("percentage", 0.1, "10,0 %", "10,0 %"),
        ("currency", 12.5, "12,50 €", "12.5"),
        ("float", 1200, "1,2 k€", "1200"),
        ("float", 1200, "1,20E+03", "1200"),
    ]
    cell = '<table:table-cell office:value-type="{}" office:value="{}"><text:p>{}</text:p></table:table-cell>'
    label = '<table:table-cell office:value-type="string"><text:p>Forage</text:p></table:table-cell>'
    rows = "".join(f"<table:table-row>{label}{cell.format(*case)}</table:table-row>" for case in cases)
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", f'<table:table table:name="A">{rows}</table:table>')
    assert [line.cells[1] for line in workbooks.read_worksheet(file).lines] == [case[3] for case in cases]


def test_a_request_for_secrecy_is_told_from_a_confidential_service() -> None:
    requests = {
        "21 rue des Chênes (adresse confidentielle)": "adresse confidentielle",
        "Accueil de femmes, ne pas communiquer l'adresse": "ne pas communiquer l'adresse",
        "L’adresse de Mme Roy doit rester secrète": "adresse … secrète",
        "Lieu tenu secret": "Lieu tenu secret",
        "3 rue Haute - CONFIDENTIEL": "rue … CONFIDENTIEL",
        "Abri (confidentiel)": "confidentiel",
        "À ne pas divulguer": "ne pas divulguer",
        "Vluchthuis, geheim adres": "geheim adres",
        "Adres niet doorgeven": "Adres niet doorgeven",
        "Do not share the address": "Do not share … address",
        "Not to be disclosed": "Not to be disclosed",
    }
    assert {cell: confidentiality.find_request(cell) for cell in requests} == requests
    services = [
        *("Écoute confidentielle", "Accueil anonyme et confidentiel", "Gratuit, anonyme, confidentiel"),
        *("Lieu d’écoute confidentiel", "S’adresse aux femmes en entretien confidentiel", "9 rue Secrète"),
        *("Ne pas communiquer vos codes bancaires", "Adresse du secrétariat", "Free and confidential advice"),
    ]
    assert list(filter(confidentiality.find_request, services)) == []
