"""The DCAT-AP catalogue."""

from urllib.parse import urlencode

from django.conf import settings
from django.core.paginator import InvalidPage, Paginator
from django.http import Http404, HttpRequest, HttpResponse
from django.utils import translation
from django.views.decorators.http import require_safe

from boucle.foundation.core import page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.site.catalogue.queries import datasets
from boucle.site.catalogue.queries.shared import build_url

TERRITORIES_PER_PAGE = 10
SYNTAXES = {  # extension → rdflib's name, media type
    "jsonld": ("json-ld", "application/ld+json"),
    "ttl": ("turtle", "text/turtle; charset=utf-8"),
    "rdf": ("xml", "application/rdf+xml"),
}


@require_safe
def catalogue(request: HttpRequest, extension: str) -> HttpResponse:
    """Serve the catalogue of every open territory, or of `?territory=`, as JSON-LD, Turtle or RDF/XML."""
    from boucle.site.catalogue.exports import dcat

    syntax, media_type = or_404(SYNTAXES.get(extension))
    territories = territories_queries.list_open_territories().order_by("pk")
    scope = {}
    if slug := request.GET.get("territory"):
        territories = territories.filter(pk=layout.get_group_or_404(slug).pk)
        scope = {"territory": slug}
    try:
        page = Paginator(territories, TERRITORIES_PER_PAGE).page(request.GET.get("page", "1"))
    except InvalidPage:
        raise Http404 from None

    def link(**query: int) -> str:
        return f"{build_url('catalogue:catalogue', extension)}?{urlencode({**scope, **query})}".rstrip("?")

    with translation.override(settings.LANGUAGE_CODE):
        found = dcat.Catalogue(link(), list(page))
    total = page.paginator.count * len(datasets.get_datasets())
    found.add_page(
        link(page=page.number), total=total, next_url=link(page=page.number + 1) if page.has_next() else None
    )
    response = HttpResponse(found.serialize(syntax), content_type=media_type)
    response["Access-Control-Allow-Origin"] = "*"
    return page_cache.mark_public(response, None)
