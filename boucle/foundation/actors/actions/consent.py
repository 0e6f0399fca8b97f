"""Give and withdraw consent to be listed. Only the actor can do so, and no moderation delays a withdrawal."""

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.foundation.actors import rules
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Meeting
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.territories import actions as territories_actions


@transaction.atomic
def withdraw_consent(*, contribution: Contribution, by: Principal) -> Contribution:
    """Withdraw the actor from the directory and end their pending meeting requests."""
    withdrawn = lifecycle_actions.withdraw(contribution=contribution, by=by)
    columns.overwrite(Actor.objects.filter(pk=withdrawn.pk), agreed_at=None, is_shared=False)
    pending = Meeting.objects.filter(Q(asker=withdrawn.pk) | Q(asked=withdrawn.pk), answer=RequestStatus.ASKED)
    pending.update(answer=RequestStatus.ENDED, answered_at=clock.now(), words="")
    return withdrawn


@transaction.atomic
def renew_consent(*, contribution: Contribution, by: Principal) -> Contribution:
    """Record consent again. An archived entry is published again; a withdrawn one goes back to moderation."""
    actor = Actor.objects.select_related("contribution").get(pk=contribution.pk)
    rules.check_actor(actor, by)
    actor.agreed_at = clock.now()
    actor.save(update_fields=["agreed_at"])
    contribution.actor = actor
    return lifecycle_actions.restore(contribution=contribution, by=by)


@transaction.atomic
def set_sharing(*, actor: Actor, is_shared: bool, by: Principal) -> Actor:
    rules.check_actor(actor, by)
    locked = Actor.objects.select_for_update().get(pk=actor.pk)
    if is_shared and locked.agreed_at is None:
        raise NotAllowedError(_("You have left the directory: come back to it first."))
    if locked.is_shared and not is_shared:
        columns.overwrite(locked, is_shared=False)
    locked.is_shared = is_shared
    locked.save(update_fields=["is_shared"])
    territories_actions.bump_revision(territory_id=actor.contribution.territory_id)
    return locked
