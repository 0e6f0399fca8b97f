"""Write a Word document (ECMA-376). The few parts that it needs do not justify a dependency."""

import io
import zipfile
from html import escape

from django.utils.translation import get_language

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.documents.blocks import Document
from boucle.foundation.documents.office import flow
from boucle.foundation.documents.office.flow import Grid, Picture, Span, Text

CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
SCHEMAS = "http://schemas.openxmlformats.org"
RELATIONS = f"{SCHEMAS}/officeDocument/2006/relationships"
NAMESPACES = (
    f'xmlns:w="{SCHEMAS}/wordprocessingml/2006/main" xmlns:r="{RELATIONS}" xmlns:a="{SCHEMAS}/drawingml/2006/main" '
    f'xmlns:wp="{SCHEMAS}/drawingml/2006/wordprocessingDrawing" xmlns:pic="{SCHEMAS}/drawingml/2006/picture"'
)
A4_PAGE = (
    '<w:sectPr><w:headerReference w:type="default" r:id="header"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar'
    ' w:top="1418" w:right="1418" w:bottom="1418" w:left="1418" w:header="709" w:footer="709" w:gutter="0"/></w:sectPr>'
)
TEXT_WIDTH = 9070  # twentieths of a point
EMU_PER_CM = 360_000
RUN_PROPERTIES = {"": "", "strong": "<w:rPr><w:b/></w:rPr>", "em": "<w:rPr><w:i/></w:rPr>"}


def render_docx(paper: Document) -> bytes:
    body, images = [], {}
    for number, item in enumerate(flow.list_items(paper)):
        if isinstance(item, Picture):
            images[f"image{number}"] = item.png
            body.append(_format_picture(item, number))
        else:
            body.append(_format_table(item) if isinstance(item, Grid) else _format_paragraph(item))
    header = _format_paragraph(Text([Span(f"{paper.header} · {paper.audience}")], "Note"))
    relations = [("styles", "styles", "styles.xml"), ("header", "header", "header.xml")]
    parts = {
        "[Content_Types].xml": _format_content_types(),
        "_rels/.rels": _format_relations([("document", "officeDocument", "word/document.xml")]),
        "word/_rels/document.xml.rels": _format_relations(relations + [(at, "image", f"{at}.png") for at in images]),
        "word/document.xml": f"<w:document {NAMESPACES}><w:body>{''.join(body)}{A4_PAGE}</w:body></w:document>",
        "word/header.xml": f"<w:hdr {NAMESPACES}>{header}</w:hdr>",
        "word/styles.xml": f"<w:styles {NAMESPACES}>{_format_styles()}</w:styles>",
    }
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, xml in parts.items():
            archive.writestr(name, '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>' + NOT_XML.sub("", xml))
        for name, png in images.items():
            archive.writestr(f"word/{name}.png", png)
    return buffer.getvalue()


def _format_paragraph(text: Text) -> str:
    runs = "".join(
        f"<w:r>{RUN_PROPERTIES[span.style]}"
        + "<w:br/>".join(f'<w:t xml:space="preserve">{escape(line)}</w:t>' for line in span.text.split("\n"))
        + "</w:r>"
        for span in text.spans
    )
    return f'<w:p><w:pPr><w:pStyle w:val="{text.style}"/></w:pPr>{runs}</w:p>'


def _format_table(grid: Grid) -> str:
    sides = ("top", "left", "bottom", "right", "insideH", "insideV")
    borders = "".join(f'<w:{side} w:val="single" w:sz="4" w:color="999999"/>' for side in sides)
    widths = grid.widths
    columns = "".join(f'<w:gridCol w:w="{TEXT_WIDTH * width // sum(widths)}"/>' for width in widths)
    rows = "".join(
        f"<w:tr><w:trPr><w:cantSplit/>{'' if index else '<w:tblHeader/>'}</w:trPr>"
        + "".join(f"<w:tc>{_format_paragraph(Text([Span(cell, '' if index else 'strong')]))}</w:tc>" for cell in row)
        + "</w:tr>"
        for index, row in enumerate(grid.rows)
    )
    properties = f'<w:tblPr><w:tblW w:w="5000" w:type="pct"/><w:tblBorders>{borders}</w:tblBorders></w:tblPr>'
    # Word merges two tables that have no paragraph between them.
    return f"<w:tbl>{properties}<w:tblGrid>{columns}</w:tblGrid>{rows}</w:tbl><w:p/>"


def _format_picture(picture: Picture, number: int) -> str:
    size = f'cx="{flow.IMAGE_WIDTH_CM * EMU_PER_CM}" cy="{flow.IMAGE_HEIGHT_CM * EMU_PER_CM}"'
    identity = f'id="{number}" name="image{number}" descr="{escape(picture.description)}"'
    return (
        f"<w:p><w:r><w:drawing><wp:inline><wp:extent {size}/><wp:docPr {identity}/><a:graphic>"
        f'<a:graphicData uri="{SCHEMAS}/drawingml/2006/picture"><pic:pic>'
        f"<pic:nvPicPr><pic:cNvPr {identity}/><pic:cNvPicPr/></pic:nvPicPr>"
        f'<pic:blipFill><a:blip r:embed="image{number}"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>'
        f'<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext {size}/></a:xfrm><a:prstGeom prst="rect"/></pic:spPr>'
        "</pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>"
    )


def _format_styles() -> str:
    defaults = f'<w:rFonts w:ascii="Arial" w:hAnsi="Arial"/><w:lang w:val="{get_language()}"/>'
    styles = [f"<w:docDefaults><w:rPrDefault><w:rPr>{defaults}</w:rPr></w:rPrDefault></w:docDefaults>"]
    for name, (size, is_bold, indent) in flow.STYLES.items():
        outline = f'<w:outlineLvl w:val="{int(name[-1]) - 1}"/>' if name.startswith("Heading") else ""
        styles.append(
            f'<w:style w:type="paragraph" w:default="{int(name == "Normal")}" w:styleId="{name}">'
            f'<w:name w:val="{name.replace("Heading", "heading ")}"/>'
            f"<w:qFormat/><w:pPr>{'<w:keepNext/>' * flow.keeps_with_next(name)}"
            f'<w:spacing w:before="{280 * is_bold}" w:after="100"/>'
            f'<w:ind w:left="{indent * 20}"/>{outline}</w:pPr>'
            f'<w:rPr>{"<w:b/>" * is_bold}<w:sz w:val="{size * 2}"/></w:rPr></w:style>'
        )
    return "".join(styles)


def _format_relations(relations: list[tuple[str, str, str]]) -> str:
    rows = "".join(f'<Relationship Id="{key}" Type="{RELATIONS}/{kind}" Target="{to}"/>' for key, kind, to in relations)
    return f'<Relationships xmlns="{SCHEMAS}/package/2006/relationships">{rows}</Relationships>'


def _format_content_types() -> str:
    overrides = "".join(
        f'<Override PartName="/word/{part}.xml" ContentType="{CONTENT_TYPE.removesuffix("document")}{kind}+xml"/>'
        for part, kind in (("document", "document.main"), ("styles", "styles"), ("header", "header"))
    )
    return (
        f'<Types xmlns="{SCHEMAS}/package/2006/content-types"><Default Extension="png" ContentType="image/png"/>'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f"{overrides}</Types>"
    )
