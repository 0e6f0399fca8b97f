"""Show what a town wrote on a page in another language."""

from django import template
from django.conf import settings
from django.urls import reverse
from django.utils.html import conditional_escape, format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from boucle.foundation.core import languages, stock_phrases
from boucle.foundation.documents.templatetags.documents import markdown_line
from boucle.foundation.situations.models import Situation

register = template.Library()
register.simple_tag(languages.get_language_code, name="language_code")
register.simple_tag(lambda: settings.LANGUAGE_CODE, name="site_language_code")
register.filter("translate_stock", stock_phrases.translate)


@register.simple_tag(takes_context=True)
def town_words(context: template.Context, text: object, is_markdown: bool = False) -> SafeString:
    """Translate a text that is still the model's. Mark any other as being in the commune's language."""
    translated = stock_phrases.find_translation(text) if isinstance(text, str) else str(text)  # or it is lazy
    html = (markdown_line if is_markdown else conditional_escape)(translated or str(text))
    home = context.get("home_territory")
    written_in = (home and home.own_language) or settings.LANGUAGE_CODE
    if translated or not text or written_in == languages.get_language_code():
        return SafeString(html)
    return format_html('<span lang="{}">{}</span>', written_in, html)


@register.simple_tag(takes_context=True)
def untranslated_notice(context: template.Context) -> str:
    """Tell a resident, in their language, that this page lacks it, and lead them back to those that have it."""
    request = context.get("request")
    if request is None or languages.get_page(request).is_for_residents or request.user.is_authenticated:
        return ""
    wanted = languages.get_page(request).preference.resident
    if not wanted or languages.covers_whole_site(wanted):
        return ""
    home = context.get("home_territory")
    with languages.use_resident_language(wanted):
        return format_html(
            '<p class="notice" lang="{}">{} <a href="{}">{}</a></p>',
            wanted,
            _("This page does not exist in your language."),
            reverse("site:territory", args=[home.slug]) if home else "/",
            _("Go to the alerts and instructions"),
        )


@register.simple_tag(takes_context=True)
def instruction_line(context: template.Context, situation: Situation, line: str) -> SafeString:
    if translated := situation.find_translated_line(line):
        return SafeString(markdown_line(translated))
    return town_words(context, line, is_markdown=True)
