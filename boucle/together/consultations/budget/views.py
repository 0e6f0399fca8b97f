"""The results of dots and budgets: what is kept and what is not, why, and what other rules would have kept."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.foundation.core import csv_writer
from boucle.together.consultations.budget import ballots as budget_ballots
from boucle.together.consultations.budget import pictures, results
from boucle.together.consultations.engine import allocation
from boucle.together.consultations.enums import BallotType, Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.preparing import rule_words
from boucle.together.consultations.queries import finding, public
from boucle.together.consultations.results import files
from boucle.together.consultations.vote import results as vote_results
from boucle.together.consultations.vote import views as vote_views

PAGE = "consultations/results/budget.html"


def show_budget_results(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    """What it shows while people still vote, where nothing is hidden, is said to be provisional."""
    return render(request, PAGE, gather_context(consultation))


def gather_context(consultation: Consultation) -> dict[str, Any]:
    budget_results = results.compute_budget(consultation)
    context: dict[str, Any] = {
        "row": consultation,
        "part": public.describe_participation(consultation),
        "round": finding.find_open_round(consultation),
        "rule": rule_words.write_rule_sentences(consultation),
        "cast": pictures.say_ballots(budget_results),
        "is_few": budget_results.voters < consultation.minimum_cell,
    }
    return context if context["is_few"] else context | describe_count(consultation, budget_results)


def describe_count(consultation: Consultation, budget_results: results.BudgetResults) -> dict[str, Any]:
    legend = pictures.draw_channels(budget_results, consultation.minimum_cell)
    return {
        "lede": pictures.summarise_budget(budget_results),
        "winners": [
            pictures.explain_option(budget_results, line, legend is not None) for line in budget_results.winners
        ],
        "lines": [pictures.explain_option(budget_results, line, legend is not None) for line in budget_results.lines],
        "count_legend": legend,
        "declared": pictures.name_rule(budget_results.declared),
        "rules": pictures.describe_rules(budget_results),
        "compared": pictures.compare_options(budget_results),
        "has_money": budget_results.has_money,
        "families": pictures.make_families_table(consultation, budget_results),
        "command": results.write_budget_command(consultation, budget_results),
        "is_open_data": files.are_open(consultation),
    }


@require_safe
def download_pabulib(request: HttpRequest, reference: str) -> HttpResponseBase:
    consultation = files.find_published(request, reference, Method.BUDGET)
    budget_results = results.compute_budget(consultation)
    files.check_enough(consultation, budget_results.voters)
    return files.stream_file(f"{reference}.pb", write_pabulib(consultation, budget_results), files.PABULIB)


@require_safe
def download_ballots(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Ballots of a budget or of a vote, last answers of a consent process."""
    consultation = files.find_published(request, reference, Method.BUDGET, Method.VOTE, Method.CONSENT)
    if consultation.method == Method.BUDGET:
        box = budget_ballots.read_ballot_box(consultation)
        files.check_enough(consultation, len(box.cast))
        return files.stream_file(f"{reference}-ballots.csv", write_ballots_table(consultation, box))
    if consultation.method == Method.CONSENT:
        files.check_over(consultation)
    sheets = vote_results.list_cast_votes(consultation)
    files.check_enough(consultation, len(sheets))
    return files.stream_file(f"{reference}-ballots.csv", vote_views.write_votes_table(sheets))


VOTE_TYPES = {
    BallotType.DOTS: "cumulative",
    BallotType.CUMULATIVE: "cumulative",
    BallotType.APPROVAL: "approval",
    BallotType.KNAPSACK: "approval",
    BallotType.RANKING: "ordinal",
}
RULES = {
    results.MOST_VOTES: "greedy",
    results.GREEDY: "greedy",
    results.NO_SKIP: "greedy-no-skip",
    results.EQUAL_SHARES: "equalshares",
}
METHODS = {True: "paper", False: "internet"}
POINTED = ("cumulative", "ordinal")


def write_pabulib(consultation: Consultation, budget_results: results.BudgetResults) -> Iterator[str]:
    """The three sections of a .pb file."""
    kind = VOTE_TYPES[consultation.rule["ballot"]]
    yield write_section("META", [("key", "value"), *list_meta(consultation, budget_results, kind)])
    yield write_section(
        "PROJECTS", [("project_id", "cost", "votes", "score", "name", "selected"), *list_projects(budget_results)]
    )
    columns = [
        "voter_id",
        "vote",
        *(["points"] if kind in POINTED else []),
        *find_voting_methods(consultation, budget_results.box),
    ]
    yield write_section("VOTES", [columns])
    has_method = "voting_method" in columns
    for number, ballot in enumerate(budget_results.box.cast, start=1):
        cells = [number, *write_vote_cells(ballot, kind), *([METHODS[ballot.is_paper]] if has_method else [])]
        yield write_lines([cells])


def list_meta(
    consultation: Consultation, budget_results: results.BudgetResults, kind: str
) -> Iterator[tuple[str, str | int]]:
    contribution = consultation.contribution
    yield "description", contribution.title
    yield "country", contribution.territory.country
    yield "unit", contribution.territory.name
    yield "instance", contribution.reference
    yield "num_projects", len(budget_results.lines)
    yield "num_votes", budget_results.voters
    yield "budget", budget_results.budget
    yield "vote_type", kind
    yield "rule", RULES[budget_results.declared]
    if consultation.opened_at is not None:
        yield "date_begin", f"{consultation.opened_at:%d.%m.%Y}"
    if consultation.closed_at is not None:
        yield "date_end", f"{consultation.closed_at:%d.%m.%Y}"
    if budget_results.threshold:
        yield "min_project_score_threshold", budget_results.threshold
    yield "language", contribution.language


def list_projects(budget_results: results.BudgetResults) -> Iterator[Sequence[object]]:
    for line in sorted(budget_results.lines, key=lambda option: option.item.number):
        reason = line.reason
        selected = int(reason.reason in allocation.WINNING)
        name = " ".join(line.item.text.split())
        yield line.item.number, reason.cost, reason.votes, reason.points, name, selected


def write_vote_cells(ballot: budget_ballots.CastBallot, kind: str) -> list[str]:
    """The most wanted first; of a ranking, its order."""
    names = sorted(ballot.given, key=lambda number: (-ballot.given[number], int(number)))
    points = [",".join(str(ballot.given[number]) for number in names)] if kind in POINTED else []
    return [",".join(names), *points]


def find_voting_methods(consultation: Consultation, box: budget_ballots.BallotBox) -> list[str]:
    """Whether a ballot came on paper is told where there are enough of both kinds."""
    return ["voting_method"] if min(box.paper, box.online) >= consultation.minimum_cell else []


def write_ballots_table(consultation: Consultation, box: budget_ballots.BallotBox) -> Iterator[str]:
    """One line per ballot, one column per option, empty where it gives nothing."""
    numbers = [str(item.number) for item in box.options]
    method = find_voting_methods(consultation, box)
    yield csv_writer.format_rows([["ballot", *method, *numbers]])
    for number, ballot in enumerate(box.cast, start=1):
        how = [METHODS[ballot.is_paper]] if method else []
        yield csv_writer.format_rows([[number, *how, *(ballot.given.get(option, "") for option in numbers)]])


def write_section(name: str, rows: Sequence[Sequence[object]]) -> str:
    return f"{name}\n{write_lines(rows)}"


def write_lines(rows: Sequence[Sequence[object]]) -> str:
    return csv_writer.format_rows(rows, delimiter=";")
