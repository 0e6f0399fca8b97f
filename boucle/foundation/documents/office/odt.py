"""Write an OpenDocument text (ISO 26300)."""

import io
import zipfile
from collections.abc import Iterator
from html import escape

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.documents import phone_numbers
from boucle.foundation.documents.blocks import Document
from boucle.foundation.documents.office import flow
from boucle.foundation.documents.office.flow import Contents, Grid, Picture, Span, Text

CONTENT_TYPE = "application/vnd.oasis.opendocument.text"
URN = "urn:oasis:names:tc:opendocument:xmlns"
ROOT_ATTRIBUTES = (
    "".join(f'xmlns:{name}="{URN}:{name}:1.0" ' for name in ("office", "text", "table", "style"))
    + f'xmlns:draw="{URN}:drawing:1.0" xmlns:fo="{URN}:xsl-fo-compatible:1.0" xmlns:svg="{URN}:svg-compatible:1.0" '
    + 'xmlns:xlink="http://www.w3.org/1999/xlink" office:version="1.2"'
)
MEDIA_TYPES = {"png": "image/png", "jpeg": "image/jpeg", "ttf": "application/x-font-ttf", "xml": "text/xml"}
FOOTER = '<text:p text:style-name="Number"><text:page-number text:select-page="current"/></text:p>'
PAGE_TAB = (
    '<style:tab-stops><style:tab-stop style:position="{}pt" style:type="right" style:leader-style="dotted"'
    ' style:leader-text="."/></style:tab-stops>'
)
SPAN_STYLES = {"strong": 'fo:font-weight="bold"', "em": 'fo:font-style="italic"'}


def render_odt(paper: Document) -> bytes:
    files = {f"Fonts/{face}.ttf": data for face, data in flow.load_fonts().items()}
    fonts = _format_fonts(list(files))
    width, height = flow.get_page_size_cm(paper)
    language = escape(flow.get_content_language(paper))
    body = []
    styles = list(_list_automatic_styles())
    for number, item in enumerate(flow.list_items(paper)):
        if isinstance(item, Grid):
            styles += _list_table_styles(item, f"Table{number}", width - 2 * flow.MARGIN_CM)
            body.append(_format_table(item, f"Table{number}"))
        elif isinstance(item, Contents):
            body.append(_format_contents(item))
        else:
            body.append(_format_paragraph(item, files))
    parts = {
        "content": f"{fonts}<office:automatic-styles>{''.join(styles)}</office:automatic-styles>"
        f"<office:body><office:text>{''.join(body)}</office:text></office:body>",
        "styles": f"{fonts}<office:styles>{_format_styles(language)}</office:styles>"
        f"<office:automatic-styles>{_format_page(width, height)}</office:automatic-styles><office:master-styles>"
        '<style:master-page style:name="Standard" style:page-layout-name="Page">'
        f"<style:header>{_format_paragraph(flow.build_header(paper), files)}</style:header>"
        f"<style:footer>{FOOTER}</style:footer></style:master-page></office:master-styles>",
        "meta": '<office:meta xmlns:dc="http://purl.org/dc/elements/1.1/">'
        f"<dc:title>{escape(paper.title)}</dc:title><dc:language>{language}</dc:language></office:meta>",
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


def _format_fonts(paths: list[str]) -> str:
    sources = "".join(f'<svg:font-face-uri xlink:type="simple" xlink:href="{path}"/>' for path in paths)
    return (
        f'<office:font-face-decls><style:font-face style:name="{flow.FONT}" svg:font-family="{flow.FONT}"'
        f' style:font-family-generic="swiss"><svg:font-face-src>{sources}</svg:font-face-src>'
        "</style:font-face></office:font-face-decls>"
    )


def _format_page(width: float, height: float) -> str:
    return (
        f'<style:page-layout style:name="Page"><style:page-layout-properties fo:page-width="{width}cm"'
        f' fo:page-height="{height}cm" style:print-orientation="{"landscape" if width > height else "portrait"}"'
        f' fo:margin-left="{flow.MARGIN_CM}cm" fo:margin-right="{flow.MARGIN_CM}cm"'
        ' fo:margin-top="1.2cm" fo:margin-bottom="1.2cm"/></style:page-layout>'
    )


def _format_style(name: str, family: str, properties: str, parent: str = "") -> str:
    inherits = f' style:parent-style-name="{parent}"' if parent else ""
    return (
        f'<style:style style:name="{name}" style:family="{family}"{inherits}>'
        f"<style:{family}-properties {properties}/></style:style>"
    )


def _list_automatic_styles() -> Iterator[str]:
    rule = f'"0.5pt solid #{flow.HAIR}"'
    cells = {"Plain": "", "Ruled": f"fo:border-left={rule}", "Head": f'fo:background-color="#{flow.TINT}"'}
    for name, properties in cells.items():
        yield _format_style(name, "table-cell", f'fo:border-bottom={rule} fo:padding="3.5pt" {properties}')
    yield from (_format_style(f"{name}Break", "paragraph", 'fo:break-before="page"', name) for name in flow.STYLES)


def _list_table_styles(grid: Grid, name: str, width_cm: float) -> Iterator[str]:
    yield _format_style(name, "table", f'style:width="{width_cm:.2f}cm" table:align="left"')
    keep = "auto" if grid.has_tall_rows else "always"
    height = f'style:min-row-height="{grid.row_height_mm}mm"'
    yield _format_style(f"{name}.Row", "table-row", f'fo:keep-together="{keep}" {height}')
    for at, share in enumerate(grid.list_shares(width_cm)):
        yield _format_style(f"{name}.{at}", "table-column", f'style:column-width="{width_cm * share:.2f}cm"')


def _format_paragraph(text: Text, files: dict[str, bytes]) -> str:
    content = "".join(
        _format_span(each) if isinstance(each, Span) else _add_picture(each, files) for each in text.spans
    )
    if text.bookmark:
        content = f'<text:bookmark text:name="{text.bookmark}"/>{content}'
    style = text.style + "Break" * text.begins_page
    if text.style.startswith("Heading"):
        return f'<text:h text:style-name="{style}" text:outline-level="{text.style[-1]}">{content}</text:h>'
    return f'<text:p text:style-name="{style}">{content}</text:p>'


def _format_contents(contents: Contents) -> str:
    templates = "".join(
        f'<text:table-of-content-entry-template text:outline-level="{level}" text:style-name="TOC{level}">'
        '<text:index-entry-text/><text:index-entry-tab-stop style:type="right" style:leader-char="."/>'
        "<text:index-entry-page-number/></text:table-of-content-entry-template>"
        for level in range(1, flow.MAX_CONTENTS_LEVEL + 1)
    )
    lines = "".join(
        f'<text:p text:style-name="TOC{level}"><text:a xlink:type="simple" xlink:href="#{bookmark}">'
        f"{_format_span(Span(title))}<text:tab/>"
        f'<text:bookmark-ref text:reference-format="page" text:ref-name="{bookmark}"/></text:a></text:p>'
        for title, level, bookmark in contents.lines
    )
    return (
        '<text:table-of-content text:name="Contents">'
        f'<text:table-of-content-source text:outline-level="{flow.MAX_CONTENTS_LEVEL}">{templates}'
        f"</text:table-of-content-source><text:index-body>{lines}</text:index-body></text:table-of-content>"
    )


def _format_span(span: Span) -> str:
    text = escape(phone_numbers.make_unbreakable(span.text)).replace("\n", "<text:line-break/>")
    return f'<text:span text:style-name="{span.style}">{text}</text:span>' if span.style else text


def _format_table(grid: Grid, name: str) -> str:
    content = [f'<table:table-column table:style-name="{name}.{at}"/>' for at in range(len(grid.rows[0]))]
    inner = "Ruled" if grid.has_column_rules else "Plain"
    for is_head, texts in grid.iter_rows():
        first_style, style = ("Head", "Head") if is_head else ("Plain", inner)
        cells = "".join(
            f'<table:table-cell table:style-name="{style if at else first_style}">'
            f"{_format_paragraph(text, {})}</table:table-cell>"
            for at, text in enumerate(texts)
        )
        content.append(
            f"<table:table-header-rows><table:table-row>{cells}</table:table-row></table:table-header-rows>"
            if is_head
            else f'<table:table-row table:style-name="{name}.Row">{cells}</table:table-row>'
        )
    return f'<table:table table:name="{name}" table:style-name="{name}">{"".join(content)}</table:table><text:p/>'


def _add_picture(picture: Picture, files: dict[str, bytes]) -> str:
    path = f"Pictures/{len(files)}.{picture.extension}"
    files[path] = picture.data
    return (
        '<draw:frame text:anchor-type="as-char"'
        f' svg:width="{picture.width_cm:.2f}cm" svg:height="{picture.height_cm:.2f}cm">'
        f'<draw:image xlink:type="simple" xlink:href="{path}"/>'
        f"<svg:desc>{escape(picture.description)}</svg:desc></draw:frame>"
    )


def _format_styles(language: str) -> str:
    paragraphs = (
        f'<style:style style:name="{name}" style:family="paragraph"><style:paragraph-properties'
        f' fo:margin-top="{14 * style.is_bold}pt" fo:margin-bottom="{style.space_after}pt"'
        f' fo:margin-left="{style.indent}pt" fo:text-align="{style.align}"'
        f' fo:keep-with-next="{"always" if style.keeps_with_next else "auto"}">'
        f"{PAGE_TAB.format(flow.CONTENTS_WIDTH_PT - style.indent) * name.startswith('TOC')}"
        "</style:paragraph-properties>"
        f'<style:text-properties style:font-name="{flow.FONT}" fo:color="#{style.colour}" fo:language="{language}"'
        f' fo:font-size="{style.size}pt" {SPAN_STYLES["strong"] * style.is_bold}/></style:style>'
        for name, style in flow.STYLES.items()
    )
    return "".join([*paragraphs, *(_format_style(name, "text", value) for name, value in SPAN_STYLES.items())])


def _format_manifest(names: list[str]) -> str:
    types = {"/": CONTENT_TYPE} | {name: MEDIA_TYPES[name.rpartition(".")[2]] for name in names}
    rows = "".join(
        f'<manifest:file-entry manifest:full-path="{name}" manifest:media-type="{kind}"/>'
        for name, kind in types.items()
    )
    return f'<manifest:manifest xmlns:manifest="{URN}:manifest:1.0" manifest:version="1.2">{rows}</manifest:manifest>'
