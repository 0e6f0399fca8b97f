"""Convert a plan's sections, entries and legal coverage into the parts and blocks of a printable document."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.attachments import pictures
from boucle.before.plans.entries.queries import CallChainLink, EntryList, EntryRow
from boucle.before.plans.interview import model_text
from boucle.before.plans.law.charts import format_duty_status
from boucle.before.plans.law.checklists import localize
from boucle.before.plans.law.coverage import ChecklistCoverage
from boucle.before.plans.law.engine import Verdict
from boucle.before.plans.leaflet.queries import get_exposed_areas
from boucle.before.plans.models import Card, Measure, Message
from boucle.before.plans.printing.content import NumberedSection, PlanContent
from boucle.before.plans.sheets import parts as sheets_parts
from boucle.before.plans.templatetags.plans_active import after_start
from boucle.before.town.models import Entry, Risk, Role
from boucle.before.town.records.queries import format_value
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.text import fold
from boucle.foundation.documents import blocks
from boucle.foundation.documents.blocks import Block, Markdown, Part

ORDER_TITLE = re.compile(r"(?i)\b(arrêté|ordonnance|model \w+ order)\b")


def is_order(numbered: NumberedSection) -> bool:
    return bool(ORDER_TITLE.search(str(numbered.section)))


def list_whole_parts(whole_plan: PlanContent, numbered: NumberedSection) -> list[Part]:
    """Return a section, then the sheet of its risk if it has one. A risk that has a map starts a page."""
    part = build_section_part(numbered)
    if (sheet := whole_plan.section_sheets.get(numbered.section.pk)) is None:
        return [part]
    own = replace(sheets_parts.build_part(whole_plan.sheets, sheet, numbered.section), depth=numbered.depth + 1)
    return [replace(part, begins_page=bool(sheet.exposures)), own] if own.blocks else [part]


def build_section_part(numbered: NumberedSection) -> Part:
    contribution = numbered.section.contribution
    holder = numbered.section.holder
    return Part(
        title=contribution.title,
        number=numbered.number,
        depth=numbered.depth,
        marks=" · ".join(_list_tags(numbered)),
        facts=_("Owner: %(name)s") % {"name": holder} if holder else "",
        blocks=tuple(_list_blocks(numbered)),
        is_draft=numbered.is_draft,
        is_form=is_order(numbered),
        begins_page=is_order(numbered),
        ends_page=is_order(numbered),
    )


def _list_tags(numbered: NumberedSection) -> Iterator[str]:
    section = numbered.section
    if section.is_unreviewed_model:
        yield _("Model text, not reviewed.").rstrip(".")
    shown = (section.get_hazard_display(), section.phase_label, section.get_discipline_display())
    yield from (capfirst(each) for each in shown if each)


def _list_blocks(numbered: NumberedSection) -> Iterator[Block]:
    areas = get_exposed_areas(numbered.section)
    opening = [f"**{_('Exposed areas and past events')}**", areas] if areas else []
    if text := "\n\n".join(filter(None, [*opening, numbered.section.contribution.text])):
        yield blocks.Prose(Markdown(text))
    if evidence := numbered.section.evidence:
        yield blocks.Prose(Markdown(_("Based on: %(evidence)s") % {"evidence": evidence}))
    if numbered.measures:
        yield _build_measures_table(numbered.measures)
    if numbered.pooled:
        yield numbered.pooled
    if numbered.entry_list:
        yield from list_entry_blocks(numbered.entry_list)
    if numbered.staff_text:
        photos = pictures.load_photos(numbered.section.plan_id, numbered.staff_text)
        yield blocks.Prose(Markdown(numbered.staff_text, photos), is_staff=True)


def _build_measures_table(measures: Iterable[Measure]) -> blocks.Table:
    head = (_("Task"), _("Role"), _("When"))
    body = tuple((format_measure(measure), measure.role, format_timing(measure)) for measure in measures)
    return blocks.Table(_("To do when the plan is activated"), head, body, is_ticked=True)


def format_measure(measure: Measure) -> str:
    return f"{measure.title}\n{measure.detail}" if measure.detail else measure.title


def format_timing(measure: Measure) -> str:
    if measure.moment:
        return measure.moment
    return "" if measure.minutes is None else after_start(measure.minutes)


def list_entry_blocks(entry_list: EntryList) -> Iterator[Block]:
    if not entry_list.rows:
        return
    if entry_list.type.model is Card:
        yield from (build_card_block(row.entry) for row in entry_list.rows if isinstance(row.entry, Card))
    elif entry_list.type.model is Message:
        yield from list_message_blocks(entry_list.rows)
    elif entry_list.type.model is Role:
        yield _build_directory_block(entry_list)
    elif entry_list.groups:
        yield from (_build_entries_table(entry_list, group.rows, str(group.label)) for group in entry_list.groups)
    else:
        yield _build_entries_table(entry_list, entry_list.rows, str(entry_list.type.content.label))


def _build_entries_table(entry_list: EntryList, rows: Sequence[EntryRow], caption: str) -> blocks.Table:
    labels = [str(label) for label, _number in entry_list.headers]
    used_columns = [index for index in range(len(labels)) if any(_is_informative(row, index) for row in rows)]
    has_contact = any(row.contact for row in rows)
    head = (
        pgettext("entry", "Name"),
        *(labels[index] for index in used_columns),
        *((_("Contact person"),) if has_contact else ()),
    )
    body = tuple(
        (
            str(row.entry),
            *(row.cells[index].value for index in used_columns),
            *((_format_contact(row),) if has_contact else ()),
        )
        for row in rows
    )
    numbers = (False, *(entry_list.headers[index][1] for index in used_columns), *((False,) if has_contact else ()))
    return blocks.Table(capfirst(caption), head, body, numbers)


def _is_informative(row: EntryRow, column: int) -> bool:
    """A cell that repeats its row's name, or the commune whose record it is, tells the reader nothing."""
    entry = row.entry
    known = {"", fold(str(entry))}
    if isinstance(entry, Risk) and entry.territory_id == entry.town_id:
        known.add(fold(format_value(entry, "territory")))
    if isinstance(entry, Risk) and model_text.find_hazard(entry.label) == entry.hazard:
        known.add(fold(format_value(entry, "hazard")))
    return fold(row.cells[column].value) not in known


def _format_contact(row: EntryRow) -> str:
    contact = row.contact
    return "\n".join(filter(None, (contact.name, contact.phone, contact.email))) if contact else ""


def list_site_parts(rows: Sequence[EntryRow]) -> Iterator[Part]:
    """Yield the list of the sites to warn, with a box to tick for each call."""
    if rows:
        head = (pgettext("entry", "Name"), _("Address"), _("Contact person"))
        table = blocks.Table("", head, [_build_site_row(row) for row in rows], is_ticked=True, widths=(1, 1, 1))
        yield Part(_("Sites to warn"), blocks=(table,))


def _build_site_row(row: EntryRow) -> tuple[str, str, str]:
    kind = capfirst(format_value(row.entry, "variety"))
    address = format_value(row.entry, "address")
    return f"{row.entry}\n{kind}", address, _format_contact(row) or _("No phone number")


def build_card_block(card: Card) -> blocks.Card:
    role = " · ".join(filter(None, (card.role, card.get_discipline_display())))
    return blocks.Card(card.title, role, card.trigger, tuple(Markdown(str(step)) for step in card.steps))


def list_message_blocks(rows: Iterable[EntryRow]) -> Iterator[blocks.Message]:
    for row in rows:
        if isinstance(row.entry, Message):
            yield blocks.Message(row.entry.title, capfirst(" · ".join(_list_message_tags(row.entry))), row.entry.text)


def _list_message_tags(message: Message) -> Iterator[str]:
    tags = (format_value(message, "channel"), format_value(message, "hazard"))
    yield from (each for each in tags if each)
    if message.language[:2] != get_language_code():
        yield message.language
    if message.needs_review:
        yield _("To review: the instructions have changed")


def list_all_entry_blocks(sections: Iterable[NumberedSection]) -> Iterator[Block]:
    for numbered in sections:
        if numbered.pooled:
            yield numbered.pooled
        if numbered.entry_list:
            yield from list_entry_blocks(numbered.entry_list)


def _build_directory_block(entry_list: EntryList) -> blocks.Directory:
    return blocks.Directory(
        build_call_chain_block(entry_list.chain).chain, tuple(build_person(row) for row in entry_list.others)
    )


def build_call_chain_block(links: Iterable[CallChainLink]) -> blocks.Directory:
    return blocks.Directory(tuple(_build_link(link) for link in links), ())


def _build_link(link: CallChainLink) -> blocks.Person:
    return replace(
        build_person(link.row),
        rank=str(link.number),
        function=" · ".join(str(row.entry) for row in (link.row, *link.other_roles)),
        deputies=tuple(build_person(row) for row in link.deputies),
    )


def build_person(row: EntryRow) -> blocks.Person:
    entry: Entry = row.entry
    assert isinstance(entry, Role)
    contact = row.contact
    phones = filter(None, (entry.public_phone, contact.phone if contact else ""))
    return blocks.Person(
        rank=str(entry.rank or ""),
        function=entry.function,
        affiliation=" · ".join(filter(None, (entry.organisation, format_value(entry, "discipline")))),
        name=contact.name if contact else "",
        phones=tuple(phones) or (_("No phone number"),),
        mail=contact.email if contact else "",
    )


def list_coverage_parts(covered_lists: Iterable[ChecklistCoverage]) -> Iterator[Part]:
    shown = [covered_list for covered_list in covered_lists if covered_list.figure is not None]
    body = tuple(block for covered_list in shown for block in _list_coverage_blocks(covered_list))
    if body:
        yield Part(_("Legal requirements"), blocks=body, begins_page=True)


def _list_coverage_blocks(covered_list: ChecklistCoverage) -> Iterator[Block]:
    figure = covered_list.figure
    assert figure is not None
    yield blocks.Prose(Markdown(f"**{covered_list.name}.** {figure.headline}."))
    table = figure.table
    head = tuple(str(cell) for cell in table.head)
    rows = [tuple(str(cell) for cell in row) for row in table.rows]
    yield blocks.Table(table.caption, head, tuple(rows), (False, *(True for _cell in head[1:])))
    lines = (line for chapter in covered_list.chapters for line in chapter.lines)
    if missing := [(line.title,) for line in lines if line.verdict == Verdict.MISSING]:
        yield blocks.Table("", (_("Missing points"),), missing, has_row_headers=False)
    duties = tuple((localize(each.point.title), format_duty_status(each)) for each in covered_list.duties)
    yield blocks.Table(covered_list.duties_headline, (_("Legal duty"), _("Formalities")), duties, (False, False))
