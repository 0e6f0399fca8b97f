"""Results pages of a Delphi."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.coding import themes
from boucle.together.consultations.decisions import queries as decisions_queries
from boucle.together.consultations.delphi import (
    charts,
    feedback,
    item_stats,
    labels,
    queries,
    ranking,
    verdicts,
    zone_chart,
)
from boucle.together.consultations.delphi.labels import VerdictBadge, format_number, format_share
from boucle.together.consultations.delphi.queries import DelphiAnswers
from boucle.together.consultations.delphi.verdicts import JudgedItem
from boucle.together.consultations.engine import delphi_charts
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.results import access
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.views import layout


@dataclass(frozen=True)
class VerdictRow:
    judged: JudgedItem
    mark: VerdictBadge
    chart: SafeString
    labels: dict[str, str]
    share: str
    movement: list[str]


def render_delphi_results(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    answers = queries.load_answers(consultation)
    judged = [] if answers.is_hidden else verdicts.compute_item_verdicts(answers)
    others = [item for item in answers.items if item.number not in {judged_item.item.number for judged_item in judged}]
    has_open_items = any(item.type == ItemType.OPEN for item in others)
    context: dict[str, Any] = {
        "row": consultation,
        "table": themes.build_public_theme_table(consultation) if has_open_items else None,
        "synthesis": themes.get_synthesis(consultation),
        "delphi": answers,
        "lede": labels.summarize_verdicts(judged) if judged else "",
        "groups": [
            (group, [_build_verdict_row(judged_item, answers) for judged_item in group.items])
            for group in ranking.group_by_verdict(judged)
        ],
        "others": [_pair_item_with_badge(answers, item) for item in others if item.type != ItemType.OPEN],
        "open_items": [item for item in others if item.type == ItemType.OPEN],
        "people": queries.count_turnout(answers),
        "respondents": consultations_queries.count_respondents(consultation),
        "rule": rule_text.describe_rule(consultation),
        "decision": decisions_queries.find_decision(consultation),
        "outcomes": decisions_queries.list_outcomes(consultation),
        "is_open_data": access.is_open_data(consultation) and not answers.is_hidden,
    }
    return access.set_cache_control(consultation, render(request, "consultations/results/delphi.html", context))


def _pair_item_with_badge(answers: DelphiAnswers, item: Item) -> tuple[Item, VerdictBadge | None]:
    verdict = None if answers.is_hidden else verdicts.compute_verdict(answers, item, answers.asked[item.number][-1])
    return item, labels.get_verdict_badge(verdict) if verdict is not None else None


def _build_verdict_row(judged: JudgedItem, answers: DelphiAnswers) -> VerdictRow:
    summary = judged.last.item.summary
    low, high = answers.rule.scale
    has_quartiles = summary.q1 is not None and summary.median is not None and summary.q3 is not None
    axis = delphi_charts.Axis(low, high, answers.rule.step)
    svg = delphi_charts.render_mini_boxplot(axis, summary.q1, summary.median, summary.q3) if has_quartiles else ""  # type: ignore[arg-type]  # checked by `has_quartiles`
    return VerdictRow(
        judged=judged,
        mark=labels.get_item_badge(judged),
        chart=mark_safe(svg),
        labels={name: labels.format_number(getattr(summary, name)) for name in ("median", "q1", "q3")},
        share=labels.format_share(judged.share),
        movement=ranking.describe_movement(judged, answers.rule),
    )


@require_safe
def item_result(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    """Show an item's consensus, stability, dropouts, distribution, provenance and outcome."""
    consultation, answers, item = _load_item_results_or_404(request, reference, number)
    judged_items = [] if answers.is_hidden else verdicts.compute_item_verdicts(answers)
    judged = next((judged_item for judged_item in judged_items if judged_item.item.number == number), None)
    last = answers.asked[number][-1]
    round_ = next(consultation_round for consultation_round in answers.rounds if consultation_round.number == last)
    is_open = item.type == ItemType.OPEN
    stats = None if is_open or answers.is_hidden else _compute_item_stats(answers, round_, item)
    context: dict[str, Any] = {
        "row": consultation,
        "delphi": answers,
        "item": item,
        "judged": judged,
        "mark": labels.get_item_badge(judged) if judged else None,
        "parts": labels.explain_verdict(judged, answers.rule) if judged else [],
        "zones": zone_chart.build_zones_figure(answers, judged) if judged else None,
        "stats": stats,
        "figure": charts.build_feedback_figure(stats) if stats else None,
        "measures": [*_list_dispersion_measures(judged), *_list_stability_measures(judged)] if judged else [],
        "lineage": feedback.get_lineage(item),
        "outcome": next(
            (outcome for outcome in decisions_queries.list_outcomes(consultation) if outcome.item_id == item.pk),
            None,
        ),
    }
    return access.set_cache_control(consultation, render(request, "consultations/results/item.html", context))


def _compute_item_stats(answers: DelphiAnswers, round_: Any, item: Item) -> Any:
    round_.consultation = answers.consultation
    return item_stats.compute_feedback(round_, item, answers.list_values(item, round_.number), None)


@require_safe
def item_quotes(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    """List the quotable open answers that an item derives from."""
    consultation, answers, item = _load_item_results_or_404(request, reference, number)
    context: dict[str, Any] = {
        "row": consultation,
        "item": item,
        "lineage": feedback.get_lineage(item),
        "quotes": feedback.list_quotes(answers, item),
    }
    return access.set_cache_control(consultation, render(request, "consultations/results/verbatims.html", context))


def _load_item_results_or_404(
    request: HttpRequest, reference: str, number: int
) -> tuple[Consultation, DelphiAnswers, Item]:
    """Load an item's results. Raise Http404 while results are hidden, so that the URL reveals nothing."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    if consultation.method != Method.DELPHI or not access.can_read_results(consultation, request):
        raise Http404
    answers = queries.load_answers(consultation)
    item = answers.find_item(number)
    if item is None:
        raise Http404
    return consultation, answers, item


def _list_dispersion_measures(judged: JudgedItem) -> Iterator[tuple[str, str]]:
    summary = judged.last.item.summary
    interval = judged.last.item.interval
    yield _("Opinions, and “no opinion”"), f"{summary.n} ; {summary.no_opinion}"
    yield _("Lowest and highest score"), f"{format_number(summary.min)} ; {format_number(summary.max)}"
    yield _("Quartiles"), f"{format_number(summary.q1)} ; {format_number(summary.median)} ; {format_number(summary.q3)}"
    if interval is not None:
        yield (
            _("Interval of the median, 95 times in 100"),
            f"{format_number(interval.low)} ; {format_number(interval.high)}",
        )
    yield _("Width of the middle half (IQR)"), format_number(summary.iqr)
    yield _("Mean and standard deviation"), f"{format_number(summary.mean)} ; {format_number(summary.sd)}"
    yield _("Coefficient of variation"), format_number(summary.coefficient_of_variation)
    yield _("Share of the most common score"), format_share(summary.commonest_share)
    if summary.ipras is not None:
        yield (
            _("RAND/UCLA: spread between percentiles 30 and 70, and what is allowed (IPRAS)"),
            (f"{format_number(summary.ipr)} ; {format_number(summary.ipras)}"),
        )


def _list_stability_measures(judged: JudgedItem) -> Iterator[tuple[str, str]]:
    stability = judged.last.stability
    if stability is None:
        return
    yield _("People who answered twice, and changed"), f"{stability.n} ; {stability.changed}"
    yield _("Change in the histogram"), format_share(stability.histogram)
    yield _("Weighted kappa between the rounds"), format_number(stability.kappa)
    yield _("Wilcoxon's test, p (proves no stability)"), format_number(stability.wilcoxon_p)
    yield _("McNemar's test, p (proves no stability)"), format_number(stability.mcnemar_p)
    yield _("Change in the coefficient of variation"), format_number(stability.coefficient_change)
