"""Template filter that turns references in a log entry, such as "line 12" or "signal 4", into links."""

import re

from django import template
from django.urls import reverse
from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from boucle.foundation.core import text as core_text

register = template.Library()

# Matches “ligne 12”, “lines 12, 14 and 15” and “signal n° 4”, in French and English alike.
REFERENCE = re.compile(
    r"\b(lignes?|lines?|signalements?|signaux|signals?)(\s+(?:n°\s*)?)(\d{1,9}(?:(?:,\s*|\s+(?:et|and)\s+)\d{1,9})*)",
    re.I,
)
NUMBER = re.compile(r"\d+")


@register.filter
def link_numbers(text: str, room: int) -> SafeString:
    """Link the references such as "line 12" or "signal 4" in a text. `room` is the id of the crisis room."""

    def link(found: re.Match[str]) -> str:
        route = "crisis:line" if found[1].lower().startswith("li") else "crisis:signal"
        return (
            found[1]
            + found[2]
            + NUMBER.sub(lambda at: _format_link(reverse(route, args=[room, at[0]]), at[0]), found[3])
        )

    return mark_safe(REFERENCE.sub(link, escape(core_text.apply_french_spacing(text))))


def _format_link(url: str, number: str) -> str:
    return f'<a href="{url}">{number}</a>'
