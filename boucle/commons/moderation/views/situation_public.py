"""A situation's public page and archive download."""

from django.http import Http404, HttpRequest, HttpResponse, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_safe

from boucle.commons.moderation import exports
from boucle.commons.moderation.queries import situation as moderation_situation
from boucle.commons.moderation.queries import situation_public, stats
from boucle.commons.moderation.views import situation_context
from boucle.commons.opendata.exports.responses import USED_COLUMNS
from boucle.foundation.core import downloads, page_cache
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


@require_safe
def situation_detail(request: HttpRequest, slug: str, name: str) -> HttpResponse:
    """Show an open situation's fiches, or a closed one's statistics and archive."""
    territory = get_object_or_404(Territory, slug=slug)
    situation = situation_context.get_visible_situation_or_404(territory, name)
    if situation.merged_into_id:  # it is not over
        return redirect("moderation:situation_public", slug, Situation.objects.get(pk=situation.merged_into_id).slug)
    layout.set_page_context(request, territory, situation)
    context = {"situation": situation, "formats": exports.FORMATS, "menu_namespace": "crisis"}
    if situation.is_closed:
        summary = situation_public.build_closing_summary(situation)
        response = render(request, "moderation/situation_closed.html", context | {"closing": summary})
        return page_cache.mark_public(response, territory)
    scope = stats.Scope(territory, situation)
    context |= {
        "themes": situation_public.count_by_theme(scope),
        "latest": situation_public.list_latest(scope),
        "total": situation_public.count_listed(scope),
    }
    return page_cache.mark_public(render(request, "moderation/situation_public.html", context), territory)


@require_safe
def download_archive(
    request: HttpRequest, slug: str, name: str, extension: str
) -> HttpResponse | StreamingHttpResponse:
    """Download a closed situation's archive. Exercises have none: they never reach open data."""
    territory = get_object_or_404(Territory, slug=slug)
    situation = situation_context.get_visible_situation_or_404(territory, name)
    if not situation.is_closed or not moderation_situation.can_hand_over(situation) or extension not in exports.FORMATS:
        raise Http404
    only_used = request.GET.get("columns") == USED_COLUMNS
    response = StreamingHttpResponse(
        exports.stream_archive(moderation_situation.select_archive(situation), extension, only_used=only_used),
        content_type=exports.FORMATS[extension],
    )
    return downloads.as_file(response, f"{situation.slug}.{extension}")
