"""Format citations in the ISO 690 author-date style, and build the page metadata that Zotero reads.

The metadata are COinS (https://ocoins.info, NISO Z39.88-2004) and Highwire Press `citation_*` tags.
"""

import io
import re
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import nh3
from citeproc import Citation, CitationItem, CitationStylesBibliography, CitationStylesStyle, formatter
from citeproc.source.json import CiteProcJSON

from boucle.after.library.engine import items
from boucle.after.library.engine.items import Item

STYLE = Path(__file__).parents[1] / "data" / "iso690-author-date-fr-no-abstract.csl"
FRENCH_TERMS = re.compile(rb"(?s)<locale>.*?</locale>")  # the style sets them whatever the locale
ALLOWED_TAGS = {"i", "b", "sup", "sub"}
URL_PATTERN = re.compile(r"https?://[^\s<]+[^\s<.,;)]")
# The citation style leaves stray punctuation where a field is empty. These patterns remove it.
PUNCTUATION_FIXES = (
    (re.compile(r"\. \.(?= )"), "."),
    (re.compile(r"\s+([.,])(?= |$)"), r"\1"),
    (re.compile(r"\s{2,}"), " "),
    (re.compile(r"(?:,| et| and) et al\.", re.IGNORECASE), " et al."),  # `names.ET_AL` is rendered as one more author
)
GENRES = {
    "article-journal": ("journal", "article"),
    "article-magazine": ("journal", "article"),
    "article-newspaper": ("journal", "article"),
    "book": ("book", "book"),
    "chapter": ("book", "bookitem"),
    "report": ("book", "report"),
    "paper-conference": ("book", "proceeding"),
}


@cache
def _load_style(language: str) -> Any:
    if language == "en":
        source = io.BytesIO(FRENCH_TERMS.sub(b"", STYLE.read_bytes()).replace(b"&#160;:", b":"))
        return CitationStylesStyle(source, locale="en-GB", validate=False)
    return CitationStylesStyle(str(STYLE), locale="fr-FR", validate=False)


def format_citations(csl_items: list[Item], language: str = "fr") -> list[str]:
    """Return each item's citation as sanitised HTML, in order, with URLs as links. `language` is "fr" or "en"."""
    keyed = [{**item, "id": f"i{number}", "language": "fr"} for number, item in enumerate(csl_items)]
    source = CiteProcJSON(keyed)
    bibliography = CitationStylesBibliography(_load_style(language), source, formatter.html)
    for item in keyed:
        bibliography.register(Citation([CitationItem(item["id"])]))
    rendered = dict(zip(bibliography.keys, (str(line) for line in bibliography.bibliography()), strict=True))
    return [_sanitize_citation(rendered[item["id"]]) for item in keyed]


def _sanitize_citation(rendered: str) -> str:
    for pattern, replacement in PUNCTUATION_FIXES:
        rendered = pattern.sub(replacement, rendered)
    clean = nh3.clean(rendered.strip(), tags=ALLOWED_TAGS)
    return URL_PATTERN.sub(lambda match: f'<a href="{match[0]}" rel="nofollow noopener">{match[0]}</a>', clean)


def build_coins(item: Item, referrer: str = "") -> str:
    """Return the item's COinS query string, which goes in the `title` of an empty element of class Z3988."""
    family, genre = GENRES.get(item["type"], ("dc", item["type"]))
    title = {"article": "rft.atitle", "bookitem": "rft.atitle", "proceeding": "rft.atitle"}.get(
        genre, "rft.btitle" if family == "book" else "rft.title"
    )
    pairs = [
        ("ctx_ver", "Z39.88-2004"),
        ("rft_val_fmt", f"info:ofi/fmt:kev:mtx:{family}"),
        ("rfr_id", f"info:sid/{referrer}" if referrer else ""),
        ("rft.genre" if family != "dc" else "rft.type", genre),
        (title, item.get("title", "")),
        ("rft.jtitle" if family == "journal" else "rft.source", item.get("container-title", "")),
        ("rft.date", items.format_iso_date(items.get_date_parts(item, "issued"))),
        ("rft.volume", item.get("volume", "")),
        ("rft.issue", item.get("issue", "")),
        ("rft.pages", item.get("page", "")),
        ("rft.publisher" if family != "journal" else "rft.pub", item.get("publisher", "")),
        ("rft.place", item.get("publisher-place", "")),
        ("rft.isbn", item.get("ISBN", "")),
        ("rft.issn", item.get("ISSN", "")),
        ("rft_id", f"info:doi/{item['DOI']}" if item.get("DOI") else item.get("URL", "")),
        ("rft.language", item.get("language", "")),
    ]
    people = [("rft.au" if family != "dc" else "rft.creator", name) for name in items.format_names(item)]
    return urlencode([pair for pair in [*pairs, *people] if pair[1]])


def build_meta_tags(item: Item) -> list[tuple[str, str]]:
    first, _dash, last = str(item.get("page", "")).partition("-")
    container = "citation_journal_title" if item["type"].startswith("article") else "citation_inbook_title"
    publisher = {"report": "citation_technical_report_institution", "thesis": "citation_dissertation_institution"}
    pairs = [
        ("citation_title", item.get("title", "")),
        *(("citation_author", name) for name in items.format_names(item)),
        ("citation_publication_date", items.format_iso_date(items.get_date_parts(item, "issued"), "/")),
        (container, item.get("container-title", "")),
        (publisher.get(item["type"], "citation_publisher"), item.get("publisher", "")),
        ("citation_volume", item.get("volume", "")),
        ("citation_issue", item.get("issue", "")),
        ("citation_firstpage", first),
        ("citation_lastpage", last),
        ("citation_doi", item.get("DOI", "")),
        ("citation_isbn", item.get("ISBN", "")),
        ("citation_issn", item.get("ISSN", "")),
        ("citation_public_url", item.get("URL", "")),
        ("citation_language", item.get("language", "")),
    ]
    return [(name, str(value)) for name, value in pairs if value]
