"""Template filters that render phone numbers as links."""

from django import template
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from boucle.foundation.files.cells import scalars

register = template.Library()


@register.filter
def link_phones(said: str, css: str = "") -> SafeString:
    class_attribute = format_html(' class="{}"', css) if css else ""
    return format_html_join(
        ", ",
        '<a{} href="tel:{}">{}</a>',
        ((class_attribute, dialled(phone), phone) for phone in scalars.split_phones(said)),
    )


@register.filter
def dialled(phone: str) -> str:
    return "".join(
        char
        for char in phone.replace("(0)", "" if phone.startswith(("+", "00")) else "0")
        if char.isdigit() or char == "+"
    )
