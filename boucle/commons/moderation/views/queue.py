"""The moderation queue view."""

from django.http import HttpResponse

from boucle.commons.moderation import rules
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view


@member_view("GET")
def queue_list(request: MemberRequest) -> HttpResponse:
    """Show the moderation queue, with its first item open on wide screens."""
    rules.check_moderate(request.user)
    return workspace.render_workspace(request, None)
