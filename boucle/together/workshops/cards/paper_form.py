"""Parse the paper ballot form, and render it again with the submitted values after an error."""

from collections.abc import Iterable

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render

from boucle.foundation.core import page_cache
from boucle.foundation.core.params import parse_int
from boucle.together.workshops.cards.actions.paper_ballots import PaperAnswer
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.models import Step
from boucle.together.workshops.steps.board import load_board

FIELDS = ("answer", "reason", "x", "y")


def parse_answers(data: QueryDict, card_ids: Iterable[int]) -> dict[int, PaperAnswer]:
    answers = {}
    for card_id in card_ids:
        answer, reason, x, y = _get_entries(data, card_id).values()
        if answer or reason or x or y:
            value = {str(choice): choice for choice in ConsentAnswer.values}.get(answer)
            answers[card_id] = PaperAnswer(value, reason, parse_int(x, None), parse_int(y, None))
    return answers


def render_with_error(request: HttpRequest, step: Step, error: str, back_url: str) -> HttpResponse:
    rows = load_board(step.workshop, step).count(step).tallies
    context = {
        "step": step,
        "options": [
            {"card": one.card, "text": one.text, "entered": _get_entries(request.POST, one.card.pk)} for one in rows
        ],
        "nickname": request.POST.get("nickname", ""),
        "error_message": error,
        "back_url": back_url,
    }
    return page_cache.mark_private(render(request, "workshops/votes/paper_refused.html", context, status=422))


def _get_entries(data: QueryDict, card_id: int) -> dict[str, str]:
    return {name: str(data.get(f"{name}_{card_id}", "")) for name in FIELDS}
