"""Texts of word processors, and plain ones in any encoding."""

import io
import zipfile

import pytest
from odfdo import Document, Header, Link, List, ListItem, Paragraph

from boucle.foundation.core import errors
from boucle.foundation.files.engine.documents import plain_text
from tests.factories.documents import odt

WORD = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
LINKS = (
    '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
    '<Relationship Id="r1" Type="x" Target="https://manuels.example.org/boire.pdf" TargetMode="External"/>'
    "</Relationships>"
)


def write_docx(body: str) -> io.BytesIO:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("word/_rels/document.xml.rels", LINKS)
        document = f'<w:document xmlns:w="{WORD}" xmlns:r="{RELATIONS}"><w:body>{body}</w:body></w:document>'
        archive.writestr("word/document.xml", document)
    return file


def paragraph(*runs: str, properties: str = "") -> str:
    return f"<w:p><w:pPr>{properties}</w:pPr>{''.join(runs)}</w:p>"


def run(output: str, properties: str = "") -> str:
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{output}</w:t></w:r>'


def test_a_word_document_keeps_headings_lists_stars_and_links() -> None:
    listed = '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>'
    file = write_docx(
        paragraph(run("Une journée"), properties='<w:pStyle w:val="Titre1"/>')
        + paragraph(run("SESSION 1 – L’eau", "<w:b/>"))
        + paragraph(run("Maëlle ", "<w:b/>"), run("Dartois", "<w:b/>"), run(" (fontainière)"), properties=listed)
        + paragraph(f'<w:hyperlink r:id="r1">{run("Boire", "<w:i/>")}</w:hyperlink>', properties=listed)
        + "<w:p/>"
    )
    assert plain_text.read_text(file).splitlines() == [
        "# Une journée",
        "SESSION 1 – L’eau",
        "- **Maëlle Dartois** (fontainière)",
        "- *Boire* : https://manuels.example.org/boire.pdf",
        "",
    ]


def test_a_libreoffice_document_gives_the_same_text() -> None:
    document = Document("text")
    document.body.clear()
    document.body.append(Header(1, "Une journée"))
    document.body.append(List([ListItem("Maëlle Dartois (fontainière)")]))
    linked = Paragraph("Voir ")
    linked.append(Link("https://manuels.example.org/", text="le manuel"))
    document.body.append(linked)
    file = io.BytesIO()
    document.save(file)
    assert plain_text.read_text(file).splitlines() == [
        "# Une journée",
        "- Maëlle Dartois (fontainière)",
        "Voir le manuel : https://manuels.example.org/",
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_a_plain_text_is_read_in_any_encoding(encoding: str) -> None:
    file = io.BytesIO("Prévenir les élèves\r\nœuvre\r\n".encode(encoding))
    assert plain_text.read_text(file) == "Prévenir les élèves\nœuvre\n"


@pytest.mark.parametrize(
    "data",
    [b"%PDF-1.7 x", b"{\\rtf1 x}", b"\xd0\xcf\x11\xe0", b"PK\x03\x04cut short", b"\x00\x01\x02\x00\xff\x00"],
)
def test_a_file_without_text_is_rejected_with_one_message(data: bytes) -> None:
    with pytest.raises(errors.TranslatableError, match="This file holds no text that can be read"):
        plain_text.read_text(io.BytesIO(data))


def test_an_archive_with_declared_entities_is_refused() -> None:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("word/document.xml", '<!DOCTYPE x [<!ENTITY a "b">]><x>&a;</x>')
    with pytest.raises(errors.TranslatableError):
        plain_text.read_text(file)


def test_a_stray_invisible_character_does_not_reject_a_text() -> None:
    assert plain_text.read_text(io.BytesIO(("Un long texte. " * 20 + "\x00").encode())).startswith("Un long texte.")


def test_a_comment_stays_out_of_a_text_to_publish() -> None:
    file = odt("<text:p>Eau<office:annotation><text:p>À taire</text:p></office:annotation> potable</text:p>")
    assert plain_text.read_text(io.BytesIO(file)) == "Eau potable\n"
