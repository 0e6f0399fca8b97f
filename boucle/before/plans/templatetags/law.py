"""Template tags for legal checklists, coverage and deadlines."""

from django import template
from django.template import Context

from boucle.before.plans.law import charts, checklists, coverage, deadlines
from boucle.before.plans.law.regimes import BilingualText
from boucle.before.plans.models import Plan, Section

register = template.Library()
register.filter("duty_status", charts.format_duty_status)


@register.filter
def localized(text: BilingualText) -> str:
    return checklists.localize(text)


@register.simple_tag
def list_plan_coverage(plan: Plan) -> list[coverage.ChecklistCoverage]:
    return coverage.list_coverage(plan)


@register.simple_tag(takes_context=True)
def list_plan_deadlines(context: Context, plan: Plan) -> list[deadlines.Deadline]:
    return deadlines.list_legal_deadlines(plan, is_staff=bool(context.get("is_staff")))


@register.simple_tag
def list_section_points(
    covered_lists: list[coverage.ChecklistCoverage], section: Section
) -> list[coverage.SectionPoint]:
    return coverage.list_section_points(covered_lists, section)
