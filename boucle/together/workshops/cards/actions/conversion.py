"""Convert a card into a lesson, a library article or an initiative.

The result is moderated like any contribution, and links back to the workshop.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType, Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions.cards import lock_card
from boucle.together.workshops.models import Card

MAX_TITLE_LENGTH = 120


@dataclass(frozen=True)
class ConversionTarget:
    """A kind of contribution that a card can be converted to. `content` builds its fields from the card's text."""

    label: Any
    kind: str
    content: Callable[[str], dict[str, Any]]


TARGETS = {
    "lesson": ConversionTarget(gettext_lazy("a lesson"), "lesson", lambda text: {"happened": text}),
    "method": ConversionTarget(gettext_lazy("a library method"), "sheet", lambda text: {"variety": "method"}),
    "reference": ConversionTarget(gettext_lazy("a library reference"), "sheet", lambda text: {"variety": "reference"}),
    "initiative": ConversionTarget(
        gettext_lazy("an initiative"), "initiative", lambda text: {"variety": "initiative", "side": "give"}
    ),
}


def list_targets() -> list[tuple[str, Any]]:
    return [(code, target.label) for code, target in TARGETS.items()]


@transaction.atomic
def convert_card(*, card: Card, user: User, target: str) -> Contribution:
    rules.check_facilitate(card.step.workshop, user)
    if target not in TARGETS:
        raise NotAllowedError(_("Choose the type of listing to create."))
    locked = lock_card(card)
    chosen = TARGETS[target]
    existing = locked.became.filter(kind=chosen.kind, source_key="").first()  # a sheet of the kit has a key
    if existing is not None:
        return existing
    workshop = locked.step.workshop.contribution
    principal = lifecycle_rules.Principal(user=user)
    title = truncate(locked.text, MAX_TITLE_LENGTH)
    proposed = lifecycle_actions.propose(
        kind=chosen.kind,
        territory=workshop.territory,
        content={"title": title, "text": locked.full_text, **chosen.content(locked.full_text)},
        by=principal,
        origin=Origin.STAFF,
        source=workshop.title,
    )
    lifecycle_actions.create_link(
        source=proposed.contribution, target=workshop, type=LinkType.LEARNT_FROM, by=principal
    )
    locked.became.add(proposed.contribution)
    return proposed.contribution
