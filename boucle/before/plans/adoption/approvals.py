"""Who must approve a plan besides its own authority, and when each of them did."""

from datetime import date
from typing import NamedTuple

from django.utils.translation import gettext as _

from boucle.before.plans.entries.pooled import REGIME as PICS
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import changes
from boucle.foundation.core import formatting
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

PGUI = "pgui"


class Approval(NamedTuple):
    authority: str
    on: date | None


def list_communes(plan: Plan) -> list[Territory]:
    """Return the communes of a group that take part in its plan."""
    inside = Territory.objects.filter(outward__outside=plan.territory, level=Level.COMMUNE)
    return list(inside.exclude(group_access=GroupAccess.NONE).order_by("name"))


def needs_mayors(plan: Plan) -> bool:
    return plan.regimes.filter(code=PICS).exists()


def list_approvals(plan: Plan) -> list[Approval]:
    """Return none for a plan that one decision adopts."""
    adoption = changes.list_adoptions(plan).first()
    adopted_on = adoption.on if adoption else None
    if plan.regimes.filter(code=PGUI).exists():
        return [
            Approval(_("Municipal council"), adopted_on),
            Approval(_("Governor"), _find_governors(plan, adopted_on)),
        ]
    if not needs_mayors(plan):
        return []
    dates = dict(plan.mayor_approvals.values_list("commune", "on"))
    mayors = [
        Approval(_("Mayor, %(commune)s") % {"commune": each.name}, dates.get(each.pk)) for each in list_communes(plan)
    ]
    return [Approval(_("President"), adopted_on), *mayors]


def summarize(plan: Plan) -> str:
    """Say, for the cover, how far the other approvals have got."""
    others = list_approvals(plan)[1:]
    if not others:
        return ""
    if needs_mayors(plan):
        counts = {"count": sum(each.on is not None for each in others), "total": len(others)}
        return _("mayors’ orders: %(count)d of %(total)d") % counts
    if day := others[0].on:
        return _("approved by the governor on %(day)s") % {"day": formatting.format_date(day)}
    return _("governor’s approval not recorded")


def _find_governors(plan: Plan, adopted_on: date | None) -> date | None:
    """An approval from before the last revision was that of another text."""
    approved = plan.milestones.filter(type=MilestoneType.APPROVED, on__gte=adopted_on or date.min)
    return approved.values_list("on", flat=True).first()
