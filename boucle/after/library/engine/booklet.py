"""Data classes and Markdown helpers for a booklet: chapters and images to export."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from boucle.foundation.documents.engine import escape_markdown

IMAGE_PATTERN = re.compile(r"!\[([^\]]*)\]\(image:(\d+)\)")
FOOTNOTE_PATTERN = re.compile(r"\[\^([^\]\s]+)\]")
CHARACTERS_PER_PAGE = 2500


@dataclass(frozen=True)
class Chapter:
    title: str
    text: str  # Markdown; headings start at level 3
    is_handout: bool = False  # printed on pages of its own, however short

    @property
    def is_long(self) -> bool:
        """Whether the chapter is longer than about a page, in which case it starts on a new page."""
        return len(self.text) > CHARACTERS_PER_PAGE


@dataclass(frozen=True)
class Figure:
    """An image that chapters refer to by name, such as `image:7Q4K2ZB-1`.

    The image's bytes are not held here, because only some output formats embed them.
    """

    image_id: int  # key of the stored bytes
    name: str
    description: str
    address: str  # its URL on the site
    width: int  # pixels
    height: int

    @property
    def file(self) -> str:
        return f"{self.name.removeprefix('image:').lower()}.jpg"


@dataclass(frozen=True)
class Booklet:
    title: str
    subtitle: str
    address: str  # URL of the live page
    licence: str
    language: str
    chapters: Sequence[Chapter]
    figures: Sequence[Figure] = ()


def rewrite_image_refs(text: str, figures: Sequence[Figure]) -> str:
    """Rename one article's image references, so that they are unique in the booklet.

    `image:1` becomes `figures[0].name`, and so on. A reference to an unknown image is replaced by its alt text.
    """

    def replace(match: re.Match[str]) -> str:
        number = int(match[2]) - 1
        if not 0 <= number < len(figures):
            return match[1]
        figure = figures[number]
        return f"![{match[1] or escape_markdown(figure.description)}]({figure.name})"

    return IMAGE_PATTERN.sub(replace, text)


def namespace_footnotes(text: str, prefix: str) -> str:
    """Prefix footnote labels so that articles do not collide: `[^1]` becomes `[^7Q4K2ZB-1]`."""
    return FOOTNOTE_PATTERN.sub(lambda match: f"[^{prefix}-{match[1]}]", text)


def list_unreferenced_images(texts: Sequence[str], figures: Sequence[Figure]) -> list[str]:
    """Return a Markdown image tag for each image in `figures` that is not used in `texts`."""
    referenced = {int(match[2]) - 1 for text in texts for match in IMAGE_PATTERN.finditer(text)}
    return [
        f"![{escape_markdown(figure.description)}]({figure.name})"
        for number, figure in enumerate(figures)
        if number not in referenced
    ]


def as_list_item(text: str) -> str:
    first, *rest = text.strip().split("\n")
    return "\n".join([f"- {first}", *(f"  {line}" if line else "" for line in rest)])


def format_heading(text: str, level: int = 3) -> str:
    return f"{'#' * level} {escape_markdown(text)}"


def join_blocks(blocks: Sequence[str]) -> str:
    return "\n\n".join(block for block in blocks if block.strip())
