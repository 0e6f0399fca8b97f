"""A cell in which an old value is struck through and a new one typed keeps only the new one."""

import io
import zipfile

from odfdo import Document, Element, Table

from boucle.foundation import files
from tests.foundation.files.workbooks import MAIN, mark_xlsx, write_xlsx

STRUCK, PLAIN = "<r><rPr><strike/></rPr><t>{}</t></r>", '<r><rPr><b/></rPr><t xml:space="preserve">{}</t></r>'
NOTE = "Part of a cell is struck through on these lines: {}. That part is left out: check what remains."


def rewrite(workbook: bytes, path: str, changes: dict[str, str], added: dict[str, str]) -> bytes:
    source, output = zipfile.ZipFile(io.BytesIO(workbook)), io.BytesIO()
    content = source.read(path).decode()
    for old, new in changes.items():
        assert old in content
        content = content.replace(old, new)
    with zipfile.ZipFile(output, "w") as archive:
        for name, part in ({name: source.read(name) for name in source.namelist()} | {path: content} | added).items():
            archive.writestr(name, part)
    return output.getvalue()


def read(workbook: bytes) -> tuple[list[tuple[object, ...]], list[str]]:
    table = files.read_table(io.BytesIO(workbook), known={"nom", "tel"})
    rows = [(*row.cells.values(), row.is_withdrawn) for row in table.rows]
    return rows, [str(note) for note in table.notes if note.code == "partly struck"]


def test_the_struck_part_of_an_xlsx_cell_is_left_out() -> None:
    lines = [["nom", "tel"], ["Odile", "SHARED"], ["Paul", ""], ["STYLED", "04"], ["WHOLE", "05"], ["DEAD", "06"]]
    workbook = mark_xlsx(write_xlsx({"A": lines}, merged=["B2:B3"]), hidden=[], struck=4, commented=6)
    changes = {
        '<c t="inlineStr"><is><t>SHARED</t></is>': '<c r="B2" t="s"><v>0</v>',
        "<t>STYLED</t>": "<r><t>Roux</t></r>" + PLAIN.format(" Petit"),  # the first run has the cell's struck font
        "<t>WHOLE</t>": STRUCK.format("Inès") + PLAIN.format(" ?"),
        "<t>DEAD</t>": STRUCK.format("Zoé") + PLAIN.format(" (décédée)"),
    }
    strings = f"<sst {MAIN}><si>{STRUCK.format('01 02')}{PLAIN.format(' / 01 92')}</si></sst>"
    rows, notes = read(rewrite(workbook, "xl/worksheets/sheet1.xml", changes, {"xl/sharedStrings.xml": strings}))
    assert rows == [
        ("Odile", "01 92", False),
        ("Paul", "01 92", False),
        ("Petit", "04", False),
        ("Inès ?", "05", True),
        ("Zoé (décédée)", "06", True),
    ]
    assert notes == [NOTE.format("2–4")]


def test_the_struck_part_of_an_ods_cell_is_left_out() -> None:
    workbook, saved, sheet = Document("spreadsheet"), io.BytesIO(), Table("A")
    for name, family, line in (("old", "text", "solid"), ("new", "text", "none"), ("cell", "table-cell", "solid")):
        properties = f'<style:text-properties style:text-line-through-style="{line}"/>'
        style = f'<style:style style:name="{name}" style:family="{family}">{properties}</style:style>'
        workbook.insert_style(Element.from_tag(style), automatic=True)
    sheet.set_values([["nom", "tel"], ["SPAN", "02"], ["Paul", ""], ["WHOLE", "04"]], coord="B1")
    sheet.set_value("C3", "STYLED", style="cell")
    workbook.body.clear()
    workbook.body.append(sheet)
    workbook.save(saved)
    span = '<text:span text:style-name="{}">{}</text:span>'.format
    texts = {
        "SPAN": f"Marc {span('old', 'Roux')}<text:s/>Petit",
        "STYLED": f"01 02{span('new', ' 01 92')}",
        "WHOLE": span("old", "Inès"),
    }
    changes = {f"<text:p>{old}<": f"<text:p>{new}<" for old, new in texts.items()}
    changes |= {f' office:string-value="{old}"': "" for old in texts}  # LibreOffice writes only the paragraphs
    rows, notes = read(rewrite(saved.getvalue(), "content.xml", changes, {}))
    assert rows == [("Marc Petit", "02", False), ("Paul", "01 92", False), ("Inès", "04", True)]
    assert notes == [NOTE.format("2–3")]
