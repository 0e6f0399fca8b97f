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
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import form_keys
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import PUBLIC_NATURES, Phase
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation, Template, Theme
from boucle.foundation.territories import queries as territories_queries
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
        invite_referents(territory=territory, by=by, guests=guests)
    return situation


def invite_referents(*, territory: Territory, by: User, guests: Sequence[Invitee]) -> None:
    for invitee in guests:
        _invite(by, territory, invitee)


def notify_referents(*, situation: Situation, by: User) -> None:
    """Tell the referents of a public crisis's themes that its directory is open. The call-out leaves them out."""
    if situation.nature not in PUBLIC_NATURES:
        return
    offered = [theme for branch in queries.list_offered_themes(situation) for theme in branch.list_themes()]
    scopes = Scope.objects.filter(
        territories_queries.match_within([situation.territory_id]),
        accounts_queries.match_right(Right.DECIDE),
        theme__in=offered,
        user__is_active=True,
    )
    with site_language():
        subject = _("The help directory is open: %(name)s") % {"name": situation.name}
        text = _("%(name)s: you review the listings of your theme, within %(hours)d hours.")
        messages_actions.notify(
            to=[scope.user for scope in scopes.select_related("user") if not situation.spares(scope.territory)],
            key=f"directory-open:{situation.pk}",
            text=text % {"name": situation.name, "hours": situation.decision_hours},
            path=reverse("moderation:pending"),
            email=messages_actions.Email(subject, context={"territory_id": situation.territory_id}),
            by=by,
        )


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
