"""Lists that other sites give become tables: each thing a row, whatever surrounds it."""

import io
import json
import zipfile
from typing import Any

import pytest

from boucle.foundation import files
from tests.foundation.files.tables_helpers import cells_of, codes, read

GOGOCARTO = {
    "id": "AEW",
    "name": "Le Potager",
    "status": 4,
    "geo": {"latitude": 45.73, "longitude": 4.91},
    "address": {"streetAddress": "2 rue Haute", "addressLocality": "Bron", "postalCode": "69500"},
    "categories": ["12", "40"],
    "categoriesFull": [{"id": 12, "name": "Alimentation", "index": 0}, {"id": 40, "name": "Jardin", "index": 1}],
    "description": "<p>Des légumes&nbsp;: <b>le samedi</b></p><p>Venez !</p>",
    "openHours": {"Mo": "08:00-12:00", "Sa": "09:00-12:00,14:00-18:00"},
    "email": "private",
    "contributions": [{"user": "awa@example.org", "type": 0}],
    "modifiedElement": {"name": "Le Verger"},
}
KML = """<?xml version="1.0" encoding="UTF-8"?>
<kml xmlns="http://www.opengis.net/kml/2.2"><Document><name>Carte</name><Folder><name>Repas</name>
<Placemark><name>Soupe</name><description><![CDATA[<table><tr><td>Le midi</td></tr></table>]]></description>
<ExtendedData><Data name="commune"><displayName>Commune</displayName><value>Bron</value></Data></ExtendedData>
<Point><coordinates>4.913,45.7331,0</coordinates></Point></Placemark>
<Placemark><name>Tournée</name><LineString><coordinates> 4.91,45.73,0
4.93,45.73,0 </coordinates></LineString></Placemark>
</Folder></Document></kml>"""


def write_json(content: Any) -> bytes:
    return json.dumps(content, ensure_ascii=False).encode()


@pytest.mark.parametrize("holder", ["data", "elements", "results", ""])
def test_a_list_of_gogocarto_gives_what_it_shows(holder: str) -> None:
    [cells] = cells_of(write_json({"licence": "ODbL", holder: [GOGOCARTO]} if holder else [GOGOCARTO]))
    assert cells == {
        "id": "AEW", "name": "Le Potager", "status": "4", "latitude": "45.73", "longitude": "4.91",
        "streetAddress": "2 rue Haute", "addressLocality": "Bron", "postalCode": "69500",
        "categoriesFull": "Alimentation, Jardin", "description": "Des légumes\u00a0: le samedi\nVenez !",
        "openHours": "Mo 08:00-12:00; Sa 09:00-12:00,14:00-18:00",
    }  # fmt: skip


def test_what_is_not_published_there_is_left_out_and_counted() -> None:
    states = {"kept": [-1, 1, 5], "left": [0, -2, -4, -6]}
    elements = [{**GOGOCARTO, "id": f"{name}{status}", "status": status} for name in states for status in states[name]]
    table, rows = read(write_json({"data": elements}))
    assert [row.cells["id"] for row in rows] == ["kept-1", "kept1", "kept5"]
    assert [(note.code, note.values) for note in table.notes] == [("unpublished", {"count": 4})]


def test_a_yeswiki_names_each_of_its_things() -> None:
    content = {
        "SoupE": {"id_fiche": "SoupE", "bf_titre": "Soupe", "statut_fiche": "1", "bf_latitude": "45.73"},
        "BrouilloN": {"id_fiche": "BrouilloN", "bf_titre": "Brouillon", "statut_fiche": "0"},
    }
    assert [row["bf_titre"] for row in cells_of(write_json(content))] == ["Soupe"]


def test_the_nested_fields_of_a_portal_are_flattened() -> None:
    record = {"recordid": "a1", "fields": {"nom": "Soupe", "geo_point_2d": [45.73, 4.91]}}
    assert cells_of(write_json({"records": [record]})) == [
        {"recordid": "a1", "nom": "Soupe", "geo_point_2d": "45.73, 4.91"}
    ]


def test_the_places_of_a_map_come_with_their_folder() -> None:
    soup = {
        "name": "Soupe", "description": "Le midi", "commune": "Bron", "category": "Repas", "lat": "45.7331",
        "lon": "4.913",
    }  # fmt: skip
    round_trip = {"name": "Tournée", "category": "Repas", "lat": "45.73", "lon": "4.91"}
    assert cells_of(KML) == [soup, round_trip]
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("doc.kml", KML)
    assert cells_of(packed.getvalue()) == [soup, round_trip]


def test_an_html_table_is_read_as_a_spreadsheet() -> None:
    page = (
        "<html><body><table><tr><th>nom</th><th>commune</th></tr>"
        "<tr><td>Soupe &amp; pain</td><td>Bron</td></tr></table></body></html>"
    )
    assert cells_of(page, name="export.xls") == [{"nom": "Soupe & pain", "commune": "Bron"}]


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"<html><body>Connectez-vous</body></html>", "binary"), (b"<kml><Document>", "xml"),
        (b'<!DOCTYPE a [<!ENTITY b "b">]><kml>&b;</kml>', "xml"), (b"<kml></kml>", "empty"),
        (b'{"error": "not found"}', "json"), (b'{"data": []}', "empty"), (b"[1, 2]", "json"),
    ],
)  # fmt: skip
def test_a_file_without_a_list_is_rejected_with_a_reason(data: bytes, code: str) -> None:
    with pytest.raises(files.UnreadableFileError) as error:
        read(data, name="liste.json")
    assert error.value.code == code


def test_a_list_may_use_a_windows_encoding() -> None:
    table, rows = read(json.dumps([GOGOCARTO]).encode("utf-16"))
    assert ([row.cells["name"] for row in rows], codes(table)) == (["Le Potager"], [])


def test_json_lines_are_a_list_and_a_broken_line_affects_only_itself() -> None:
    lines = ['{"id": 1, "user": {"name": "Awa"}, "texte": "Pont coupé"}', "", '{"id": 2, "texte": "De l', '{"id": 3}']
    table = files.read_table(io.BytesIO("\r\n".join(lines).encode()))
    rows = list(table.rows)
    assert table.columns == ["id", "user name", "texte"]
    assert [(row.line, row.cells.get("texte", ""), row.problem) for row in rows] == [
        (1, "Pont coupé", ""),
        (3, "", "json"),
        (4, "", ""),
    ]


@pytest.mark.parametrize("text", ["%s", "// export\n%s\n", "```json\n%s\n```", "[\n%s\n]"])
def test_a_file_called_json_lines_is_read_whatever_stands_around_its_objects(text: str) -> None:
    table = files.read_table(io.BytesIO((text % '{"texte": "Pont"}').encode()), name="messages.jsonl")
    assert [row.cells["texte"] for row in table.rows if row.cells] == ["Pont"]
