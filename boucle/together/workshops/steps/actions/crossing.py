"""Make the four futures of a prospective workshop from the two uncertainties that it chose."""

from itertools import product

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.together.workshops.cards.actions import wording
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.steps import futures
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.steps.board import load_board

MAX_OUTCOME_LENGTH = 200  # in a future's name


def prepare_futures(step: Step) -> None:
    """Cross the axes if the step presents the futures, or needs them and there are none yet.

    A future of former axes is set aside, and comes back with its cards if the room returns to those axes.
    """
    board = load_board(step.workshop)
    crossing = futures.find_crossing(board, step)
    if crossing is None or (crossing != step and board.list_created(crossing)):
        return
    axes = futures.require_axes(board, crossing)
    former = {frozenset(board.origins[card.pk]): card for card in crossing.cards.all() if board.origins[card.pk]}
    for pair in product(*(axis.outcomes for axis in axes)):
        name = " + ".join(Truncator(card.text).chars(MAX_OUTCOME_LENGTH) for card in pair)
        sheet = [f"{axis.uncertainty.text} → {card.text}" for axis, card in zip(axes, pair, strict=True)]
        future = former.pop(frozenset(card.pk for card in pair), None)
        if future is None:
            editing.create_prepared_card(crossing, name, sheet).origins.set(pair)
            continue
        if not all(line in "\n".join(future.sheet) for line in sheet):  # an axis was reworded
            wording.reword(future, name)
            future.sheet[: len(sheet)] = sheet
        future.is_aside = False
        future.reason = ""
        future.save(update_fields=["sheet", "is_aside", "reason"])
    outdated = Card.objects.filter(pk__in=[card.pk for card in former.values()])
    outdated.update(is_aside=True, reason=_("The axes have changed."))
