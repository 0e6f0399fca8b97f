"""Statistics of one item in one round, by item type, for feedback and results."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any

from boucle.together.consultations.delphi import queries
from boucle.together.consultations.engine import delphi_groups, delphi_kinds, delphi_summary, quantiles
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Item, Round


@dataclass(frozen=True)
class GroupStats:
    """The quartiles of one set of answers. The quartiles are None if `is_hidden` is true.

    The set is a stakeholder group, or the low, best or high values of an estimate.
    """

    name: str
    n: int | None
    q1: float | None
    median: float | None
    q3: float | None
    is_hidden: bool


@dataclass(frozen=True)
class PublicQuote:
    """A quote shown to participants.

    `said` is the number of people who expressed the same idea. `group` is empty if the group is too small to name.
    """

    text: str
    said: int  # a key of the released JSON
    group: str


@dataclass(frozen=True)
class Feedback:
    """Statistics of an item in a round, as shown to a participant.

    `distribution` holds (rating, people), (option, people) or (option, mean rank), depending on the item type. A
    placement uses `cloud` instead, with (x, y, people). `n` excludes "no opinion". `is_hidden` means too few answers.
    """

    type: str
    round: int
    own: Any
    n: int
    no_opinion: int
    invited: int
    minimum_cell: int
    method: str
    scale: tuple[float, float, float]  # low, high, step
    is_hidden: bool = False
    distribution: tuple[tuple[float | str, float], ...] = ()
    cloud: tuple[tuple[float, float, int], ...] = ()
    q1: float | None = None
    median: float | None = None
    q3: float | None = None
    groups: tuple[GroupStats, ...] = ()
    parts: tuple[GroupStats, ...] = ()  # for an estimate: its low, best and high values
    concordance: float | None = None  # Kendall's W of a ranking
    quotes_for: tuple[PublicQuote, ...] = ()
    quotes_against: tuple[PublicQuote, ...] = ()
    quotes_other: tuple[PublicQuote, ...] = ()
    origin_count: int = 0  # open answers that the item derives from
    number: int = 0  # item number
    options: tuple[str, ...] = ()
    axes: tuple[tuple[str, str], ...] = ()
    unit: str = ""  # used by estimates only
    is_born: bool = False  # derived from open answers, so it has quotes but no statistics yet

    @property
    def has_quotes(self) -> bool:
        return bool(self.quotes_for or self.quotes_against or self.quotes_other)

    def as_json(self) -> dict[str, Any]:
        return {name: value for name, value in asdict(self).items() if value not in (None, ()) or name == "own"}


Numbers = list[float | None]
Rows = Sequence[tuple[Any, str]]  # (value, group name or "")


def compute_feedback(source: Round, item: Item, rows: Rows, own: Any) -> Feedback:
    """Compute an item's statistics in the round `source`. `own` is the reader's answer, or None."""
    consultation = source.consultation
    rule = queries.parse_rule(consultation)
    opinions = [(value, group) for value, group in rows if value is not None]
    base = Feedback(
        type=item.type,
        round=source.number,
        own=own,
        n=len(opinions),
        no_opinion=len(rows) - len(opinions),
        invited=consultation.panel.count(),
        minimum_cell=rule.minimum_cell,
        method=rule.quantile,
        scale=(*rule.scale, rule.step),
        is_hidden=len(opinions) < rule.minimum_cell,
        number=item.number,
        options=tuple(str(option) for option in item.settings.get("options", ())),
        axes=tuple((str(low), str(high)) for low, high in item.settings.get("axes", ())),
        unit=str(item.settings.get("unit", "")),
    )
    if base.is_hidden:
        return base
    feedback = COMPUTE_BY_TYPE[ItemType(item.type)](base, item, opinions, rule)
    return replace(
        feedback, groups=_list_all_groups_in_order(feedback.groups, consultation.groups.values_list("name", flat=True))
    )


def _list_all_groups_in_order(lines: Sequence[GroupStats], names: Iterable[str]) -> tuple[GroupStats, ...]:
    """Return statistics for every group in `names`; a group without answers appears as hidden."""
    by_name = {line.name: line for line in lines}
    return tuple(
        by_name.get(name) or GroupStats(name, None, None, None, None, is_hidden=True) for name in names if lines
    )


def _compute_scale_stats(feedback_base: Feedback, item: Item, rows: Rows, rule: Rule) -> Feedback:
    values: Numbers = [queries.get_rating(item, value) for value, _group in rows]
    item_rule = queries.adapt_rule_to_item(item, rule, [value for value in values if value is not None])
    summary = delphi_summary.summarize(values, item_rule)
    groups = delphi_groups.summarize_groups(values, [group for _value, group in rows], item_rule)
    return replace(
        feedback_base,
        scale=(*item_rule.scale, item_rule.step),
        distribution=tuple(zip(item_rule.marks, summary.distribution, strict=True)),
        q1=summary.q1,
        median=summary.median,
        q3=summary.q3,
        groups=tuple(_build_group_stats(group) for group in groups if group.name),
    )


def _build_group_stats(group: delphi_groups.Group) -> GroupStats:
    summary = group.summary
    if summary is None:
        return GroupStats(group.name, None, None, None, None, is_hidden=True)
    return GroupStats(group.name, summary.n, summary.q1, summary.median, summary.q3, is_hidden=False)


def _compute_estimate_stats(feedback_base: Feedback, item: Item, rows: Rows, rule: Rule) -> Feedback:
    all_values = [float(value[part]) for value, _group in rows for part in queries.ESTIMATE_PARTS]
    fitted_rule = queries.adapt_rule_to_item(item, rule, all_values)
    feedback = _compute_scale_stats(feedback_base, item, rows, fitted_rule)
    parts = []
    for part in queries.ESTIMATE_PARTS:
        quartiles = quantiles.quartiles([float(value[part]) for value, _group in rows], rule.quantile)
        parts.append(GroupStats(part, len(rows), quartiles.q1, quartiles.median, quartiles.q3, is_hidden=False))
    return replace(feedback, scale=(*fitted_rule.scale, fitted_rule.step), parts=tuple(parts))


def _compute_choice_stats(feedback_base: Feedback, item: Item, rows: Rows, rule: Rule) -> Feedback:
    counts = [sum(index in value for value, _group in rows) for index in range(len(feedback_base.options))]
    return replace(feedback_base, distribution=tuple(zip(feedback_base.options, counts, strict=True)))


def _compute_ranking_stats(feedback_base: Feedback, item: Item, rows: Rows, rule: Rule) -> Feedback:
    ranking = delphi_kinds.ranking([_convert_order_to_ranks(value) for value, _group in rows])
    return replace(
        feedback_base,
        distribution=tuple(zip(feedback_base.options, ranking.mean_ranks, strict=True)),
        concordance=ranking.w,
    )


def _convert_order_to_ranks(order: Sequence[int]) -> list[float | None]:
    return [float(order.index(index) + 1) for index in range(len(order))]


def _compute_placement_stats(feedback_base: Feedback, item: Item, rows: Rows, rule: Rule) -> Feedback:
    low, high = queries.PLACEMENT_SCALE
    plane = replace(rule, scale=(low, high), step=10.0, ipras=False, seventy_fifteen=None)
    placement = delphi_kinds.placement([value for value, _group in rows], plane)
    return replace(feedback_base, scale=(low, high, 10.0), cloud=placement.cloud)


COMPUTE_BY_TYPE: dict[ItemType, Callable[[Feedback, Item, Rows, Rule], Feedback]] = {
    ItemType.SCALE: _compute_scale_stats,
    ItemType.ESTIMATE: _compute_estimate_stats,
    ItemType.CHOICE: _compute_choice_stats,
    ItemType.RANKING: _compute_ranking_stats,
    ItemType.PLACEMENT: _compute_placement_stats,
}
