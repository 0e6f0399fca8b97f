"""Read an uploaded document into chapters, and describe what importing it will do."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans.importing import exported
from boucle.before.plans.importing.engine import outline, readers, tables
from boucle.before.plans.importing.engine.cards import CardDraft, find_cards
from boucle.before.plans.importing.engine.outline import Chapter
from boucle.before.plans.interview import model_text
from boucle.foundation.core import images, isolation
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.files.engine.documents import blocks, office
from boucle.foundation.files.engine.documents.blocks import Paragraph, Run, Table
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_CHAPTERS = 1000
MAX_IMAGES = 40
IMAGE_EXTENSIONS = (".png", ".jpg", ".jpeg", ".gif", ".webp")
MAX_TABLES = 900  # each is a field of the preview, and Django accepts 1,000 fields
PLAN_TITLE = re.compile(r"(?i)(plan|pcs|pics|pgui|ppui|dicrim)\b.{5,110}")


@dataclass(frozen=True)
class Preview:
    chapters: list[Chapter]
    notes: list[str]
    title: str = ""  # the line of the cover page that names the plan, or ""
    left_out: Sequence[str] = ()
    introduction: str = ""

    @property
    def unstructured(self) -> list[Chapter]:
        """The chapters whose lists and cards must be guessed."""
        return [each for each in self.chapters if not isinstance(each, exported.ExportedChapter)]

    @cached_property
    def tables(self) -> list[tuple[Chapter, Table]]:
        return [
            (chapter, block) for chapter in self.unstructured for block in chapter.blocks if isinstance(block, Table)
        ]

    @cached_property
    def cards(self) -> dict[Chapter, CardDraft | None]:
        return find_cards(self.unstructured)

    def list_card_fields(self, country: str) -> dict[Chapter, dict[str, Any]]:
        """Return the fields of the action cards to create, with the role names of the country's model plan."""
        roles = model_text.load(country)["roles"] if country in model_text.COUNTRIES else {}
        return {
            chapter: {"role": role["name"], "discipline": role.get("discipline", ""), "steps": draft.steps}
            for chapter, draft in self.cards.items()
            if draft and (role := roles.get(draft.role))
        }

    @cached_property
    def images(self) -> list[str]:
        """The paths, in the uploaded archive, of the images that the sections will show."""
        content = (block for each in self.chapters for block in (*each.blocks, *getattr(each, "staff_blocks", ())))
        paths = (block.image for block in content if isinstance(block, Paragraph))
        return list(dict.fromkeys(path for path in paths if path.lower().endswith(IMAGE_EXTENSIONS)))[:MAX_IMAGES]

    @cached_property
    def names(self) -> set[str]:
        return {word for _chapter, table in self.tables for word in tables.list_name_words(table)}


def build_preview(data: bytes) -> Preview:
    """Parse a document into a Preview. Raise NotAllowedError if it cannot be imported."""
    try:
        document = readers.read_document(data)
    except TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if own := exported.read_plan(document.blocks):
        note = _("This plan comes from Boucle. Printed again from its sections, so not imported: %(titles)s.")
        notes = [note % {"titles": ", ".join(own.generated)}] if own.generated else []
        notes.append(
            _("The file does not hold the scenarios, map points, on-call periods or legal check: set them again.")
        )
        preview = Preview([*own.chapters], notes, own.name, document.left_out, own.introduction)
    else:
        preview = _read_outline(document)
    if margins := _list_margins(document, own.name if own else ""):
        preview.chapters.append(Chapter(_("Page headers, footers and comments"), blocks=margins))
    preview.notes.extend(_list_notes(document, preview))
    if len(preview.chapters) > MAX_CHAPTERS or len(preview.tables) > MAX_TABLES:
        raise NotAllowedError(_(readers.TOO_LONG))
    return preview


def _list_margins(document: blocks.Document, own_name: str) -> list[blocks.Block]:
    texts = (text for text in dict.fromkeys(document.margins) if not text.startswith(f"{own_name} · "))
    return [Paragraph([Run(text)]) for text in texts if any(map(str.isalpha, text))]


def _read_outline(document: blocks.Document) -> Preview:
    content = [tables.add_missing_header(each) if isinstance(each, Table) else each for each in document.blocks]
    chapters = outline.split_chapters(content)
    notes = []
    first = chapters[0]
    lines = [first.title, *(block.text for block in first.blocks[:5] if isinstance(block, Paragraph))]
    title = next((line for line in lines if PLAN_TITLE.fullmatch(line) and not line.endswith(".")), "")
    if not any(chapter.title for chapter in chapters):
        notes.append(
            _("No heading was found. To get several sections, put the headings in bold or use heading styles.")
        )
    elif title and not first.title and all(isinstance(each, Paragraph) for each in first.blocks):
        # As section 1, the cover would shift the number of every chapter.
        first.title, chapters = _("Original cover and contents, to remove if not needed"), [*chapters[1:], first]
    first.title = first.title or _("Start of the document")
    return Preview(chapters, notes, title, document.left_out)


def load_images(data: bytes, preview: Preview) -> dict[str, bytes]:
    """Return the document's usable images as WebP, by their path in it."""
    members = isolation.FILES.run(office.read_members, data, preview.images) if preview.images else {}
    encoded = {}
    for path, content in members.items():
        with suppress(images.ImageError):  # its place is marked in the text, and the original is attached
            encoded[path] = images.reencode(content).image
    return encoded


def _list_notes(document: blocks.Document, preview: Preview) -> Iterator[str]:
    content = (block for each in preview.chapters for block in each.blocks)
    others = (block for block in content if isinstance(block, Table) or block.image not in preview.images)
    if count := sum(text.count(blocks.IMAGE) for text in blocks.list_texts(others)):
        yield ngettext(
            "%(count)s image stays in the attached original only. Its place is marked in the text.",
            "%(count)s images stay in the attached original only. Their places are marked in the text.",
            count,
        ) % {"count": count}
    if document.unread_pages:
        pages = ", ".join(map(str, document.unread_pages))
        yield _("Pages without readable text, which stay in the attached original only: %(pages)s.") % {"pages": pages}
