"""The moderation queue view."""

from django.http import HttpResponse
from django.shortcuts import render

from boucle.commons.moderation import rules
from boucle.commons.moderation.queries import unconfirmed
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view


@member_view("GET")
def staff_home(request: MemberRequest) -> HttpResponse:
    """Show the member's home page: running crises, open items and fiches. With `vue` or `apres`, show the queue."""
    rules.check_moderate(request.user)
    if "vue" in request.GET or "apres" in request.GET:
        return workspace.render_workspace(request, None)
    workspace.set_page_context(request, request.user)
    scope = accounts_queries.list_scopes(request.user).first()
    context = {
        "own_territory": scope.territory if scope else None,
        "to_confirm": unconfirmed.select_to_confirm(request.user).count(),
    }
    return render(request, "moderation/home.html", context)


@member_view("GET")
def queue_list(request: MemberRequest) -> HttpResponse:
    """Show the moderation queue, with its first item open on wide screens."""
    rules.check_moderate(request.user)
    return workspace.render_workspace(request, None)
