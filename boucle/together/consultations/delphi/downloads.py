"""Downloads for recomputing results: a Delphi's pseudonymized answers, and the rule of any consultation."""

from typing import Any

import orjson
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.foundation.core import csv_writer, downloads
from boucle.together.consultations.delphi import queries
from boucle.together.consultations.delphi.queries import DelphiAnswers, SubmittedAnswer
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, Item, Quote
from boucle.together.consultations.results import access

COLUMNS = ("participant", "round", "item", "value", "group")


def render_answers_csv(answers: DelphiAnswers) -> str:
    """Return a CSV with one row per rating on the rule's scale. An empty value means "no opinion"."""
    rows = (
        (
            answer.participant,
            answer.round,
            answer.item,
            "" if answer.value is None else f"{answer.value:.12g}",
            answer.group,
        )
        for answer in answers.to_engine_answers()
    )
    return csv_writer.format_rows([COLUMNS, *rows])


def _serialize_rule(consultation: Consultation) -> bytes:
    """Return the exact bytes whose SHA-256 is the locked rule hash."""
    return orjson.dumps(consultation.rule, option=orjson.OPT_SORT_KEYS)


def _serialize_answers(answers: DelphiAnswers) -> dict[str, Any]:
    """Serialize the items, the rounds, the answers and the quotable reasons. Free-text answers are left out."""
    items = {item.number: item for item in answers.items}
    consultation = answers.consultation
    return {
        "consultation": consultation.contribution.reference,
        "title": consultation.contribution.title,
        "rule": consultation.rule,
        "rule_hash": consultation.rule_hash,
        "rounds": [
            {
                "round": round_.number,
                "opened_at": round_.opened_at,
                "closed_at": round_.closed_at,
            }
            for round_ in answers.rounds
        ],
        "items": [_serialize_item(item, answers) for item in answers.items],
        "answers": [
            _serialize_answer(answer) for answer in answers.submitted if items[answer.item].type != ItemType.OPEN
        ],
        "quotes": _serialize_quotes(answers),
    }


def _serialize_item(item: Item, answers: DelphiAnswers) -> dict[str, Any]:
    return {
        "item": str(item.number),
        "type": item.type,
        "text": item.text,
        "rounds": list(answers.asked[item.number]),
        "settings": item.settings,
        "is_judged": item.number in answers.judged,
        "verdict": item.verdict,
    }


def _serialize_answer(answer: SubmittedAnswer) -> dict[str, Any]:
    return {
        "participant": str(answer.pseudonym),
        "round": answer.round,
        "item": str(answer.item),
        "value": answer.value,
        "group": answer.group,
    }


def _serialize_quotes(answers: DelphiAnswers) -> list[dict[str, Any]]:
    quotes = Quote.objects.filter(item__in=answers.items, answer__may_quote=True).order_by(
        "item__number", "-said", "id"
    )
    return [
        {"item": str(number), "side": side, "text": text, "said": count}
        for number, side, text, count in quotes.values_list("item__number", "side", "text", "said")
    ]


def _get_published_answers(request: HttpRequest, reference: str) -> DelphiAnswers:
    """Load the answers, raising a permission error if the results are hidden or too few people answered."""
    consultation = access.get_published_or_404(request, reference, Method.DELPHI)
    answers = queries.load_answers(consultation)
    access.check_min_respondents(consultation, 0 if answers.is_hidden else answers.participant_count)
    return answers


@require_safe
def download_answers_csv(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download a Delphi's pseudonymized ratings as CSV."""
    answers = _get_published_answers(request, reference)
    return access.stream_file(f"{reference}-answers.csv", iter([render_answers_csv(answers)]))


@require_safe
def download_answers_json(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download a Delphi's rule, items and pseudonymized answers as JSON."""
    return access.json_response(_serialize_answers(_get_published_answers(request, reference)))


@require_safe
def download_rule(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download a consultation's rule. Its SHA-256 matches the hash shown on the page."""
    consultation = access.get_published_or_404(request, reference, *Method)
    response = HttpResponse(_serialize_rule(consultation), content_type="application/json")
    return access.allow_cors(downloads.as_file(response, f"{reference}-rule.json"))
