"""The handover as a document of at most two pages."""

from collections.abc import Sequence

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.during.cases.tally import Tally
from boucle.during.crisis.models import LogEntry, Room
from boucle.during.crisis.open_items import ranking
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.people import figures
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.unaccounted import Unaccounted
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.workspace import key_figures, queries
from boucle.during.crisis.workspace.briefing import Briefing, Line
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting, viewer
from boucle.foundation.documents.blocks import (
    Boxes,
    Bullet,
    Bullets,
    Document,
    Paragraph,
    Part,
    Table,
)

MAX_LINES, MAX_TITLE_LENGTH, MAX_DETAIL_LENGTH = 30, 200, 400


def build_document(room: Room, handover: queries.Handover, briefing: Briefing, reader: User) -> Document:
    found = access.load_and_log_unaccounted(situation=room.situation, user=reader, limit=MAX_LINES)
    sections = [_build_unaccounted(found), *_list_sections(room, handover, briefing, reader)]
    signatures = Table("", (_("Handed over by"), _("Taken over by")), [("", "")], widths=(1, 1), row_height_mm=12)
    return Document(
        f"{_('Handover')} · {room.situation.name}",
        [
            Part(
                "",
                blocks=[
                    *_list_figures(room, found.tally),
                    Paragraph(_("Open: %(open)s.") % {"open": handover.summary}),
                ],
            ),
            *(part for part in sections if part.blocks),
            Part("", blocks=[signatures], is_unbroken=True),
        ],
        layout="brief",
        place=room.situation.territory.name,
        logo=room.situation.territory.logo,
        state=formatting.format_compact_datetime(handover.now),
        header=_("Confidential. For the crisis team only."),
        audience=_("THIS IS AN EXERCISE. None of it is real.") if is_exercise(room) else "",
    )


def _list_figures(room: Room, own: Tally) -> list[Boxes | Paragraph]:
    event = key_figures.find_event(room.situation)
    tally = event.total.tally if event else own
    if not tally.has_list:
        return []
    boxes = Boxes([[(str(count), str(state.label)) for state, count in tally.states.items()]])
    notes = [figures.describe_safe(tally), key_figures.describe_own_doubt(room.situation, event, tally)]
    return [boxes, *(Paragraph(f"{note}.") for note in notes if note)]


def _list_sections(room: Room, handover: queries.Handover, briefing: Briefing, reader: User) -> list[Part]:
    rows = readings.name_people(ranking.rank_items(handover.groups), reader)
    unlisted = sum(group.hidden_count for group in handover.groups)
    unlisted_urgent = sum(max(0, group.urgent_count - len(group.rows)) for group in handover.groups)
    urgent = [_describe_item(row) for row in rows if row.item.is_urgent]
    others = [_describe_item(row) for row in rows if not row.item.is_urgent]
    entries = [*handover.urgent, *handover.decisions, *handover.promises, *handover.questions]
    entries += [each.line for each in handover.asked if each.line not in entries]
    seats = [f"{seat.user} ({each.role})" for each in teams_queries.list_role_seats(room) for seat in each.seats]
    return [
        _build_section(_("Emergencies"), urgent, len(urgent) + unlisted_urgent, weight=3),
        _build_section(_("Alerts, orders and notices in force"), briefing.in_force, weight=2),
        _build_section(_("Shelters and last report"), [briefing.report, *briefing.shelters]),
        _build_section(_("Log entries to follow up"), [_describe_entry(each) for each in entries], weight=2),
        _build_section(_("Open items"), others, len(others) + unlisted - unlisted_urgent),
        _build_section(
            _("Notes on the tasks done in the last twelve hours"),
            [Line(task.title, viewer.withhold(task.evidence)) for task in handover.done_tasks],
        ),
        _build_section(_("Who is here"), [Line("", ", ".join(seats))] if seats else []),
    ]


def _build_unaccounted(found: Unaccounted) -> Part:
    streets = ", ".join(f"{street} ({count})" for street, count in found.streets)
    lines = [Line(found.homes_summary, streets)] if found.homes_summary else []
    lines += [Line(row.heading, row.status) for row in found.rows]
    return _build_section(_("Not accounted for"), lines, len(lines) + found.hidden_count, weight=3)


def _build_section(title: str, lines: Sequence[Line], total: int = 0, *, weight: int = 1) -> Part:
    shown = [
        Bullet(_shorten(each.title, MAX_TITLE_LENGTH), note=_shorten(each.detail, MAX_DETAIL_LENGTH))
        for each in lines[:MAX_LINES]
    ]
    return Part(title, blocks=[Bullets(shown, max(total, len(lines)), weight)] if total or lines else [])


def _shorten(text: str, length: int) -> str:
    return Truncator(" ".join(text.split())).chars(length)


def _describe_item(row: ranking.RankedItem) -> Line:
    item = row.item
    due = (
        _("due %(when)s") % {"when": formatting.format_compact_datetime(item.due_at)}
        if item.due_at
        else formatting.format_compact_datetime(item.since)
    )
    elsewhere = _("attached to another crisis") if row.is_elsewhere else ""
    owner = item.owner or _("unassigned")
    parts = [
        row.person and row.person.phone,
        row.kind_label,
        item.status,
        item.is_assignable and owner,
        due,
        elsewhere,
    ]
    return Line(str(row.title), " · ".join(str(each) for each in parts if each))


def _describe_entry(entry: LogEntry) -> Line:
    due = _("due %(when)s") % {"when": formatting.format_compact_datetime(entry.due_at)} if entry.due_at else ""
    number = _("entry %(number)s") % {"number": entry.number}
    return Line(
        entry.shown_text,
        " · ".join(
            filter(None, [entry.get_kind_display(), due, number, formatting.format_compact_datetime(entry.happened_at)])
        ),
    )
