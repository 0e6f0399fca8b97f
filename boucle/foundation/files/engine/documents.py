"""Extract Markdown-like text from docx and odt files, one line per paragraph.

Word (ECMA-376, part 1, §17) and OpenDocument (ISO 26300) store the text in one XML file of an archive. Bold, italics,
lists, headings and link URLs are preserved.
"""

import io
import re
import zipfile
from collections.abc import Iterator
from typing import BinaryIO
from xml.etree import ElementTree

from boucle.foundation.core import errors
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC

MAX_XML_BYTES = 64 * 1024 * 1024
UNSUPPORTED_MAGIC = (b"%PDF", b"{\\rtf", OLE_MAGIC)  # PDF, RTF, legacy Word
CHARACTERS_PER_CONTROL = 100  # a file with more than one control character per 100 characters is treated as binary
CONTROL_CHARACTER = re.compile("[\\x00-\\x08\\x0e-\\x1f]")
NO_TEXT_MESSAGE = _(
    "This file holds no text that can be read. Open it where it was made, and save it as docx, odt or plain text."
)
WORD_NS = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
RELATION_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
TEXT_NS = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
STYLE_NS = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
FORMAT_NS = "{urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0}"
OFFICE_NS = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
HREF = "{http://www.w3.org/1999/xlink}href"
FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"  # duplicates a text box
HEADING_PREFIXES = ("heading", "titre", "title")  # of style names
SKIPPED_ODT_TAGS = {
    f"{TEXT_NS}tracked-changes",
    f"{TEXT_NS}note",
    f"{OFFICE_NS}annotation",
    f"{OFFICE_NS}annotation-end",
}

Run = tuple[str, str]  # (text, emphasis markers)


def read_text(file: BinaryIO) -> str:
    """Return the text of a docx, odt or plain file in any encoding; raise TranslatableError otherwise."""
    file.seek(0)
    head = file.read(4096)
    if head.startswith(ZIP_MAGIC):
        return _read_archive(file)
    encoding = encodings.detect(file).name
    text = "" if head.startswith(UNSUPPORTED_MAGIC) else "".join(encodings.decode_lines(file, encoding))
    if (
        head.startswith(UNSUPPORTED_MAGIC)
        or len(CONTROL_CHARACTER.findall(text[:4096])) > len(text[:4096]) / CHARACTERS_PER_CONTROL
    ):
        raise errors.TranslatableError(NO_TEXT_MESSAGE)
    return text


def _read_archive(file: BinaryIO) -> str:
    try:
        with zipfile.ZipFile(file) as archive:
            names = archive.namelist()
            if "word/document.xml" in names:
                links = _read_links(archive) if "word/_rels/document.xml.rels" in names else {}
                return _join_lines(_iter_docx_lines(_parse_xml(archive, "word/document.xml"), links))
            if "content.xml" in names and archive.read("mimetype").endswith(b".text"):
                return _join_lines(_iter_odt_lines(_parse_xml(archive, "content.xml")))
    except (zipfile.BadZipFile, ElementTree.ParseError, KeyError, OSError, RuntimeError) as error:
        raise errors.TranslatableError(NO_TEXT_MESSAGE) from error  # RuntimeError: encrypted archive
    raise errors.TranslatableError(NO_TEXT_MESSAGE)


def _parse_xml(archive: zipfile.ZipFile, name: str) -> ElementTree.Element:
    with archive.open(name) as part:
        data = part.read(MAX_XML_BYTES + 1)
    if len(data) > MAX_XML_BYTES or b"<!DOCTYPE" in data[:1024]:
        raise errors.TranslatableError(NO_TEXT_MESSAGE)
    return ElementTree.parse(io.BytesIO(data)).getroot()


def _join_lines(lines: Iterator[str]) -> str:
    return "\n".join(lines) + "\n"


def _read_links(archive: zipfile.ZipFile) -> dict[str, str]:
    relations = _parse_xml(archive, "word/_rels/document.xml.rels")
    return {str(each.get("Id")): str(each.get("Target")) for each in relations if each.get("TargetMode") == "External"}


def _iter_docx_lines(root: ElementTree.Element, links: dict[str, str]) -> Iterator[str]:
    for element in _walk(root, {FALLBACK}):
        if element.tag != f"{WORD_NS}p":
            continue
        properties = element.find(f"{WORD_NS}pPr")
        style = _get_docx_property(properties, "pStyle").lower()
        number = properties.find(f"{WORD_NS}numPr/{WORD_NS}numId") if properties is not None else None
        is_listed = number.get(f"{WORD_NS}val") != "0" if number is not None else style.startswith("listbullet")
        mark = "# " if style.startswith(HEADING_PREFIXES) else "- " if is_listed else ""
        yield _format_paragraph(mark, list(_iter_docx_runs(element, links)))


def _get_docx_property(properties: ElementTree.Element | None, name: str) -> str:
    found = properties.find(f"{WORD_NS}{name}") if properties is not None else None
    return str(found.get(f"{WORD_NS}val", "")) if found is not None else ""


def _iter_docx_runs(parent: ElementTree.Element, links: dict[str, str]) -> Iterator[Run]:
    for element in parent:
        if element.tag == f"{WORD_NS}hyperlink":
            runs = list(_iter_docx_runs(element, links))
            yield from (*runs, *_iter_link_suffix(runs, links.get(str(element.get(RELATION_ID)), "")))
        elif element.tag == f"{WORD_NS}r":
            properties = element.find(f"{WORD_NS}rPr")
            stars = "".join(
                stars for name, stars in (("b", "**"), ("i", "*")) if _is_property_enabled(properties, name)
            )
            yield "".join(_get_run_text(child) for child in element), stars
        elif element.tag in {f"{WORD_NS}ins", f"{WORD_NS}smartTag", f"{WORD_NS}sdt", f"{WORD_NS}sdtContent"}:
            yield from _iter_docx_runs(element, links)


def _is_property_enabled(properties: ElementTree.Element | None, name: str) -> bool:
    found = properties.find(f"{WORD_NS}{name}") if properties is not None else None
    return found is not None and found.get(f"{WORD_NS}val", "1") not in {"0", "false", "off"}


def _get_run_text(element: ElementTree.Element) -> str:
    if element.tag == f"{WORD_NS}t":
        return element.text or ""
    return {f"{WORD_NS}tab": "\t", f"{WORD_NS}br": "\n", f"{WORD_NS}cr": "\n", f"{WORD_NS}noBreakHyphen": "-"}.get(
        element.tag, ""
    )


def _iter_link_suffix(runs: list[Run], url: str) -> Iterator[Run]:
    if url.startswith("http") and url not in "".join(content for content, _stars in runs):
        yield f" : {url}", ""


def _iter_odt_lines(root: ElementTree.Element) -> Iterator[str]:
    stars = {str(style.get(f"{STYLE_NS}name")): _get_emphasis(style) for style in root.iter(f"{STYLE_NS}style")}
    listed = {paragraph for each in root.iter(f"{TEXT_NS}list-item") for paragraph in each.iter(f"{TEXT_NS}p")}
    for element in _walk(root, SKIPPED_ODT_TAGS):
        if element.tag in {f"{TEXT_NS}p", f"{TEXT_NS}h"}:
            mark = "# " if element.tag == f"{TEXT_NS}h" else "- " if element in listed else ""
            yield _format_paragraph(mark, list(_iter_odt_runs(element, "", stars)))


def _get_emphasis(style: ElementTree.Element) -> str:
    content = style.find(f"{STYLE_NS}text-properties")
    if content is None:
        return ""
    is_bold, is_italic = (
        content.get(f"{FORMAT_NS}font-weight") == "bold",
        content.get(f"{FORMAT_NS}font-style") == "italic",
    )
    return "**" * is_bold + "*" * is_italic


def _iter_odt_runs(parent: ElementTree.Element, marks: str, stars: dict[str, str]) -> Iterator[Run]:
    yield parent.text or "", marks
    for element in parent:
        if element.tag in {f"{TEXT_NS}s", f"{TEXT_NS}tab", f"{TEXT_NS}line-break"}:
            whitespace = {f"{TEXT_NS}tab": "\t", f"{TEXT_NS}line-break": "\n"}.get(element.tag, " ")
            yield whitespace * min(int(element.get(f"{TEXT_NS}c", "1")), 100), marks
        elif element.tag == f"{TEXT_NS}a":
            runs = list(_iter_odt_runs(element, marks, stars))
            yield from (*runs, *_iter_link_suffix(runs, str(element.get(HREF, ""))))
        elif element.tag not in SKIPPED_ODT_TAGS:
            own = stars.get(str(element.get(f"{TEXT_NS}style-name")), "")
            yield from _iter_odt_runs(element, own or marks, stars)
        yield element.tail or "", marks


def _walk(root: ElementTree.Element, skipped: set[str]) -> Iterator[ElementTree.Element]:
    yield root
    for element in root:
        if element.tag not in skipped:
            yield from _walk(element, skipped)


def _format_paragraph(mark: str, runs: list[Run]) -> str:
    """Format a paragraph as Markdown, dropping emphasis that covers all of it."""
    joined: list[Run] = []
    for content, stars in runs:
        if joined and (joined[-1][1] == stars or not content.strip()):
            joined[-1] = (joined[-1][0] + content, joined[-1][1])
        elif content:
            joined.append((content, stars))
    line = "".join(map(_format_run, joined) if len(joined) > 1 else (content for content, _stars in joined)).strip()
    return mark + line if line and not line.startswith(("- ", "#", "• ", "→")) else line


def _format_run(run: Run) -> str:
    content, stars = run
    bare = content.strip()
    if not stars or not bare:
        return content
    before, after = content[: len(content) - len(content.lstrip())], content[len(content.rstrip()) :]
    return f"{before}{stars}{bare}{stars[::-1]}{after}"
