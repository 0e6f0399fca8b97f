"""Chart of the shares of low and high ratings in each round, with and without the dropouts."""

from collections.abc import Iterable, Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.together.consultations.delphi import queries
from boucle.together.consultations.delphi.labels import format_number, format_share
from boucle.together.consultations.delphi.queries import DelphiAnswers
from boucle.together.consultations.delphi.verdicts import JudgedItem, build_worst_case_ratings, list_dropout_ratings
from boucle.together.consultations.engine import delphi_zones
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.engine.delphi_zones import Row, ZoneBounds, ZoneChart


def build_zones_figure(answers: DelphiAnswers, judged: JudgedItem) -> Figure | None:
    bounds = delphi_zones.get_zone_bounds(answers.rule)
    rule = answers.rule
    if bounds.high is None:
        return None
    rows = list(_build_zone_rows(answers, judged, bounds))
    names = _get_zone_labels(rule, bounds)
    threshold = delphi_zones.get_required_share(rule)
    number = judged.item.number
    return Figure(
        key=f"zones-{number}",
        headline=_format_zones_headline(judged),
        reading=_("Share of responses: %(zones)s.") % {"zones": ", ".join(filter(None, names))},
        title=_("Share of responses by zone, proposal %(number)s") % {"number": number},
        description=" ".join(f"{row.name}: {row.label}." for row in rows),
        picture=ZoneChart(
            rows,
            names,
            threshold,
            _("threshold: %(share)s to the right of this line") % {"share": format_share(threshold)},
        ),
        table=_build_zones_table(number, rows, names),
    )


def _build_zone_rows(answers: DelphiAnswers, judged: JudgedItem, bounds: ZoneBounds) -> Iterator[Row]:
    last = judged.round
    if judged.previous_round is not None:
        yield _build_previous_row(answers, judged, bounds)
    current = _list_ratings(answers, judged, last)
    yield _build_zone_row(_("Round %(number)s") % {"number": last}, current, bounds)
    impact = judged.dropout_impact
    if impact is None or judged.previous_round is None:
        return
    if impact.is_worst:
        name = ngettext(
            "At worst, with the %(count)s who left",
            "At worst, with the %(count)s who left",
            impact.left,
        )
        added = _drop_no_opinions(build_worst_case_ratings(judged.last, answers.rule))
    else:
        name = ngettext(
            "Round %(number)s, with the %(count)s who left",
            "Round %(number)s, with the %(count)s who left",
            impact.left,
        )
        added = _drop_no_opinions(list_dropout_ratings(answers, judged.item, judged.previous_round, last))
    yield _build_zone_row(
        name % {"number": last, "count": impact.left}, current + added, bounds, is_alarm=not impact.holds
    )


def _build_previous_row(answers: DelphiAnswers, judged: JudgedItem, bounds: ZoneBounds) -> Row:
    """Build the chart row of the previous round, without the people who have since dropped out.

    If the dropouts are too few to stay anonymous, they are included, because leaving them out would reveal their
    ratings.
    """
    assert judged.previous_round is not None
    earlier = _list_ratings(answers, judged, judged.previous_round)
    dropout = judged.last.dropout
    if dropout is None or dropout.is_hidden or not dropout.leavers.n:
        return _build_zone_row(_("Round %(number)s") % {"number": judged.previous_round}, earlier, bounds)
    dropout_ratings = _drop_no_opinions(list_dropout_ratings(answers, judged.item, judged.previous_round, judged.round))
    for rating in dropout_ratings:
        earlier.remove(rating)
    name = _("Round %(number)s, the %(count)s who stayed") % {"number": judged.previous_round, "count": len(earlier)}
    return _build_zone_row(name, earlier, bounds)


def _drop_no_opinions(ratings: Iterable[float | None]) -> list[float]:
    return [rating for rating in ratings if rating is not None]


def _list_ratings(answers: DelphiAnswers, judged: JudgedItem, round_: int) -> list[float]:
    rows = answers.list_values(judged.item, round_)
    return _drop_no_opinions(queries.get_rating(judged.item, value) for value, _group in rows)


def _build_zone_row(name: str, ratings: list[float], bounds: ZoneBounds, *, is_alarm: bool = False) -> Row:
    counts = bounds.count(ratings)
    values = {
        "count": counts[2],
        "total": len(ratings),
        "share": format_share(counts[2] / len(ratings) if ratings else None),
    }
    return Row(name, _("%(count)s of %(total)s, %(share)s") % values, counts, is_alarm)


def _get_zone_labels(rule: Rule, bounds: ZoneBounds) -> tuple[str, str, str]:
    low = [rating for rating in rule.marks if bounds.low is not None and rating <= bounds.low]
    high = [rating for rating in rule.marks if bounds.high is not None and rating >= bounds.high]
    middle = [rating for rating in rule.marks if rating not in low and rating not in high]
    return _format_range(low), _format_range(middle), _format_range(high)


def _format_range(ratings: list[float]) -> str:
    if len(ratings) < 2:
        return format_number(ratings[0]) if ratings else ""
    return _("%(low)s to %(high)s") % {"low": format_number(ratings[0]), "high": format_number(ratings[-1])}


def _format_zones_headline(judged: JudgedItem) -> str:
    impact = judged.dropout_impact
    if impact is None:
        return _("Distribution of responses")
    if impact.holds:
        return _("Including dropouts, the verdict would be the same")
    if impact.is_worst:
        return _("With dropouts at the opposite extreme, the verdict would change")
    return _("Including dropouts, the verdict would change")


def _build_zones_table(number: int, rows: list[Row], names: tuple[str, str, str]) -> Table:
    head = [_("Round"), *(name or "–" for name in names), _("Opinions")]
    cells = [[row.name, *(str(count) for count in row.counts), str(sum(row.counts))] for row in rows]
    return Table(_("Proposal %(number)s, counts.") % {"number": number}, head, cells)
