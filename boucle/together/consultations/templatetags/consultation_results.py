"""The tabs of a results page, which `?part=` selects."""

from dataclasses import dataclass
from typing import Any

from django import template
from django.template import Context
from django.utils.translation import gettext_lazy

from boucle.together.consultations.views.facilitate.layout import Tab

register = template.Library()

PARTS = {
    "": gettext_lazy("Results"),
    "decision": gettext_lazy("Decision"),
    "themes": gettext_lazy("Themes"),
    "groups": gettext_lazy("Groups"),
    "statements": gettext_lazy("All the statements"),
    "method": gettext_lazy("Method and turnout"),
}


@dataclass(frozen=True)
class ResultTabs:
    part: str  # "" for the chart
    links: list[Tab]


@register.simple_tag(takes_context=True)
def get_result_tabs(context: Context, first_label: str = "", **contents: Any) -> ResultTabs:
    """Offer the chart, then each part whose keyword is truthy. An unknown or empty part shows the chart."""
    request = context["request"]
    offered = [name for name in PARTS if not name or contents.get(name)]
    asked = request.GET.get("part", "")
    part = asked if asked in offered else ""
    labels = {**PARTS, "": first_label or PARTS[""]}
    links = [Tab(labels[name], request.path + (f"?part={name}" if name else ""), name == part) for name in offered]
    return ResultTabs(part, links)
