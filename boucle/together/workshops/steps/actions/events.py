"""Reveal a scenario's events one by one on all open pages."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops.models import Step
from boucle.together.workshops.steps.actions.workshop import lock_workshop


@transaction.atomic
def reveal_next_event(*, step: Step, user: User) -> str:
    """Reveal the scenario's next event. Raise NotAllowedError if the step has not begun or no event is left."""
    workshop = lock_workshop(step.workshop, user)
    locked = workshop.steps.get(pk=step.pk)
    if locked.began_at is None:
        raise NotAllowedError(_("Begin the step first: nobody would see the event."))
    if not locked.pending_events:
        raise NotAllowedError(_("All events are revealed. Write another one in “Change this step”."))
    event = locked.pending_events[0]
    locked.settings["told"] = len(locked.revealed_events) + 1
    locked.save(update_fields=["settings"])
    live_actions.broadcast(workshop.channel, step=workshop.step)
    return event
