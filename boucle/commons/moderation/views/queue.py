"""The moderation queue view."""

from django.http import HttpResponse
from django.shortcuts import render

from boucle.commons.moderation import rules
from boucle.commons.moderation.enums import Tab
from boucle.commons.moderation.queries import queue as moderation_queue
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view

HOME_COUNT = 4


@member_view("GET")
def staff_home(request: MemberRequest) -> HttpResponse:
    """Show the member's home page: running crises, open items and fiches. With `vue` or `apres`, show the queue."""
    rules.check_moderate(request.user)
    if "vue" in request.GET or "apres" in request.GET:
        return workspace.render_workspace(request, None)
    queue = moderation_queue.build_queue(request.user, Tab.MINE)
    entries = moderation_queue.list_queue_entries(queue.order[:HOME_COUNT], request.user)
    workspace.set_page_context(request, request.user)
    return render(request, "moderation/home.html", {"queue": queue, "entries": entries, "tab_query": ""})


@member_view("GET")
def queue_list(request: MemberRequest) -> HttpResponse:
    """Show the moderation queue, with its first item open on wide screens."""
    rules.check_moderate(request.user)
    return workspace.render_workspace(request, None)
