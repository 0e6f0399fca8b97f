"""Telephone numbers as links: a cell or a field may hold two."""

from django import template
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from boucle.foundation.files.cells import marks

register = template.Library()


@register.filter
def link_phones(said: str, css: str = "") -> SafeString:
    """A link for each number; `css`: a class of the links."""
    mark = format_html(' class="{}"', css) if css else ""
    return format_html_join(
        ", ", '<a{} href="tel:{}">{}</a>', ((mark, dialled(phone), phone) for phone in marks.split_phones(said))
    )


@register.filter
def dialled(phone: str) -> str:
    return "".join(
        sign
        for sign in phone.replace("(0)", "" if phone.startswith(("+", "00")) else "0")
        if sign.isdigit() or sign == "+"
    )
