"""Template filters that format dates, times, durations, distances and text in the active language."""

from django import template

from boucle.foundation.core import formatting
from boucle.foundation.core import text as core_text

register = template.Library()
register.filter("day", formatting.format_long_date)
register.filter("plain_day", formatting.format_date)
register.filter("short_day", formatting.format_short_date)
register.filter("hour", formatting.format_time)
register.filter("day_and_hour", formatting.format_long_datetime)
register.filter("ago", formatting.format_age)
register.filter("duration", formatting.format_elapsed)
register.filter("kilometres", formatting.format_distance)


@register.filter(is_safe=True)
def spaced(value: object) -> object:
    """Apply French spacing before punctuation to user text; other values pass through."""
    return core_text.apply_french_spacing(value) if isinstance(value, str) else value


@register.filter
def lowerfirst(value: object) -> str:
    text = str(value)
    return text[:1].lower() + text[1:]
