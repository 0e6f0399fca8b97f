"""Public views of a territory's lessons: their progress (the "learning loop") and the register of admitted errors."""

from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.after.lessons import queries as lessons_queries
from boucle.after.lessons import rules, views
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.loop import queries, summary
from boucle.foundation.core import page_cache
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 10


@require_safe
def loop_detail(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a territory's learning loop: counts, delays and where lessons stall."""
    place = layout.enter_group(request, slug)
    response = views.render_lessons_page(request, "loop", _build_loop_context(request, place))
    return page_cache.mark_public_if_anonymous(request, response, place)


def _build_loop_context(request: HttpRequest, place: Territory) -> dict[str, Any]:
    can_manage = rules.can_manage(place.pk, request.user)
    counts = queries.get_loop_stats(place, for_staff=can_manage)
    return {
        "place": place,
        "loop": counts,
        "lede": summary.format_loop_summary(counts),
        "figure": summary.build_loop_chart(counts) if counts.lessons or counts.witnesses else None,
        "bottlenecks": summary.list_bottlenecks(counts),
        "health": summary.list_health_indicators(counts),
        "example": lessons_queries.list_public_lessons(place).filter(stage=Stage.VERIFIED).first(),
        "can_manage": can_manage,
    }


@require_safe
def error_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's lessons that are published as errors or as successes."""
    place = layout.enter_group(request, slug)
    lessons = lessons_queries.list_public_lessons(place)
    context = {
        "place": place,
        "errors": Paginator(lessons.filter(is_error=True), PAGE_SIZE).get_page(request.GET.get("page")),
        "good": Paginator(lessons.filter(is_positive=True), PAGE_SIZE).get_page(request.GET.get("good")),
    }
    return page_cache.mark_public_if_anonymous(request, views.render_lessons_page(request, "errors", context), place)
