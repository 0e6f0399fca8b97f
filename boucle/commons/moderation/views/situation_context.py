"""Lookups, permission checks and page context, shared by the situation views and the dashboard views."""

from typing import Any

from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations import queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


def require_coordinator(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    """Return the territory and the user, and set the page's territory. Raise PermissionDenied for non-coordinators."""
    territory = get_object_or_404(Territory, slug=slug)
    accounts_rules.check_coordinate(request.user, territory.pk)
    layout.set_page_context(request, territory, None)
    return territory, current_user.get_member(request)


def get_own_situation_or_404(territory: Territory, slug: str) -> Situation:
    """Return the territory's own situation with this slug. One inherited from an enclosing territory is a 404."""
    return get_object_or_404(queries.list_own_situations(territory), slug=slug)


def get_visible_situation_or_404(territory: Territory, slug: str) -> Situation:
    return or_404(queries.find_by_slug(territory, slug))


def set_situation_context(request: HttpRequest, situation: Situation | None) -> dict[str, Any]:
    """Set the page's situation, so that the layout can flag an exercise. Return the template context."""
    layout.set_page_context(request, layout.get_request_territory(request), situation)
    return {"situation": situation}
