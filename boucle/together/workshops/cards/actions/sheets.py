"""Save a model sheet, which describes one of the planning models that a workshop compares."""

from collections.abc import Sequence

from django.db import transaction

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.together.consultations.models import Quote
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import cards, wording
from boucle.together.workshops.engine import merge
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card


@transaction.atomic
def save_model_sheet(
    *, card: Card, user: User, name: str, texts: Sequence[tuple[str, str]], quotes: Sequence[Quote]
) -> None:
    """Save a model's name, texts and quotes, merging the texts with any simultaneous edit.

    `texts` has one pair per comparison criterion: (the text that the form showed, the text that was submitted).
    """
    locked = cards.lock_card(card)
    rules.check_lead(locked.step, user)
    rules.check_step_type(locked.step, StepType.MODELS)
    current = dict(enumerate(locked.sheet))
    wording.reword(locked, cards.clean_card_text(name))
    locked.sheet = [
        merge.merge_text(text.clean(seen), current.get(index, ""), text.clean(edited))
        for index, (seen, edited) in enumerate(texts)
    ]
    if quotes:
        locked.consultation_id = quotes[0].answer.item.consultation_id
    locked.save(update_fields=["sheet", "consultation"])
    locked.quotes.set(quotes)
    cards.broadcast_card(locked)
