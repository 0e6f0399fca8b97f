"""Accept or decline another actor's request, from an emailed link.

Answering needs a POST, because mail scanners open links.
"""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_http_methods

from boucle.foundation.actors import rules
from boucle.foundation.actors.actions import meetings, ties
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Meeting, Tie
from boucle.foundation.actors.queries import lookups, requests, suggestions
from boucle.foundation.core import page_cache
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.views import layout
from boucle.together.directory.views.private import PAGES


@require_http_methods(["GET", "HEAD", "POST"])
def answer_meeting(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Accept or decline a meeting request."""
    row = requests.find_by_secret(Meeting, secret)
    if row is None:
        return PAGES.render_invalid_link(request)
    return _handle_answer(
        request,
        row,
        "directory/answer/meeting.html",
        accept=lambda: meetings.accept_meeting(meeting=row),
        decline=lambda: meetings.decline_meeting(meeting=row),
    )


@require_http_methods(["GET", "HEAD", "POST"])
def answer_tie(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Confirm or decline a working relationship."""
    row = requests.find_by_secret(Tie, secret)
    if row is None:
        return PAGES.render_invalid_link(request)
    return _handle_answer(
        request,
        row,
        "directory/answer/tie.html",
        accept=lambda: ties.accept_tie(tie=row),
        decline=lambda: ties.decline_tie(tie=row),
    )


def _handle_answer(
    request: HttpRequest, row: Any, template: str, *, accept: Callable[[], Any], decline: Callable[[], Any]
) -> HttpResponseBase:
    layout.set_page_territory(request, lookups.find_home_territory(row.asked.contribution))
    status = 200
    error_message = ""
    if request.method == "POST":
        try:
            row = accept() if request.POST.get("answer") == "yes" else decline()
        except NotAllowedError as error:
            status = 409
            error_message = str(error)
            row.refresh_from_db(fields=["answer", "answered_at"])
    state = _get_display_status(row)
    is_settled = state in {RequestStatus.ACCEPTED, RequestStatus.DECLINED}  # the page already says so
    context: dict[str, Any] = {
        "question": row,
        "other": row.asker,
        "error_message": "" if is_settled else error_message,
        "state": state,
    }
    if state == RequestStatus.ASKED:
        context["reasons"] = suggestions.explain_match(row.asked, row.asker)
    return page_cache.mark_private(layout.render_page(request, template, context, status=status))


def _get_display_status(row: Tie | Meeting) -> RequestStatus:
    if row.answer in {RequestStatus.ACCEPTED, RequestStatus.DECLINED}:
        return RequestStatus(row.answer)
    are_both_public = row.asker.contribution.is_public and row.asked.contribution.is_public
    return RequestStatus.ASKED if are_both_public and rules.is_request_open(row) else RequestStatus.EXPIRED
