"""Run a step: start it, set its timer, close its vote, and pass turns, worksheets and roles around."""

from collections import Counter
from collections.abc import Collection
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops import rules
from boucle.together.workshops.enums import VOTING_TYPES, StepType
from boucle.together.workshops.models import Participant, Step, Table
from boucle.together.workshops.steps.actions import base, objections, topics, verdicts
from boucle.together.workshops.steps.board import load_board

MAX_TIMER_SECONDS = 24 * 3600


def start_step(step: Step) -> None:
    now = clock.now()
    step.began_at, step.seconds_left, step.ends_at = step.began_at or now, None, now + timedelta(minutes=step.minutes)
    step.save(update_fields=["began_at", "seconds_left", "ends_at"])
    if step.table_id is not None:
        Table.objects.filter(pk=step.table_id).update(step=step.number)


def close_votes(steps: QuerySet[Step]) -> None:
    for step in steps.filter(type__in=VOTING_TYPES, began_at__isnull=False, closed_at=None):
        _close_vote(base.lock_step(step))


def _close_vote(step: Step) -> None:
    """Record who was asked, and about which texts, so that later arrivals and edits do not change the result."""
    if step.closed_at is not None:
        return
    board = load_board(step.workshop, step)
    step.progress |= {
        "has_late_objections": False,  # spares every page a query
        "electorate": sorted(board.list_electors(step)),
        "ballot": [card.pk for card in board.list_inputs(step)],
        "versions": {str(card.pk): card.version for card in board.cards.values() if card.version > 1},
    }
    step.closed_at = clock.now()
    step.save(update_fields=["progress", "closed_at"])
    if step.type == StepType.CONSENT:
        verdicts.update_tasks(step.workshop)


@transaction.atomic
def go_to_table_step(*, step: Step, user: rules.Leader) -> None:
    """Make a step current at its table, closing the table's open vote."""
    locked = base.lock_step(step, user)
    if locked.table is None or locked.table.breakout.number != locked.workshop.step:
        raise NotAllowedError(_("The tables are not in session."))
    if locked.table.step != locked.number:
        close_votes(locked.table.steps.all())
        start_step(locked)
        base.reload_step_pages(locked)


@transaction.atomic
def update_timer(*, step: Step, user: rules.Leader, minutes: int = 0, is_paused: bool | None = None) -> None:
    locked = base.lock_step(step, user)
    rules.check_accepts_input(locked)
    seconds = min(locked.get_remaining_seconds() + minutes * 60, MAX_TIMER_SECONDS)
    paused = locked.seconds_left is not None if is_paused is None else is_paused
    locked.seconds_left = seconds if paused else None
    locked.ends_at = clock.now() + timedelta(seconds=seconds)
    locked.save(update_fields=["seconds_left", "ends_at"])
    live_actions.broadcast(
        locked.workshop.channel, timer=locked.number, ends=int(locked.ends_at.timestamp()), left=locked.seconds_left
    )


@transaction.atomic
def set_vote_closed(*, step: Step, user: rules.Leader, is_closed: bool) -> None:
    """Close a vote and show its result to everybody, or reopen it while it is the current step."""
    locked = base.lock_step(step, user)
    rules.check_step_type(locked, *VOTING_TYPES)
    rules.check_accepts_input(locked)
    if not is_closed and not load_board(locked.workshop).is_current(locked):
        raise NotAllowedError(_("Go back to this step to reopen its vote."))
    if is_closed:
        _close_vote(locked)
        topics.reassign_topics(locked.workshop)
    else:
        objections.count_late(locked)
        locked.closed_at = None
        locked.save(update_fields=["closed_at"])
        verdicts.update_tasks(locked.workshop)
    base.reload_step_pages(locked)


@transaction.atomic
def settle_tie(*, step: Step, user: rules.Leader, winners: Collection[int]) -> None:
    """Choose which of the tied cards win. The facilitator may choose more cards than there are places left."""
    locked = base.lock_step(step, user)
    rules.check_step_type(locked, StepType.DOTS)
    count = load_board(locked.workshop).count(locked)
    tied = sorted(tally.card.pk for tally in count.tied)
    if not winners or not set(winners) <= set(tied):
        raise NotAllowedError(_("Tick the tied cards to keep."))
    _save_progress(locked, tie=[tied, count.tied_places], tie_winners=sorted(winners))
    topics.reassign_topics(locked.workshop)


@transaction.atomic
def reveal_next_event(*, step: Step, user: rules.Leader) -> None:
    locked = base.lock_step(step, user)
    if locked.began_at is None:
        raise NotAllowedError(_("Begin the step first: nobody would see the event."))
    if not locked.pending_events:
        raise NotAllowedError(_("All events are revealed. Add another in “Edit this step”."))
    locked.settings["told"] = len(locked.revealed_events) + 1
    locked.save(update_fields=["settings"])
    base.reload_step_pages(locked)


@transaction.atomic
def pass_turn(*, step: Step, user: rules.Leader, seen: int) -> None:
    """Give the floor to the person who has spoken least.

    `seen` is the number of turns that the user's page showed. If that number is out of date, as after a double click,
    nothing happens.
    """
    locked, people = _lock_with_people(step, user, StepType.TURNS)
    speakers = locked.progress.get("speakers", [])
    if seen != len(speakers):
        return
    turns = Counter(speakers)
    locked.seconds_left, locked.ends_at = None, clock.now() + timedelta(minutes=locked.settings.get("turn_minutes", 2))
    _save_progress(locked, speakers=[*speakers, min(people, key=lambda person: turns[person.pk]).pk])


@transaction.atomic
def rotate_worksheets(*, step: Step, user: rules.Leader, seen: int) -> None:
    """Pass each person's worksheet of ideas to the next person, in a brainwriting step.

    `seen` is the number of rotations that the user's page showed. If that number is out of date, as after a double
    click, nothing happens.
    """
    locked, people = _lock_with_people(step, user, StepType.ROTATION)
    if seen != locked.progress.get("rotations", 0):
        return
    passed = {str(person.pk): locked.get_worksheet(people[index - 1].pk) for index, person in enumerate(people)}
    locked.seconds_left, locked.ends_at = None, clock.now() + timedelta(minutes=locked.settings.get("turn_minutes", 5))
    _save_progress(locked, worksheets=locked.progress.get("worksheets", {}) | passed, rotations=seen + 1)


@transaction.atomic
def distribute_roles(*, step: Step, user: rules.Leader) -> None:
    """Give a role to each person who has none, choosing the role with the fewest players."""
    locked, people = _lock_with_people(step, user, StepType.ROLES)
    players = Counter(person.scenario_role for person in people)
    for person in people:
        if locked.lanes and person.scenario_role not in locked.lanes:
            person.scenario_role = min(locked.lanes, key=lambda role: players[role])
            players[person.scenario_role] += 1
    Participant.objects.bulk_update(people, ["scenario_role"])
    base.reload_step_pages(locked)


def _lock_with_people(step: Step, user: rules.Leader, step_type: StepType) -> tuple[Step, list[Participant]]:
    locked = base.lock_step(step, user)
    rules.check_step_type(locked, step_type)
    rules.check_accepts_input(locked)
    people = load_board(locked.workshop).list_present(locked.table_id)
    if not people:
        raise NotAllowedError(_("No participant has joined yet."))
    return locked, people


def _save_progress(step: Step, **progress: object) -> None:
    step.progress |= progress
    step.save(update_fields=["progress", "seconds_left", "ends_at"])
    base.reload_step_pages(step)
