"""Show a card's Delphi verdict beside its text."""

from django import template
from django.utils.html import format_html

from boucle.together.workshops.models import Card

register = template.Library()


@register.filter
def verdict(card: Card | None) -> str:
    if not card or not card.delphi:
        return ""
    return format_html(' <span class="badge delphi {}">{}</span>', card.delphi["style"], card.delphi_verdict)
