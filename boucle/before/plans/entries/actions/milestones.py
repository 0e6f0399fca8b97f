"""Record in a plan that its contacts were checked, which restarts the legal deadline."""

from datetime import date
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.entries import queries
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Milestone, Plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory


@transaction.atomic
def add_contacts_verified_milestone(*, plan: Plan, user: User) -> Milestone:
    """Add a "contacts verified" milestone, with the date of the last verification.

    Raises if the user does not manage the plan or a directory entry is unverified.
    """
    rules.check_manage(plan, user)
    day: date | None = queries.find_verification_date(plan)
    if day is None:
        raise NotAllowedError(_("Some directory rows have not been checked yet: start with those."))
    return actions.add_milestone(plan=plan, user=user, type=MilestoneType.CONTACTS, on=day)


def record_yearly_check(*, town: Territory, **kwargs: Any) -> None:
    for plan in Plan.objects.filter(territory=town, sections__persons__isnull=False).distinct():
        now = {"written_at": clock.now()}
        Milestone.objects.get_or_create(plan=plan, type=MilestoneType.CONTACTS, on=clock.today(), defaults=now)
        actions.invalidate_pages(plan)
