"""Create, move and group cards, broadcasting each change to open pages."""

from collections.abc import Iterable, Sequence
from typing import Any
from uuid import UUID, uuid5

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops import rules
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Participant, Step

MAX_CARD_LENGTH = 2000
MAX_PAPER_CARDS = 200  # per submission


def create_card(
    *,
    step: Step,
    text: str,
    lane: int = 0,
    author: Participant | None = None,
    origins: Sequence[Card] = (),
    form_key: UUID | None = None,
) -> Card:
    """Create a card, once per `form_key`.

    Raise NotAllowedError if the text is empty or too long, or the step accepts no cards.
    """
    rules.check_accepts_input(step)
    cleaned = clean_card_text(text)
    existing = Card.objects.filter(form_key=form_key).first() if form_key else None
    if existing is not None:
        return existing
    try:
        with transaction.atomic():
            card = Card.objects.create(
                step=step,
                text=cleaned,
                lane=_get_valid_lane(step, lane),
                author=author,
                form_key=form_key,
                written_at=clock.now(),
            )
            if origins:
                card.origins.set(origins)
            broadcast_card(card)
    except IntegrityError:  # two submissions of the same form raced
        existing = Card.objects.filter(form_key=form_key).first() if form_key else None
        if existing is None:
            raise
        return existing
    return card


def clean_card_text(text: str) -> str:
    cleaned = core_text.clean(text).strip()
    if not cleaned:
        raise NotAllowedError(_("Write something on the card."))
    if len(cleaned) > MAX_CARD_LENGTH:
        raise NotAllowedError(
            _("A card holds %(most)d characters, and this one has %(number)d: make two of it.")
            % {"most": MAX_CARD_LENGTH, "number": len(cleaned)}
        )
    return cleaned


def _get_valid_lane(step: Step, lane: int) -> int:
    return lane if 0 <= lane < len(step.lanes) else 0


@transaction.atomic
def create_cards_from_paper(*, step: Step, user: User, text: str, lane: int = 0, form_key: UUID | None = None) -> int:
    """Create a card per non-empty line and return their number, once per `form_key`."""
    rules.check_facilitate(step.workshop, user)
    lines = [line for line in core_text.clean(text).split("\n") if line.strip()]
    if len(lines) > MAX_PAPER_CARDS:
        raise NotAllowedError(_("Type at most %(number)d cards at once.") % {"number": MAX_PAPER_CARDS})
    for number, line in enumerate(lines):
        create_card(step=step, text=line, lane=lane, form_key=uuid5(form_key, str(number)) if form_key else None)
    return len(lines)


@transaction.atomic
def update_card_text(*, card: Card, text: str, author: Participant) -> Card:
    """Change a card's text, on behalf of its author.

    This is not allowed once the card is grouped or another card derives from it.
    """
    locked = lock_card(card)
    rules.check_accepts_input(locked.step)
    if locked.author_id != author.pk:
        raise NotAllowedError(_("This card is somebody else’s: write one of your own."))
    if locked.group_id is not None or locked.children.exists():
        raise NotAllowedError(_("This card was taken up already, and keeps its words. Write another one."))
    locked.text = clean_card_text(text)
    locked.save(update_fields=["text"])
    broadcast_card(locked)
    return locked


@transaction.atomic
def move_card(*, card: Card, user: User, lane: int, seen_lane: int) -> Card:
    """Move a card to another column. Raise NotAllowedError if someone else moved it meanwhile."""
    rules.check_facilitate(card.step.workshop, user)
    locked = lock_card(card)
    if locked.lane == lane:
        return locked
    if locked.lane != seen_lane:
        name = locked.step.lanes[locked.lane] if locked.lane < len(locked.step.lanes) else ""
        raise NotAllowedError(
            _("Somebody just moved this card to “%(lane)s”. Look, then move it again.") % {"lane": name}
        )
    locked.lane = _get_valid_lane(locked.step, lane)
    locked.save(update_fields=["lane"])
    broadcast_card(locked)
    return locked


@transaction.atomic
def set_aside(*, card: Card, user: User, reason: str = "", is_aside: bool = True) -> Card:
    """Take a card off the board, or put it back."""
    rules.check_facilitate(card.step.workshop, user)
    locked = lock_card(card)
    locked.is_aside, locked.reason = is_aside, core_text.clean_line(reason)[:300] if is_aside else ""
    locked.save(update_fields=["is_aside", "reason"])
    broadcast_card(locked)
    return locked


@transaction.atomic
def group_cards(*, step: Step, user: User, cards: Iterable[Card], name: str) -> Card:
    """Group cards under a name. If one of the cards is already a group, the other cards join that group."""
    rules.check_facilitate(step.workshop, user)
    rules.check_not_ended(step.workshop)
    chosen = [lock_card(card) for card in sorted(cards, key=lambda card: card.pk)]
    groups = [card for card in chosen if card.step_id == step.pk]
    if step.way != StepType.GROUP or len(chosen) < 2:
        raise NotAllowedError(_("Choose at least two cards to group."))
    cleaned = core_text.clean_line(name) or (groups[0].text if groups else "")
    if not cleaned:
        raise NotAllowedError(_("Give the group a name made of the words on its cards."))
    group = groups[0] if groups else Card(step=step, written_at=clock.now())
    group.text = cleaned[:MAX_CARD_LENGTH]
    group.save()
    others = [card.pk for card in chosen if card.pk != group.pk]
    merged = [card.pk for card in groups if card.pk != group.pk]
    Card.objects.filter(group__in=merged).update(group=group)
    Card.objects.filter(pk__in=others).exclude(pk__in=merged).update(group=group)
    live_actions.broadcast(step.workshop.channel, step=step.number)
    return group


@transaction.atomic
def ungroup_card(*, card: Card, user: User) -> Card:
    rules.check_facilitate(card.step.workshop, user)
    locked = lock_card(card)
    locked.group = None
    locked.save(update_fields=["group"])
    live_actions.broadcast(locked.step.workshop.channel, step=locked.step.workshop.step)
    return locked


def lock_card(card: Card) -> Card:
    return (
        Card.objects.select_for_update(of=("self",))
        .select_related("step__workshop__contribution", "author")
        .get(pk=card.pk)
    )


def broadcast_card(card: Card) -> None:
    live_actions.broadcast(card.step.workshop.channel, **_serialize_card(card))


def _serialize_card(card: Card) -> dict[str, Any]:
    return {
        "card": card.pk,
        "on": card.step.number,
        "lane": card.lane,
        "text": card.text,
        "by": card.author.nickname if card.author else "",
        "aside": card.is_aside or card.group_id is not None,
    }
