"""Create, edit, move and group a workshop's cards (its sticky notes), broadcasting each change to open pages."""

from collections.abc import Iterable
from dataclasses import dataclass
from uuid import UUID

from django.db import IntegrityError, transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, form_keys
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import wording
from boucle.together.workshops.enums import TYPES_WITH_OWN_CARDS, WRITING_TYPES, StepType
from boucle.together.workshops.models import Card, Participant, Step
from boucle.together.workshops.steps.actions import base
from boucle.together.workshops.steps.board import load_board

MAX_CARD_LENGTH = 2000
MAX_PAPER_CARDS = 200  # per submission


@dataclass(frozen=True)
class Place:
    """Where a new card goes. `lane` is the column. `about` is an earlier card that the new one discusses."""

    lane: int = 0
    about: Card | None = None
    worksheet: int | None = None


def create_card(
    *,
    step: Step,
    text: str,
    place: Place | None = None,
    author: Participant | None = None,
    form_key: UUID | None = None,
) -> Card:
    """Create a card. A second call with the same `form_key` returns the first card.

    Raise NotAllowedError if the text is empty or too long, or the step accepts no cards.
    """
    rules.check_accepts_input(step)
    rules.check_step_type(step, *WRITING_TYPES)
    return insert_card(step, text, place or Place(), author, form_key)


def insert_card(step: Step, text: str, place: Place, author: Participant | None, form_key: UUID | None) -> Card:
    """Insert a card without checking who may write in the step."""
    if replay := form_keys.find_replay(Card, form_key):
        return replay
    card = Card(step=step, text=clean_card_text(text), author=author, form_key=form_key, written_at=clock.now())
    card.lane = _get_valid_lane(step, place.lane)
    card.subject = place.about if step.type == StepType.GRID else None
    if author is not None:
        card.role = author.scenario_role.partition(":")[0].strip()
        card.worksheet = (place.worksheet or step.get_worksheet(author.pk)) if step.type == StepType.ROTATION else None
    try:
        with transaction.atomic():
            card.number = base.take_card_number(step)
            card.save()
            if place.about is not None and card.subject is None:
                card.origins.add(place.about)
            broadcast_card(card)
    except IntegrityError:  # two submissions of the same form raced
        if form_key is None:
            raise
        return Card.objects.get(form_key=form_key)
    return card


def clean_card_text(text: str) -> str:
    cleaned = core_text.clean(text)
    if not cleaned:
        raise NotAllowedError(_("Write something on the card."))
    if len(cleaned) > MAX_CARD_LENGTH:
        raise NotAllowedError(
            _("A card is limited to %(limit)d characters, and this one has %(number)d: split it in two.")
            % {"limit": MAX_CARD_LENGTH, "number": len(cleaned)}
        )
    return cleaned


def _get_valid_lane(step: Step, lane: int) -> int:
    return lane if 0 <= lane < len(step.lanes) else 0


@transaction.atomic
def create_cards_from_paper(
    *, step: Step, user: rules.Leader, text: str, place: Place | None = None, form_key: UUID | None = None
) -> list[Card]:
    """Create a card from each non-empty line, to transcribe paper notes. The step need not have begun.

    A second call with the same `form_key` creates no duplicates.
    """
    rules.check_lead(step, user)
    rules.check_step_type(step, *TYPES_WITH_OWN_CARDS)
    lines = [line for line in core_text.clean(text).split("\n") if line.strip()]
    if not lines:
        raise NotAllowedError(_("Write something on the card."))
    if len(lines) > MAX_PAPER_CARDS:
        raise NotAllowedError(_("Enter at most %(number)d cards at a time.") % {"number": MAX_PAPER_CARDS})
    return [
        insert_card(step, line, place or Place(), None, form_keys.derive(form_key, number, line) if form_key else None)
        for number, line in enumerate(lines)
    ]


@transaction.atomic
def update_own_card(*, card: Card, author: Participant, text: str | None) -> None:
    """Change the text of an author's card, or withdraw the card if `text` is None.

    Raise NotAllowedError once the card is grouped, voted on or used by another card, because other people have relied
    on its wording.
    """
    locked = lock_card(card)
    rules.check_accepts_input(locked.step)
    rules.check_step_type(locked.step, *WRITING_TYPES)
    if locked.author_id != author.pk:
        raise NotAllowedError(_("You can only change your own cards."))
    if (
        locked.group_id
        or locked.marks.exists()
        or locked.children.exists()
        or Card.objects.filter(subject=locked).exists()
    ):
        raise NotAllowedError(_("This card has been grouped, voted on or taken up, and can no longer be changed."))
    if text is None:
        _save_and_broadcast(locked, is_aside=True, reason=_("Withdrawn by its author."))
    else:
        wording.reword(locked, clean_card_text(text))
        broadcast_card(locked)


@transaction.atomic
def update_card_text(*, card: Card, user: rules.Leader, text: str) -> None:
    locked = _lock_for_leader(card, user)
    wording.reword(locked, clean_card_text(text))
    broadcast_card(locked)


@transaction.atomic
def move_card(*, card: Card, user: rules.Leader, place: Place, seen_lane: int) -> None:
    """Move a card to another column or grid cell.

    `seen_lane` is the column in which the user saw the card. Raise NotAllowedError if someone else has moved it since.
    """
    locked = _lock_for_leader(card, user)
    if locked.lane not in (seen_lane, place.lane):
        name = locked.step.lanes[locked.lane] if locked.lane < len(locked.step.lanes) else ""
        raise NotAllowedError(
            _("Somebody just moved this card to “%(lane)s”. Look, then move it again.") % {"lane": name}
        )
    subject_id = place.about.pk if place.about and locked.step.type == StepType.GRID else locked.subject_id
    _save_and_broadcast(locked, lane=_get_valid_lane(locked.step, place.lane), subject_id=subject_id)


@transaction.atomic
def set_aside(*, card: Card, user: rules.Leader, reason: str = "", is_aside: bool = True) -> None:
    """Hide a card, with a reason, or show it again if `is_aside` is false."""
    _save_and_broadcast(
        _lock_for_leader(card, user),
        is_aside=is_aside,
        reason=fit(Card, "reason", core_text.clean_line(reason)) if is_aside else "",
    )


@transaction.atomic
def set_highlighted(*, card: Card, user: rules.Leader, is_highlighted: bool) -> None:
    locked = _lock_for_leader(card, user)
    if is_highlighted and locked.step.sets_topic:  # a table has one question
        for other in locked.step.cards.filter(is_highlighted=True):
            _save_and_broadcast(other, is_highlighted=False)
    _save_and_broadcast(locked, is_highlighted=is_highlighted)


@transaction.atomic
def group_cards(*, step: Step, user: rules.Leader, cards: Iterable[Card], name: str) -> Card:
    """Group cards under a name. If one of the cards is already a group, the others join that group.

    Dots, placements and objections on the cards then count for the group.
    """
    step = base.lock_step(step, user)
    rules.check_step_type(step, StepType.GROUP)
    board = load_board(step.workshop, step)
    ids = [card.pk for card in cards]
    # Replace each grouped card with its group, so that a repeated submission does not create a second group.
    chosen = [
        card for card in board.list_shown(step) if {card.pk, *(one.pk for one in board.list_members(card))} & set(ids)
    ]
    group = next((card for card in chosen if card.step_id == step.pk), None)
    if not chosen or len(ids) < 2:
        raise NotAllowedError(_("Choose at least two cards to group."))
    cleaned = (core_text.clean_line(name) or (group or chosen[0]).text)[:MAX_CARD_LENGTH]
    if group is None:
        group = Card.objects.create(step=step, number=base.take_card_number(step), text=cleaned, written_at=clock.now())
    else:
        wording.reword(group, cleaned)
    Card.objects.filter(pk__in=[card.pk for card in chosen]).exclude(pk=group.pk).update(group=group)
    base.reload_step_pages(step)
    return group


@transaction.atomic
def ungroup_card(*, card: Card, user: rules.Leader) -> None:
    """Take a card out of its group. Raise NotAllowedError if that would dissolve a group that has votes."""
    group = lock_card(card).group
    if group is None:
        return
    step = base.lock_step(group.step, user)
    board = load_board(step.workshop, step)
    root = next((one for one in board.list_shown(step) if card in board.list_members(one)), group)
    if board.list_members(root) == [card] and (root.marks.exists() or group.marks.exists()):
        raise NotAllowedError(_("This group has votes and must keep at least one card."))
    Card.objects.filter(pk=card.pk).update(group=None)
    base.reload_step_pages(step)


def find_earlier_card(step: Step, card_id: int) -> Card | None:
    """Return the card with this id, or None unless it belongs to an earlier step or to another step already begun."""
    if not card_id:
        return None
    earlier = Q(step__began_at__isnull=False) | Q(step__table=step.table_id, step__position__lt=step.position)
    if step.table is not None:
        earlier |= Q(step__table=None, step__position__lt=step.table.breakout.position)
    cards = Card.objects.filter(earlier, step__workshop=step.workshop_id, is_aside=False)
    return cards.exclude(step=step).filter(pk=card_id).first()


def lock_card(card: Card) -> Card:
    return (
        Card.objects.select_for_update(of=("self",))
        .select_related("step__workshop__contribution", "author")
        .get(pk=card.pk)
    )


def _lock_for_leader(card: Card, user: rules.Leader) -> Card:
    locked = lock_card(card)
    rules.check_lead(locked.step, user)
    return locked


def _save_and_broadcast(card: Card, **fields: object) -> None:
    for name, value in fields.items():
        setattr(card, name, value)
    card.save(update_fields=list(fields))
    broadcast_card(card)


def broadcast_card(card: Card) -> None:
    step = card.step
    if step.began_at is None or step.type not in WRITING_TYPES:
        # Send no card text: every participant receives the event, and the step may not have begun.
        live_actions.broadcast(step.workshop.channel, reload=f"step-{step.number}", on=step.number)
        return
    live_actions.broadcast(
        step.workshop.channel,
        card=card.pk,
        on=step.number,
        number=card.number,
        cell=card.cell,
        text="" if card.is_aside else card.text,
        by=card.byline,
        author=card.author_id,
        highlighted=card.is_highlighted,
    )
