"""Show one contribution of the moderation queue, reveal its private contacts, or claim it."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules


@member_view("GET")
def item_detail(request: MemberRequest, reference: str) -> HttpResponse:
    """Show one item beside the queue."""
    return workspace.render_workspace(request, workspace.get_item_or_404(request, reference))


@member_view("GET", "POST")
def item_contacts(request: MemberRequest, reference: str) -> HttpResponse:
    """Reveal an item's private contacts. POST only, because the access is logged."""
    contribution = workspace.get_item_or_404(request, reference)
    if request.method != "POST":
        return redirect(workspace.build_item_url(contribution, workspace.get_tab(request)))
    contacts = lifecycle_actions.access_contacts(contribution=contribution, reader=request.user)
    return workspace.render_workspace(request, contribution, contacts=contacts)


@member_view("POST")
def claim_item(request: MemberRequest, reference: str) -> HttpResponse:
    """Claim an item, or extend or release the claim."""
    contribution = workspace.get_item_or_404(request, reference)
    user = request.user
    if CommandForm.parse(request)["do"] == "release":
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
