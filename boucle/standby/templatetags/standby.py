"""The standby laptop's lines on the status page."""

from typing import Any

from django import template

from boucle.standby.pairing import queries

register = template.Library()


@register.inclusion_tag("standby/status.html")
def standby_status() -> dict[str, Any]:
    return queries.describe_status()
