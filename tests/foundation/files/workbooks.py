"""Workbooks for tests, as small as the format allows."""

import io
import zipfile
from collections.abc import Mapping, Sequence
from xml.sax.saxutils import escape

TYPES = (
    '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">'
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
    '<Default Extension="xml" ContentType="application/xml"/></Types>'
)
MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
RELATIONS = '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">{}</Relationships>'


def write_xlsx(sheets: Mapping[str, Sequence[Sequence[object]]], merged: Sequence[str] = ()) -> bytes:
    """Build a workbook; numbers stay numeric. `merged` lists ranges of the first worksheet, such as `A2:A3`."""
    output = io.BytesIO()
    with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("[Content_Types].xml", TYPES)
        whole = f'<Relationship Id="rId1" Type="{OFFICE}/officeDocument" Target="xl/workbook.xml"/>'
        archive.writestr("_rels/.rels", RELATIONS.format(whole))
        named = "".join(
            f'<sheet name="{escape(name)}" sheetId="{at}" r:id="rId{at}"/>' for at, name in enumerate(sheets, 1)
        )
        archive.writestr("xl/workbook.xml", f'<workbook {MAIN} xmlns:r="{OFFICE}"><sheets>{named}</sheets></workbook>')
        linked = "".join(
            f'<Relationship Id="rId{at}" Type="{OFFICE}/worksheet" Target="worksheets/sheet{at}.xml"/>'
            for at in range(1, len(sheets) + 1)
        )
        archive.writestr("xl/_rels/workbook.xml.rels", RELATIONS.format(linked))
        for at, rows in enumerate(sheets.values(), 1):
            with archive.open(f"xl/worksheets/sheet{at}.xml", "w") as sheet:
                sheet.write(f"<worksheet {MAIN}><sheetData>".encode())
                for number, row in enumerate(rows, 1):
                    sheet.write(f'<row r="{number}">{"".join(map(write_cell, row))}</row>'.encode())
                ranges = "".join(f'<mergeCell ref="{each}"/>' for each in merged) if at == 1 else ""
                sheet.write(
                    f"</sheetData>{f'<mergeCells>{ranges}</mergeCells>' if ranges else ''}</worksheet>".encode()
                )
    return output.getvalue()


def mark_xlsx(workbook: bytes, *, hidden: Sequence[int], struck: int, commented: int) -> bytes:
    """Hide rows of the first worksheet, strike one through, and comment on another with “Fermé”."""
    source, output = zipfile.ZipFile(io.BytesIO(workbook)), io.BytesIO()
    parts = {name: source.read(name).decode() for name in source.namelist()}
    sheet = parts["xl/worksheets/sheet1.xml"].replace(f'<row r="{struck}"><c', f'<row r="{struck}"><c s="1"')
    for line in hidden:
        sheet = sheet.replace(f'<row r="{line}"', f'<row r="{line}" hidden="1"')
    comment = f'<comment ref="B{commented}"><text><r><t>Fermé</t></r></text></comment>'
    parts |= {
        "xl/worksheets/sheet1.xml": sheet,
        "xl/styles.xml": f'<styleSheet {MAIN}><fonts><font><strike val="false"/></font><font><strike/></font></fonts>'
        '<cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></styleSheet>',
        "xl/comments1.xml": f"<comments {MAIN}><commentList>{comment}</commentList></comments>",
        "xl/worksheets/_rels/sheet1.xml.rels": RELATIONS.format(
            f'<Relationship Id="rId1" Type="{OFFICE}/comments" Target="../comments1.xml"/>'
        ),
    }
    with zipfile.ZipFile(output, "w") as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return output.getvalue()


def write_cell(value: object) -> str:
    if value in ("", None):
        return "<c/>"
    if isinstance(value, int | float):
        return f"<c><v>{value}</v></c>"
    return f'<c t="inlineStr"><is><t>{escape(str(value))}</t></is></c>'
