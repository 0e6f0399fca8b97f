"""Typesetting: Markdown as plain data in our own template, whatever the user input."""

import io
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
import typst
from pypdf import PdfReader

from boucle.foundation.documents import engine, exports

TEMPLATE = '#let content = json(bytes(sys.inputs.content))\n#content.words\n#import "beside.typ": sign\n#sign'


def text_node(text: str) -> dict[str, Any]:
    return {"kind": "text", "text": text}


def group(kind: str, *children: dict[str, Any], **known: Any) -> dict[str, Any]:
    return {"kind": kind, **known, "children": list(children)}


def test_markdown_becomes_a_tree_of_plain_data() -> None:
    assert engine.parse_tree("## Prévenir\n\nLe **maire**\npuis `112`\n\n3. un\n") == [
        group("heading", text_node("Prévenir"), level=2),
        group(
            "paragraph",
            text_node("Le "),
            group("strong", text_node("maire")),
            {"kind": "break"},
            text_node("puis "),
            {"kind": "code", "text": "112"},
        ),
        group("numbers", group("item", group("paragraph", text_node("un"))), start=3),
    ]


@pytest.mark.parametrize("address", ["https://exemple.be/a", "tel:112", "mailto:a@exemple.be"])
def test_an_allowed_link_stays_a_link(address: str) -> None:
    assert engine.parse_tree(f"[ici]({address})") == [group("paragraph", group("link", text_node("ici"), href=address))]


@pytest.mark.parametrize("entered", ["[ici](/s/ABC/)", "[ici](ftp://exemple.be)", "![ici](https://exemple.be/a.png)"])
def test_any_other_link_and_any_image_become_text(entered: str) -> None:
    assert engine.parse_tree(entered) == [group("paragraph", text_node("ici"))]


def test_html_stays_text() -> None:
    assert engine.parse_tree("<b>gras</b>") == [group("paragraph", text_node("<b>gras</b>"))]


def test_a_qr_code_is_a_black_on_white_image() -> None:
    root = ElementTree.fromstring(engine.render_qr_svg("https://exemple.be/plans/trooz/"))
    assert [child.attrib["stroke"] for child in root] == ["#000"]


@pytest.fixture
def template(tmp_path: Path) -> Path:
    (tmp_path / "beside.typ").write_text('#let sign = "signé"')
    (tmp_path / "main.typ").write_text(TEMPLATE)
    return tmp_path / "main.typ"


def test_a_template_is_typeset_with_its_sibling_files(template: Path) -> None:
    assert exports.render_pdf(template, {"words": '#panic("non") *gras*'}).startswith(b"%PDF-")


def test_a_template_reads_nothing_outside_its_folder(template: Path) -> None:
    template.write_text('#read("../secret.txt")')
    (template.parent.parent / "secret.txt").write_text("secret")
    with pytest.raises(typst.TypstError):
        exports.render_pdf(template, {})


def test_a_block_kept_together_is_not_cut_off_when_it_is_longer_than_a_page(template: Path) -> None:
    template.write_text('#import "base.typ": *\n#show: base\n#keep-together(content.words)')
    pages = PdfReader(io.BytesIO(exports.render_pdf(template, {"words": "consigne " * 1500 + "fin"}))).pages
    assert len(pages) > 1 and pages[-1].extract_text().endswith("fin")
