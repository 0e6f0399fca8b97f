"""Edit a workshop's programme: add steps singly or from a preset format, then change, reorder or delete them."""

from typing import Any

from django.db import transaction
from django.db.models import Max, Q
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops.enums import TYPES_WITH_OWN_CARDS, StepType
from boucle.together.workshops.formats import power_cut
from boucle.together.workshops.formats.presets import ALL_FORMATS, TOPIC, FormatStep
from boucle.together.workshops.formats.step_kinds import ALL_STEP_KINDS, STEP_KINDS
from boucle.together.workshops.models import AXES, Card, Mark, Participant, Step, Table, Workshop
from boucle.together.workshops.steps.actions import base

MAX_STEPS = 40  # in the plenary, and at each table
PLENARY_TYPES = (StepType.BREAKOUT, StepType.SUMMARY, StepType.MODELS)
EDITABLE_FIELDS = frozenset(
    {"title", "instruction", "help", "minutes", "starts_at", "lanes", "settings", "source", "other_sources"}
)


def create_format_steps(workshop: Workshop, format_code: str, table: Table | None = None) -> list[Step]:
    created: list[Step] = []
    for preset in ALL_FORMATS[format_code].steps:
        sources = [table.breakout if table and index == TOPIC else created[index - 1] for index in preset.takes]
        created.append(_create_step(workshop, table, preset, sources))
    for step in created:
        if step.settings.get("is_case"):  # last, so that the models are the cards 1 to 4
            write_case(step)
    return created


def create_prepared_card(step: Step, text: str, sheet: list[str] | None = None) -> Card:
    number = base.take_card_number(step)
    return Card.objects.create(step=step, number=number, text=text, sheet=sheet or [], written_at=clock.now())


def create_table(breakout: Step, name: str, format_code: str, question: str = "") -> Table:
    topic = create_prepared_card(breakout, question) if question else None
    table = Table.objects.create(breakout=breakout, name=name, topic=topic)
    create_format_steps(breakout.workshop, format_code, table)
    return table


@transaction.atomic
def add_format(*, workshop: Workshop, user: User, format_code: str) -> Step:
    return create_format_steps(base.lock_workshop(workshop, user), format_code)[0]


@transaction.atomic
def add_step(*, workshop: Workshop, user: User, kind: str, table: Table | None = None) -> Step:
    """Append the preset step `kind` to the plenary's programme, or to a table's.

    If the step works on existing cards, it takes them from the latest suitable step.
    """
    locked = base.lock_workshop(workshop, user)
    step_type = STEP_KINDS[kind].type
    if table is not None and step_type in PLENARY_TYPES:
        raise NotAllowedError(_("This step is only possible in plenary."))
    steps = locked.steps.filter(table=table).exclude(type__in=[StepType.TALK, StepType.ROLES])
    if step_type in (StepType.PLANE, StepType.GRID):
        steps = steps.exclude(type=StepType.GRID)  # compare the models, not another grid's comments
    if kind in ("plane", "models", "judge") and locked.steps.filter(type=StepType.MODELS).exists():
        steps = steps.filter(type=StepType.MODELS)
    if step_type == StepType.CONSENT and (sheets := steps.filter(type=StepType.PROJECT).last()):
        steps = steps.exclude(
            type=StepType.CARDS, position__gt=sheets.position
        )  # the projects, not the closing debrief
    source = steps.last() or (table.breakout if table else None)
    return _create_step(locked, table, FormatStep(kind), [source] if source and STEP_KINDS[kind].has_inputs else [])


def _create_step(workshop: Workshop, table: Table | None, preset: FormatStep, sources: list[Step]) -> Step:
    kind = ALL_STEP_KINDS[preset.kind]
    last = workshop.steps.aggregate(
        last_number=Max("number", default=0), last_position=Max("position", filter=Q(table=table), default=0)
    )
    if last["last_position"] >= MAX_STEPS:
        raise NotAllowedError(_("A workshop has at most %(number)d steps.") % {"number": MAX_STEPS})
    models = workshop.steps.filter(type=StepType.MODELS).last() if preset.kind == "models" else None
    step = Step.objects.create(
        workshop=workshop,
        table=table,
        number=last["last_number"] + 1,
        position=last["last_position"] + 1,
        type=kind.type,
        title=str(preset.title or kind.title),
        instruction=str(preset.instruction or kind.instruction),
        help=str(kind.help),
        minutes=preset.minutes or kind.minutes,
        lanes=models.lanes if models else _translate_lazy(kind.lanes),
        settings={name: _translate_lazy(value) for name, value in (kind.settings | preset.settings).items()},
        source=next(iter(sources), None),
        other_sources=[source.number for source in sources[1:]],
    )
    for name, *sheet in preset.models:
        create_prepared_card(step, str(name), _translate_lazy(tuple(sheet)))
    for number, (name, format_code) in enumerate(preset.tables, 1):
        create_table(step, str(name) or format_table_name(number), format_code, str(preset.question))
    return step


def write_case(step: Step) -> None:
    """Write the town's power cut on the step's sheet, unless somebody has edited what was last written."""
    title, sheet = power_cut.build_case(step.workshop.contribution.territory)
    if "written" not in step.progress and not step.cards.exists():
        create_prepared_card(step, title, sheet)
    for card in step.cards.all():
        if [card.text, *card.sheet] == step.progress.get("written"):
            Card.objects.filter(pk=card.pk).update(text=title, sheet=sheet)
    step.progress["written"] = [title, *sheet]
    step.save(update_fields=["progress"])


def format_table_name(number: int) -> str:
    return _("Table %(number)d") % {"number": number}


def _translate_lazy(value: Any) -> Any:
    """Translate lazy texts, so that they can be stored as JSON."""
    if isinstance(value, tuple):
        return [str(item) for item in value]
    return value if isinstance(value, int) else str(value)


@transaction.atomic
def update_step(*, step: Step, user: User, **fields: Any) -> Step:
    """Change a step. Raise NotAllowedError if that would hide cards or invalidate ballots."""
    if unknown := set(fields) - EDITABLE_FIELDS:
        raise TypeError(f"not editable: {sorted(unknown)}")
    base.lock_workshop(step.workshop, user)
    locked = base.lock_step(step)
    settings = locked.settings | fields.pop("settings", {})
    if settings.get("dots", locked.dots) < locked.dots and locked.marks.exclude(participant=None).exists():
        raise NotAllowedError(_("People have already voted: the number of dots cannot be lowered."))
    if fields.get("lanes", locked.lanes) != locked.lanes:
        _update_lanes(locked, fields["lanes"])
    terms = _list_terms(locked)
    sources = _list_source_numbers(locked)
    for name, value in (fields | {"settings": settings}).items():
        setattr(locked, name, value)
    if (terms != _list_terms(locked) or sources - _list_source_numbers(locked)) and locked.marks.exists():
        raise NotAllowedError(_("People have already voted: add a new step to change the quorum, axes or cards."))
    locked.save()
    base.reload_step_pages(locked)
    return locked


def _list_terms(step: Step) -> list[object]:
    """Return the settings that give a vote's answers their meaning."""
    return [step.quorum_percent, *(step.settings.get(name) for name in AXES)]


def _list_source_numbers(step: Step) -> set[int]:
    return {*step.other_sources, *([step.source.number] if step.source else [])}


def _update_lanes(step: Step, lanes: list[str]) -> None:
    """Rename or reorder a step's columns, keeping each card in its column.

    - If the step describes planning models, the columns are criteria. Also update the grids with the same criteria.
    - If the step assigns roles, the columns are roles. Also update each player's role.
    """
    moves = _match_lanes(step.lanes, lanes)
    if step.type == StepType.ROLES:
        players = list(step.workshop.participants.filter(scenario_role__in=step.lanes))
        for player in players:
            index = moves.get(step.lanes.index(player.scenario_role))
            player.scenario_role = "" if index is None else lanes[index]
        Participant.objects.bulk_update(players, ["scenario_role"])
    grids = step.workshop.steps.filter(type=StepType.GRID) if step.type == StepType.MODELS else Step.objects.none()
    steps = [step.pk, *(grid.pk for grid in grids if grid.lanes == step.lanes)]
    cards = list(Card.objects.filter(step__in=steps)) if step.lanes and step.type in TYPES_WITH_OWN_CARDS else []
    for card in cards:
        is_model = step.type == StepType.MODELS and card.step_id == step.pk
        used = {index for index, text in enumerate(card.sheet) if text} if is_model else {card.lane}
        if not card.is_aside and used - moves.keys():
            raise NotAllowedError(_("A column that has content cannot be removed: empty it first."))
        if is_model:
            moved = {moves[index]: card.sheet[index] for index in used & moves.keys()}
            card.sheet = [moved.get(index, "") for index in range(len(lanes))]
        else:
            card.lane = moves.get(card.lane, 0)
    Card.objects.bulk_update(cards, ["lane", "sheet"])
    Step.objects.filter(pk__in=steps).update(lanes=lanes)


def _match_lanes(old: list[str], new: list[str]) -> dict[int, int]:
    """Map old column indexes to new ones.

    Columns are matched by name first. The unmatched columns are taken to be renamed, and are paired in order.
    """
    moves = {index: new.index(name) for index, name in enumerate(old) if name in new}
    gone = [index for index in range(len(old)) if index not in moves]
    return moves | dict(zip(gone, [index for index, name in enumerate(new) if name not in old], strict=False))


@transaction.atomic
def move_step(*, step: Step, user: User, position: int) -> None:
    """Move a step to `position`. Raise NotAllowedError if a step would come before one whose cards it uses."""
    workshop = base.lock_workshop(step.workshop, user)
    steps = list(workshop.steps.filter(table=step.table_id))
    steps.insert(max(position - 1, 0), steps.pop(steps.index(step)))
    for index, one in enumerate(steps):
        for later in steps[index + 1 :]:
            if later.pk == one.source_id or later.number in one.other_sources:
                message = _("“%(step)s” takes the cards of “%(source)s” and must come after it.")
                raise NotAllowedError(message % {"step": one.title, "source": later.title})
    _save_positions(steps)
    base.reload_step_pages(step)


@transaction.atomic
def delete_step(*, step: Step, user: User) -> None:
    """Delete a step. Raise NotAllowedError if it has begun, has cards or votes, or is its table's only step."""
    workshop = base.lock_workshop(step.workshop, user)
    locked = base.lock_step(step)
    if locked.began_at is not None:
        raise NotAllowedError(_("This step has begun and cannot be deleted, but you can skip it."))
    if locked.table is not None and locked.table.steps.count() == 1:
        raise NotAllowedError(_("A table needs at least one step."))
    check_no_cards_or_votes(Q(step=locked) | Q(step__table__breakout=locked))
    for other in workshop.steps.exclude(other_sources=[]):
        other.other_sources = [number for number in other.other_sources if number != locked.number]
        other.save(update_fields=["other_sources"])
    Step.objects.filter(source=locked).update(source=locked.source)
    locked.delete()
    _save_positions(list(workshop.steps.filter(table=step.table_id)))


def check_no_cards_or_votes(steps: Q) -> None:
    # A breakout step's cards are only table topics, so they do not count.
    cards = Card.objects.filter(steps, is_aside=False).exclude(step__type=StepType.BREAKOUT)
    if cards.exists() or Mark.objects.filter(steps).exists():
        raise NotAllowedError(_("It holds cards or votes and cannot be deleted."))


def _save_positions(steps: list[Step]) -> None:
    for position, step in enumerate(steps, 1):
        step.position = position
    Step.objects.bulk_update(steps, ["position"])
