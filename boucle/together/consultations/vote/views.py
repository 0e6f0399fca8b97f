"""The results of a vote or a straw poll: counts, quorum, verdict, and the same votes by other rules."""

from collections.abc import Iterator
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from boucle.foundation.core import csv_writer
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.preparing import rule_words
from boucle.together.consultations.queries import finding, public
from boucle.together.consultations.results import files
from boucle.together.consultations.vote import pictures as vote_pictures
from boucle.together.consultations.vote import results as vote_results
from boucle.together.consultations.vote.results import CastVote

PAGE = "consultations/results/vote.html"


def show_vote_results(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    return render(request, PAGE, gather_context(consultation))


def gather_context(consultation: Consultation) -> dict[str, Any]:
    cast = vote_results.list_cast_votes(consultation)
    is_few = len(cast) < consultation.minimum_cell
    results = [] if is_few else vote_results.compute_votes(consultation, cast)
    return {
        "row": consultation,
        "part": public.describe_participation(consultation),
        "round": finding.find_open_round(consultation),
        "rule": rule_words.write_rule_sentences(consultation),
        "people": vote_pictures.write_people_headline(len(cast)),
        "is_few": is_few,
        "told": [vote_pictures.tell_vote(consultation, result) for result in results],
        "is_open_data": files.are_open(consultation),
    }


def write_votes_table(cast: list[CastVote]) -> Iterator[str]:
    """1 yes, 0 neither, -1 no; of a choice, the places of what was chosen, from 0, between spaces."""
    numbers = sorted({number for cast_vote in cast for number in cast_vote.answers})
    yield csv_writer.format_rows([["ballot", *numbers]])
    for line, cast_vote in enumerate(cast, start=1):
        yield csv_writer.format_rows([[line, *(write_vote_cell(cast_vote.answers.get(number)) for number in numbers)]])


def write_vote_cell(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, list):
        return " ".join(str(one) for one in value)
    return value if isinstance(value, str) else str(int(value))
