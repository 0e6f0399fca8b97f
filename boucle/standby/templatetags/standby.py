"""Template tags that show the standby laptop's state on the site."""

from typing import Any

from django import template

from boucle.standby.pairing import queries

register = template.Library()


@register.inclusion_tag("standby/status.html")
def standby_status() -> dict[str, Any]:
    return queries.describe_status()


@register.simple_tag
def standby_presence() -> dict[str, Any]:
    return queries.describe_presence()
