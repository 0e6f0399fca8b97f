"""Create and edit the tables (small groups) of a breakout step, seat participants, and record each table's summary."""

from collections import Counter
from dataclasses import dataclass

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import wording
from boucle.together.workshops.engine import merge
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Participant, Seat, Step, Table
from boucle.together.workshops.steps.actions import base, editing, running, topics
from boucle.together.workshops.steps.board import load_board

MAX_TABLES = 40


@dataclass(frozen=True)
class TableDetails:
    """A table's settings. The table discusses either `topic`, a card of an earlier step, or a new `question`."""

    name: str
    host: str = ""
    topic: Card | None = None
    question: str = ""
    rapporteur: Participant | None = None


@transaction.atomic
def add_tables(*, breakout: Step, user: User, format_code: str, count: int = 1) -> list[Table]:
    workshop = base.lock_workshop(breakout.workshop, user)
    rules.check_step_type(breakout, StepType.BREAKOUT)
    existing = breakout.tables.count()
    if not 0 < count <= MAX_TABLES - existing:
        raise NotAllowedError(_("A step has between 1 and %(number)d tables.") % {"number": MAX_TABLES})
    names = [editing.format_table_name(existing + number + 1) for number in range(count)]
    tables = [editing.create_table(breakout, name, format_code) for name in names]
    if workshop.step == breakout.number:
        open_tables(breakout)
        base.reload_pages(workshop, f"step-{breakout.number}")
    return tables


@transaction.atomic
def update_table(*, table: Table, user: User, details: TableDetails) -> None:
    workshop = base.lock_workshop(table.breakout.workshop, user)
    table.name = text.clean_line(details.name)
    table.host = text.clean_line(details.host)
    former_question = table.topic.text if table.topic else ""
    table.topic = _save_question(table, details.question) if details.question else details.topic
    if table.topic and table.topic.text != former_question:
        _outdate_rewordings(table)
    table.rapporteur = details.rapporteur
    table.save(update_fields=["name", "host", "topic", "rapporteur"])
    if details.rapporteur is not None:
        _seat(table, details.rapporteur)
    base.reload_pages(workshop, f"table-{table.pk}")
    base.reload_pages(workshop, f"step-{table.breakout.number}")


def _outdate_rewordings(table: Table) -> None:
    """Stop the wordings of a former question from replacing the new one."""
    for step in table.steps.filter(type=StepType.REWRITE):
        step.progress["outdated"] = list(step.cards.values_list("pk", flat=True))
        step.save(update_fields=["progress"])


def _save_question(table: Table, question: str) -> Card:
    if table.topic is None or table.topic.step_id != table.breakout_id:
        return editing.create_prepared_card(table.breakout, question)
    wording.reword(table.topic, question)
    return table.topic


@transaction.atomic
def delete_table(*, table: Table, user: User) -> None:
    workshop = base.lock_workshop(table.breakout.workshop, user)
    editing.check_no_cards_or_votes(Q(step__table=table))
    table.delete()
    base.reload_pages(workshop)


def open_tables(breakout: Step) -> None:
    """Start the tables that have not begun. Assign topics and seats if the breakout step's settings ask for it."""
    waiting = list(breakout.tables.filter(step=0))
    if breakout.settings.get("deals_topics"):
        topics.assign_topics(load_board(breakout.workshop), breakout)
    for step in Step.objects.filter(table__in=waiting, position=1):
        running.start_step(step)
    if breakout.settings.get("assigns_seats"):
        seat_remaining(breakout)


@transaction.atomic
def distribute_seats(*, breakout: Step, user: User) -> None:
    workshop = base.lock_workshop(breakout.workshop, user)
    seat_remaining(breakout)
    base.reload_pages(workshop, f"step-{breakout.number}")


def seat_remaining(breakout: Step) -> None:
    """Seat each unseated participant at the emptiest table.

    They are taken in order of role, which spreads each role out.
    """
    base.lock_step(breakout)
    tables = list(breakout.tables.all())
    if not tables:
        return
    sizes = Counter(breakout.seats.filter(participant__left_at=None).values_list("table", flat=True))
    seats = []
    for person in (
        breakout.workshop.participants.filter(left_at=None).exclude(seats__breakout=breakout).order_by("role", "pk")
    ):
        table = min(tables, key=lambda one: sizes[one.pk])
        sizes[table.pk] += 1
        seats.append(Seat(breakout=breakout, participant=person, table=table))
    Seat.objects.bulk_create(seats, ignore_conflicts=True)


@transaction.atomic
def choose_table(*, table: Table, participant: Participant) -> None:
    """Seat a participant where they choose. Their cards and votes stay at their former table."""
    breakout = table.breakout
    rules.check_accepts_input(breakout)
    if breakout.settings.get("assigns_seats") and participant.seats.filter(breakout=breakout).exists():
        raise NotAllowedError(_("Ask the facilitator to change your table."))
    _seat(table, participant)


@transaction.atomic
def assign_table(*, table: Table, user: User, participant: Participant) -> None:
    base.lock_workshop(table.breakout.workshop, user)
    _seat(table, participant)


def _seat(table: Table, participant: Participant) -> None:
    Seat.objects.update_or_create(breakout=table.breakout, participant=participant, defaults={"table": table})
    table.breakout.tables.filter(rapporteur=participant).exclude(pk=table.pk).update(rapporteur=None)
    base.reload_pages(table.breakout.workshop, f"person-{participant.pk}")


@transaction.atomic
def volunteer_as_rapporteur(*, table: Table, participant: Participant) -> None:
    rules.check_accepts_input(table.breakout)
    is_seated = table.seats.filter(participant=participant).exists()
    vacant = Table.objects.filter(Q(rapporteur=None) | Q(rapporteur=participant), pk=table.pk)
    if not is_seated or not vacant.update(rapporteur=participant):
        raise NotAllowedError(_("This table already has a rapporteur, or is not yours."))
    base.reload_pages(table.breakout.workshop, f"table-{table.pk}")


@transaction.atomic
def save_summary(*, step: Step, user: rules.Leader, summary: str, seen: str) -> None:
    """Save the summary of a step's table, merging simultaneous edits. `seen` is the summary before the user's edit."""
    locked = base.lock_step(step, user)
    table = Table.objects.select_for_update().filter(pk=locked.table_id or 0).first()
    if table is None:
        raise NotAllowedError(_("This is not possible in this step."))
    table.summary = merge.merge_text(text.clean(seen), table.summary, text.clean(summary))
    table.save(update_fields=["summary"])
    base.reload_pages(locked.workshop, "summaries")
