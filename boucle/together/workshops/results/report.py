"""Lay out a workshop's result as a list of blocks, which the web page, the PDF and the ODT all render."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime

from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.together.consultations.models import Quote
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Photo
from boucle.together.workshops.results.result import Entry, ProjectSheet, Result, StepResult, TableResult
from boucle.together.workshops.steps import programme

MAX_COLUMNS = 4  # models side by side


@dataclass(frozen=True)
class Block:
    """One block of a report. `kind` is heading, paragraph, markdown, quote, list, table, columns, plane or photo.

    A plane is a chart on two axes. For a list, each entry of `items` is `[text, sub-item, sub-item…]`. For a table,
    each cell of `rows` is a list of lines.
    """

    kind: str
    text: str = ""
    level: int = 0
    items: list[list[str]] = field(default_factory=list)
    head: list[str] = field(default_factory=list)
    rows: list[list[list[str]]] = field(default_factory=list)
    wide: list[int] = field(default_factory=list)  # indexes of the columns that hold text rather than figures
    result: StepResult | None = None
    photo: Photo | None = None


def build_report(result: Result) -> list[Block]:
    """Lay out the projects and plan changes, the programme, then each step."""
    blocks = [Block("paragraph", _format_attendance(result))]
    if result.projects:
        blocks.append(Block("heading", _("Project sheets"), 2))
        blocks += [block for sheet in result.projects for block in _build_project(sheet)]
    blocks += [*_build_plan_changes(result), *build_programme(result)]
    ranked = {tally.card.pk for vote in result.votes for tally in vote.count.tallies}
    grouped = {
        card.pk
        for one in result.steps
        if one.step.way == StepType.GROUP
        for entry in one.entries
        for card in entry.members
    }
    merged = {grid.step.pk for one in result.steps for grid in one.grids}
    for one in result.steps:
        if one.grids and one.entries:
            blocks += [Block("heading", _("Comparison of the models"), 2), *_build_cards(one, set())]
        if one.step.table is None:
            blocks += _build_section(one, 2, ranked, grouped)
        if one.step.way == StepType.BREAKOUT:
            for table in one.tables:
                blocks += _build_table_heading(table)
                table_steps = [
                    other
                    for other in result.steps
                    if other.step.table_id == table.table.pk and other.step.pk not in merged
                ]
                blocks += [block for other in table_steps for block in _build_section(other, 3, ranked, grouped)]
    return blocks


def build_step(result: StepResult, level: int, skipped: set[int]) -> list[Block]:
    """Lay out one step, with headings at `level`. Cards whose ids are in `skipped` are left out of plain lists."""
    step_type = result.step.way
    if result.step.is_vote:
        return list(_build_vote(result)) if result.count.tallies else []
    if step_type == StepType.MODELS:
        return list(_build_model_sheets(result, level))
    if step_type == StepType.PROJECT:
        return [block for sheet in result.projects for block in _build_project(sheet)]
    if step_type in (StepType.BREAKOUT, StepType.SUMMARY):
        return [
            *(block for table in result.tables for block in _build_table_heading(table)),
            *(_build_cards(result, set()) if result.grids else ()),
        ]
    if step_type == StepType.ROLES:
        return [Block("list", items=[[role, *players] for role, players in result.roles if players])]
    events = [Block("quote", event) for event in result.step.revealed_events]
    return events + list(_build_cards(result, skipped))


def build_programme(result: Result) -> list[Block]:
    rows = [
        [[_format_start(slot.starts_at, slot.is_new_day)], [slot.step.title], [f"{slot.step.minutes} min"]]
        for slot in programme.list_slots(result.board)
    ]
    head = [_("Start time"), _("Step of the programme"), _("Planned duration")]
    first = 0 if any(row[0][0] for row in rows) else 1
    table = Block("table", head=head[first:], rows=[row[first:] for row in rows], wide=[1 - first])
    return [Block("heading", _("Programme"), 2), table]


def _format_start(starts_at: datetime | None, with_day: bool) -> str:
    return formats.date_format(timezone.localtime(starts_at), "j F, H:i" if with_day else "H:i") if starts_at else ""


def _format_attendance(result: Result) -> str:
    people = sum(not person.is_on_paper for person in result.board.people)
    return ngettext(
        "%(number)d participant joined with a device.", "%(number)d participants joined with a device.", people
    ) % {"number": people}


def _build_section(result: StepResult, level: int, ranked: set[int], grouped: set[int]) -> list[Block]:
    step = result.step
    is_elsewhere = step.way in (StepType.PROJECT, StepType.BREAKOUT, StepType.SUMMARY)
    is_unused = (
        step.began_at is None and not result.board.list_created(step) and not (step.is_vote and result.count.paper)
    )
    blocks = [] if is_elsewhere or is_unused else build_step(result, level + 1, ranked | grouped)
    blocks += [Block("photo", photo.description, photo=photo) for photo in result.photos]
    return [Block("heading", step.title, level), *blocks] if blocks else []


def _build_project(sheet: ProjectSheet) -> Iterator[Block]:
    table = sheet.card.step.table
    facts = [
        (_("Working table"), table.name if table else ""),
        (_("Project owner"), sheet.carrier or _("To be decided")),
        (_("Deadline"), formatting.format_date(sheet.due_on) if sheet.due_on else _("To be decided")),
        (_("Progress"), sheet.status),
    ]
    rows = [[[str(label)], text.split("\n")] for label, text in [*facts, *sheet.lines] if text]
    # Leave out the table's question, which already appears as the heading of the table's section.
    lineage = [line for line in sheet.lineage if table is None or [card.pk for card in line] != [table.topic_id]]
    if lineage:
        origins = [f"{line[0].step.title} → {' / '.join(card.text for card in line)}" for line in lineage]
        rows.append([[_("Origin of the project")], origins])
    yield Block("heading", sheet.card.text, 3)
    yield Block("table", rows=rows, wide=[1])


def _build_plan_changes(result: Result) -> Iterator[Block]:
    rows = [
        [
            [change.card.text],
            [change.section_title],
            list(filter(None, [change.status, change.answer])),
        ]
        for change in result.plan_changes
    ]
    if rows:
        yield Block("heading", _("Changes proposed to the plan"), 2)
        yield Block("table", head=[_("Card"), _("Plan section"), _("Follow-up given")], rows=rows, wide=[0, 1, 2])


def _build_table_heading(result: TableResult) -> Iterator[Block]:
    table = result.table
    topic = table.topic.text if table.topic and not table.topic.is_aside else ""
    seated = len(result.board.seats[table.pk])
    facts = [
        ngettext("%(number)d participant", "%(number)d participants", seated) % {"number": seated},
        _("Led by %(name)s") % {"name": table.host} if table.host else "",
        _("Rapporteur: %(name)s") % {"name": table.rapporteur} if table.rapporteur else "",
    ]
    yield Block("heading", " – ".join(filter(None, [table.name, topic])), 2)
    yield Block("paragraph", " · ".join(filter(None, facts)))
    if table.summary:
        yield Block("markdown", table.summary)


def _build_model_sheets(result: StepResult, level: int) -> Iterator[Block]:
    for sheet in result.sheets:
        yield Block("heading", sheet.card.text, level)
        for criterion, text in sheet.texts:
            yield Block("markdown", f"**{criterion}**\n{text}" if criterion else text)
        yield from (Block("quote", _format_quote(quote)) for quote in sheet.quotes)
        yield from (Block("photo", photo.description, photo=photo) for photo in sheet.photos)


def _build_cards(result: StepResult, skipped: set[int]) -> Iterator[Block]:
    cells = result.rows[0].cells
    if not result.entries:
        return
    if len(result.rows) > 1:
        for start in range(0, len(cells), MAX_COLUMNS):
            part = slice(start, start + MAX_COLUMNS)
            rows = [[[row.name], *(_list_lines(cell.entries) for cell in row.cells[part])] for row in result.rows]
            head = [_("Criterion"), *(cell.name for cell in cells[part])]
            yield Block("table", head=head, rows=rows, wide=list(range(1, len(head))))
    elif len(cells) > 1:
        yield Block(
            "table", rows=[[[cell.name], _list_lines(cell.entries)] for cell in cells if cell.entries], wide=[1]
        )
    elif items := [item for entry in result.entries if (item := _build_item(result, entry, skipped))]:
        yield Block("list", items=items)


def _build_item(result: StepResult, entry: Entry, skipped: set[int]) -> list[str]:
    card = entry.card
    if result.step.way == StepType.GROUP and not entry.members and skipped:
        return []  # the card is already listed under its own step or under a vote
    details = [*map(_format_card, entry.members), *map(_format_quote, entry.quotes)]
    if result.step.way == StepType.REWRITE and result.step.table is None:
        details += [f"← {origin.text}" for line in result.board.list_lineage(card)[-2:-1] for origin in line]
    return [_format_card(card), *details] if details or card.pk not in skipped else []


def _list_lines(entries: list[Entry]) -> list[str]:
    return [line for entry in entries for line in [_format_card(entry.card), *map(_format_quote, entry.quotes)]]


def _format_card(card: Card) -> str:
    text = f"{card.text} ({card.byline})" if card.byline else card.text
    return _("Key point: %(text)s") % {"text": text} if card.is_highlighted else text


def _format_quote(quote: Quote) -> str:
    return _("“%(text)s” (%(source)s)") % {"text": quote.text, "source": quote.answer.item.consultation}


def _build_vote(result: StepResult) -> Iterator[Block]:
    count, step = result.count, result.step
    voters = ngettext("%(number)d online voter", "%(number)d online voters", count.voters)
    if step.way in (StepType.CONSENT, StepType.PLANE):  # for these steps, paper ballots are entered one by one
        voters = ngettext("%(number)d voter, online or on paper", "%(number)d voters, online or on paper", count.voters)
    facts = [voters % {"number": count.voters}]
    if step.way == StepType.DOTS:
        facts.append(ngettext("%(number)d dot each", "%(number)d dots each", step.dots) % {"number": step.dots})
    if count.paper:
        facts.append(_("votes on paper or by show of hands: %(number)d") % {"number": count.paper})
    if step.closed_at is None:
        facts.append(_("provisional result"))
    yield Block("paragraph", " · ".join(facts))
    if step.way == StepType.DOTS:
        rows = [
            [[str(one.rank or "–")], [_format_card(one.card)], [str(one.dots)], [one.outcome]] for one in count.ranked
        ]
        yield Block("table", head=[_("Rank"), _("Card"), _("Dots"), _("Result")], rows=rows, wide=[1])
    elif step.way == StepType.CONSENT:
        yield _build_consent_table(result)
    else:
        yield from (Block("plane", result=result), _build_plane_table(result))


def _build_consent_table(result: StepResult) -> Block:
    rows = [
        [
            [
                _format_card(one.card),
                *(_("Objection: %(reason)s") % {"reason": mark.reason} for mark in one.objections),
            ],
            *([str(number)] for number in (one.yes, one.no_objection, len(one.objections))),
            [one.outcome or "–"],
        ]
        for one in result.count.tallies
    ]
    return Block(
        "table", head=[_("Card"), _("Yes"), _("No objection"), _("Objection"), _("Result")], rows=rows, wide=[0]
    )


def _build_plane_table(result: StepResult) -> Block:
    axes = result.step.settings
    rows = [
        [
            [f"{number}. {one.card.text}"],
            *([[formatting.format_number(value)] for value in one.median] if one.median else [["–"], ["–"]]),
            [str(len(one.places))],
        ]
        for number, one in enumerate(result.count.tallies, 1)
    ]
    head = [
        _("Median position, from 0 to 100"),
        f"{axes['left']} → {axes['right']}",
        f"{axes['bottom']} → {axes['top']}",
        _("People"),
    ]
    return Block("table", head=head, rows=rows, wide=[0, 1, 2])
