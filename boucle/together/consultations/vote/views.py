"""Results page and CSV of a vote or straw poll."""

from collections.abc import Iterator
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from boucle.foundation.core import csv_writer
from boucle.together.consultations import queries
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import access
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.vote import charts
from boucle.together.consultations.vote import results as vote_results
from boucle.together.consultations.vote.results import CastVote

TEMPLATE = "consultations/results/vote.html"


def render_vote_results(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    return render(request, TEMPLATE, _build_context(consultation))


def _build_context(consultation: Consultation) -> dict[str, Any]:
    cast = vote_results.list_cast_votes(consultation)
    too_few = len(cast) < consultation.minimum_cell
    results = [] if too_few else vote_results.compute_results(consultation, cast)
    return {
        "row": consultation,
        "turnout": queries.get_public_turnout(consultation),
        "round": queries.find_open_round(consultation),
        "rule": rule_text.describe_rule(consultation),
        "people": charts.format_voter_count(len(cast)),
        "is_few": too_few,
        "summaries": [charts.summarize_vote(consultation, result) for result in results],
        "is_open_data": access.is_open_data(consultation),
    }


def render_votes_csv(cast: list[CastVote]) -> Iterator[str]:
    """Yield one CSV row per ballot.

    A cell holds 1 (yes), 0 (neither) or -1 (no). For a choice, it holds the indexes of the chosen options, from 0.
    """
    numbers = sorted({number for cast_vote in cast for number in cast_vote.answers})
    yield csv_writer.format_rows([["ballot", *numbers]])
    for line, cast_vote in enumerate(cast, start=1):
        yield csv_writer.format_rows(
            [[line, *(_format_vote_cell(cast_vote.answers.get(number)) for number in numbers)]]
        )


def _format_vote_cell(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, list):
        return " ".join(str(index) for index in value)
    return value if isinstance(value, str) else str(int(value))
