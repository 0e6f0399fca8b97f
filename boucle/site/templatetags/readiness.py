"""Template tag for the staff home's figures: how ready is the territory that the member coordinates?"""

from dataclasses import dataclass
from typing import Any

from django import template
from django.db.models import Max
from django.urls import reverse
from django.utils import formats
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.after.lessons import queries as lessons_queries
from boucle.before.plans import queries as plans_queries
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import coverage, deadlines
from boucle.before.plans.law.engine import Status
from boucle.before.plans.models import Milestone, Plan
from boucle.before.town.checks.queries import count_pending
from boucle.during.crisis.alerts.subscribers import queries as subscribers_queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.site.group import queries as group_queries
from boucle.site.membership import queries as membership_queries

register = template.Library()


@dataclass(frozen=True)
class Figure:
    label: str
    value: Any
    url: str
    unit: str = ""
    note: str = ""
    tone: str = ""


@register.inclusion_tag("site/readiness.html")
def readiness(user: User) -> dict[str, Any]:
    scope = accounts_queries.list_scopes(user).filter(post=Post.COORDINATOR).first()
    if scope is None:
        return {}
    place = scope.territory
    if place.has_left:
        return {"place": place, "departure": membership_queries.find_departure(place)}
    return {
        "figures": _list_figures(place),
        "place": place,
        "to_confirm": sum(count_pending(place).values()),
        "first_steps": membership_queries.list_first_steps(place, user) if place.is_current_guest else [],
    }


def _list_figures(place: Territory) -> list[Figure]:
    lessons = lessons_queries.list_open_lessons(place).count()
    return [
        _describe_plan(place),
        _describe_last_exercise(place),
        _describe_subscribers(place) if place.level == Level.COMMUNE else _describe_communes(place),
        Figure(_("Open lessons"), lessons, reverse("lessons:dashboard", args=[place.slug])),
    ]


def _describe_subscribers(commune: Territory) -> Figure:
    count = subscribers_queries.select_subscribers(commune).values("destination").distinct().count()
    return Figure(_("Alert subscribers"), count, reverse("crisis:subscribers", args=[commune.slug]))


def _describe_communes(group: Territory) -> Figure:
    rows = [row for row in group_queries.list_rows(group) if not row.has_left]
    ready = sum(row.is_up_to_date for row in rows)
    url = reverse("site:communes", args=[group.slug])
    return Figure(_("Communes with an up-to-date plan"), ready, url, f"/ {len(rows)}")


def _describe_plan(place: Territory) -> Figure:
    """Give the legal points of the territory's own first plan or, without a checklist, how many plans it has."""
    plans = Plan.objects.filter(territory=place)
    plan = plans.order_by("pk").first()
    checklists = coverage.list_coverage(plan) if plan else []
    total = sum(each.total + len(each.duties) for each in checklists)
    if plan is None or not total:
        count = plans.count() if plan else 0
        note, tone = ("", "") if count else (_("Write the first one"), "warning")
        return Figure(_("Plans"), count, reverse("plans:managed_plans", args=[place.slug]), note=note, tone=tone)
    left = total - sum(each.covered_count + each.done_count for each in checklists)
    note = ngettext("%(count)s to complete", "%(count)s to complete", left) % {"count": left} if left else ""
    url = plans_queries.build_law_url(plan)
    tone = "warning" if left else "success"
    if plan.is_rereading_due:
        note = _("To reread")
        tone = "warning"
    if late := sum(each.status == Status.LATE for each in deadlines.list_legal_deadlines(plan, is_staff=True)):
        note = ngettext("%(count)s deadline missed", "%(count)s deadlines missed", late) % {"count": late}
        tone = "warning"
    return Figure(_("Legal points of the plan"), total - left, url, f"/ {total}", note, tone)


def _describe_last_exercise(place: Territory) -> Figure:
    milestones = Milestone.objects.filter(plan__territory=place, type=MilestoneType.EXERCISED)
    day = milestones.aggregate(last=Max("on"))["last"]
    label = _("Last exercise or activation")
    url = reverse("plans:managed_plans", args=[place.slug])
    if day is None:
        return Figure(label, "–", url, note=_("None recorded in a plan"), tone="warning")
    return Figure(label, formats.date_format(day, "j b"), url, unit=str(day.year))
