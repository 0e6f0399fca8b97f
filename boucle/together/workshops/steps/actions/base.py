"""Row locks and live events shared by all workshop actions."""

from django.db.models import QuerySet

from boucle.foundation.accounts.models import User
from boucle.foundation.core import fast_select
from boucle.foundation.live import actions as live_actions
from boucle.together.workshops import rules
from boucle.together.workshops.models import CardCounter, Step, Workshop


def lock_workshop(workshop: Workshop, user: User) -> Workshop:
    """Reload and lock the workshop.

    Raise ForbiddenError if the user is not one of its facilitators, and NotAllowedError if it has ended.
    """
    rules.check_facilitate(workshop, user)
    locked = (
        Workshop.objects.select_for_update(of=("self",)).select_related("contribution__territory").get(pk=workshop.pk)
    )
    rules.check_not_ended(locked)
    return locked


def lock_step(step: Step, leader: rules.Leader | None = None) -> Step:
    """Reload and lock the step. If `leader` is given, raise unless they are a facilitator or the table's rapporteur."""
    steps = Step.objects.select_for_update(of=("self",))
    locked = steps.select_related("workshop__contribution", "table__breakout").get(pk=step.pk)
    if leader is not None:
        rules.check_lead(locked, leader)
    return locked


def take_card_number(step: Step) -> int:
    """Return the number of the workshop's next card. Call this inside a transaction."""
    counter = next(iter(_lock_counter(workshop_id=step.workshop_id)), None)
    if counter is None:
        counter, _is_new = CardCounter.objects.select_for_update().get_or_create(workshop_id=step.workshop_id)
    counter.last += 1
    counter.save(update_fields=["last"])
    return counter.last


def reload_pages(workshop: Workshop, scope: str = "all") -> None:
    """Tell participants' open pages to reload. `scope` selects them: `all`, `table-12`, `step-3`, `person-7`…"""
    live_actions.broadcast(workshop.channel, reload=scope)


def reload_step_pages(step: Step) -> None:
    """Reload the pages of the step's table, or all pages for a plenary step."""
    reload_pages(step.workshop, f"table-{step.table_id}" if step.table_id else "all")


def refresh_counts(workshop: Workshop) -> None:
    """Tell open dashboards and projector screens to refresh. Participants' pages do not reload."""
    live_actions.broadcast(workshop.channel, counts=True)


@fast_select.cache_sql
def _lock_counter(*, workshop_id: int) -> QuerySet[CardCounter]:
    return CardCounter.objects.select_for_update().filter(workshop=workshop_id)
