"""Template tag that lists the contributions related to the one on the page."""

from typing import Any

from django import template
from django.template import Context

from boucle.commons.search.fulltext import similarity
from boucle.foundation.lifecycle.models import Contribution

register = template.Library()


@register.inclusion_tag("search/related.html", takes_context=True)
def related_contributions(context: Context, contribution: Contribution, excluded_kind: str = "") -> dict[str, Any]:
    place = context.get("territory") or contribution.territory
    return {"rows": similarity.list_related_results(contribution, place, excluded_kind=excluded_kind)}
