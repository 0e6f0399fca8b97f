"""Show what the configured SMS gateway can do."""

import math
from typing import Any

from django import template

from boucle.foundation.sms import backends, queries

register = template.Library()


@register.inclusion_tag("sms/capabilities.html")
def sms_capabilities() -> dict[str, Any]:
    rate = backends.get_rate() if queries.has_gateway() else 0
    if not rate:
        return {}
    return {
        "capabilities": backends.get_capabilities(),
        "can_receive_replies": queries.can_receive_replies(),
        "can_receive_receipts": queries.can_receive_receipts(),
        "hourly_rate": round(rate * 3600),
        "backlog_minutes": math.floor(queries.select_queued().count() / rate / 60),
    }
