"""Registry of bibliography formats, with format detection."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from boucle.after.library.engine import bibtex, csl, ris
from boucle.after.library.engine.items import Item, ParseResult


@dataclass(frozen=True)
class BibliographyFormat:
    name: str
    label: str
    content_type: str
    extension: str
    parse: Callable[[str], ParseResult]
    serialize: Callable[[list[Item]], str]


FORMATS = {
    file_format.name: file_format
    for file_format in (
        BibliographyFormat(
            "bibtex", "BibTeX", "application/x-bibtex; charset=utf-8", "bib", bibtex.parse, bibtex.serialize
        ),
        BibliographyFormat(
            "ris", "RIS", "application/x-research-info-systems; charset=utf-8", "ris", ris.parse, ris.serialize
        ),
        BibliographyFormat(
            "csl", "CSL-JSON", "application/vnd.citationstyles.csl+json", "json", csl.parse, csl.serialize
        ),
    )
}


# RIS pasted from a web page or word processor has irregular spaces and dashes.
RIS_TAG_PATTERN = re.compile(r"^([A-Z][A-Z0-9]) {1,2}[-–—](?: |$)", re.MULTILINE)


def detect_format(text: str) -> BibliographyFormat:
    start = text.lstrip("\ufeff \n\r\t")
    if start.startswith(("[", "{")):
        return FORMATS["csl"]
    if ris.START_PATTERN.search(text):
        return FORMATS["ris"]
    return FORMATS["bibtex"]


def parse_references(text: str) -> tuple[BibliographyFormat, ParseResult]:
    text = RIS_TAG_PATTERN.sub(r"\1  - ", text.lstrip("\ufeff").replace("\u00a0", " "))
    file_format = detect_format(text)
    result = file_format.parse(text)
    if not result.entries and not result.rejected:
        result.reject(1, text, "empty")
    return file_format, result
