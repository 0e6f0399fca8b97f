"""Handle the match buttons on the requester's and the volunteer's private pages."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from boucle.during.mutual_aid.matching.actions import notes, reports, workflow
from boucle.during.mutual_aid.models import Match
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import FlagField, IdField, TextField
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.danger import detector
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.views import layout


class MatchCommandForm(CommandForm):
    match = IdField()
    text = TextField()
    danger = FlagField()


Command = Callable[[dict[str, Any], Match, bool], object]
COMMANDS: dict[str, Command] = {
    "yes": lambda data, match, is_helper: workflow.answer_match(match=match, is_helper=is_helper, agrees=True),
    "no": lambda data, match, is_helper: workflow.answer_match(match=match, is_helper=is_helper, agrees=False),
    "happened": lambda data, match, is_helper: workflow.record_outcome(match=match, is_helper=is_helper, happened=True),
    "missed": lambda data, match, is_helper: workflow.record_outcome(match=match, is_helper=is_helper, happened=False),
    "write": lambda data, match, is_helper: notes.send_note(
        match=match, is_helper=is_helper, text=data["text"], declares_danger=data["danger"]
    ),
    "report": lambda data, match, is_helper: reports.report_match(match=match, is_helper=is_helper, text=data["text"]),
}


def _run_match_command(request: HttpRequest, secret: str, kind: str) -> HttpResponseBase:
    contribution = queries.find_by_secret(secret)
    data = MatchCommandForm.parse(request)
    if contribution is None or contribution.kind != kind:
        raise Http404
    match = Match.objects.filter(pk=data["match"], **{kind: contribution.pk}).select_related("need", "offer").first()
    command = COMMANDS.get(data["do"])
    if match is None or command is None:
        raise Http404
    text = data["text"]
    if data["danger"] or detector.may_be_in_danger(text):
        messages.warning(request, _("If anyone is in danger, call 112 now: your message may not be read in time."))
    path = request.path.removesuffix("match/")
    try:
        command(data, match, kind == "offer")
    except notes.WithheldNoteError as error:
        layout.set_page_territory(request, contribution.territory)
        context = {
            "match": match,
            "path": path,
            "error": error,
            "draft": text,
            "phone": find_help_phone(contribution.territory),
        }
        return layout.render_page(
            request, "mutual_aid/matching/withheld.html", context, status=form_pages.STATUS_INVALID
        )
    except NotAllowedError as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("Thank you, this has been recorded."))
    return redirect(path)


@never_cache
@require_POST
@accepts_help_requests  # the secret in the URL authorises it
def update_match_as_requester(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Answer, confirm, message or report a match as its requester."""
    return _run_match_command(request, secret, "need")


@never_cache
@require_POST
@accepts_help_requests
def update_match_as_volunteer(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Answer, confirm, message or report a match as its volunteer."""
    return _run_match_command(request, secret, "offer")
