"""Read an uploaded document into chapters, and describe what importing it will do."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans.importing.engine import outline, readers, tables
from boucle.before.plans.importing.engine.cards import CardDraft, find_cards
from boucle.before.plans.importing.engine.outline import Chapter
from boucle.before.plans.interview import model_text
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.files.engine.documents import blocks
from boucle.foundation.files.engine.documents.blocks import Paragraph, Run, Table
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_CHAPTERS = 1000
MAX_TABLES = 900  # each is a field of the preview, and Django accepts 1,000 fields
PLAN_TITLE = re.compile(r"(?i)(plan|pcs|pics|pgui|ppui|dicrim)\b.{5,110}")


@dataclass(frozen=True)
class Preview:
    chapters: list[Chapter]
    notes: list[str]

    @cached_property
    def tables(self) -> list[tuple[Chapter, Table]]:
        return [(chapter, block) for chapter in self.chapters for block in chapter.blocks if isinstance(block, Table)]

    @cached_property
    def cards(self) -> dict[Chapter, CardDraft | None]:
        return find_cards(self.chapters)

    def list_card_fields(self, country: str) -> dict[Chapter, dict[str, Any]]:
        """Return the fields of the action cards to create, with the role names of the country's model plan."""
        roles = model_text.load(country)["roles"] if country in model_text.COUNTRIES else {}
        return {
            chapter: {"role": role["name"], "discipline": role.get("discipline", ""), "steps": draft.steps}
            for chapter, draft in self.cards.items()
            if draft and (role := roles.get(draft.role))
        }

    @property
    def title(self) -> str:
        """Return the line of the cover page that names the plan, or ""."""
        first = self.chapters[0]
        lines = [first.title, *(block.text for block in first.blocks[:5] if isinstance(block, Paragraph))]
        return next((line for line in lines if PLAN_TITLE.fullmatch(line) and not line.endswith(".")), "")

    @cached_property
    def names(self) -> set[str]:
        return {word for _chapter, table in self.tables for word in tables.list_name_words(table)}


def build_preview(data: bytes) -> Preview:
    """Parse a document into a Preview. Raise NotAllowedError if it cannot be imported."""
    try:
        document = readers.read_document(data)
    except TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    chapters = outline.split_chapters(document.blocks)
    notes = list(_list_notes(document, has_headings=any(chapter.title for chapter in chapters)))
    chapters[0].title = chapters[0].title or _("Start of the document")
    if margins := [Paragraph([Run(text)]) for text in dict.fromkeys(document.margins) if any(map(str.isalpha, text))]:
        chapters.append(Chapter(_("Page headers, footers and comments"), blocks=[*margins]))
    preview = Preview(chapters, notes)
    if len(chapters) > MAX_CHAPTERS or len(preview.tables) > MAX_TABLES:
        raise NotAllowedError(_(readers.TOO_LONG))
    return preview


def _list_notes(document: blocks.Document, *, has_headings: bool) -> Iterator[str]:
    if not has_headings:
        yield _("No heading was found. To get several sections, put the headings in bold or use heading styles.")
    if count := sum(text.count(blocks.IMAGE) for text in blocks.list_texts(document.blocks)):
        yield ngettext(
            "%(count)s image stays in the attached original only. Its place is marked in the text.",
            "%(count)s images stay in the attached original only. Their places are marked in the text.",
            count,
        ) % {"count": count}
    if document.unread_pages:
        pages = ", ".join(map(str, document.unread_pages))
        yield _("Pages without readable text, which stay in the attached original only: %(pages)s.") % {"pages": pages}
