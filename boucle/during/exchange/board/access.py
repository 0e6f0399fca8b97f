"""Sign-in and permission checks shared by the dispatchers' views."""

from django.http import HttpRequest

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def get_board_territory(request: HttpRequest, slug: str) -> Territory:
    """Return the territory with this slug, and set it as the page's territory.

    Raise Http404 if it does not exist, and PermissionDenied if the user may not see its needs.
    """
    territory = or_404(territories_queries.find_by_slug(slug))
    accounts_rules.check_right(request.user, Right.SEE, territory_id=territory.pk, theme_id=None)
    layout.set_page_context(request, territory, situations_queries.get_current_situation(territory))
    return territory
