"""Resolve an access code to a participant, and render their overview and error pages."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import page_cache
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations import rules
from boucle.together.consultations.ballots import cookies, queries
from boucle.together.consultations.ballots.actions import answers, participants
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation, Participant, Round
from boucle.together.consultations.opinions import queries as opinions_queries
from boucle.together.consultations.views import layout

View = Callable[..., HttpResponseBase]
METHODS_WITHOUT_BALLOT = (Method.OPINIONS, Method.CONSENT)  # these have their own pages
NOT_ASKED_ERROR = gettext_lazy("This round does not ask that.")


def participant_required(view: View) -> View:
    """Decorate a view so that it receives the access code's participant. An invalid code gets an error page."""

    @wraps(view)
    def wrapper(request: HttpRequest, code: str, **options: Any) -> HttpResponseBase:
        former_code = cookies.find_former_code(request, code)
        try:
            participant = answers.get_or_create_participant(code=code, former=former_code)
        except participants.AlreadyAnsweredError:
            return page_cache.mark_private(render_already_answered(request, code))
        except NotAllowedError as error:
            return page_cache.mark_private(render_invalid_code(request, code, str(error)))
        response = view(request, participant, code, **options)
        cookies.set_code_cookies(request, response, participant.consultation, code)
        return page_cache.mark_private(response)

    return wrapper


def render_already_answered(request: HttpRequest, code: str, *, message: str = "", status: int = 200) -> HttpResponse:
    panellist = consultations_queries.find_panellist_by_code(code)
    assert panellist is not None, "only somebody of the panel has answered by another code"
    consultation = layout.set_page_context(request, panellist.consultation)
    context = {
        "row": consultation,
        "code": code,
        "error_message": message,
        "round": consultations_queries.find_open_round(consultation),
    }
    return render(request, "consultations/participate/answered.html", context, status=status)


def render_invalid_code(request: HttpRequest, code: str, message: str) -> HttpResponse:
    panellist = consultations_queries.find_panellist_by_code(code)
    consultation = panellist.consultation if panellist is not None else None
    if consultation is not None:
        layout.set_page_context(request, consultation)
    has_left = panellist is not None and panellist.left_on is not None
    is_public = consultation is not None and layout.is_public(consultation)
    is_over = consultation is not None and consultation.is_over and not has_left
    context = {
        "error_message": message,
        "row": consultation,
        "has_left": has_left,
        "is_public": is_public,
        "is_over": is_over,
    }
    # Someone who opens their invitation after the close is still offered the results.
    if is_over:
        status = 200
    elif consultation is not None:
        status = 410
    else:
        status = 404
    return render(request, "consultations/participate/invalid_code.html", context, status=status)


def render_overview(
    request: HttpRequest,
    participant: Participant,
    code: str,
    *,
    progress: queries.BallotProgress | None = None,
    message: str = "",
    status: int = 200,
) -> HttpResponse:
    """Render the participant's overview, with `message` as an error. Pass `progress` if it is already loaded."""
    consultation = layout.set_page_context(request, participant.consultation)
    round_ = progress.round if progress is not None else consultations_queries.find_open_round(consultation)
    if consultation.has_ended:
        round_ = progress = None
    elif progress is None and round_ is not None:
        progress = queries.load_progress(participant, round_)
    context: dict[str, Any] = {
        "row": consultation,
        "code": code,
        "error_message": message,
        "round": round_,
        "progress": progress,
        "unsaved_text": _get_typed_text(request),
        "next_line": progress.next_unanswered() if progress is not None else None,
        "next_round": consultation.rounds.filter(opened_at=None).first() if round_ is None else None,
        "queue": opinions_queries.build_voting_queue(participant) if consultation.method == Method.OPINIONS else None,
        "sent": queries.list_submitted_ballots(participant),
        "unsent_rounds": queries.list_unsent(consultation, participant),
        "is_invited": consultation.access != Access.PUBLIC,
        "has_ballot": progress is not None
        and bool(progress.total)
        and consultation.method not in METHODS_WITHOUT_BALLOT,
        "is_late_newcomer": progress is not None and is_late_newcomer(participant, progress.round),
        "receipts_url": reverse("consultations:receipts", args=[consultation.contribution.reference]),
        "results_url": reverse("consultations:results", args=[consultation.contribution.reference]),
    }
    return render(request, "consultations/participate/overview.html", context, status=status)


def _get_typed_text(request: HttpRequest) -> str:
    """Return the posted reason, or the answer to an open question, whose form has no reason."""
    return request.POST.get("reason", request.POST.get("value", ""))


def is_late_newcomer(participant: Participant, round_: Round) -> bool:
    """Return whether an invited person seems to be answering for the first time, after a Delphi's first round.

    The person may in fact have answered with an earlier access code. Return False if the consultation has a `link_key`,
    the secret that ties all of a person's emailed codes to one participant.
    """
    consultation = participant.consultation
    if consultation.method != Method.DELPHI or consultation.access == Access.PUBLIC or round_.number == 1:
        return False
    return consultation.link_key is None and not participant.sheets.filter(is_sent=True).exists()


def render_unknown_question(request: HttpRequest, participant: Participant, code: str, number: int) -> HttpResponse:
    message = _("This round does not ask question %(number)s: here is what it asks.") % {"number": number}
    return render_overview(request, participant, code, message=message, status=404)


def accepts_votes(consultation: Consultation) -> bool:
    try:
        rules.check_accepts_votes(consultation)
    except NotAllowedError:
        return False
    return True
