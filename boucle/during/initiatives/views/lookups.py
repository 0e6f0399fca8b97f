"""Resolve the situation that a URL names."""

from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


def get_requested_situation(territory: Territory, slug: str) -> Situation | None:
    """Return the situation with this slug, or the current one if the slug is empty. Raise Http404 if unknown."""
    if not slug:
        return situations_queries.get_current_situation(territory)
    return or_404(situations_queries.find_by_slug(territory, slug) if "\x00" not in slug else None)
