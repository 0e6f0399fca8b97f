"""The list of guides, and each guide."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.templatetags.static import static
from django.views.decorators.http import require_safe

from boucle.foundation.core import languages, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.site.guides import engine, queries
from boucle.site.registry.navigation import build_site_url
from boucle.site.views.pages import enter_visitor_place


@require_safe
def guide_list(request: HttpRequest) -> HttpResponse:
    """List the user guides."""
    place = enter_visitor_place(request)
    guides = [(guide, queries.ICONS[name]) for name, guide in queries.get_guides(queries.get_language()).items()]
    return page_cache.mark_public(render(request, "site/guides/list.html", {"guides": guides}), place)


@require_safe
def guide_detail(request: HttpRequest, role: str) -> HttpResponse:
    """Show a user guide."""
    place = enter_visitor_place(request)
    language = queries.get_language()
    guide = or_404(queries.get_guides(language).get(queries.FORMER_NAMES.get(role, role)))
    country = languages.get_country().code
    body = engine.render(
        engine.adapt(guide.body, country, queries.get_own_labels(language, country)),
        find_guide=lambda name: build_site_url("site:guide", place, name),
        find_image=lambda path: static(f"site/guides/{path}"),
    )
    context = {"guide": guide, "body": body, "language": language}
    return page_cache.mark_public(render(request, "site/guides/guide.html", context), place)
