"""One question on a page, then the sheet is sent; or somebody stops."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.foundation.core import downloads
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.together.consultations.delphi import feedback as delphi_feedback
from boucle.together.consultations.delphi import pictures
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Voice
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.queries import finding
from boucle.together.consultations.sheets import actions as sheets_actions
from boucle.together.consultations.sheets import checks, forms, holding, reading, receipt_views
from boucle.together.consultations.views import frames

REFUSED = 422
STATEMENTS = (ItemType.SCALE, ItemType.STATEMENT, ItemType.PROPOSAL)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@holding.for_holder
def ask_item(request: HttpRequest, voice: Voice, code: str, number: int) -> HttpResponseBase:
    """Asks one item of the open round; a POST keeps the answer and goes to the next one without an answer."""
    try:
        round_ = checks.check_open_round(finding.find_open_round(voice.consultation))
    except NotPossible as refusal:
        return holding.show_sheet(request, voice, code, sentence=str(refusal), status=409)
    filled = reading.read_sheet(voice, round_)
    line = filled.line(number)
    if line is None:
        return holding.say_no_such_question(request, voice, code, number)
    if request.method != "POST":
        return show_question(request, voice, code, filled, line, forms.make_answer_form(line.item, answer=line.answer))
    form = forms.make_answer_form(line.item, request.POST, line.answer)
    if not form.is_valid():
        return show_question(request, voice, code, filled, line, form, status=REFUSED)
    return keep_typed_answer(request, voice, code, filled, line, form)


def keep_typed_answer(
    request: HttpRequest,
    voice: Voice,
    code: str,
    filled: reading.FilledSheet,
    line: reading.SheetLine,
    form: forms.AnswerForm,
) -> HttpResponseBase:
    typed = form.cleaned_data
    try:
        sheets_actions.keep_answer(
            voice=voice,
            item=line.item,
            value=typed["value"],
            reason=typed.get("reason", ""),
            may_quote=typed["may_quote"],
            round=filled.round,
        )
        if filled.is_one:
            sheets_actions.send_sheet(voice=voice, code=code)
    except NotPossible as refusal:
        form.add_error(form.named, str(refusal))
        return show_question(request, voice, code, filled, line, form, status=REFUSED)
    following = filled.next(line.place)
    if following is None or filled.is_sent:
        return redirect("consultations:take_part", code)
    return redirect("consultations:answer", code, following.item.number)


def show_question(
    request: HttpRequest,
    voice: Voice,
    code: str,
    filled: reading.FilledSheet,
    line: reading.SheetLine,
    form: forms.AnswerForm,
    *,
    status: int = 200,
) -> HttpResponse:
    feedback = delphi_feedback.find_feedback(filled.round, line.item, voice)
    if feedback is not None and request.method == "GET":
        sheets_actions.note_shown(voice=voice, round=filled.round, item=line.item, feedback=feedback.as_json())
    context: dict[str, Any] = {
        "row": frames.dress_consultation(request, voice.consultation),
        "code": code,
        "filled": filled,
        "line": line,
        "form": form,
        "feedback": feedback,
        "picture": pictures.draw_feedback(feedback) if feedback and not feedback.is_born else None,
        "former": reading.find_former_answer(voice, line.item, filled.round),
        "wrote": reading.list_own_words(voice, line.item) if feedback and feedback.is_born else [],
        "is_statement": line.item.type in STATEMENTS,
        "is_one": filled.is_one,
        "share": round(100 * line.place / len(filled.lines)),
    }
    return render(request, "consultations/participate/item.html", context, status=status)


@never_cache
@require_POST
@holding.for_holder
def send_own_sheet(request: HttpRequest, voice: Voice, code: str) -> HttpResponseBase:
    """Sends the sheet of the open round; sent again, it only changes."""
    try:
        sheets_actions.send_sheet(voice=voice, code=code)
    except NotPossible as refusal:
        return holding.show_sheet(request, voice, code, sentence=str(refusal), status=REFUSED)
    return redirect("consultations:take_part", code)


@never_cache
@require_http_methods(["GET", "HEAD"])
@holding.for_holder
def download_receipt(request: HttpRequest, voice: Voice, code: str, number: int) -> HttpResponseBase:
    """The receipt of a round as a text file: what proves that the sheet is counted, and how to check it."""
    sheet = next((sheet for sheet in reading.list_sent_sheets(voice) if sheet.round.number == number), None)
    if sheet is None:
        raise Http404
    answer = HttpResponse(
        receipt_views.write_receipt(voice.consultation, sheet), content_type="text/plain; charset=utf-8"
    )
    name = _("receipt-%(reference)s-round-%(number)s.txt")
    name %= {"reference": voice.consultation.contribution.reference, "number": number}
    return downloads.as_file(answer, name)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@holding.for_holder
def leave_panel(request: HttpRequest, voice: Voice, code: str) -> HttpResponseBase:
    """Somebody who was invited stops, after one more press. 404 for who was not: they need tell nobody."""
    panellist = finding.find_panellist_of_code(code)
    if panellist is None:
        raise Http404
    consultation = frames.dress_consultation(request, voice.consultation)
    if request.method != "POST":
        return render(request, "consultations/participate/leave.html", {"row": consultation, "code": code})
    panel_actions.stop_taking_part(panellist=panellist)
    return redirect("consultations:take_part", code)
