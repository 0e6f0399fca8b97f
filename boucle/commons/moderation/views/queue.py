"""The moderation queue view."""

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.commons.moderation import rules
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views import current_user


@never_cache
@require_safe
@login_required
def queue_list(request: HttpRequest) -> HttpResponse:
    """Show the moderation queue, with its first item open on wide screens."""
    rules.check_moderate(current_user.get_member(request))
    return workspace.render_workspace(request, None)
