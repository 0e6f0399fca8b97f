"""Template tags for Markdown and QR codes; also called from Python."""

from django import template
from django.utils.html import format_html
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _

from boucle.foundation.documents import engine

register = template.Library()


@register.simple_tag(name="qr")
def qr_svg(url: str, label: str = "") -> SafeString:
    side, path = engine.build_qr_path(url)
    aria_label = label or _("QR code linking to this page")
    return format_html(
        '<svg viewBox="0 0 {} {}" role="img" aria-label="{}"><path stroke="currentColor" d="{}"/></svg>',
        side,
        side,
        aria_label,
        path,
    )


@register.filter
def markdown(text: str) -> SafeString:
    return mark_safe(engine.render_markdown(text))


@register.filter
def markdown_line(text: str) -> SafeString:
    return mark_safe(engine.render_markdown_inline(text))


@register.filter
def summary(text: str, max_length: int = 160) -> str:
    return engine.summarize(text, max_length)
