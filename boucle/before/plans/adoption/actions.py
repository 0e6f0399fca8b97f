"""Adopt a plan, or confirm that it is still right. Neither publishes any of its sections."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, queries, rules
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.leaflet import actions as leaflet_actions
from boucle.before.plans.models import MayorApproval, Plan
from boucle.before.plans.printing import actions as printing_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.sections import changes
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory


def adopt_plan(*, plan: Plan, user: User, on: date, publishes_leaflet: bool = False, seen: int | None = None) -> None:
    """A later adoption is a full revision. Raises NotAllowedError for a future date."""
    is_revision = changes.list_adoptions(plan).filter(on__lt=on).exists()
    event = MilestoneType.REVISED if is_revision else MilestoneType.ADOPTED
    with transaction.atomic():
        confirm_plan(plan=plan, user=user, seen=seen)
        milestone = actions.add_milestone(plan=plan, user=user, type=event, on=on)
        if publishes_leaflet:
            leaflet_actions.save_leaflet(town=plan.territory, user=user, is_public=True)
    printing_actions.freeze_copy(milestone)


@transaction.atomic
def confirm_plan(*, plan: Plan, user: User, seen: int | None = None) -> None:
    """Approve every section. `seen` is the number of changes that the plan had when the user read it."""
    rules.check_manage(plan, user)
    if seen is not None and seen != changes.count_changes(plan, plan.created_at):
        raise NotAllowedError(_("The plan has changed since you opened this page. Read it again, then confirm."))
    plan.sections.filter(queries.UNPUBLISHED_SECTIONS).update(reviewed_on=clock.today())
    for section in queries.list_sections().published().filter(plan=plan):
        sections_actions.verify_section(section=section, user=user)
    plan.reread_on = clock.today()
    plan.save(update_fields=["reread_on"])
    actions.invalidate_pages(plan)


@transaction.atomic
def record_mayors(*, plan: Plan, user: User, dates: Mapping[Territory, date | None]) -> None:
    """Record the date of each mayor's order. Once every commune has one, the legal duty is met."""
    rules.check_manage(plan, user)
    plan.mayor_approvals.filter(commune__in=dates).delete()
    MayorApproval.objects.bulk_create(MayorApproval(plan=plan, commune=each, on=on) for each, on in dates.items() if on)
    given = list(filter(None, dates.values()))
    if given and len(given) == len(dates):
        actions.add_milestone(plan=plan, user=user, type=MilestoneType.MAYORS, on=max(given))
    actions.invalidate_pages(plan)
