"""Charts of an opinion map, with their tables and captions."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

import numpy as np
from django.utils.translation import gettext as _
from numpy.typing import NDArray

from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.scatter import Cloud, Point, ScatterPlot
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart
from boucle.together.consultations.engine import clusters, convex_hull
from boucle.together.consultations.engine.bridges import Bridge
from boucle.together.consultations.engine.representative import DISAGREE
from boucle.together.consultations.engine.votes import Counts
from boucle.together.consultations.models import Item
from boucle.together.consultations.opinions.maps import OpinionMap, OwnPosition

GROUP_LETTERS = "ABCDE"
MAX_POINTS = 2000  # more would make the page heavier without showing more
SCALE_PERCENTILE = 99  # points further from the centre than this percentile are drawn at the edge
MAX_STATEMENTS_PER_GROUP = 2
MAX_SHARED_STATEMENTS = 6


@dataclass(frozen=True)
class StatementChart:
    key: str
    text: str
    chart: StackedBarChart
    description: str
    note: str = ""


@dataclass(frozen=True)
class GroupProfile:
    letter: str
    name: str
    sentence: str
    size: int
    statements: list[StatementChart]


def get_group_label(opinion_map: OpinionMap, group: int) -> str:
    name = opinion_map.names.get(group)
    if name is None:
        return _("Group %(letter)s") % {"letter": GROUP_LETTERS[group]}
    return _("Group %(letter)s: %(name)s") % {"letter": GROUP_LETTERS[group], "name": name.name}


def _compute_map_scale(opinion_map: OpinionMap) -> float:
    lengths = (
        np.abs(opinion_map.places[opinion_map.clustering.people]).max(axis=1)
        if len(opinion_map.clustering.people)
        else np.empty(0)
    )
    return float(np.percentile(lengths, SCALE_PERCENTILE)) if len(lengths) and lengths.any() else 1.0


def _scale_points(opinion_map: OpinionMap, rows: NDArray[np.int64]) -> list[Point]:
    places = np.clip(opinion_map.places[rows] / _compute_map_scale(opinion_map), -1, 1)
    return [(float(x), float(y)) for x, y in places]


def build_map_figure(opinion_map: OpinionMap, own: OwnPosition | None = None) -> Figure:
    sample = clusters.sample_indexes(opinion_map.participants.tolist(), MAX_POINTS, opinion_map.limits.seed)
    labels = opinion_map.labels
    clouds = [
        _build_cloud(opinion_map, group, sample[labels[sample] == group])
        for group in range(opinion_map.clustering.count)
    ]
    ungrouped_rows = sample[labels[sample] < 0]
    others_count = opinion_map.people - sum(opinion_map.sizes)
    own_point = (
        tuple(np.clip(np.array(own.place) / _compute_map_scale(opinion_map), -1, 1).tolist())
        if own is not None
        else None
    )
    chart = ScatterPlot(
        clouds,
        ungrouped=_scale_points(opinion_map, ungrouped_rows),
        ungrouped_name=_("%(count)s without a group") % {"count": formatting.format_integer(others_count)}
        if others_count and clouds
        else "",
        mine=own_point,
        mine_name=_("you"),
    )
    return Figure(
        key="carte",
        headline=_format_map_headline(opinion_map),
        reading=_explain_map(opinion_map),
        title=_("Opinion map"),
        description=_describe_map(opinion_map, others_count),
        picture=chart,
        table=build_groups_table(opinion_map, others_count),
    )


def _build_cloud(opinion_map: OpinionMap, group: int, rows: NDArray[np.int64]) -> Cloud:
    everybody = _scale_points(opinion_map, np.flatnonzero(opinion_map.labels == group))
    size = opinion_map.sizes[group]
    return Cloud(
        name=get_group_label(opinion_map, group),
        short=_("Group %(letter)s") % {"letter": GROUP_LETTERS[group]},
        size=formatting.format_people_count(size),
        points=_scale_points(opinion_map, rows),
        outline=convex_hull.compute_hull(everybody),
    )


def _format_map_headline(opinion_map: OpinionMap) -> str:
    if not opinion_map.clustering.count:
        return _("%(people)s, no clear groups") % {"people": formatting.format_people_count(opinion_map.people)}
    template = _("%(people)s, %(count)s viewpoints")
    return template % {
        "people": formatting.format_people_count(opinion_map.people),
        "count": formatting.format_integer(opinion_map.clustering.count),
    }


def _explain_map(opinion_map: OpinionMap) -> str:
    text = _(
        "Two people who are close voted alike. The axes have no name: the map sums up %(statements)s statements and "
        "keeps %(share)s of their differences."
    ) % {
        "statements": len(opinion_map.statements),
        "share": formatting.format_percentage(sum(opinion_map.clustering.axes.shares)),
    }
    if opinion_map.people > MAX_POINTS:
        text += " " + _("%(count)s points are shown, sampled at random.") % {
            "count": formatting.format_integer(MAX_POINTS)
        }
    return text


def _describe_map(opinion_map: OpinionMap, others_count: int) -> str:
    parts = [
        f"{get_group_label(opinion_map, group)}, {formatting.format_people_count(size)}"
        for group, size in enumerate(opinion_map.sizes)
    ]
    if others_count:
        parts.append(_("%(count)s without a group") % {"count": formatting.format_integer(others_count)})
    return " ; ".join(parts) + "."


def build_groups_table(opinion_map: OpinionMap, others_count: int) -> Table:
    rows = [_build_group_row(opinion_map, group) for group in range(opinion_map.clustering.count)]
    if others_count:
        seen = opinion_map.seen[opinion_map.labels < 0]
        rows.append(
            (
                _("Without a group"),
                formatting.format_integer(others_count),
                "",
                formatting.format_integer(float(np.mean(seen))),
                "",
            )
        )
    caption = _("Intervals: 5th and 95th percentiles of %(draws)s draws, seed %(seed)s.")
    return Table(
        caption % {"draws": opinion_map.bootstrap.resamples, "seed": opinion_map.limits.seed},
        [_("Group"), _("People"), _("Between"), _("Votes per person"), _("Draws in which it holds")],
        rows,
    )


def _build_group_row(opinion_map: OpinionMap, group: int) -> tuple[str, ...]:
    seen = float(np.mean(opinion_map.seen[opinion_map.labels == group]))
    name = get_group_label(opinion_map, group)
    stability = opinion_map.bootstrap
    if not stability.sizes:
        return name, formatting.format_integer(opinion_map.sizes[group]), "", formatting.format_integer(seen), ""
    low, high = stability.sizes[group]
    between = _("%(low)s and %(high)s") % formatting.format_integers(low=low, high=high)
    return (
        name,
        formatting.format_integer(opinion_map.sizes[group]),
        between,
        formatting.format_integer(seen),
        formatting.format_percentage(stability.recovered[group]),
    )


def build_bridging_charts(opinion_map: OpinionMap, items: dict[int, Item]) -> list[StatementChart]:
    """Return a chart for each statement on which all groups agree. `items` is keyed by item number."""
    return [
        _build_bridging_chart(opinion_map, items[opinion_map.statements[bridge.statement]], bridge, interval)
        for bridge, interval in zip(opinion_map.bridging, opinion_map.intervals, strict=True)
        if not items[opinion_map.statements[bridge.statement]].is_withdrawn
    ]


def _build_bridging_chart(
    opinion_map: OpinionMap, item: Item, bridge: Bridge, interval: tuple[float, float]
) -> StatementChart:
    lines = [
        (GROUP_LETTERS[group], _get_counts(opinion_map.counts, group, bridge.statement))
        for group in range(opinion_map.clustering.count)
    ]
    values = {"value": bridge.consensus, "low": interval[0], "high": interval[1]}
    note = _("Common agreement: %(value)s, between %(low)s and %(high)s")
    if bridge.way == DISAGREE:
        note = _("Common disagreement: %(value)s, between %(low)s and %(high)s")
    formatted_note = note % {name: formatting.format_decimal(value) for name, value in values.items()}
    return _build_statement_chart(f"pont-{item.number}", item, lines, formatted_note)


def build_bridging_table(opinion_map: OpinionMap, items: dict[int, Item]) -> Table | None:
    rows = []
    for bridge, (low, high) in zip(opinion_map.bridging, opinion_map.intervals, strict=True):
        item = items[opinion_map.statements[bridge.statement]]
        if not item.is_withdrawn:
            shares = [
                _format_agreeing_share(opinion_map, group, bridge.statement)
                for group in range(opinion_map.clustering.count)
            ]
            between = _("%(low)s to %(high)s") % {
                "low": formatting.format_decimal(low),
                "high": formatting.format_decimal(high),
            }
            rows.append(
                (
                    _("“%(text)s”") % {"text": item.text},
                    *shares,
                    formatting.format_decimal(bridge.consensus),
                    between,
                )
            )
    caption = _("Share of “agree” by group; common agreement: the product of the smoothed shares, on the same side.")
    head = [_("Statement"), *GROUP_LETTERS[: opinion_map.clustering.count], _("Common agreement"), _("Interval")]
    return Table(caption, head, rows) if rows else None


def _format_agreeing_share(opinion_map: OpinionMap, group: int, column: int) -> str:
    agree, passed, disagree = _get_counts(opinion_map.counts, group, column)
    total = agree + passed + disagree
    return formatting.format_percentage(agree / total) if total else "–"


def build_statements_table(opinion_map: OpinionMap, items: dict[int, Item]) -> Table:
    rows = []
    for column, number in enumerate(opinion_map.statements):
        item = items[number]
        text = _("Set aside by moderation") if item.is_withdrawn else _("“%(text)s”") % {"text": item.text}
        counts = [
            int(part[column])
            for part in (opinion_map.totals.agree, opinion_map.totals.passed, opinion_map.totals.disagree)
        ]
        rows.append((f"{number}. {text}", *(formatting.format_integer(count) for count in counts)))
    caption = _("Last votes of everybody, people without a group included.")
    return Table(caption, [_("Statement"), _("agree"), _("pass"), _("disagree")], rows)


def build_group_profiles(opinion_map: OpinionMap, items: dict[int, Item]) -> list[GroupProfile]:
    profiles = []
    for group, chosen in enumerate(opinion_map.representatives):
        columns = [
            chosen_statement.statement
            for chosen_statement in chosen
            if not items[opinion_map.statements[chosen_statement.statement]].is_withdrawn
        ]
        own = [
            _build_representative_chart(opinion_map, items, group, column)
            for column in columns[:MAX_STATEMENTS_PER_GROUP]
        ]
        text = opinion_map.names[group].sentence if group in opinion_map.names else ""
        profiles.append(
            GroupProfile(GROUP_LETTERS[group], get_group_label(opinion_map, group), text, opinion_map.sizes[group], own)
        )
    return profiles


def _build_representative_chart(
    opinion_map: OpinionMap, items: dict[int, Item], group: int, column: int
) -> StatementChart:
    item = items[opinion_map.statements[column]]
    others = [other for other in range(opinion_map.clustering.count) if other != group]
    inside = (_("Group %(letter)s") % {"letter": GROUP_LETTERS[group]}, _get_counts(opinion_map.counts, group, column))
    cells = zip(*(_get_counts(opinion_map.counts, other, column) for other in others), strict=True)
    outside = (_("The others"), tuple(sum(cell) for cell in cells))
    return _build_statement_chart(f"g{GROUP_LETTERS[group]}-{item.number}", item, [inside, outside])


def build_majority_charts(opinion_map: OpinionMap, items: dict[int, Item]) -> list[StatementChart]:
    columns = [
        shared_statement.statement
        for shared_statement in opinion_map.shared
        if not items[opinion_map.statements[shared_statement.statement]].is_withdrawn
    ]
    totals = [
        np.array(part) for part in (opinion_map.totals.agree, opinion_map.totals.passed, opinion_map.totals.disagree)
    ]
    return [
        _build_statement_chart(
            f"tous-{column}",
            items[opinion_map.statements[column]],
            [(_("Everybody"), [int(part[column]) for part in totals])],
        )
        for column in columns[:MAX_SHARED_STATEMENTS]
    ]


def _build_statement_chart(
    key: str, item: Item, lines: Iterable[tuple[str, Sequence[int]]], note: str = ""
) -> StatementChart:
    stacks = [_build_stack(name, counts) for name, counts in lines]
    described = " ; ".join(f"{stack.name} : {stack.label}" for stack in stacks) + "."
    names = (_("agree"), _("pass"), _("disagree"))
    return StatementChart(key, item.text, StackedBarChart(stacks, names), described, note)


def _build_stack(name: str, counts: Sequence[int]) -> Stack:
    total = sum(counts)
    shares = [count / total if total else 0.0 for count in counts]
    label = _("%(agree)s agree · %(disagree)s disagree")
    return Stack(
        name,
        shares,
        label % {"agree": formatting.format_percentage(shares[0]), "disagree": formatting.format_percentage(shares[2])},
    )


def _get_counts(counts: Counts, group: int, column: int) -> tuple[int, int, int]:
    return int(counts.agree[group, column]), int(counts.passed[group, column]), int(counts.disagree[group, column])
