"""Lay out a workshop's result as a list of blocks, for its web page and its document."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import (
    Block,
    Bullet,
    Bullets,
    Document,
    Markdown,
    Paragraph,
    Part,
    Prose,
    Table,
    group_parts,
)
from boucle.together.consultations.models import Quote
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card
from boucle.together.workshops.results import images
from boucle.together.workshops.results.result import Entry, ProjectSheet, Result, StepResult, TableResult
from boucle.together.workshops.steps import futures, programme, tallies

MAX_COLUMNS = 4  # models side by side

Item = Part | Block  # a part is the heading of the blocks that follow it


def build_document(result: Result, url: str) -> Document:
    workshop = result.board.workshop
    held_at = workshop.held_at or workshop.opened_at
    return Document(
        workshop.contribution.title,
        group_parts([Prose(Markdown(workshop.contribution.text)), *build_report(result)]),
        place=workshop.where,
        state=formatting.format_date(held_at) if held_at else "",
        header=workshop.contribution.title,
        address=url if workshop.has_public_report else "",
    )


def build_report(result: Result) -> list[Item]:
    """Lay out the projects and plan changes, the programme, then each step."""
    blocks: list[Item] = [Paragraph(_format_attendance(result))]
    if result.projects:
        blocks.append(Part(_("Project sheets")))
        sheets = sorted(result.projects, key=lambda sheet: sheet.is_refused)
        blocks += [block for sheet in sheets for block in _build_project(sheet)]
    blocks += [*_build_plan_changes(result), Part(_("Programme")), build_programme(result)]
    ranked = {tally.card.pk for vote in result.votes for tally in vote.count.tallies}
    grouped = {
        card.pk
        for one in result.steps
        if one.step.type == StepType.GROUP
        for entry in one.entries
        for card in entry.members
    }
    merged = {grid.step.pk for one in result.steps for grid in one.grids}
    for one in result.steps:
        if one.grids and one.entries:
            blocks += [Part(_("Comparison of the models")), *_build_cards(one, set())]
        if one.step.table is None:
            blocks += _build_section(one, 1, ranked, grouped)
        if one.step.type == StepType.BREAKOUT:
            for table in one.tables:
                blocks += _build_table_heading(table)
                table_steps = [
                    other
                    for other in result.steps
                    if other.step.table_id == table.table.pk and other.step.pk not in merged
                ]
                blocks += [block for other in table_steps for block in _build_section(other, 2, ranked, grouped)]
    return blocks


def build_step(result: StepResult, level: int, skipped: set[int]) -> list[Item]:
    """Lay out one step, with headings at `level`. Cards whose ids are in `skipped` are left out of plain lists."""
    step_type = result.step.type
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
        return [Bullets([Bullet(role, players) for role, players in result.roles if players])]
    events = [Paragraph(event, "quote") for event in result.step.revealed_events]
    return [*events, *_build_cards(result, skipped)]


def build_programme(result: Result) -> Table:
    rows = [
        [[_format_start(slot.starts_at, slot.is_new_day)], [slot.step.title], [f"{slot.step.minutes} min"]]
        for slot in programme.list_slots(result.board)
    ]
    head = [_("Start time"), _("Step of the programme"), _("Planned duration")]
    first = 0 if any(row[0][0] for row in rows) else 1
    return _build_table(head=head[first:], rows=[row[first:] for row in rows], wide=[1 - first])


def _build_table(*, rows: list[list[list[str]]], wide: list[int], head: Sequence[str] = ()) -> Table:
    """Build a table whose cells are lists of paragraphs. The columns in `wide` hold sentences."""
    head = head or ("", "")
    cells = [["\n\n".join(map(str, cell)) for cell in row] for row in rows]
    longest = [max(len(row[at]) for row in (head, *cells)) for at in range(len(head))]
    widths = [max(30, 60 // len(wide)) if at in wide else min(length + 5, 24) for at, length in enumerate(longest)]
    return Table("", head, cells, widths=widths, has_row_headers=0 not in wide)


def _format_start(starts_at: datetime | None, with_day: bool) -> str:
    return formats.date_format(timezone.localtime(starts_at), "j F, H:i" if with_day else "H:i") if starts_at else ""


def _format_attendance(result: Result) -> str:
    people = sum(not person.is_on_paper for person in result.board.people)
    return ngettext(
        "%(number)d participant joined with a device.", "%(number)d participants joined with a device.", people
    ) % {"number": people}


def _build_section(result: StepResult, level: int, ranked: set[int], grouped: set[int]) -> list[Item]:
    step = result.step
    is_elsewhere = step.type in (StepType.PROJECT, StepType.BREAKOUT, StepType.SUMMARY)
    is_unused = (
        step.began_at is None and not result.board.list_created(step) and not (step.is_vote and result.count.paper)
    )
    blocks = [] if is_elsewhere or is_unused else build_step(result, level + 1, ranked | grouped)
    blocks += [images.build_photo(result, photo) for photo in result.photos]
    return [Part(step.title, depth=level), *blocks] if blocks else []


def _build_project(sheet: ProjectSheet) -> Iterator[Item]:
    table = sheet.card.step.table
    facts = [
        (_("Verdict"), "\n".join(sheet.verdict.verdict_lines) if sheet.verdict else ""),
        (_("Working table"), table.name if table else ""),
        (_("Project owner"), sheet.carrier or _("To be decided")),
        (_("Deadline"), formatting.format_date(sheet.due_on) if sheet.due_on else _("To be decided")),
        (_("Progress"), sheet.status),
    ]
    rows = [[[str(label)], text.split("\n")] for label, text in [*facts, *sheet.lines] if text]
    # Leave out the table's question, which already appears at the top of the table's section.
    lineage = [line for line in sheet.lineage if table is None or [card.pk for card in line] != [table.topic_id]]
    if lineage:
        origins = [f"{line[0].step.title} → {' / '.join(card.full_text for card in line)}" for line in lineage]
        rows.append([[_("Origin of the project")], origins])
    yield Part(sheet.card.full_text, depth=2)
    yield _build_table(rows=rows, wide=[1])


def _build_plan_changes(result: Result) -> Iterator[Item]:
    rows = [
        [
            [change.card.full_text],
            [change.section_title],
            list(filter(None, [change.status, change.answer])),
        ]
        for change in result.plan_changes
    ]
    if rows:
        yield Part(_("Changes proposed to the plan"))
        yield _build_table(head=[_("Card"), _("Plan section"), _("Follow-up given")], rows=rows, wide=[0, 1, 2])


def _build_table_heading(result: TableResult) -> Iterator[Item]:
    table = result.table
    topic = result.topic.card.text if result.topic else ""
    seated = len(result.board.seats[table.pk])
    facts = [
        ngettext("%(number)d participant", "%(number)d participants", seated) % {"number": seated},
        _("Led by %(name)s") % {"name": table.host} if table.host else "",
        _("Rapporteur: %(name)s") % {"name": table.rapporteur} if table.rapporteur else "",
    ]
    yield Part(f"{table.name} – {result.topic.card.full_text}" if result.topic else table.name)
    yield Paragraph(" · ".join(filter(None, facts)))
    if table.topic and not table.topic.is_aside and table.topic.text != topic:
        yield Paragraph(_("Initial question: %(text)s") % {"text": table.topic.text})
    if table.summary:
        yield Prose(Markdown(table.summary))


def _build_matrix(matrix: futures.Matrix) -> Table:
    across = matrix.horizontal.uncertainty.text
    down = matrix.vertical.uncertainty.text
    head = [down, *(f"{across} → {outcome.text}" for outcome in matrix.horizontal.outcomes)]
    rows = [[[card.text] for card in (outcome, *cards)] for outcome, cards in matrix.rows]
    return _build_table(head=head, rows=rows, wide=[1, 2])


def _build_model_sheets(result: StepResult, level: int) -> Iterator[Item]:
    if result.matrix:
        yield _build_matrix(result.matrix)
    for sheet in result.sheets:
        yield Part(sheet.card.text, depth=level)
        for criterion, text in sheet.texts:
            yield Prose(Markdown(f"**{criterion}**\n{text}" if criterion else text))
        yield from (Paragraph(_format_quote(quote), "quote") for quote in sheet.quotes)
        yield from (images.build_photo(result, photo) for photo in sheet.photos)


def _build_cards(result: StepResult, skipped: set[int]) -> Iterator[Item]:
    cells = result.rows[0].cells
    if not result.entries:
        return
    if len(result.rows) > 1:
        for start in range(0, len(cells), MAX_COLUMNS):
            part = slice(start, start + MAX_COLUMNS)
            rows = [[[row.name], *(_list_lines(cell.entries) for cell in row.cells[part])] for row in result.rows]
            head = [_("Criterion"), *(cell.name for cell in cells[part])]
            yield _build_table(head=head, rows=rows, wide=list(range(1, len(head))))
    elif len(cells) > 1:
        yield _build_table(rows=[[[cell.name], _list_lines(cell.entries)] for cell in cells if cell.entries], wide=[1])
    elif items := [item for entry in result.entries if (item := _build_item(result, entry, skipped))]:
        yield Bullets([Bullet(text, children) for text, *children in items])


def _build_item(result: StepResult, entry: Entry, skipped: set[int]) -> list[str]:
    card = entry.card
    if result.step.type == StepType.GROUP and not entry.members and skipped:
        return []  # the card is already listed under its own step or under a vote
    details = [*map(_format_card, entry.members), *map(_format_quote, entry.quotes)]
    if result.step.type == StepType.REWRITE and result.step.table is None:
        details += [f"← {origin.full_text}" for line in result.board.list_lineage(card)[-2:-1] for origin in line]
    return [_format_card(card), *details] if details or card.pk not in skipped else []


def _list_lines(entries: list[Entry]) -> list[str]:
    return [line for entry in entries for line in [_format_card(entry.card), *map(_format_quote, entry.quotes)]]


def _list_tally_lines(tally: tallies.Tally) -> list[str]:
    return [_format_card(tally.card, tally.text), *tally.notes]


def _format_card(card: Card, voted_text: str = "") -> str:
    text = card.add_verdict(voted_text or card.text) + (f" ({card.byline})" if card.byline else "")
    return _("Key point: %(text)s") % {"text": text} if card.is_highlighted else text


def _format_quote(quote: Quote) -> str:
    return _("“%(text)s” (%(source)s)") % {"text": quote.text, "source": quote.answer.item.consultation}


def _build_vote(result: StepResult) -> Iterator[Item]:
    count = result.count
    step = result.step
    voters = ngettext("%(number)d online voter", "%(number)d online voters", count.voters)
    if step.type in (StepType.CONSENT, StepType.PLANE):  # for these steps, paper ballots are entered one by one
        voters = ngettext("%(number)d voter, online or on paper", "%(number)d voters, online or on paper", count.voters)
    facts = [voters % {"number": count.voters}]
    if step.type == StepType.DOTS:
        facts.append(ngettext("%(number)d dot each", "%(number)d dots each", step.dots) % {"number": step.dots})
    if count.paper:
        facts.append(_("votes on paper or by show of hands: %(number)d") % {"number": count.paper})
    if step.closed_at is None:
        facts.append(_("provisional result"))
    yield Paragraph(" · ".join(facts))
    if step.type == StepType.DOTS:
        rows = [
            [[str(one.rank or "–")], _list_tally_lines(one), [str(one.dots)], [one.outcome]] for one in count.ranked
        ]
        yield _build_table(head=[_("Rank"), _("Card"), _("Dots"), _("Result")], rows=rows, wide=[1])
    elif step.type == StepType.CONSENT:
        yield _build_consent_table(result)
    else:
        yield from (images.build_plane(result), _build_plane_table(result))


def _build_consent_table(result: StepResult) -> Table:
    rows = [
        [
            [
                *_list_tally_lines(one),
                *(_("Objection: %(reason)s") % {"reason": mark.reason_label} for mark in one.objections),
            ],
            *([str(number)] for number in (one.yes, one.no_objection, len(one.objections))),
            [one.outcome or "–"],
        ]
        for one in result.count.tallies
    ]
    return _build_table(head=[_("Card"), _("Yes"), _("No objection"), _("Objection"), _("Result")], rows=rows, wide=[0])


def _build_plane_table(result: StepResult) -> Table:
    axes = result.step.settings
    rows = [
        [
            [f"{one.number}. {one.card.add_verdict(one.text)}", *one.notes],
            *([[formatting.format_number(value)] for value in one.median] if one.median else [["–"], ["–"]]),
            [str(len(one.places))],
        ]
        for one in result.count.tallies
    ]
    head = [
        _("Median position, from 0 to 100"),
        f"{axes['left']} → {axes['right']}",
        f"{axes['bottom']} → {axes['top']}",
        _("People"),
    ]
    return _build_table(head=head, rows=rows, wide=[0, 1, 2])
