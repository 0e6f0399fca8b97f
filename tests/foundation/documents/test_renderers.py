"""One document, rendered as PDF, docx and ODT."""

import io
import re
import zipfile
from dataclasses import replace
from xml.etree import ElementTree

import pytest
from PIL import Image
from pypdf import PdfReader

from boucle.foundation.documents import blocks, registry
from boucle.foundation.documents.blocks import Bullet, Document, Markdown, Part
from boucle.foundation.documents.responses import send_document

TYPED = "*a* <b> #panic() [c](d)"


def draw_jpeg() -> bytes:
    buffer = io.BytesIO()
    Image.new("RGB", (600, 300), "teal").save(buffer, "JPEG")
    return buffer.getvalue()


@pytest.fixture
def document(monkeypatch) -> Document:
    monkeypatch.setattr(registry, "logo_getters", [lambda key: draw_jpeg()])
    table = blocks.Table("", ("Qui", "Quoi"), [("Maire", TYPED)], widths=(1, 3))
    texts = [blocks.Paragraph(TYPED), blocks.Bullets([Bullet("Liste", [TYPED])]), table]
    parts = [
        Part("Textes", blocks=texts, ends_page=True),
        Part(
            "Images",
            blocks=[
                blocks.Photo("Le pont", 600, 300, draw_jpeg),
                blocks.Card("Feu", "", "", [Markdown("Sortir")], "flame"),
            ],
        ),
        Part("Notes", blocks=[blocks.Lines(3)], begins_page=True),
    ]
    return Document("Essai", parts, layout="landscape", lede="En bref", address="https://bron.example/")


def test_a_pdf_prints_plain_text_as_typed(document):
    pages = PdfReader(io.BytesIO(send_document(document, "a").content)).pages
    assert [len(page.images) for page in pages] == [1, 1, 0]
    assert pages[0].extract_text().count(TYPED) == 3 and pages[0].mediabox.width > pages[0].mediabox.height


@pytest.mark.parametrize(
    ("extension", "body", "size", "column", "page_break", "row"),
    [
        (
            "odt",
            "content.xml",
            r'svg:width="(.*?)cm" svg:height="(.*?)cm',
            r'column-width="(.*?)cm',
            'Break" text:',
            "</table:table-row>",
        ),
        (
            "docx",
            "word/document.xml",
            r'extent cx="(\d+)" cy="(\d+)',
            r'gridCol w:w="(\d+)',
            "pageBreakBefore",
            "</w:tr>",
        ),
    ],
    ids=["odt", "docx"],
)
def test_an_editable_version_keeps_the_text_images_and_layout(document, extension, body, size, column, page_break, row):
    archive = zipfile.ZipFile(io.BytesIO(send_document(document, "a", extension).content))
    trees = {name: ElementTree.fromstring(archive.read(name)) for name in archive.namelist() if ".xml" in name}
    text, xml = "".join(trees[body].itertext()), archive.read(body).decode()
    assert text.count(TYPED) == 3 and "En bref" in text
    logo, qr, photo, pictogram = (round(float(width) / float(height), 1) for width, height in re.findall(size, xml))
    assert (logo, qr, photo, pictogram) == (2, 1, 2, 1)
    narrow, wide, _lines = map(float, re.findall(column, xml))
    assert (round(wide / narrow), xml.count(page_break), xml.count(row)) == (3, 2, 5)


def test_a_brief_shortens_its_lists_to_two_pages_and_counts_what_is_left_out(document):
    parts = [Part("Liste", blocks=[blocks.Bullets([Bullet("Rappeler " + "avant la nuit " * 20)] * 30)])] * 5
    pages = PdfReader(io.BytesIO(send_document(replace(document, parts=parts, layout="brief"), "a").content)).pages
    text = " ".join(" ".join(page.extract_text() for page in pages).split())
    assert len(pages) == 2 and text.count(f"site : {30 - text.count('Rappeler') // 5}") == 5


def read_body(document: Document, extension: str) -> str:
    archive = zipfile.ZipFile(io.BytesIO(send_document(document, "a", extension).content))
    return archive.read({"odt": "content.xml", "docx": "word/document.xml"}[extension]).decode()


@pytest.mark.parametrize(("extension", "reference"), [("odt", r'ref-name="(\w+)'), ("docx", r"PAGEREF (\w+)")])
def test_contents_give_each_headings_page_and_a_card_names_its_role_once(document, extension, reference):
    card = Part("Fiches", blocks=[blocks.Card("Maire", "Maire · Direction", "", [])])
    xml = read_body(replace(document, layout="plan", parts=[*document.parts, card]), extension)
    bookmarks = re.findall(r'bookmark[^>]*:name="(\w+)', xml)
    assert re.findall(reference, xml) == bookmarks and len(set(bookmarks)) == 4
    assert ">Maire · Direction<" in xml


@pytest.mark.parametrize(
    "number",
    [
        "04 65 71 00 01",
        "04-65-71-00-01",
        "0 800 47 33 33",
        "04/200 00 15",
        "0470 12 34 56",
        "+32 (0)4 200 00 15",
        "+44 20 7946 0958",
        "116 117",
    ],
)
def test_a_phone_number_is_never_broken(document, number):
    text = " ".join(f"{'a' * length} {number}" for length in range(1, 21))
    table = blocks.Table("", ("", ""), [(number, "Mairie")], widths=(1, 30))
    document = replace(document, parts=[Part("", blocks=[blocks.Paragraph(text), blocks.Prose(Markdown(text)), table])])
    pages = PdfReader(io.BytesIO(send_document(document, "a").content)).pages
    assert sum(page.extract_text().count(number) for page in pages) == 41
    odt, docx = (read_body(document, extension) for extension in ("odt", "docx"))
    unbreakable = number.replace(" ", "\u00a0").replace("-", "\u2011")
    assert odt.count(unbreakable) == docx.count(unbreakable) == 41
    assert float(re.findall(r'column-width="(.*?)cm', odt)[0]) > len(number) / 6
