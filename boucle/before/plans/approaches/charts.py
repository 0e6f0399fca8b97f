"""Scatter chart of where people put each planning approach on two axes, with its headline and data table."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans.approaches import engine, placements
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table


def get_axis_labels() -> tuple[str, str, str, str]:
    return _("top down"), _("bottom up"), _("linear"), _("circular")


def build_placement_chart(subjects: Sequence[placements.SubjectPlacements]) -> Figure | None:
    shown = [subject for subject in subjects if subject.summary is not None]
    if not shown:
        return None
    return Figure(
        key="carte",
        headline=_format_headline(subjects),
        reading=_(
            "Each mark is one person. The dotted box spans the first to third quartile on each axis; the table gives "
            "the values. Nothing is shown below %(minimum)s people."
        )
        % {"minimum": placements.MIN_PARTICIPANTS},
        title=_("Positioning of planning methods"),
        description="; ".join(_format_subject(subject) for subject in shown),
        picture=engine.QuadrantChart(
            clouds=[
                engine.build_cloud(
                    subject.name,
                    _format_people_count(subject.summary),
                    subject.points,
                    subject.summary.x,
                    subject.summary.y,
                )
                for subject in shown
                if subject.summary is not None
            ],
            ends=get_axis_labels(),
        ),
        table=_build_table(subjects),
    )


def _format_headline(subjects: Sequence[placements.SubjectPlacements]) -> str:
    today = next(
        (subject.summary for subject in subjects if subject.code == placements.CURRENT_PLAN_CODE),
        None,
    )
    if today is None:
        return _("Views on planning methods")
    return _("This plan’s development is %(side)s and %(turn)s: the median view of %(people)s") % {
        "side": _("mostly top-down") if today.x.median < 0 else _("mostly bottom-up"),
        "turn": _("rather linear") if today.y.median < 0 else _("rather circular"),
        "people": _format_people_count(today),
    }


def _format_people_count(summary: engine.Summary) -> str:
    number = summary.people
    return ngettext("%(number)s person", "%(number)s people", number) % {"number": number}


def _format_subject(subject: placements.SubjectPlacements) -> str:
    assert subject.summary is not None
    return _("%(name)s: %(x)s across, %(y)s upwards") % {
        "name": subject.name,
        "x": formatting.format_integer(subject.summary.x.median),
        "y": formatting.format_integer(subject.summary.y.median),
    }


def _build_table(subjects: Sequence[placements.SubjectPlacements]) -> Table:
    head = [
        _("Planning method"),
        _("People"),
        _("From top down (-100) to bottom up (100): median"),
        _("Interquartile range"),
        _("From linear (-100) to circular (100): median"),
        _("Interquartile range"),
    ]
    caption = _(
        "Median: as many people on either side. Interquartile range: half of the people are between these two values."
    )
    return Table(caption, head, [_build_row(subject) for subject in subjects])


def _build_row(subject: placements.SubjectPlacements) -> list[str]:
    if subject.summary is None:
        return [subject.name, _("fewer than %(minimum)s") % {"minimum": placements.MIN_PARTICIPANTS}, "", "", "", ""]
    x, y = subject.summary.x, subject.summary.y
    return [
        subject.name,
        formatting.format_integer(subject.summary.people),
        formatting.format_integer(x.median),
        _format_quartile_range(x),
        formatting.format_integer(y.median),
        _format_quartile_range(y),
    ]


def _format_quartile_range(spread: engine.Spread) -> str:
    return _("%(low)s to %(high)s") % {
        "low": formatting.format_integer(spread.low),
        "high": formatting.format_integer(spread.high),
    }
