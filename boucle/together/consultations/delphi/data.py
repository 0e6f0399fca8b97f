"""The data of a Delphi without names, to be computed again by anybody; the rule of any method."""

from typing import Any

import orjson
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.foundation.core import csv_writer, downloads
from boucle.together.consultations.delphi import answers as delphi_answers
from boucle.together.consultations.delphi.answers import DelphiAnswers, SentAnswer
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, Item, Quote
from boucle.together.consultations.results import files

COLUMNS = ("participant", "round", "item", "value", "group")


def write_answers_csv(answers: DelphiAnswers) -> str:
    """One line for each mark on the scale of the rule; an empty value is "no opinion"."""
    rows = (
        (line.participant, line.round, line.item, "" if line.value is None else f"{line.value:.12g}", line.group)
        for line in answers.lines()
    )
    return csv_writer.format_rows([COLUMNS, *rows])


def write_rule_file(consultation: Consultation) -> bytes:
    """The rule to the byte: the SHA-256 of this file is the print that was locked."""
    return orjson.dumps(consultation.rule, option=orjson.OPT_SORT_KEYS)


def export_answers(answers: DelphiAnswers) -> dict[str, Any]:
    """Items, rounds, every answer that is no free text, and the words that may be quoted."""
    items = {item.number: item for item in answers.items}
    consultation = answers.consultation
    return {
        "consultation": consultation.contribution.reference,
        "title": consultation.contribution.title,
        "rule": consultation.rule,
        "rule_hash": consultation.rule_hash,
        "rounds": [
            {
                "round": consultation_round.number,
                "opened_at": consultation_round.opened_at,
                "closed_at": consultation_round.closed_at,
            }
            for consultation_round in answers.rounds
        ],
        "items": [export_item(item, answers) for item in answers.items],
        "answers": [export_answer(line) for line in answers.said if items[line.item].type != ItemType.OPEN],
        "quotes": export_quotes(answers),
    }


def export_item(item: Item, answers: DelphiAnswers) -> dict[str, Any]:
    return {
        "item": str(item.number),
        "type": item.type,
        "text": item.text,
        "rounds": list(answers.asked[item.number]),
        "settings": item.settings,
        "is_judged": item.number in answers.judged,
        "verdict": item.verdict,
    }


def export_answer(line: SentAnswer) -> dict[str, Any]:
    return {
        "participant": str(line.who),
        "round": line.round,
        "item": str(line.item),
        "value": line.value,
        "group": line.group,
    }


def export_quotes(answers: DelphiAnswers) -> list[dict[str, Any]]:
    quotes = Quote.objects.filter(item__in=answers.items, answer__may_quote=True).order_by(
        "item__number", "-said", "id"
    )
    return [
        {"item": str(number), "side": side, "text": text, "said": said}
        for number, side, text, said in quotes.values_list("item__number", "side", "text", "said")
    ]


def find_published_answers(request: HttpRequest, reference: str) -> DelphiAnswers:
    """Raises NotAllowed while results are hidden, or where so few answered that a line would be somebody."""
    consultation = files.find_published(request, reference, Method.DELPHI)
    answers = delphi_answers.collect_answers(consultation)
    files.check_enough(consultation, 0 if answers.is_hidden else answers.voices)
    return answers


@require_safe
def download_answers_csv(request: HttpRequest, reference: str) -> HttpResponseBase:
    answers = find_published_answers(request, reference)
    return files.stream_file(f"{reference}-answers.csv", iter([write_answers_csv(answers)]))


@require_safe
def download_answers_json(request: HttpRequest, reference: str) -> HttpResponseBase:
    return files.send_json(export_answers(find_published_answers(request, reference)))


@require_safe
def download_rule(request: HttpRequest, reference: str) -> HttpResponseBase:
    """The rule to the byte: its SHA-256 is the print on the page."""
    consultation = files.find_published(request, reference, *Method)
    response = HttpResponse(write_rule_file(consultation), content_type="application/json")
    return files.open_to_programs(downloads.as_file(response, f"{reference}-rule.json"))
