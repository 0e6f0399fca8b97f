"""Template tags for related contributions, and for the options of a list's filters."""

from collections.abc import Iterable
from html import escape
from typing import Any

from django import template
from django.template import Context
from django.utils.safestring import SafeString, mark_safe

from boucle.commons.search.fulltext import similarity
from boucle.commons.search.lists.choices import Choice
from boucle.foundation.lifecycle.models import Contribution

register = template.Library()


@register.inclusion_tag("search/related.html", takes_context=True)
def related_contributions(context: Context, contribution: Contribution, excluded_kind: str = "") -> dict[str, Any]:
    place = context.get("territory") or contribution.territory
    return {"rows": similarity.list_related_results(contribution, place, excluded_kind=excluded_kind)}


@register.simple_tag
def options(choices: Iterable[Choice]) -> SafeString:
    """Render a filter's options. A template's loop over the themes would take a tenth of a list's time."""
    return mark_safe("".join(map(_format_option, choices)))


def _format_option(choice: Choice) -> str:
    state = " selected" if choice.is_chosen else ""
    return f'<option value="{escape(str(choice.value))}"{state}>{escape(str(choice.label))}</option>'
