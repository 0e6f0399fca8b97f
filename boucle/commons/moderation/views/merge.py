"""Merge two duplicate fiches."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.commons.moderation.queries import changes
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.params import get_seen
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution


@member_view("GET", "POST")
def merge_items(request: MemberRequest, reference: str, other: str) -> HttpResponse:
    """Compare two fiches and merge them. The duplicate's URL then redirects to the fiche that is kept."""
    contribution = workspace.get_item_or_404(request, reference)
    similar = queries.find_by_reference(other)
    if similar is None or not rules.can_see(similar, rules.Principal(user=request.user)):
        raise Http404(_("No listing has this reference."))
    if request.method != "POST":
        return _render_merge(request, contribution, similar)
    survivor = {each.reference: each for each in (contribution, similar)}.get(request.POST.get("survivor", ""))
    if survivor is None:
        return _render_merge(request, contribution, similar, error=_("Select the listing to keep."), status=422)
    duplicate = similar if survivor.pk == contribution.pk else contribution
    try:
        lifecycle_actions.merge(
            contribution=duplicate,
            into=survivor,
            by=rules.Principal(user=request.user),
            seen=get_seen(request, f"seen_{duplicate.reference}"),
        )
    except rules.NotAllowedError as error:
        return _render_merge(request, contribution, similar, error=str(error), chosen=survivor.reference, status=409)
    message = _("Merged: “%(gone)s” now leads to “%(kept)s”.")
    messages.success(request, message % {"gone": duplicate.title, "kept": survivor.title})
    can_see_survivor = rules.can_read_contact(survivor, request.user)
    return redirect(workspace.build_item_url(survivor if can_see_survivor else duplicate, workspace.get_tab(request)))


def _render_merge(
    request: HttpRequest,
    contribution: Contribution,
    similar: Contribution,
    *,
    error: str = "",
    chosen: str = "",
    status: int = 200,
) -> HttpResponse:
    last = {each.reference: queries.get_last_transition(each) for each in (contribution, similar)}
    by = rules.Principal(user=current_user.get_member(request))
    pairs = ((contribution, similar), (similar, contribution))
    context = {
        **workspace.set_subpage_context(request, contribution),
        "choices": [(kept, last[kept.reference], rules.can_move(gone, Verb.MERGE, by)) for kept, gone in pairs],
        "fields": changes.diff_contributions(contribution, similar),
        "error": error,
        "chosen": chosen,
    }
    return render(request, "moderation/merge.html", context, status=status)
