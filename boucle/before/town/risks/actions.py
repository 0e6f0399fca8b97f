"""Keep one set of instructions for the risks of a hazard."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.db.models import F

from boucle.before.town import events
from boucle.before.town.enums import EntryVerb
from boucle.before.town.models import Entry, Risk
from boucle.before.town.risks import queries
from boucle.foundation.accounts.models import User


def share_instructions(
    *, entries: Sequence[Entry], verb: EntryVerb, changed: Mapping[str, list[str]], user: User | None, **kwargs: Any
) -> None:
    """Give a risk's new instructions to its siblings, and a new risk theirs. Then tell whatever quotes them."""
    for risk in (each for each in entries if isinstance(each, Risk)):
        siblings = queries.select_siblings(risk).exclude(pk=risk.pk)
        if verb == EntryVerb.CHANGED and "instructions" in changed:
            _spread(risk, changed["instructions"][0], user)
        elif verb == EntryVerb.ADDED:
            former = siblings.exclude(instructions="").values_list("instructions", flat=True).first() or ""
            _follow_addition(risk, former, user)


def _follow_addition(risk: Risk, former: str, user: User | None) -> None:
    if risk.instructions:
        _spread(risk, former, user)
    elif former:
        Risk.objects.filter(pk=risk.pk).update(instructions=former)


def _spread(risk: Risk, former: str, user: User | None) -> None:
    siblings = queries.select_siblings(risk).exclude(instructions=risk.instructions)
    siblings.update(instructions=risk.instructions, version=F("version") + 1)
    events.instructions_changed.send(Risk, risk=risk, former=former, user=user)
