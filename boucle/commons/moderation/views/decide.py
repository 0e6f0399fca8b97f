"""Apply a moderator's decision (publish, return, reject…) to one contribution of the queue."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.moderation.actions import decide as moderation_decide
from boucle.commons.moderation.forms import DecisionForm
from boucle.commons.moderation.queries import item, queue
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions

SUCCESS_MESSAGES = {
    Verb.PUBLISH: gettext_lazy("Published: “%(title)s”."),
    Verb.RETURN: gettext_lazy("Your question is on its way to the author of “%(title)s”."),
    Verb.REJECT: gettext_lazy("Rejected: “%(title)s”. Its author will read the reason."),
    Verb.VERIFY: gettext_lazy("Confirmed up to date: “%(title)s”."),
    Verb.ARCHIVE: gettext_lazy("Archived: “%(title)s”."),
    Verb.RESTORE: gettext_lazy("Restored: “%(title)s”."),
}
# An empty fragment opens the next page at the top, where the flash message is. Without a fragment, browsers would keep
# the fragment of the form's URL.
TOP_FRAGMENT = "#"


@member_view("GET", "POST")
def decide(request: MemberRequest, reference: str) -> HttpResponse:
    """Apply a decision, then open the next item. On error the form keeps its input."""
    contribution = workspace.get_item_or_404(request, reference)
    if request.method != "POST":
        return redirect(workspace.build_item_url(contribution, workspace.get_tab(request)))
    form = DecisionForm(request.POST)
    if not form.is_valid():
        return workspace.render_workspace(request, contribution, form=form, status=422)
    return _apply_decision(request, contribution, form)


def _apply_decision(request: HttpRequest, contribution: Contribution, form: DecisionForm) -> HttpResponse:
    user = current_user.get_member(request)
    tab = workspace.get_tab(request)
    cleaned = form.cleaned_data
    following = queue.build_queue(user, tab).get_neighbours(contribution.reference)[1]
    details = {name: cleaned[name] for name in ("question", "reason", "note", "seen")}
    try:
        moderation_decide.decide_item(contribution=contribution, verb=cleaned["verb"], user=user, **details)
    except rules.StaleError as stale:
        decision_error = workspace.DecisionFailure(str(stale), item.build_history_entry(stale.transition))
        return workspace.render_workspace(
            request,
            workspace.get_item_or_404(request, contribution.reference),
            form=form,
            failure=decision_error,
            status=409,
        )
    except rules.NotAllowedError as error:
        return workspace.render_workspace(
            request, contribution, form=form, failure=workspace.DecisionFailure(str(error)), status=409
        )
    _flash_result(request, contribution, Verb(cleaned["verb"]))
    is_unsent = cleaned["verb"] == Verb.RETURN and not messages_actions.can_notify_author(contribution)
    if is_unsent and item.has_phone(contribution):
        following = contribution.reference  # its page has the number to call
    next_url = (
        workspace.build_item_url(following, tab)
        if following
        else reverse("moderation:pending") + workspace.build_tab_query(tab)
    )
    return redirect(next_url + TOP_FRAGMENT)


def _flash_result(request: HttpRequest, contribution: Contribution, verb: Verb) -> None:
    if verb != Verb.RETURN or messages_actions.can_notify_author(contribution):
        messages.success(request, SUCCESS_MESSAGES[verb] % {"title": contribution.title})
    elif item.has_phone(contribution):
        message = _("No message was sent: “%(title)s” has no email address, only a phone number. Call its author.")
        messages.warning(request, message % {"title": contribution.title})
    else:
        message = _(
            "No message was sent: “%(title)s” has no email address. The question is on its author’s private page."
        )
        messages.warning(request, message % {"title": contribution.title})
