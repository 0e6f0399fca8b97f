"""Add, publish and delete a plan's hazard zones."""

from typing import Any

from django.db import transaction

from boucle.before.plans import actions, rules
from boucle.before.plans.models import Plan
from boucle.before.town.models import HazardZone
from boucle.foundation.accounts.models import User


@transaction.atomic
def save_zone(*, plan: Plan, user: User, name: str, hazard: str, geometry: dict[str, Any], is_public: bool) -> None:
    """Add a hazard zone. If an identical zone exists, only update its visibility."""
    rules.check_manage(plan, user)
    same = [
        zone
        for zone in HazardZone.objects.filter(town=plan.territory, name=name, hazard=hazard)
        if zone.geometry == geometry
    ]
    zone = same[0] if same else HazardZone(town=plan.territory, name=name, hazard=hazard, geometry=geometry)
    zone.is_public = is_public
    zone.save()
    actions.invalidate_pages(plan)


@transaction.atomic
def set_visibility(*, plan: Plan, user: User, number: int, is_public: bool) -> None:
    rules.check_manage(plan, user)
    HazardZone.objects.filter(town=plan.territory, pk=number).update(is_public=is_public)
    actions.invalidate_pages(plan)


@transaction.atomic
def delete_zone(*, plan: Plan, user: User, number: int) -> None:
    rules.check_manage(plan, user)
    HazardZone.objects.filter(town=plan.territory, pk=number).delete()
    actions.invalidate_pages(plan)
