"""The opinion map: its page, the same with the reader's own place, and the files that give it again."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any

import numpy as np
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe
from numpy.typing import NDArray

from boucle.foundation.core import csv_writer
from boucle.together.consultations.engine import votes
from boucle.together.consultations.engine.opinions import Why
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation, Item, Voice
from boucle.together.consultations.opinions import maps as opinions_maps
from boucle.together.consultations.opinions import names as opinions_names
from boucle.together.consultations.opinions import pictures
from boucle.together.consultations.opinions import votes as opinions_votes
from boucle.together.consultations.opinions import words as opinions_words
from boucle.together.consultations.queries import finding, public
from boucle.together.consultations.results import files
from boucle.together.consultations.sheets import holding
from boucle.together.consultations.views import frames

PAGE = "consultations/results/opinions.html"


def show_opinion_map(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    """For everybody; nobody's own place is on it."""
    return render(request, PAGE, gather_context(consultation))


@never_cache
@require_http_methods(["GET", "HEAD"])
@holding.for_holder
def show_own_map(request: HttpRequest, voice: Voice, code: str) -> HttpResponseBase:
    """The same page, with where the holder of the code stands on it."""
    consultation = frames.dress_consultation(request, voice.consultation)
    if consultation.method != Method.OPINIONS or not files.are_shown(consultation):
        return redirect("consultations:take_part", code)
    return render(request, PAGE, gather_context(consultation, voice) | {"code": code})


def gather_context(consultation: Consultation, voice: Voice | None = None) -> dict[str, Any]:
    part = public.describe_participation(consultation)
    context: dict[str, Any] = {
        "row": consultation,
        "part": part,
        "round": finding.find_open_round(consultation),
        "poll": opinions_words.say_sample(consultation, part),
    }
    is_told = part.taking >= consultation.minimum_cell
    opinion_map = opinions_maps.find_map(consultation) if is_told else None
    return (
        context
        | {"is_few": not is_told, "found": opinion_map}
        | (draw_everything(consultation, opinion_map, voice) if opinion_map is not None else {})
    )


def draw_everything(consultation: Consultation, kept: opinions_maps.OpinionMap, voice: Voice | None) -> dict[str, Any]:
    opinion_map = opinions_names.name_groups(consultation, kept)
    items = {item.number: item for item in consultation.items.all()}
    mine = opinions_maps.find_own_place(opinion_map, voice) if voice is not None else None
    ties = pictures.draw_joining_statements(opinion_map, items)
    return {
        "lede": opinions_words.summarise_map(opinion_map, ties),
        "figures": opinions_words.say_map_figures(consultation, opinion_map),
        "map": pictures.draw_map(opinion_map, mine) if has_places(opinion_map) else None,
        "own": opinions_words.say_own_place(opinion_map, mine) if voice is not None else "",
        "cautions": opinions_words.list_cautions(opinion_map),
        "ties": ties,
        "ties_table": pictures.make_joining_table(opinion_map, items),
        "camps": pictures.draw_group_portraits(opinion_map, items),
        "shared": pictures.draw_shared_statements(opinion_map, items) if not opinion_map.found.count else [],
        "sure": pictures.draw_sureness(opinion_map),
        "statements": pictures.make_statements_table(opinion_map, items),
        "command": opinions_words.write_map_command(consultation, opinion_map),
        "is_open_data": files.are_open(consultation),
    }


def has_places(opinion_map: opinions_maps.OpinionMap) -> bool:
    return opinion_map.found.why not in (Why.FEW_PEOPLE, Why.SAME_VOTES)


@require_safe
def download_last_votes(request: HttpRequest, reference: str) -> HttpResponseBase:
    return download_votes(request, reference, "votes", write_last_votes)


@require_safe
def download_all_votes(request: HttpRequest, reference: str) -> HttpResponseBase:
    return download_votes(request, reference, "all-votes", write_all_votes)


def download_votes(
    request: HttpRequest, reference: str, name: str, write: Callable[[opinions_votes.VoteLines], Iterator[str]]
) -> HttpResponseBase:
    """The votes that the map of the page counts: later ones come with the next map."""
    consultation, opinion_map = find_shown_map(request, reference)
    if opinion_map is None:
        return files.ask_to_wait()
    return files.stream_file(
        f"{reference}-{name}.csv", write(opinions_votes.read_votes(consultation.pk, opinion_map.last))
    )


@require_safe
def download_statements(request: HttpRequest, reference: str) -> HttpResponseBase:
    consultation, opinion_map = find_shown_map(request, reference)
    if opinion_map is None:
        return files.ask_to_wait()
    return files.stream_file(
        f"{reference}-statements.csv", write_statements(list(consultation.items.all()), opinion_map)
    )


@require_safe
def download_map(request: HttpRequest, reference: str) -> HttpResponseBase:
    consultation, opinion_map = find_shown_map(request, reference)
    if opinion_map is None:
        return files.ask_to_wait()
    return files.send_json(export_map(consultation, list(consultation.items.all()), opinion_map))


def find_shown_map(request: HttpRequest, reference: str) -> tuple[Consultation, opinions_maps.OpinionMap | None]:
    consultation = files.find_published(request, reference, Method.OPINIONS)
    files.check_enough(consultation, public.count_taking_part(consultation))
    opinion_map = opinions_maps.find_map(consultation)
    return consultation, opinions_names.name_groups(consultation, opinion_map) if opinion_map is not None else None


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
MODERATED = {False: 1, True: -1}  # Polis: 1 shown, -1 set aside
LINES = 5_000  # written at once


def write_last_votes(lines: opinions_votes.VoteLines) -> Iterator[str]:
    """One line per participant and statement: what counts."""
    ranks = lines.ranks()
    order = np.lexsort((-ranks, lines.what, lines.who))
    who, what = lines.who[order], lines.what[order]
    is_last = np.ones(len(order), bool)
    is_last[1:] = (who[1:] != who[:-1]) | (what[1:] != what[:-1])
    return write_vote_lines(lines, ranks, order[is_last])


def write_all_votes(lines: opinions_votes.VoteLines) -> Iterator[str]:
    """Every vote that was ever cast, those that were changed included."""
    ranks = lines.ranks()
    return write_vote_lines(lines, ranks, np.lexsort((ranks, lines.what, lines.who)))


def write_vote_lines(
    lines: opinions_votes.VoteLines, ranks: NDArray[np.int64], order: NDArray[np.intp]
) -> Iterator[str]:
    yield csv_writer.format_rows([VOTE_COLUMNS])
    for start in range(0, len(order), LINES):
        at = order[start : start + LINES]
        columns = (ranks[at], lines.what[at], lines.who[at], lines.values[at])
        yield csv_writer.format_rows(zip(*(column.tolist() for column in columns), strict=True), escape=False)


def write_statements(items: Sequence[Item], opinion_map: opinions_maps.OpinionMap) -> Iterator[str]:
    """Each statement with both counts: last votes, then every vote. The words of one that was set aside are not
    given."""
    columns = {number: column for column, number in enumerate(opinion_map.statements)}
    yield csv_writer.format_rows([STATEMENT_COLUMNS])
    for item in items:
        column = columns.get(item.number)
        counted = [*read_column(opinion_map.totals, column), *read_column(opinion_map.events, column)]
        text = "" if item.is_withdrawn else item.text
        yield csv_writer.format_rows([(item.number, *counted, MODERATED[item.is_withdrawn], text)])


def read_column(counts: votes.Counts, column: int | None) -> tuple[int, int, int]:
    if column is None:
        return 0, 0, 0
    return int(counts.agree[column]), int(counts.disagree[column]), int(counts.passed[column])


def export_map(
    consultation: Consultation, items: Sequence[Item], opinion_map: opinions_maps.OpinionMap
) -> dict[str, Any]:
    """The map under the keys of `boucle recompute opinions`, the names of its groups, the words of its statements."""
    columns = {number: column for column, number in enumerate(opinion_map.statements)}
    labels = opinion_map.labels.tolist()
    return {
        "consultation": consultation.contribution.reference,
        "votes": opinion_map.cast,
        "people": opinion_map.people,
        "computed_at": opinion_map.computed_at,
        "group_count": opinion_map.found.count,
        "groups": {
            str(who): group for who, group in zip(opinion_map.participants.tolist(), labels, strict=True) if group >= 0
        },
        "names": {
            str(group): {"name": name.name, "sentence": name.sentence} for group, name in opinion_map.names.items()
        },
        "statements": {
            str(item.number): export_statement(item, columns.get(item.number), opinion_map) for item in items
        },
    }


def export_statement(item: Item, column: int | None, opinion_map: opinions_maps.OpinionMap) -> dict[str, Any]:
    agree, disagree, passed = read_column(opinion_map.totals, column)
    has_groups = opinion_map.found.count > 0 and column is not None
    return {
        "text": "" if item.is_withdrawn else item.text,
        "agree": agree,
        "disagree": disagree,
        "pass": passed,
        "consensus": float(opinions_maps.compute_consensus(opinion_map)[column]) if has_groups else None,
    }
