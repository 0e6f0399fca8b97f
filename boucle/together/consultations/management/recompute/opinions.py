"""`boucle recompute opinions votes.csv`: recompute an opinion map from its exported votes.

See docs/reference/recompute-opinions.md for the columns and the output.
"""

from argparse import ArgumentParser
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
from django.core.management.base import CommandError
from django.utils.translation import gettext as _
from numpy.typing import NDArray

from boucle.together.consultations.engine import bridges, opinions, representative
from boucle.together.consultations.engine import votes as consultations_votes
from boucle.together.consultations.engine.votes import Counts, Id, Votes
from boucle.together.consultations.management.recompute import inputs, polis

HELP = "Recompute opinion groups, consensus and representative statements from votes in Polis format."


@dataclass(frozen=True)
class Grouping:
    """The participants' groups. `groups` is by participant id, and `labels` by matrix row (-1 for no group)."""

    groups: dict[Id, Id]
    names: list[Id]
    labels: NDArray[np.int64]
    measured: dict[str, Any]


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument(
        "votes", type=Path, metavar="votes.csv", help="columns: timestamp, comment-id, voter-id, vote (1, 0, -1)"
    )
    parser.add_argument(
        "--groups",
        type=Path,
        metavar="participants-votes.csv",
        help="read the groups from this file: participant, group-id",
    )
    parser.add_argument("--all-votes", action="store_true", help="count every vote, not only each person's last")
    defaults = opinions.Limits()
    parse_count = partial(inputs.parse_non_negative_int, max_digits=9)
    parser.add_argument("--seed", type=parse_count, default=defaults.seed, help=f"random seed ({defaults.seed})")
    for name, value, help_text in (
        ("--least-votes", defaults.votes, "votes of a participant who is on the map"),
        ("--smallest", defaults.smallest, "people in a group"),
        ("--resamples", defaults.resamples, "draws that tell whether groups are stable"),
    ):
        parser.add_argument(name, type=parse_count, default=value, help=f"{help_text} ({value})")


def run(options: Mapping[str, Any]) -> dict[str, Any]:
    lines = polis.read_votes(options["votes"])
    votes = consultations_votes.collect(lines.participants, lines.statements, lines.values, lines.timestamps)
    path = options.get("groups")
    grouping = (
        _import_grouping(votes, polis.read_groups(path)) if path else _compute_grouping(votes, _build_limits(options))
    )
    everybody = consultations_votes.count_latest(votes.matrix)
    counts = _count_by_group(votes, grouping)
    return {
        "groups": {str(participant): group for participant, group in grouping.groups.items()},
        "group_count": len(grouping.names),
        "statements": _serialize_statements(votes, votes.events if options.get("all_votes") else everybody, counts),
        "intervals": _serialize_intervals(votes.statements, everybody),
        "representative": _serialize_representative(votes.statements, counts, grouping.names),
        "bridges": [_serialize_with_statement_id(bridge, votes.statements) for bridge in bridges.bridges(counts)],
        "shared": _serialize_shared(votes.statements, everybody),
        "participants": len(votes.participants),
        "votes": int(votes.events.seen.sum()),
        **grouping.measured,
    }


def _build_limits(options: Mapping[str, Any]) -> opinions.Limits:
    names = {"votes": "least_votes", "smallest": "smallest", "resamples": "resamples", "seed": "seed"}
    overrides = {field: options[name] for field, name in names.items() if options.get(name) is not None}
    if options.get("least_votes") == 0:
        raise CommandError(_("--%(name)s must be at least 1.") % {"name": "least-votes"})
    if overrides.get("smallest", 2) < 2:
        raise CommandError(_("--smallest must be at least 2: one person is not a group."))
    return opinions.Limits(**overrides)


def _compute_grouping(votes: Votes, limits: opinions.Limits) -> Grouping:
    chart = opinions.chart(votes, limits)
    labels = chart.all_labels(len(votes.participants))
    groups: dict[Id, Id] = {votes.participants[row]: int(labels[row]) for row in np.flatnonzero(labels >= 0)}
    measured = {
        "silhouette": chart.silhouette,
        "stability": asdict(chart.stability) if chart.stability else None,
        "why": chart.why,
    }
    return Grouping(groups, list(range(chart.count)), labels, measured)


def _import_grouping(votes: Votes, groups: dict[Id, Id]) -> Grouping:
    names, numbers = consultations_votes.factorize(list(groups.values()))
    label_by_participant = dict(zip(groups, numbers.tolist(), strict=True))
    labels = np.array([label_by_participant.get(participant, -1) for participant in votes.participants], np.int64)
    return Grouping(groups, names, labels, {"silhouette": None, "stability": None, "why": None})


def _count_by_group(votes: Votes, grouping: Grouping) -> Counts:
    if not grouping.names:
        return representative.tally(votes.matrix, np.zeros(len(votes.matrix), np.int64), 1)
    return representative.tally(votes.matrix, grouping.labels, len(grouping.names))


def _serialize_statements(votes: Votes, counted: Counts, counts: Counts) -> dict[str, Any]:
    columns = (counted.agree, counted.disagree, counted.passed, bridges.compute_consensus(counts))
    keys = ("agree", "disagree", "pass", "consensus")
    cells = zip(*(column.tolist() for column in columns), strict=True)
    return {
        str(statement): dict(zip(keys, row, strict=True))
        for statement, row in zip(votes.statements, cells, strict=True)
    }


def _serialize_intervals(statements: Sequence[Id], everybody: Counts) -> dict[str, Any]:
    result = {}
    for key, matching in (("agree", everybody.agree), ("disagree", everybody.disagree), ("pass", everybody.passed)):
        low, high = representative.interval(matching, everybody.seen)
        result[key] = np.stack((low, high), axis=1).tolist()
    return {
        str(statement): {key: rows[column] for key, rows in result.items()}
        for column, statement in enumerate(statements)
    }


def _serialize_representative(statements: Sequence[Id], counts: Counts, names: Sequence[Id]) -> dict[str, Any]:
    if not names:
        return {}
    chosen = representative.chosen(counts)
    return {
        str(name): [
            _serialize_with_statement_id(chosen_statement, statements) for chosen_statement in chosen_statements
        ]
        for name, chosen_statements in zip(names, chosen, strict=True)
    }


def _serialize_shared(statements: Sequence[Id], everybody: Counts) -> dict[str, Any]:
    ways = (representative.AGREE, representative.DISAGREE)
    return {
        way: [
            _serialize_with_statement_id(shared_statement, statements)
            for shared_statement in bridges.shared(everybody, way)
        ]
        for way in ways
    }


def _serialize_with_statement_id(result: Any, statements: Sequence[Id]) -> dict[str, Any]:
    return {**asdict(result), "statement": str(statements[result.statement])}
