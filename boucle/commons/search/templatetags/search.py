"""The related content tag, for any kind's detail page."""

from typing import Any

from django import template
from django.template import Context

from boucle.commons.search.fulltext import similarity
from boucle.foundation.lifecycle.models import Contribution

register = template.Library()


@register.inclusion_tag("search/related.html", takes_context=True)
def beside(context: Context, one: Contribution, besides: str = "") -> dict[str, Any]:
    place = context.get("territory") or one.territory
    return {"rows": similarity.list_related_results(one, place, besides=besides)}
