"""The permission check and the page context shared by the dispatchers' views."""

from django.http import HttpRequest

from boucle.during.mutual_aid.board import queries
from boucle.during.mutual_aid.board.callbacks import group_by_person
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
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
    current_user.check_room_right(request, territory.pk)
    layout.set_page_context(request, territory, situations_queries.get_current_situation(territory))
    return territory


def build_board_context(territory: Territory, user: User, view: str) -> dict[str, object]:
    """Return what `board/base.html` needs: the territory, the current tab and the counts of the tabs."""
    return {
        "place": territory,
        "view": view,
        "current": {view: True},
        "open_count": queries.select_board_needs(territory, user).count(),
        "callback_count": len(group_by_person(queries.select_callbacks(territory, user))),
    }
