"""Write an OpenDocument text (ISO 26300)."""

import io
import zipfile
from html import escape

from django.utils.translation import get_language

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.documents.blocks import Document
from boucle.foundation.documents.office import flow
from boucle.foundation.documents.office.flow import Grid, Picture, Span, Text

CONTENT_TYPE = "application/vnd.oasis.opendocument.text"
URN = "urn:oasis:names:tc:opendocument:xmlns"
ROOT_ATTRIBUTES = (
    "".join(f'xmlns:{name}="{URN}:{name}:1.0" ' for name in ("office", "text", "table", "style"))
    + f'xmlns:draw="{URN}:drawing:1.0" xmlns:fo="{URN}:xsl-fo-compatible:1.0" xmlns:svg="{URN}:svg-compatible:1.0" '
    + 'xmlns:xlink="http://www.w3.org/1999/xlink" office:version="1.2"'
)
TABLE_STYLES = (
    '<style:style style:name="Cell" style:family="table-cell">'
    '<style:table-cell-properties fo:border="0.5pt solid #999999" fo:padding="3pt"/></style:style>'
    '<style:style style:name="Row" style:family="table-row">'
    '<style:table-row-properties fo:keep-together="always"/></style:style>'
) + "".join(
    f'<style:style style:name="Column{width}" style:family="table-column">'
    f'<style:table-column-properties style:rel-column-width="{width * 100}*"/></style:style>'
    for width in range(flow.MIN_COLUMN_LENGTH, flow.MAX_COLUMN_LENGTH + 1)
)
A4_PAGE = (
    '<style:page-layout style:name="A4"><style:page-layout-properties fo:page-width="21cm" fo:page-height="29.7cm"'
    ' fo:margin="2.5cm"/></style:page-layout>'
)
SPAN_STYLES = {"strong": 'fo:font-weight="bold"', "em": 'fo:font-style="italic"'}


def render_odt(paper: Document) -> bytes:
    body, files = [], {}
    for number, item in enumerate(flow.list_items(paper)):
        if isinstance(item, Picture):
            files[f"Pictures/{number}.png"] = item.png
            body.append(_format_picture(item, number))
        else:
            body.append(_format_table(item, number) if isinstance(item, Grid) else _format_paragraph(item))
    header = _format_paragraph(Text([Span(f"{paper.header} · {paper.audience}")], "Note"))
    parts = {
        "content": f"<office:automatic-styles>{TABLE_STYLES}</office:automatic-styles>"
        f"<office:body><office:text>{''.join(body)}</office:text></office:body>",
        "styles": f"<office:styles>{_format_styles()}</office:styles>"
        f"<office:automatic-styles>{A4_PAGE}</office:automatic-styles><office:master-styles>"
        '<style:master-page style:name="Standard" style:page-layout-name="A4">'
        f"<style:header>{header}</style:header></style:master-page></office:master-styles>",
    }
    for name, xml in parts.items():
        root = f"<office:document-{name} {ROOT_ATTRIBUTES}>{NOT_XML.sub('', xml)}</office:document-{name}>"
        files[f"{name}.xml"] = f'<?xml version="1.0" encoding="UTF-8"?>{root}'.encode()
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("mimetype", CONTENT_TYPE, zipfile.ZIP_STORED)  # first and uncompressed, as the standard asks
        archive.writestr("META-INF/manifest.xml", _format_manifest(list(files)))
        for name, data in files.items():
            archive.writestr(name, data)
    return buffer.getvalue()


def _format_paragraph(text: Text) -> str:
    content = "".join(
        f'<text:span text:style-name="{span.style}">{escape(span.text)}</text:span>'
        if span.style
        else escape(span.text)
        for span in text.spans
    ).replace("\n", "<text:line-break/>")
    if text.style.startswith("Heading"):
        return f'<text:h text:style-name="{text.style}" text:outline-level="{text.style[-1]}">{content}</text:h>'
    return f'<text:p text:style-name="{text.style}">{content}</text:p>'


def _format_table(grid: Grid, number: int) -> str:
    head, *rows = (
        '<table:table-row table:style-name="Row">'
        + "".join(
            '<table:table-cell table:style-name="Cell">'
            f"{_format_paragraph(Text([Span(cell, '' if index else 'strong')]))}</table:table-cell>"
            for cell in row
        )
        + "</table:table-row>"
        for index, row in enumerate(grid.rows)
    )
    columns = "".join(f'<table:table-column table:style-name="Column{width}"/>' for width in grid.widths)
    return (
        f'<table:table table:name="Table{number}">{columns}'
        f"<table:table-header-rows>{head}</table:table-header-rows>{''.join(rows)}</table:table><text:p/>"
    )


def _format_picture(picture: Picture, number: int) -> str:
    return (
        '<text:p><draw:frame text:anchor-type="as-char"'
        f' svg:width="{flow.IMAGE_WIDTH_CM}cm" svg:height="{flow.IMAGE_HEIGHT_CM}cm">'
        f'<draw:image xlink:type="simple" xlink:href="Pictures/{number}.png"/>'
        f"<svg:desc>{escape(picture.description)}</svg:desc></draw:frame></text:p>"
    )


def _format_styles() -> str:
    paragraphs = (
        f'<style:style style:name="{name}" style:family="paragraph"><style:paragraph-properties'
        f' fo:margin-top="{14 * is_bold}pt" fo:margin-bottom="5pt" fo:margin-left="{indent}pt"'
        f' fo:keep-with-next="{"always" if flow.keeps_with_next(name) else "auto"}"/>'
        '<style:text-properties fo:font-family="Arial"'
        f' fo:language="{get_language()[:2]}" fo:font-size="{size}pt" {SPAN_STYLES["strong"] * is_bold}/></style:style>'
        for name, (size, is_bold, indent) in flow.STYLES.items()
    )
    spans = (
        f'<style:style style:name="{name}" style:family="text"><style:text-properties {value}/></style:style>'
        for name, value in SPAN_STYLES.items()
    )
    return "".join([*paragraphs, *spans])


def _format_manifest(names: list[str]) -> str:
    types = {"/": CONTENT_TYPE} | {name: "image/png" if name.endswith(".png") else "text/xml" for name in names}
    rows = "".join(
        f'<manifest:file-entry manifest:full-path="{name}" manifest:media-type="{kind}"/>'
        for name, kind in types.items()
    )
    return f'<manifest:manifest xmlns:manifest="{URN}:manifest:1.0" manifest:version="1.2">{rows}</manifest:manifest>'
