"""Template tag that shows the standby laptop's state on the site's status page."""

from typing import Any

from django import template

from boucle.standby.pairing import queries

register = template.Library()


@register.inclusion_tag("standby/status.html")
def standby_status() -> dict[str, Any]:
    return queries.describe_status()
