"""Markdown as people write it, and as people who mean harm write it."""

from collections.abc import Callable
from html.parser import HTMLParser

import pytest

from boucle.foundation.documents import engine


def test_markdown_becomes_plain_html() -> None:
    entered = "**Six** multiprises.\nApportez :\n\n- un câble\n- *patience*"
    assert engine.render_markdown(entered) == (
        "<p><strong>Six</strong> multiprises.<br>\nApportez\u00a0:</p>\n"
        "<ul>\n<li>un câble</li>\n<li><em>patience</em></li>\n</ul>\n"
    )


def test_french_punctuation_keeps_its_space() -> None:
    assert engine.render_markdown_inline("Branché ? « Oui » : appelez le 15 !") == (
        "Branché\u00a0? «\u00a0Oui\u00a0»\u00a0: appelez le 15\u00a0!"
    )


def test_headings_stay_below_those_of_the_page() -> None:
    assert engine.render_markdown("# Venir\n\n###### Détail") == "<h3>Venir</h3>\n<h6>Détail</h6>\n"


def test_a_link_is_marked_as_untrusted() -> None:
    assert engine.render_markdown_inline("[mairie](https://mairie.example/)") == (
        '<a href="https://mairie.example/" rel="nofollow noopener">mairie</a>'
    )


def test_a_telephone_can_be_called() -> None:
    assert 'href="tel:+33465710010"' in engine.render_markdown_inline("Appelez le [04 65 71 00 10](tel:+33465710010).")


@pytest.mark.parametrize(
    "hostile",
    [
        "<script>alert(1)</script>",
        "<img src=x onerror=alert(1)>",
        "[x](javascript:alert(1))",
        "[x](JaVaScRiPt&colon;alert(1))",
        "[x](data:text/html;base64,PHNjcmlwdD4=)",
        "[x](vbscript:x)",
        '[x](https://a.example "onmouseover=alert(1)")',
        '<a href="javascript:alert(1)">x</a>',
        "![suivi](https://pisteur.example/pixel.gif)",
        "<style>body{display:none}</style>",
        '<p style="position:fixed">x</p>',
        "<iframe src=https://a.example></iframe>",
        "<svg/onload=alert(1)>",
        "<<b>script>alert(1)<</b>/script>",
        "`<script>`",
        "```html\n<script>alert(1)</script>\n```",
        "<form action=https://a.example><input name=password></form>",
        "[x]: javascript:alert(1)\n\n[x]",
        "<!-- --><script>alert(1)</script>",
        "&lt;script&gt;alert(1)&lt;/script&gt;",
    ],
)
@pytest.mark.parametrize("render", [engine.render_markdown, engine.render_markdown_inline])
def test_hostile_markdown_does_nothing(hostile: str, render: Callable[[str], str]) -> None:
    found = Tags()
    found.feed(render(hostile))
    assert found.tags <= {*engine.ALLOWED_TAGS}
    assert found.attributes <= {"href", "title", "rel", "start"}
    assert [link for link in found.links if not link.startswith(("http://", "https://", "mailto:", "tel:", "/"))] == []


class Tags(HTMLParser):
    """What a browser would see of a text."""

    def __init__(self) -> None:
        super().__init__()
        self.tags: set[str] = set()
        self.attributes: set[str] = set()
        self.links: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.add(tag)
        self.attributes |= {name for name, _ in attrs}
        self.links += [value or "" for name, value in attrs if name == "href"]


def test_quotes_are_nested_twenty_deep_at_most() -> None:
    """The limit bounds the parser's recursion."""
    rendered = engine.render_markdown("> " * 2000 + "dedans")
    assert (rendered.count("<blockquote>"), rendered.count("</blockquote>")) == (20, 20)
    assert engine.to_plain_text("> " * 19 + "dedans\n\naprès") == "dedans après"


def test_thousands_of_unclosed_marks_stay_text() -> None:
    text = "[" * 2000 + "*" * 2000 + "fin"
    assert engine.render_markdown(text).strip() == f"<p>{text}</p>"


def test_plain_text_drops_markup_and_keeps_words() -> None:
    assert (
        engine.to_plain_text("# Soupe\n\nÀ **midi** & demi, <ici>.\n\n- un\n- deux")
        == "Soupe À midi & demi, <ici>. un deux"
    )


def test_a_short_text_is_its_own_summary() -> None:
    assert engine.summarize("Une **soupe**.") == "Une soupe."


def test_a_summary_is_cut_between_words() -> None:
    assert engine.summarize("Une soupe chaude, servie debout", max_length=20) == "Une soupe chaude…"
    assert len(engine.summarize("mot " * 100)) <= 160


def test_no_level_of_heading_is_skipped() -> None:
    assert engine.render_markdown("## Prévenir\n\n### Qui") == "<h3>Prévenir</h3>\n<h4>Qui</h4>\n"


def test_a_footnote_is_called_in_the_text_and_leads_back_to_it() -> None:
    assert engine.render_markdown("Vu[^a].\n\n[^a]: Le **12** mai.", key="texte") == (
        '<p>Vu<sup><a href="#fn-texte-1" id="fnref-texte-1" rel="nofollow noopener">[1]</a></sup>.</p>\n'
        '<hr>\n<section class="footnotes">\n<ol>\n<li id="fn-texte-1"><p>Le <strong>12</strong> mai.'
        ' <a href="#fnref-texte-1" rel="nofollow noopener">↩︎</a></p>\n</li>\n</ol>\n</section>\n'
    )


def test_a_footnote_reaches_paper_with_its_number() -> None:
    call, note = engine.parse_tree("Vu[^a]\n\n[^a]: Hier.")
    assert call["children"] == [{"kind": "text", "text": "Vu"}, {"kind": "text", "text": "[1]"}]
    assert note["children"][0]["children"][0]["children"] == [{"kind": "text", "text": "Hier."}]


def test_plain_text_omits_footnote_markers() -> None:
    assert engine.to_plain_text("Vu[^a].\n\n[^a]: Hier.") == "Vu. Hier."


def test_a_text_shows_the_images_of_its_page_and_no_other() -> None:
    known = {"image:1": engine.Image("/i/1.webp", 40, 30)}
    entered = "![Une porte](image:1) ![un pixel](https://ailleurs.example/p.png)"
    assert engine.render_markdown(entered, known) == (
        '<p><img src="/i/1.webp" alt="Une porte" width="40" height="30" loading="lazy"> un pixel</p>\n'
    )
    assert engine.render_markdown(entered) == "<p>Une porte un pixel</p>\n"
