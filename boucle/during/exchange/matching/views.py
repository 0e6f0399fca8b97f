"""Presses of both neighbours on their private pages."""

from collections.abc import Callable

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from boucle.during.exchange.deciding.queries import find_phone
from boucle.during.exchange.matching import actions, notes, reports
from boucle.during.exchange.models import Match
from boucle.foundation.danger import detector
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing

Press = Callable[[HttpRequest, Match, bool], object]
PRESSES: dict[str, Press] = {
    "yes": lambda request, match, is_helper: actions.answer_match(match=match, is_helper=is_helper, agrees=True),
    "no": lambda request, match, is_helper: actions.answer_match(match=match, is_helper=is_helper, agrees=False),
    "happened": lambda request, match, is_helper: actions.say_outcome(match=match, is_helper=is_helper, happened=True),
    "missed": lambda request, match, is_helper: actions.say_outcome(match=match, is_helper=is_helper, happened=False),
    "write": lambda request, match, is_helper: notes.write_note(
        match=match, is_helper=is_helper, text=request.POST.get("text", "")
    ),
    "report": lambda request, match, is_helper: reports.report_match(
        match=match, is_helper=is_helper, text=request.POST.get("text", "")
    ),
}


def press_on_match(request: HttpRequest, secret: str, kind: str) -> HttpResponseBase:
    contribution = queries.by_secret(secret)
    number = request.POST.get("match", "")
    if contribution is None or contribution.kind != kind or not number.isdecimal() or len(number) > 15:
        raise Http404
    match = Match.objects.filter(pk=int(number), **{kind: contribution.pk}).select_related("need", "offer").first()
    press = PRESSES.get(request.POST.get("do", ""))
    if match is None or press is None:
        raise Http404
    if (text := request.POST.get("text")) and detector.may_be_in_danger(text):
        messages.warning(request, _("If anyone is in danger, call 112 now: your message may not be read in time."))
    path = request.path.removesuffix("match/")
    try:
        press(request, match, kind == "offer")
    except notes.WithheldNote as error:
        standing.dress(request, contribution.territory)
        context = {
            "match": match,
            "path": path,
            "error": error,
            "draft": text,
            "phone": find_phone(contribution.territory),
        }
        return standing.render_page(request, "exchange/matching/withheld.html", context, status=attempts.REFUSED)
    except NotPossible as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("Thank you: it is noted."))
    return redirect(path)


@never_cache
@require_POST
@accepts_help_requests  # the secret in the URL authorises it
def answer_for_need(request: HttpRequest, secret: str) -> HttpResponseBase:
    return press_on_match(request, secret, "need")


@never_cache
@require_POST
@accepts_help_requests
def answer_for_offer(request: HttpRequest, secret: str) -> HttpResponseBase:
    return press_on_match(request, secret, "offer")
