"""Chart that shows, for each number of groups, how many bootstrap resamples reproduce it."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.stacks import Stack, StackedBarChart
from boucle.together.consultations.opinions.maps import OpinionMap


def build_stability_figure(opinion_map: OpinionMap) -> Figure | None:
    if not opinion_map.bootstrap.group_counts:
        return None
    chosen_count = opinion_map.clustering.count
    stacks = [
        Stack(
            _("%(count)s groups, selected") % {"count": score.count}
            if score.count == chosen_count
            else _format_group_count(score.count),
            [score.reproduced],
            _("%(share)s of the draws") % {"share": formatting.format_percentage(score.reproduced)},
            is_marked=score.count == chosen_count,
            styles=("f-loop",) if score.count == chosen_count else ("f-soft",),
        )
        for score in opinion_map.bootstrap.group_counts
    ]
    method_note = _(
        "The map is recomputed %(draws)s times with randomly sampled participants, to see whether the same groups "
        "recur."
    )
    return Figure(
        key="tirages",
        headline=_format_stability_headline(opinion_map),
        reading=method_note % {"draws": opinion_map.bootstrap.resamples},
        title=_("Share of the draws in which each number of groups holds"),
        description=" ; ".join(f"{stack.name} : {stack.label}" for stack in stacks) + ".",
        picture=StackedBarChart(stacks, has_track=True),
        table=_build_table(opinion_map),
    )


def _format_group_count(count: int) -> str:
    return ngettext("%(count)s group", "%(count)s groups", count) % {"count": count}


def _format_stability_headline(opinion_map: OpinionMap) -> str:
    held = next(
        (
            score.reproduced
            for score in opinion_map.bootstrap.group_counts
            if score.count == opinion_map.clustering.count
        ),
        None,
    )
    if held is None:
        return _("No grouping is selected")
    values = {"groups": opinion_map.clustering.count, "share": formatting.format_percentage(held)}
    return _("%(groups)s groups hold in %(share)s of the draws") % values


def _build_table(opinion_map: OpinionMap) -> Table:
    rows = [
        (
            _format_group_count(score.count),
            "" if score.silhouette is None else formatting.format_decimal(score.silhouette),
            formatting.format_percentage(score.reproduced),
        )
        for score in opinion_map.bootstrap.group_counts
    ]
    caption = _("A grouping holds when the adjusted Rand index reaches 0.65; a dash: groups too small to be shown.")
    return Table(caption, [_("Groups"), _("Silhouette"), _("Draws that hold")], [(a, b or "–", c) for a, b, c in rows])
