"""Consultations that reach their stage by the real actions."""

import itertools
from typing import Any

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Consultation, Item, Participant, Round
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions
from tests.factories import accounts, contributions

numbers = itertools.count(1)


def consultation(
    method: Method = Method.DELPHI,
    *,
    territory: Territory | None = None,
    user: User | None = None,
    access: Access = Access.PUBLIC,
    **settings: Any,
) -> Consultation:
    """One in preparation, held by a coordinator of its territory."""
    place = territory or contributions.commune()
    return setup_actions.create_consultation(
        territory=place,
        user=user or accounts.coordinator(place),
        title=f"Que faire avant une coupure {next(numbers)} ?",
        text="Une consultation inventée pour les essais.",
        method=method,
        access=access,
        **settings,
    )


def facilitator(row: Consultation) -> User:
    assert row.facilitator is not None
    return row.facilitator


def item(row: Consultation, type: ItemType = ItemType.SCALE, text: str = "", **fields: Any) -> Item:  # noqa: A002  # the model's own name
    return setup_actions.add_item(
        consultation=row,
        user=facilitator(row),
        type=type,
        text=text or f"La commune rend visite aux foyers {next(numbers)}.",
        **fields,
    )


def open_round(row: Consultation, items: list[Item] | None = None, **fields: Any) -> Round:
    """A round that is open, asking these items (one on a scale when none is given)."""
    user = facilitator(row)
    planned = rounds_actions.plan_round(consultation=row, user=user, items=items or [item(row)], **fields)
    opened = rounds_actions.open_round(round=planned, by=lifecycle_rules.Principal(user=user))
    row.refresh_from_db()
    return opened


def close_round(round_: Round) -> Round:
    user = facilitator(round_.consultation)
    return rounds_actions.close_round(round=round_, by=lifecycle_rules.Principal(user=user))


def close(row: Consultation) -> Consultation:
    return rounds_actions.close_consultation(consultation=row, by=lifecycle_rules.Principal(user=facilitator(row)))


def invited(row: Consultation, number: int = 2, **fields: Any) -> list[panel_actions.Invitation]:
    """That many panellists, with their codes."""
    user = facilitator(row)
    found = [f"personne{next(numbers)}@exemple.fr" for _ in range(number)]
    return [
        panel_actions.invite_person(consultation=row, user=user, details=ContactDetails(email=email), **fields)
        for email in found
    ]


def participant(row: Consultation, **fields: Any) -> tuple[Participant, str]:
    """Join an open consultation; return the participant and their code."""
    return answers.join_consultation(consultation=row, **fields)


def answered(round_: Round, value: Any, *, reason: str = "", **fields: Any) -> Participant:
    """Create a participant who submits the same answer to every item of a round."""
    made, code = participant(round_.consultation, **fields)
    for asked in round_.asked.select_related("item"):
        answers.save_answer(participant=made, item=asked.item, value=value, reason=reason, may_quote=bool(reason))
    answers.submit_ballot(participant=made, code=code)
    return made
