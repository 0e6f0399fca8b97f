"""Let a coordinator activate a situation, edit its texts, change its phase or postpone its end review.

The *end review* is the day on which coordinators are asked whether the situation should be closed.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Unpack
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation, Template, Theme
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class Invitee:
    email: str
    theme: Theme | None = None


@transaction.atomic
def activate(
    *,
    territory: Territory,
    by: User,
    template: Template | None = None,
    guests: Sequence[Invitee] = (),
    form_key: UUID | None = None,
    **fields: Unpack[queries.SituationFields],
) -> Situation:
    """Activate a situation and invite `guests` as referents. A second call with the same `form_key` does nothing.

    Raises PermissionDenied for non-coordinators, and ValidationError for invalid fields.
    """
    accounts_rules.check_coordinate(by, territory.pk)
    is_replay = form_keys.find_replay(Situation, form_key) is not None
    situation = situations_actions.activate(territory=territory, by=by, template=template, form_key=form_key, **fields)
    if not is_replay:
        for invitee in guests:
            _invite(by, territory, invitee)
    return situation


@transaction.atomic
def open_situation(
    *,
    territory: Territory,
    by: User,
    guests: Sequence[Invitee],
    form_key: UUID | None,
    **fields: Unpack[queries.SituationFields],
) -> Situation:
    """Activate a situation without a plan, and begin its log with the opening."""
    is_replay = form_keys.find_replay(Situation, form_key) is not None
    situation = activate(territory=territory, by=by, guests=guests, form_key=form_key, **fields)
    if not is_replay:
        text = site_gettext("“%(name)s” is open.") % {"name": situation.name}
        action_recorded.send(sender=None, situation=situation, text=text, user=by)
    return situation


def _invite(by: User, territory: Territory, invitee: Invitee) -> None:
    try:
        accounts_actions.invite(by=by, email=invitee.email, offer=accounts_rules.ScopeOffer(territory, invitee.theme))
    except ValidationError as error:
        if "email" not in getattr(error, "error_dict", {}):
            raise
        # This guest is already a referent here, so no invitation is needed.


@transaction.atomic
def update_texts(
    *, situation: Situation, by: User, seen: str = "", **fields: Unpack[queries.SituationFields]
) -> Situation:
    """Save the situation's fields. If its banner or instructions changed, send the `action_recorded` signal.

    `seen` is the situation's version on the user's page, used to detect a concurrent edit.
    """
    accounts_rules.check_coordinate(by, situation.territory_id)
    updated = situations_actions.update_texts(situation=situation, seen=seen, **fields)
    if (updated.banner, updated.instructions) != (situation.banner, situation.instructions):
        text = " ".join([site_gettext("Public instructions changed:"), updated.banner, *updated.instructions])
        action_recorded.send(sender=None, situation=updated, text=text, user=by)
    return updated


def change_phase(*, situation: Situation, by: User, phase: Phase) -> Situation:
    accounts_rules.check_coordinate(by, situation.territory_id)
    return situations_actions.change_phase(situation=situation, phase=phase)


def postpone_end_review(*, situation: Situation, by: User, day: date) -> Situation:
    accounts_rules.check_coordinate(by, situation.territory_id)
    return situations_actions.postpone_end_review(situation=situation, day=day)
