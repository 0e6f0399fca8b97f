"""Opinion map pages, and the downloads needed to recompute the map."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any

import numpy as np
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe
from numpy.typing import NDArray

from boucle.foundation.core import csv_writer
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.engine import bridges, votes
from boucle.together.consultations.engine.opinions import Why
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation, Item, Participant
from boucle.together.consultations.opinions import charts, group_names, maps, queries, stability_chart
from boucle.together.consultations.opinions import labels as opinions_labels
from boucle.together.consultations.results import access
from boucle.together.consultations.views import layout

TEMPLATE = "consultations/results/opinions.html"


def render_opinion_map(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    """Render the public map, which shows nobody's own position."""
    return render(request, TEMPLATE, _build_context(consultation))


@never_cache
@require_http_methods(["GET", "HEAD"])
@base.participant_required
def own_map(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Show the opinion map with the participant's own position."""
    consultation = layout.set_page_context(request, participant.consultation)
    if consultation.method != Method.OPINIONS or not access.are_results_public(consultation):
        return redirect("consultations:take_part", code)
    return render(request, TEMPLATE, _build_context(consultation, participant) | {"code": code})


def _build_context(consultation: Consultation, participant: Participant | None = None) -> dict[str, Any]:
    turnout = consultations_queries.get_public_turnout(consultation)
    context: dict[str, Any] = {
        "row": consultation,
        "turnout": turnout,
        "round": consultations_queries.find_open_round(consultation),
        "sample_note": opinions_labels.describe_sample(turnout),
    }
    has_enough = turnout.respondents >= consultation.minimum_cell
    opinion_map = maps.get_or_compute_map(consultation) if has_enough else None
    return (
        context
        | {"is_few": not has_enough, "opinion_map": opinion_map}
        | (_build_chart_context(consultation, opinion_map, participant) if opinion_map is not None else {})
    )


def _build_chart_context(
    consultation: Consultation, cached_map: maps.OpinionMap, participant: Participant | None
) -> dict[str, Any]:
    opinion_map = group_names.load_group_names(consultation, cached_map)
    items = {item.number: item for item in consultation.items.all()}
    own_position = maps.find_own_position(opinion_map, participant) if participant is not None else None
    bridging = charts.build_bridging_charts(opinion_map, items)
    return {
        "lede": opinions_labels.summarize_map(opinion_map, bridging),
        "figures": opinions_labels.format_map_counts(opinion_map),
        "map": charts.build_map_figure(opinion_map, own_position)
        if opinion_map.clustering.why not in (Why.FEW_PEOPLE, Why.SAME_VOTES)
        else None,
        "own": opinions_labels.describe_own_position(opinion_map, own_position) if participant is not None else "",
        "caveats": opinions_labels.list_caveats(opinion_map),
        "bridging": bridging,
        "bridging_table": charts.build_bridging_table(opinion_map, items),
        "profiles": charts.build_group_profiles(opinion_map, items),
        "shared": charts.build_majority_charts(opinion_map, items) if not opinion_map.clustering.count else [],
        "stability_figure": stability_chart.build_stability_figure(opinion_map),
        "statements": charts.build_statements_table(opinion_map, items),
        "command": opinions_labels.build_recompute_command(consultation, opinion_map),
        "is_open_data": access.is_open_data(consultation),
    }


@require_safe
def download_last_votes(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download each participant's latest votes as CSV, in Polis format."""
    return _stream_votes(request, reference, "votes", render_last_votes)


@require_safe
def download_all_votes(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download every vote cast as CSV, in Polis format."""
    return _stream_votes(request, reference, "all-votes", render_all_votes)


def _stream_votes(
    request: HttpRequest, reference: str, name: str, renderer: Callable[[queries.VoteLog], Iterator[str]]
) -> HttpResponseBase:
    """Stream the votes as CSV, up to the last one that the current map includes."""
    consultation, opinion_map = _get_published_map(request, reference)
    if opinion_map is None:
        return access.retry_later_response()
    return access.stream_file(
        f"{reference}-{name}.csv", renderer(queries.load_votes(consultation.pk, opinion_map.last))
    )


@require_safe
def download_statements(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the statements and their vote counts as CSV."""
    consultation, opinion_map = _get_published_map(request, reference)
    if opinion_map is None:
        return access.retry_later_response()
    return access.stream_file(
        f"{reference}-statements.csv", _render_statements(list(consultation.items.all()), opinion_map)
    )


@require_safe
def download_map(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the opinion map as JSON."""
    consultation, opinion_map = _get_published_map(request, reference)
    if opinion_map is None:
        return access.retry_later_response()
    return access.json_response(_serialize_map(consultation, list(consultation.items.all()), opinion_map))


def _get_published_map(request: HttpRequest, reference: str) -> tuple[Consultation, maps.OpinionMap | None]:
    consultation = access.get_published_or_404(request, reference, Method.OPINIONS)
    access.check_min_respondents(consultation, consultations_queries.count_respondents(consultation))
    opinion_map = maps.get_or_compute_map(consultation)
    return consultation, group_names.load_group_names(consultation, opinion_map) if opinion_map is not None else None


VOTE_COLUMNS = ("timestamp", "comment-id", "voter-id", "vote")
STATEMENT_COLUMNS = (
    "comment-id",
    "agrees",
    "disagrees",
    "passes",
    "all-agrees",
    "all-disagrees",
    "all-passes",
    "moderated",
    "comment-body",
)
MODERATED = {False: 1, True: -1}  # Polis: 1 shown, -1 withdrawn
CHUNK_ROWS = 5_000


def render_last_votes(lines: queries.VoteLog) -> Iterator[str]:
    ranks = lines.ranks()
    order = np.lexsort((-ranks, lines.statements, lines.participants))
    who = lines.participants[order]
    what = lines.statements[order]
    is_last = np.ones(len(order), bool)
    is_last[1:] = (who[1:] != who[:-1]) | (what[1:] != what[:-1])
    return _render_vote_rows(lines, ranks, order[is_last])


def render_all_votes(lines: queries.VoteLog) -> Iterator[str]:
    ranks = lines.ranks()
    return _render_vote_rows(lines, ranks, np.lexsort((ranks, lines.statements, lines.participants)))


def _render_vote_rows(vote_log: queries.VoteLog, ranks: NDArray[np.int64], order: NDArray[np.intp]) -> Iterator[str]:
    yield csv_writer.format_rows([VOTE_COLUMNS])
    for start in range(0, len(order), CHUNK_ROWS):
        indexes = order[start : start + CHUNK_ROWS]
        columns = (
            ranks[indexes],
            vote_log.statements[indexes],
            vote_log.participants[indexes],
            vote_log.values[indexes],
        )
        yield csv_writer.format_rows(zip(*(column.tolist() for column in columns), strict=True), escape=False)


def _render_statements(items: Sequence[Item], opinion_map: maps.OpinionMap) -> Iterator[str]:
    """Yield a CSV of the statements, with their latest and all-time vote counts. Withdrawn texts are omitted."""
    columns = {number: column for column, number in enumerate(opinion_map.statements)}
    yield csv_writer.format_rows([STATEMENT_COLUMNS])
    for item in items:
        column = columns.get(item.number)
        counted = [*_get_counts(opinion_map.totals, column), *_get_counts(opinion_map.events, column)]
        text = "" if item.is_withdrawn else item.text
        yield csv_writer.format_rows([(item.number, *counted, MODERATED[item.is_withdrawn], text)])


def _get_counts(counts: votes.Counts, column: int | None) -> tuple[int, int, int]:
    if column is None:
        return 0, 0, 0
    return int(counts.agree[column]), int(counts.disagree[column]), int(counts.passed[column])


def _serialize_map(consultation: Consultation, items: Sequence[Item], opinion_map: maps.OpinionMap) -> dict[str, Any]:
    columns = {number: column for column, number in enumerate(opinion_map.statements)}
    labels = opinion_map.labels.tolist()
    return {
        "consultation": consultation.contribution.reference,
        "votes": opinion_map.cast,
        "people": opinion_map.people,
        "computed_at": opinion_map.computed_at,
        "group_count": opinion_map.clustering.count,
        "groups": {
            str(who): group for who, group in zip(opinion_map.participants.tolist(), labels, strict=True) if group >= 0
        },
        "names": {
            str(group): {"name": name.name, "sentence": name.sentence} for group, name in opinion_map.names.items()
        },
        "statements": {
            str(item.number): _serialize_statement(item, columns.get(item.number), opinion_map) for item in items
        },
    }


def _serialize_statement(item: Item, column: int | None, opinion_map: maps.OpinionMap) -> dict[str, Any]:
    agree, disagree, passed = _get_counts(opinion_map.totals, column)
    has_groups = opinion_map.clustering.count > 0 and column is not None
    return {
        "text": "" if item.is_withdrawn else item.text,
        "agree": agree,
        "disagree": disagree,
        "pass": passed,
        "consensus": float(bridges.compute_consensus(opinion_map.counts)[column]) if has_groups else None,
    }
