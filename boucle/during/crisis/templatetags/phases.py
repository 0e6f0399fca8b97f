"""Show a crisis's phase on its situation reports."""

from django import template

from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.phases.queries import describe_phase

register = template.Library()


@register.filter
def phase_of(report: SituationReport) -> str:
    return describe_phase(report.room, report.to_at)
