"""Create a private plan from an uploaded document."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from django.db import transaction
from django.utils.text import Truncator, capfirst
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.entries import importer
from boucle.before.plans.entries.actions import editing as entries_editing
from boucle.before.plans.enums import Content
from boucle.before.plans.importing.engine import markdown, outline, personal_data, tables
from boucle.before.plans.importing.engine.outline import MAX_TITLE_LENGTH, Chapter
from boucle.before.plans.importing.preview import Preview
from boucle.before.plans.models import Attachment, Card, Plan, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.commons.opendata.enums import Outcome
from boucle.foundation.accounts.models import User
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.files.engine.documents import blocks
from boucle.foundation.files.engine.documents.blocks import Table
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory

MAX_TEXT_LENGTH = 7500  # below the limit of 8,000, to leave room for edits


@dataclass
class ImportResult:
    plan: Plan
    entries: int = 0
    incomplete: list[str] = field(default_factory=list)  # sections whose table could not be fully imported as entries


@transaction.atomic
def import_plan(
    *,
    territory: Territory,
    user: User,
    name: str,
    original: Attachment,
    preview: Preview,
    contents: Sequence[str],
    prepares_public_text: bool = False,
) -> ImportResult:
    """Create a plan of draft sections from a document, and attach the original file.

    `contents` has one value per table: an entry type, or "" to keep the table as text. Only staff can read the imported
    text. With `prepares_public_text`, text in which no personal data is found becomes a draft public text instead.
    """
    plan = actions.create_plan(territory=territory, user=user, name=name)
    if not Attachment.objects.filter(pk=original.pk, plan=None).update(plan=plan):
        raise NotAllowedError(_("This document has already been imported."))
    builder = _PlanBuilder(ImportResult(plan), user, preview.names, iter(contents), prepares_public_text)
    above: list[Section] = []
    card_fields = preview.list_card_fields(territory.country)
    for chapter in preview.chapters:
        above = above[: chapter.depth - 1]
        parent = above[-1] if above else None
        if chapter in card_fields and (draft := preview.cards[chapter]):
            above.append(builder.add_card(replace(chapter, blocks=draft.rest), card_fields[chapter], parent))
        else:
            above.append(builder.add_chapter(chapter, parent))
    return builder.result


@dataclass
class _PlanBuilder:
    result: ImportResult
    user: User
    names: set[str]
    contents: Iterator[str]
    prepares_public_text: bool

    def add_chapter(self, chapter: Chapter, parent: Section | None, *, holds_card: bool = False) -> Section:
        is_personal = personal_data.is_personal_title(chapter.title, self.names)
        title = _("Title to review") if is_personal else Truncator(chapter.title).chars(MAX_TITLE_LENGTH)
        pieces = [f"**{escape_markdown(chapter.title)}**"] if title != chapter.title else []
        lists: list[tuple[Table, str]] = []
        for block in chapter.blocks:
            if isinstance(block, Table) and (content := next(self.contents)):
                lists.append((block, content))
            else:
                pieces.append(
                    markdown.format_block(block).replace(blocks.IMAGE, f"*({_('image: see the original document')})*")
                )
        if len(lists) == 1 and not pieces and not holds_card:
            return self.add_list(title, *lists[0], parent)
        has_table = any(piece.startswith("| ") for piece in pieces)  # a cell may hold a bare surname
        is_public = self.prepares_public_text and not has_table
        is_public = is_public and not any(personal_data.has_personal_data(piece, self.names) for piece in pieces)
        first, *others = outline.split_text(pieces, MAX_TEXT_LENGTH)
        section = self.add_text(
            title, first, parent, is_public=is_public, **({"content": Content.CARDS} if holds_card else {})
        )
        self.add_continuations(section, others, is_public=is_public)
        for table, content in lists:
            label = capfirst(str(Content(content).label))
            self.add_list(title if len(lists) > 1 else label, table, content, section)
        return section

    def add_card(self, chapter: Chapter, fields: dict[str, Any], parent: Section | None) -> Section:
        """Add a section with the chapter's text and a private action card."""
        section = self.add_chapter(chapter, parent, holds_card=True)
        fields = fields | {"title": str(section), "is_open": False}
        entries_editing.add_entry(section=section, user=self.user, model=Card, fields=fields)
        self.result.entries += 1
        return section

    def add_text(self, title: str, text: str, parent: Section | None, *, is_public: bool, **fields: Any) -> Section:
        section = sections_actions.add_section(
            plan=self.result.plan, user=self.user, title=title, text=text if is_public else "", parent=parent, **fields
        )
        if text and not is_public:
            sections_actions.save_staff_text(section=section, user=self.user, text=text)
        return section

    def add_continuations(self, section: Section, texts: Sequence[str], *, is_public: bool) -> None:
        for number, text in enumerate(texts, start=2):
            values = {"title": Truncator(str(section)).chars(MAX_TITLE_LENGTH - 20), "number": number}
            self.add_text(_("%(title)s (part %(number)s)") % values, text, section, is_public=is_public)

    def add_list(self, title: str, table: Table, content: str, parent: Section | None) -> Section:
        """Add a section that holds a table's rows as entries. If anything is lost, keep the table as staff text too."""
        section = sections_actions.add_section(
            plan=self.result.plan, user=self.user, title=title, parent=parent, content=content
        )
        if not self.import_rows(section, table):
            first, *others = outline.split_text([markdown.format_block(table)], MAX_TEXT_LENGTH)
            sections_actions.save_staff_text(section=section, user=self.user, text=first)
            self.add_continuations(section, others, is_public=False)
            self.result.incomplete.append(title)
        return section

    def import_rows(self, section: Section, table: Table) -> bool:
        """Import a table's rows as private entries, and return whether every cell was imported unchanged."""
        try:
            rows, header, _notes = importer.parse_file(tables.to_csv(table), section.content)
            columns = tables.map_columns(header, section.content)
            report = importer.import_entries(
                section=section, user=self.user, file=tables.to_csv(table), columns=columns, is_dry_run=False
            )
        except NotAllowedError:
            return False
        self.result.entries += report.count(Outcome.IMPORTED)
        has_unmapped_cell = any(not columns.get(column) for row in rows for column in row.cells)
        has_remark = report.notes or any(row.has_altered_cell for row in report.rows)
        return report.count(Outcome.IMPORTED) == len(table.rows) - 1 and not has_unmapped_cell and not has_remark
