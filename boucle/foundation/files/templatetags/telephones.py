"""Template filter that renders phone numbers as links."""

from django import template
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from boucle.foundation.core import phones

register = template.Library()


@register.filter
def link_phones(text: str | None, css: str = "") -> SafeString:
    """Render each phone number in the text as a `tel:` link. Text without a number is left plain."""
    parts = (each.strip() for part in phones.split(text or "") for each in phones.split_after_numbers(part))
    return format_html_join(", ", "{}", ((_link_phone(part, css),) for part in parts))


def _link_phone(text: str, css: str) -> str:
    if not (number := phones.to_dialable(text)):
        return text
    return format_html('<a{} href="tel:{}">{}</a>', format_html(' class="{}"', css) if css else "", number, text)
