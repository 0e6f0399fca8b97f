"""Write a Word document (ECMA-376). The few parts that it needs do not justify a dependency."""

import io
import uuid
import zipfile
from html import escape

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.documents import phone_numbers
from boucle.foundation.documents.blocks import Document
from boucle.foundation.documents.office import flow
from boucle.foundation.documents.office.flow import Contents, Grid, Picture, Span, Text

CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
SCHEMAS = "http://schemas.openxmlformats.org"
RELATIONS = f"{SCHEMAS}/officeDocument/2006/relationships"
NAMESPACES = (
    f'xmlns:w="{SCHEMAS}/wordprocessingml/2006/main" xmlns:r="{RELATIONS}" xmlns:a="{SCHEMAS}/drawingml/2006/main" '
    f'xmlns:wp="{SCHEMAS}/drawingml/2006/wordprocessingDrawing" xmlns:pic="{SCHEMAS}/drawingml/2006/picture"'
)
FOOTER = (
    '<w:p><w:pPr><w:pStyle w:val="Number"/></w:pPr>'
    '<w:fldSimple w:instr="PAGE"><w:r><w:t>1</w:t></w:r></w:fldSimple></w:p>'
)
PAGE_TAB = f'<w:tabs><w:tab w:val="right" w:leader="dot" w:pos="{flow.CONTENTS_WIDTH_PT * 20}"/></w:tabs>'
RELATED_PARTS = ("styles", "header", "footer", "settings", "fontTable")
FONT_KEY = uuid.UUID("6f1c2b7e-3d54-4a89-9c10-5e8b7a4d2f63")  # any value will do
TWIPS_PER_CM = 567
EMU_PER_CM = 360_000
RUN_PROPERTIES = {"": "", "strong": "<w:rPr><w:b/></w:rPr>", "em": "<w:rPr><w:i/></w:rPr>"}


def render_docx(paper: Document) -> bytes:
    pictures: list[Picture] = []
    width, height = (round(side * TWIPS_PER_CM) for side in flow.get_page_size_cm(paper))
    text_width = width - 2 * flow.MARGIN_CM * TWIPS_PER_CM
    body = "".join(_format_item(item, text_width, pictures) for item in flow.list_items(paper))
    body += _format_page(width, height)
    header = _format_paragraph(flow.build_header(paper), [])
    files = {f"image{number}.{each.extension}": each.data for number, each in enumerate(pictures, 1)}
    relations = [(name, name, f"{name}.xml") for name in RELATED_PARTS]
    relations += [(name.partition(".")[0], "image", name) for name in files]
    fonts = flow.load_fonts()
    files |= {f"{face}.odttf": _obfuscate_font(data) for face, data in fonts.items()}
    faces = "".join(f'<w:embed{face} r:id="{face}" w:fontKey="{{{str(FONT_KEY).upper()}}}"/>' for face in fonts)
    parts = {
        "[Content_Types].xml": _format_content_types(),
        "_rels/.rels": _format_relations([("document", "officeDocument", "word/document.xml")]),
        "word/_rels/document.xml.rels": _format_relations(relations),
        "word/_rels/fontTable.xml.rels": _format_relations([(face, "font", f"{face}.odttf") for face in fonts]),
        "word/fontTable.xml": f'<w:fonts {NAMESPACES}><w:font w:name="{flow.FONT}"><w:altName w:val="Arial"/>'
        f'<w:family w:val="swiss"/>{faces}</w:font></w:fonts>',
        "word/settings.xml": f"<w:settings {NAMESPACES}><w:embedTrueTypeFonts/></w:settings>",
        "word/footer.xml": f"<w:ftr {NAMESPACES}>{FOOTER}</w:ftr>",
        "word/document.xml": f"<w:document {NAMESPACES}><w:body>{body}</w:body></w:document>",
        "word/header.xml": f"<w:hdr {NAMESPACES}>{header}</w:hdr>",
        "word/styles.xml": f"<w:styles {NAMESPACES}>{_format_styles(flow.get_content_language(paper))}</w:styles>",
    }
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, xml in parts.items():
            archive.writestr(name, '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>' + NOT_XML.sub("", xml))
        for name, data in files.items():
            archive.writestr(f"word/{name}", data)
    return buffer.getvalue()


def _format_page(width: int, height: int) -> str:
    margins = "".join(f' w:{side}="{flow.MARGIN_CM * TWIPS_PER_CM}"' for side in ("top", "right", "bottom", "left"))
    return (
        '<w:sectPr><w:headerReference w:type="default" r:id="header"/>'
        '<w:footerReference w:type="default" r:id="footer"/>'
        f'<w:pgSz w:w="{width}" w:h="{height}" w:orient="{"landscape" if width > height else "portrait"}"/>'
        f'<w:pgMar{margins} w:header="567" w:footer="567" w:gutter="0"/></w:sectPr>'
    )


def _obfuscate_font(data: bytes) -> bytes:
    """Mask the first 32 bytes with the reversed key, as Word requires of an embedded font."""
    return bytes(byte ^ mask for byte, mask in zip(data, FONT_KEY.bytes[::-1] * 2, strict=False)) + data[32:]


def _format_item(item: Text | Grid | Contents, width: int, pictures: list[Picture]) -> str:
    if isinstance(item, Grid):
        return _format_table(item, width)
    if isinstance(item, Contents):
        return _format_contents(item)
    return _format_paragraph(item, pictures)


def _format_contents(contents: Contents) -> str:
    """There is no TOC field, because LibreOffice does not compute the page references inside one."""
    return "".join(
        f'<w:p><w:pPr><w:pStyle w:val="TOC{level}"/></w:pPr>'
        f'<w:hyperlink w:anchor="{bookmark}">{_format_span(Span(title))}</w:hyperlink><w:r><w:tab/></w:r>'
        f'<w:fldSimple w:instr="PAGEREF {bookmark} \\h" w:dirty="true"><w:r><w:t/></w:r></w:fldSimple></w:p>'
        for title, level, bookmark in contents.lines
    )


def _format_paragraph(text: Text, pictures: list[Picture]) -> str:
    runs = "".join(
        _format_span(each) if isinstance(each, Span) else _add_picture(each, pictures) for each in text.spans
    )
    if text.bookmark:
        identity = f'w:id="{text.bookmark.removeprefix("part")}"'
        runs = f'<w:bookmarkStart {identity} w:name="{text.bookmark}"/>{runs}<w:bookmarkEnd {identity}/>'
    return (
        f'<w:p><w:pPr><w:pStyle w:val="{text.style}"/>{"<w:pageBreakBefore/>" * text.begins_page}</w:pPr>{runs}</w:p>'
    )


def _format_span(span: Span) -> str:
    lines = (
        f'<w:t xml:space="preserve">{escape(line)}</w:t>'
        for line in phone_numbers.make_unbreakable(span.text).split("\n")
    )
    return f"<w:r>{RUN_PROPERTIES[span.style]}{'<w:br/>'.join(lines)}</w:r>"


def _format_table(grid: Grid, width: int) -> str:
    sides = ["bottom", "insideH"] + ["insideV"] * grid.has_column_rules
    borders = "".join(f'<w:{side} w:val="single" w:sz="4" w:color="{flow.HAIR}"/>' for side in sides)
    padding = "".join(f'<w:{side} w:w="70" w:type="dxa"/>' for side in ("top", "left", "bottom", "right"))
    shares = grid.list_shares(width / TWIPS_PER_CM)
    columns = "".join(f'<w:gridCol w:w="{round(width * share)}"/>' for share in shares)
    height = f'<w:trHeight w:val="{grid.row_height_mm * TWIPS_PER_CM // 10}"/>'
    keep = "" if grid.has_tall_rows else "<w:cantSplit/>"
    shading = f'<w:tcPr><w:shd w:val="clear" w:fill="{flow.TINT}"/></w:tcPr>'
    rows = "".join(
        f"<w:tr><w:trPr>{keep}{'<w:tblHeader/>' if is_head else height}</w:trPr>"
        + "".join(f"<w:tc>{shading * is_head}{_format_paragraph(cell, [])}</w:tc>" for cell in cells)
        + "</w:tr>"
        for is_head, cells in grid.iter_rows()
    )
    properties = (
        f'<w:tblPr><w:tblW w:w="{width}" w:type="dxa"/><w:tblBorders>{borders}</w:tblBorders>'
        f'<w:tblLayout w:type="fixed"/><w:tblCellMar>{padding}</w:tblCellMar></w:tblPr>'
    )
    # Word merges two tables that have no paragraph between them.
    return f"<w:tbl>{properties}<w:tblGrid>{columns}</w:tblGrid>{rows}</w:tbl><w:p/>"


def _add_picture(picture: Picture, pictures: list[Picture]) -> str:
    pictures.append(picture)
    number = len(pictures)
    size = f'cx="{round(picture.width_cm * EMU_PER_CM)}" cy="{round(picture.height_cm * EMU_PER_CM)}"'
    identity = f'id="{number}" name="image{number}" descr="{escape(picture.description)}"'
    return (
        f'<w:r><w:drawing><wp:inline distL="0" distR="0"><wp:extent {size}/><wp:docPr {identity}/><a:graphic>'
        f'<a:graphicData uri="{SCHEMAS}/drawingml/2006/picture"><pic:pic>'
        f"<pic:nvPicPr><pic:cNvPr {identity}/><pic:cNvPicPr/></pic:nvPicPr>"
        f'<pic:blipFill><a:blip r:embed="image{number}"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>'
        f'<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext {size}/></a:xfrm><a:prstGeom prst="rect"/></pic:spPr>'
        "</pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
    )


def _format_styles(language: str) -> str:
    font = f'<w:rFonts w:ascii="{flow.FONT}" w:hAnsi="{flow.FONT}"/>'
    defaults = f'{font}<w:lang w:val="{escape(language)}"/>'
    styles = [f"<w:docDefaults><w:rPrDefault><w:rPr>{defaults}</w:rPr></w:rPrDefault></w:docDefaults>"]
    for name, style in flow.STYLES.items():
        outline = f'<w:outlineLvl w:val="{int(name[-1]) - 1}"/>' if name.startswith("Heading") else ""
        builtin_name = name.replace("Heading", " heading ").replace("TOC", "toc ")
        styles.append(
            f'<w:style w:type="paragraph" w:default="{int(name == "Normal")}" w:styleId="{name}">'
            f'<w:name w:val="{" ".join(builtin_name.split())}"/>'
            f"<w:qFormat/><w:pPr>{'<w:keepNext/>' * style.keeps_with_next}{PAGE_TAB * name.startswith('TOC')}"
            f'<w:spacing w:before="{280 * style.is_bold}" w:after="{style.space_after * 20}"/>'
            f'<w:ind w:left="{style.indent * 20}"/><w:jc w:val="{style.align}"/>{outline}</w:pPr>'
            f'<w:rPr>{font}{"<w:b/>" * style.is_bold}<w:color w:val="{style.colour}"/>'
            f'<w:sz w:val="{style.size * 2}"/></w:rPr></w:style>'
        )
    return "".join(styles)


def _format_relations(relations: list[tuple[str, str, str]]) -> str:
    rows = "".join(f'<Relationship Id="{key}" Type="{RELATIONS}/{kind}" Target="{to}"/>' for key, kind, to in relations)
    return f'<Relationships xmlns="{SCHEMAS}/package/2006/relationships">{rows}</Relationships>'


def _format_content_types() -> str:
    overrides = "".join(
        f'<Override PartName="/word/{part}.xml" ContentType="{CONTENT_TYPE.removesuffix("document")}{kind}+xml"/>'
        for part, kind in (("document", "document.main"), *((name, name) for name in RELATED_PARTS))
    )
    return (
        f'<Types xmlns="{SCHEMAS}/package/2006/content-types"><Default Extension="png" ContentType="image/png"/>'
        '<Default Extension="jpeg" ContentType="image/jpeg"/>'
        '<Default Extension="odttf" ContentType="application/vnd.openxmlformats-officedocument.obfuscatedFont"/>'
        '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f"{overrides}</Types>"
    )
