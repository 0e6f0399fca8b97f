"""The results page of a dot or budget vote, and ballot downloads as Pabulib and CSV."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.foundation.core import csv_writer
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.budget import presentation, queries, results
from boucle.together.consultations.decisions.queries import list_outcomes
from boucle.together.consultations.engine import allocation
from boucle.together.consultations.enums import BallotType, Method, Stage
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import access
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.vote import results as vote_results
from boucle.together.consultations.vote import views as vote_views

TEMPLATE = "consultations/results/budget.html"


def render_budget_results(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    return render(request, TEMPLATE, _build_context(consultation))


def _build_context(consultation: Consultation) -> dict[str, Any]:
    budget_results = results.compute_budget(consultation)
    context: dict[str, Any] = {
        "row": consultation,
        "turnout": consultations_queries.get_public_turnout(consultation),
        "round": consultations_queries.find_open_round(consultation),
        "rule": rule_text.describe_rule(consultation),
        "cast": presentation.format_ballot_count(budget_results),
        "is_few": budget_results.voters < consultation.minimum_cell,
    }
    if consultation.stage == Stage.DECIDED:
        winners = {line.item.pk for line in budget_results.lines if line.is_winner}
        context["is_overruled"] = winners != {each.item_id for each in list_outcomes(consultation) if each.is_kept}
    return context if context["is_few"] else context | _build_count_context(consultation, budget_results)


def _build_count_context(consultation: Consultation, budget_results: results.BudgetResults) -> dict[str, Any]:
    legend = presentation.build_paper_online_legend(budget_results, consultation.minimum_cell)
    return {
        "lede": presentation.format_summary(budget_results),
        "winners": [
            presentation.build_option_row(budget_results, line, legend is not None) for line in budget_results.winners
        ],
        "lines": [
            presentation.build_option_row(budget_results, line, legend is not None) for line in budget_results.lines
        ],
        "count_legend": legend,
        "declared": presentation.get_rule_label(budget_results.declared_rule),
        "rules": presentation.list_rule_summaries(budget_results),
        "compared": presentation.list_wins_by_rule(budget_results),
        "has_money": budget_results.has_money,
        "group_table": presentation.build_group_table(consultation, budget_results),
        "command": results.build_recompute_command(consultation, budget_results),
        "is_open_data": access.is_open_data(consultation),
    }


@require_safe
def download_pabulib(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download a budget vote's anonymous ballots in Pabulib format."""
    consultation = access.get_published_or_404(request, reference, Method.BUDGET)
    budget_results = results.compute_budget(consultation)
    access.check_min_respondents(consultation, budget_results.voters)
    return access.stream_file(
        f"{reference}.pb", _serialize_pabulib(consultation, budget_results), access.PABULIB_CONTENT_TYPE
    )


@require_safe
def download_ballots(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the ballots of a budget or a vote as CSV. For a consent process, download the final answers."""
    consultation = access.get_published_or_404(request, reference, Method.BUDGET, Method.VOTE, Method.CONSENT)
    if consultation.method == Method.BUDGET:
        box = queries.load_ballot_box(consultation)
        access.check_min_respondents(consultation, len(box.cast))
        return access.stream_file(f"{reference}-ballots.csv", _serialize_ballots_csv(consultation, box))
    if consultation.method == Method.CONSENT:
        access.check_closed(consultation)
    cast_votes = vote_results.list_cast_votes(consultation)
    access.check_min_respondents(consultation, len(cast_votes))
    return access.stream_file(f"{reference}-ballots.csv", vote_views.render_votes_csv(cast_votes))


PABULIB_VOTE_TYPES = {
    BallotType.DOTS: "cumulative",
    BallotType.CUMULATIVE: "cumulative",
    BallotType.APPROVAL: "approval",
    BallotType.KNAPSACK: "approval",
    BallotType.RANKING: "ordinal",
}
PABULIB_RULES = {
    results.TOP_VOTED: "greedy",
    results.GREEDY: "greedy",
    results.NO_SKIP: "greedy-no-skip",
    results.EQUAL_SHARES: "equalshares",
}
VOTING_METHODS = {True: "paper", False: "internet"}
TYPES_WITH_POINTS = ("cumulative", "ordinal")


def _serialize_pabulib(consultation: Consultation, budget_results: results.BudgetResults) -> Iterator[str]:
    kind = PABULIB_VOTE_TYPES[consultation.rule["ballot"]]
    yield _format_pabulib_section("META", [("key", "value"), *_list_pabulib_meta(consultation, budget_results, kind)])
    yield _format_pabulib_section(
        "PROJECTS",
        [("project_id", "cost", "votes", "score", "name", "selected"), *_list_pabulib_projects(budget_results)],
    )
    columns = [
        "voter_id",
        "vote",
        *(["points"] if kind in TYPES_WITH_POINTS else []),
        *_get_voting_method_column(consultation, budget_results.box),
    ]
    yield _format_pabulib_section("VOTES", [columns])
    has_method = "voting_method" in columns
    for number, ballot in enumerate(budget_results.box.cast, start=1):
        cells = [number, *_format_vote_cells(ballot, kind), *([VOTING_METHODS[ballot.is_paper]] if has_method else [])]
        yield _format_pabulib_rows([cells])


def _list_pabulib_meta(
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
    yield "rule", PABULIB_RULES[budget_results.declared_rule]
    if consultation.opened_at is not None:
        yield "date_begin", f"{consultation.opened_at:%d.%m.%Y}"
    if consultation.closed_at is not None:
        yield "date_end", f"{consultation.closed_at:%d.%m.%Y}"
    if budget_results.threshold:
        yield "min_project_score_threshold", budget_results.threshold
    yield "language", contribution.language


def _list_pabulib_projects(budget_results: results.BudgetResults) -> Iterator[Sequence[object]]:
    for line in sorted(budget_results.lines, key=lambda option: option.item.number):
        reason = line.reason
        selected = int(reason.reason in allocation.WINNING)
        name = " ".join(line.item.text.split())
        yield line.item.number, reason.cost, reason.votes, reason.points, name, selected


def _format_vote_cells(ballot: queries.CastBallot, kind: str) -> list[str]:
    names = sorted(ballot.points, key=lambda number: (-ballot.points[number], int(number)))
    points = [",".join(str(ballot.points[number]) for number in names)] if kind in TYPES_WITH_POINTS else []
    return [",".join(names), *points]


def _get_voting_method_column(consultation: Consultation, box: queries.BallotBox) -> list[str]:
    """Return `["voting_method"]`, the CSV column that distinguishes paper ballots from online ones.

    Return [] if either kind of ballot is so rare that the column could identify voters.
    """
    return ["voting_method"] if min(box.paper_count, box.online_count) >= consultation.minimum_cell else []


def _serialize_ballots_csv(consultation: Consultation, box: queries.BallotBox) -> Iterator[str]:
    numbers = [str(item.number) for item in box.options]
    method = _get_voting_method_column(consultation, box)
    yield csv_writer.format_rows([["ballot", *method, *numbers]])
    for number, ballot in enumerate(box.cast, start=1):
        method_cell = [VOTING_METHODS[ballot.is_paper]] if method else []
        yield csv_writer.format_rows([[number, *method_cell, *(ballot.points.get(option, "") for option in numbers)]])


def _format_pabulib_section(name: str, rows: Sequence[Sequence[object]]) -> str:
    return f"{name}\n{_format_pabulib_rows(rows)}"


def _format_pabulib_rows(rows: Sequence[Sequence[object]]) -> str:
    return csv_writer.format_rows(rows, delimiter=";")
