"""Show one contribution of the moderation queue, reveal its private contacts, or claim it."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views import current_user
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules


@never_cache
@require_safe
@login_required
def item_detail(request: HttpRequest, reference: str) -> HttpResponse:
    """Show one item beside the queue."""
    return workspace.render_workspace(request, workspace.get_item_or_404(request, reference))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def item_contacts(request: HttpRequest, reference: str) -> HttpResponse:
    """Reveal an item's private contacts. POST only, because the access is logged."""
    contribution = workspace.get_item_or_404(request, reference)
    if request.method != "POST":
        return redirect(workspace.build_item_url(contribution, workspace.get_tab(request)))
    contacts = lifecycle_actions.access_contacts(contribution=contribution, reader=current_user.get_member(request))
    return workspace.render_workspace(request, contribution, contacts=contacts)


@never_cache
@require_POST
@login_required
def claim_item(request: HttpRequest, reference: str) -> HttpResponse:
    """Claim an item, or extend or release the claim."""
    contribution, user = workspace.get_item_or_404(request, reference), current_user.get_member(request)
    if request.POST.get("do") == "release":
        lifecycle_actions.release_claim(contribution=contribution, user=user)
        messages.success(request, _("Returned to the queue: “%(title)s”.") % {"title": contribution.title})
        return redirect(workspace.build_item_url(contribution, workspace.get_tab(request)))
    try:
        lifecycle_actions.claim(contribution=contribution, user=user)
    except rules.NotAllowedError as error:
        return workspace.render_workspace(
            request, contribution, failure=workspace.DecisionFailure(str(error)), status=409
        )
    return redirect(workspace.build_item_url(contribution, workspace.get_tab(request)))
