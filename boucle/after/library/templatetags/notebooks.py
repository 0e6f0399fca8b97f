"""Template tag that finds notebooks for the search page. Notebooks are not in the search index."""

from django import template

from boucle.after.library.models import Notebook
from boucle.after.library.notebooks import queries
from boucle.foundation.core import text
from boucle.foundation.territories.models import Territory

register = template.Library()


@register.simple_tag
def search_notebooks(place: Territory, query: str) -> list[Notebook]:
    """Return the public notebooks whose title or introduction has every word of the query."""
    wanted = set(text.list_stems(query))
    notebooks = queries.list_notebooks(place, is_editor=False) if wanted else ()
    return [each for each in notebooks if wanted <= set(text.list_stems(f"{each.title} {each.introduction}"))]
