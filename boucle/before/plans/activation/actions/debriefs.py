"""Save and publish the debrief of an activation."""

from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.actions.activations import lock_activation
from boucle.before.plans.models import Activation, Debrief
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation

DEBRIEF_TEXT_FIELDS = ("expected", "happened", "why", "next")


def get_or_create_activation(*, situation: Situation) -> Activation:
    """Return the situation's activation, creating an empty one if needed so that a debrief can be attached to it."""
    defaults = {"started_at": situation.activated_at, "ended_at": situation.closed_at}
    return Activation.objects.get_or_create(situation=situation, defaults=defaults)[0]


@transaction.atomic
def save_debrief(*, activation: Activation, user: User, seen: str | None = None, **fields: Any) -> Debrief:
    """Create or update the activation's debrief from `fields`, which are `Debrief` field values.

    `seen` is the `get_debrief_version` token that the form carried. Raises NotAllowedError if the debrief has changed
    since, if the date is invalid, or if `expected` or `happened` is empty.
    """
    activation_rules.check_run(activation, user)
    locked = lock_activation(activation)
    debrief = Debrief.objects.filter(activation=locked).first() or Debrief(activation=locked)
    before = {name: getattr(debrief, name) for name in fields}
    for name, value in fields.items():
        setattr(debrief, name, text.clean(value) if name in DEBRIEF_TEXT_FIELDS else value)
    if debrief.pk and all(getattr(debrief, name) == value for name, value in before.items()):
        return debrief  # a resubmitted form
    if seen is not None and seen != get_debrief_version(Debrief.objects.filter(activation=locked).first()):
        raise NotAllowedError(
            _("This debrief has changed since you opened this page. Read it again; your text is kept below.")
        )
    _validate_debrief(locked, debrief)
    debrief.written_at = clock.now()
    debrief.written_by = user
    debrief.is_open = False  # unpublish the debrief, because nobody has previewed the new text
    debrief.save()
    if locked.plan:
        actions.invalidate_pages(locked.plan)
    return debrief


def get_debrief_version(debrief: Debrief | None) -> str:
    """Return the debrief's optimistic locking token, which changes on every save."""
    return debrief.written_at.isoformat() if debrief else ""


def _validate_debrief(activation: Activation, debrief: Debrief) -> None:
    if not debrief.expected or not debrief.happened:
        raise NotAllowedError(_("Describe what was expected and what happened."))
    if not timezone.localdate(activation.started_at) <= debrief.held_on <= clock.today():
        raise NotAllowedError(_("The debrief date must be between the start of the activation and today."))


@transaction.atomic
def set_debrief_public(*, activation: Activation, user: User, is_open: bool) -> Debrief:
    activation_rules.check_run(activation, user)
    debrief = Debrief.objects.select_for_update(of=("self",)).filter(activation=activation).first()
    if debrief is None:
        raise NotAllowedError(_("Write the debrief first."))
    debrief.is_open = is_open
    debrief.save(update_fields=["is_open"])
    if activation.plan:
        actions.invalidate_pages(activation.plan)
    return debrief
