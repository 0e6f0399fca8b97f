"""Delphi feedback charts, each with a headline and a data table."""

from collections.abc import Callable, Sequence

from django.utils.translation import gettext as _

from boucle.foundation.figures.engine import stacks
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.together.consultations.delphi.item_stats import Feedback, GroupStats
from boucle.together.consultations.delphi.labels import (
    format_answer_count,
    format_number,
    format_round_summary,
    format_share,
    get_part_label,
)
from boucle.together.consultations.engine import delphi_charts, delphi_scatter
from boucle.together.consultations.engine.delphi_charts import Axis, Bands, QuartileRow
from boucle.together.consultations.enums import ItemType

STRONG_CONCORDANCE, MODERATE_CONCORDANCE = 0.7, 0.5  # conventional thresholds for Kendall's W


def _build_bars(rows: Sequence[tuple[str, str, float]]) -> stacks.StackedBarChart:
    return stacks.StackedBarChart([stacks.Stack(name, [share], label) for name, label, share in rows], has_track=True)


def _build_choice_figure(feedback: Feedback) -> Figure:
    shares = [count / feedback.n for _option, count in feedback.distribution]
    best = max(feedback.distribution, key=lambda row: row[1])
    values = {"option": best[0], "count": format_number(best[1]), "n": format_number(feedback.n)}
    rows = [
        (str(option), format_number(count), format_share(count / feedback.n)) for option, count in feedback.distribution
    ]
    return Figure(
        key=f"tour{feedback.round}-{feedback.number}",
        headline=_("“%(option)s” comes first: %(count)s of %(n)s people") % values,
        reading=format_round_summary(feedback),
        title=_("Choices of round %(round)s, question %(number)s")
        % {"round": feedback.round, "number": feedback.number},
        description="; ".join(f"{option} {count}" for option, count, _share in rows),
        picture=_build_bars(
            [
                (option, f"{count}, {share}", float(share_of))
                for (option, count, share), share_of in zip(rows, shares, strict=True)
            ]
        ),
        table=Table(_("Count for each option."), [_("Option"), _("People"), _("Share")], rows),
    )


def _build_ranking_figure(feedback: Feedback) -> Figure:
    ordered = sorted(feedback.distribution, key=lambda row: row[1])
    rows = [(str(option), format_number(rank)) for option, rank in ordered]
    lines = [
        (name, rank, 1 - (float(mean) - 1) / len(rows))
        for (name, rank), (_name, mean) in zip(rows, ordered, strict=True)
    ]
    return Figure(
        key=f"tour{feedback.round}-{feedback.number}",
        headline=_("First for the group: “%(option)s”") % {"option": ordered[0][0]},
        reading=" ".join(
            (
                format_round_summary(feedback),
                _("Mean rank, 1 being first."),
                _describe_concordance(feedback.concordance),
            )
        ),
        title=_("Mean ranks of round %(round)s, question %(number)s")
        % {"round": feedback.round, "number": feedback.number},
        description="; ".join(f"{option} {rank}" for option, rank in rows),
        picture=_build_bars(lines),
        table=Table(_("Mean rank of each line, 1 being first."), [_("Line"), _("Mean rank")], rows),
    )


def _describe_concordance(value: float | None) -> str:
    if value is None:
        return _("How far the rankings agree cannot be measured.")
    values = {"w": format_number(value)}
    if value >= STRONG_CONCORDANCE:
        return _("The rankings agree strongly (Kendall's W %(w)s, from 0 to 1).") % values
    if value >= MODERATE_CONCORDANCE:
        return _("The rankings agree moderately (Kendall's W %(w)s, from 0 to 1).") % values
    return _("The rankings agree weakly (Kendall's W %(w)s, from 0 to 1).") % values


def _build_placement_figure(feedback: Feedback) -> Figure:
    own = None if feedback.own is None else (float(feedback.own[0]), float(feedback.own[1]))
    rows = [(f"{format_number(x)} ; {format_number(y)}", format_number(count)) for x, y, count in feedback.cloud]
    return Figure(
        key=f"tour{feedback.round}-{feedback.number}",
        headline=_("Group position"),
        reading=format_round_summary(feedback) + " " + _describe_axes(feedback),
        title=_("Positions in round %(round)s, question %(number)s")
        % {"round": feedback.round, "number": feedback.number},
        description=_("%(count)s positions on two axes from -100 to 100.") % {"count": feedback.n},
        picture=delphi_scatter.ScatterPlot(
            feedback.cloud, feedback.axes, own, _("you"), _("one person; larger, several")
        ),
        table=Table(_("Count at each position, horizontal then vertical."), [_("Place"), _("People")], rows),
    )


def _describe_axes(feedback: Feedback) -> str:
    templates = (_("From left to right: from “%(low)s” to “%(high)s”."), _("Upwards: from “%(low)s” to “%(high)s”."))
    return " ".join(
        template % {"low": low, "high": high} for template, (low, high) in zip(templates, feedback.axes, strict=False)
    )


def build_feedback_figure(feedback: Feedback) -> Figure | None:
    draw = FIGURE_BUILDERS.get(ItemType(feedback.type))
    return draw(feedback) if draw is not None and not feedback.is_hidden else None


def _build_quartile_row(line: GroupStats, note: str) -> QuartileRow:
    if line.n is None:
        return QuartileRow(line.name, "", note=note)
    return QuartileRow(line.name, format_answer_count(line.n), line.q1, line.median, line.q3)


def _build_bands(
    feedback: Feedback, lines: tuple[GroupStats, ...], own: float | None, *, has_ends: bool = False
) -> Bands:
    return Bands(
        Axis(*feedback.scale),
        [_build_quartile_row(line, _("hidden, to protect a small group")) for line in lines],
        own,
        (_("median"), _("middle half"), _("your answer")),
        (_format_with_unit(feedback, feedback.scale[0]), _format_with_unit(feedback, feedback.scale[1]))
        if has_ends
        else ("", ""),
    )


def _build_scale_figure(feedback: Feedback) -> Figure:
    own = None if feedback.own is None else float(feedback.own)
    markers = (
        _("you: %(mark)s") % {"mark": format_number(own)},
        _("group: %(mark)s") % {"mark": format_number(feedback.median)},
        _("you and the group: %(mark)s") % {"mark": format_number(own)},
    )
    overall = QuartileRow("", _format_interquartile_range(feedback), feedback.q1, feedback.median, feedback.q3)
    chart = delphi_charts.Histogram(
        Axis(*feedback.scale),
        [int(count) for _mark, count in feedback.distribution],
        [format_number(float(rating)) for rating, _count in feedback.distribution],
        overall,
        own,
        markers,
        _build_bands(feedback, feedback.groups, own),
    )
    below = _("Under the bars, each group on the same scale: median and middle half.") if feedback.groups else ""
    return Figure(
        key=f"tour{feedback.round}-{feedback.number}",
        headline=_format_scale_headline(feedback),
        reading=f"{format_round_summary(feedback)} {below}".strip(),
        title=_("Answers of round %(round)s to proposal %(number)s")
        % {"round": feedback.round, "number": feedback.number},
        description=_describe_ratings(feedback, own),
        picture=chart,
        table=_build_ratings_table(feedback, feedback.groups),
    )


def _format_interquartile_range(feedback: Feedback) -> str:
    if feedback.q1 == feedback.q3:
        return _("half of the group is here, at %(mark)s") % {"mark": format_number(feedback.q1)}
    return _("half of the group is here, from %(low)s to %(high)s") % {
        "low": format_number(feedback.q1),
        "high": format_number(feedback.q3),
    }


def _format_scale_headline(feedback: Feedback) -> str:
    assert feedback.median is not None and feedback.q1 is not None and feedback.q3 is not None
    middle = (feedback.scale[0] + feedback.scale[1]) / 2
    outliers = [
        line.name
        for line in feedback.groups
        if line.median is not None and not feedback.q1 <= line.median <= feedback.q3
    ]
    values = {"mark": format_number(feedback.median)}
    is_split = feedback.q3 - feedback.q1 > (feedback.scale[1] - feedback.scale[0]) / 2
    if is_split:  # the median may then be a score that almost nobody gave
        first = _("The group is split between low and high scores")
    elif feedback.median > middle:
        first = _("The group leans towards yes: half of it gives %(mark)s or more") % values
    elif feedback.median < middle:
        first = _("The group leans towards no: half of it gives %(mark)s or less") % values
    else:
        first = _("The group stands in the middle, at %(mark)s") % values
    if not outliers:
        return first
    return _("%(first)s; elsewhere: %(names)s") % {"first": first, "names": ", ".join(outliers)}


def _describe_ratings(feedback: Feedback, own: float | None) -> str:
    values = {
        "low": format_number(feedback.scale[0]),
        "high": format_number(feedback.scale[1]),
        "median": format_number(feedback.median),
        "q1": format_number(feedback.q1),
        "q3": format_number(feedback.q3),
    }
    parts = [_("Bars from %(low)s to %(high)s, median %(median)s, quartiles %(q1)s and %(q3)s.") % values]
    if own is not None:
        parts.append(_("Your answer was %(mark)s.") % {"mark": format_number(own)})
    medians = [f"{line.name} {format_number(line.median)}" for line in feedback.groups if line.median is not None]
    if medians:
        parts.append(_("Medians: %(medians)s.") % {"medians": ", ".join(medians)})
    return " ".join(parts)


def _build_ratings_table(feedback: Feedback, lines: tuple[GroupStats, ...]) -> Table:
    counts = ", ".join(f"{count:g}" for _mark, count in feedback.distribution)
    values = {
        "method": feedback.method,
        "counts": counts,
        "low": format_number(feedback.scale[0]),
        "high": format_number(feedback.scale[1]),
    }
    caption = _("Quartiles by the “%(method)s” method, as in the rule set before round 1.") % values
    if counts:
        caption += " " + _("Counts from %(low)s to %(high)s: %(counts)s.") % values
    overall = GroupStats(_("Everybody"), feedback.n, feedback.q1, feedback.median, feedback.q3, is_hidden=False)
    head = [_("Group"), _("Answers"), _("1st quartile"), _("Median"), _("3rd quartile")]
    return Table(caption, head, [_build_ratings_row(line) for line in (overall, *lines)])


def _build_ratings_row(line: GroupStats) -> list[str]:
    if line.is_hidden or line.n is None:
        return [line.name, *[_("hidden")] * 4]
    return [line.name, str(line.n), format_number(line.q1), format_number(line.median), format_number(line.q3)]


def _format_with_unit(feedback: Feedback, value: float | None) -> str:
    return f"{format_number(value)} {feedback.unit}".strip()


def _build_estimate_figure(feedback: Feedback) -> Figure:
    own = None if feedback.own is None else float(feedback.own["best"])
    parts = tuple(
        GroupStats(get_part_label(line.name), line.n, line.q1, line.median, line.q3, False) for line in feedback.parts
    )
    best = feedback.parts[1]
    values = {
        "mark": _format_with_unit(feedback, best.median),
        "low": format_number(best.q1),
        "high": _format_with_unit(feedback, best.q3),
    }
    return Figure(
        key=f"tour{feedback.round}-{feedback.number}",
        headline=_("Half of the group says %(mark)s or more; its middle half goes from %(low)s to %(high)s") % values,
        reading=format_round_summary(feedback)
        + " "
        + _("Lowest, most likely and highest guess, then the groups' most likely one."),
        title=_("Estimates of round %(round)s, question %(number)s")
        % {"round": feedback.round, "number": feedback.number},
        description=_describe_ratings(feedback, own),
        picture=_build_bands(feedback, parts + feedback.groups, own, has_ends=True),
        table=_build_ratings_table(feedback, parts + feedback.groups),
    )


FIGURE_BUILDERS: dict[ItemType, Callable[[Feedback], Figure]] = {
    ItemType.SCALE: _build_scale_figure,
    ItemType.ESTIMATE: _build_estimate_figure,
    ItemType.CHOICE: _build_choice_figure,
    ItemType.RANKING: _build_ranking_figure,
    ItemType.PLACEMENT: _build_placement_figure,
}
