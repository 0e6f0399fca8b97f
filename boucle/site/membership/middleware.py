"""Replace the public pages of a commune that has left with one that says where to go.

A call for help that was already on its way still reaches its view, which gives it to the group.
"""

from collections.abc import Callable
from typing import Any
from uuid import NAMESPACE_URL, uuid5
from xml.etree import ElementTree as Xml

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import atom
from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.views.current_user import SAFE_METHODS
from boucle.foundation.core import clock, page_cache
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.site.membership import queries

STILL_SERVED = {"site:about", "site:rights", "site:accessibility"}  # residents keep their rights over their data
GONE = 410


class DepartureMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        """A page is checked after its view, which has loaded its territory: the check then costs no query."""
        response = self.get_response(request)
        if request.method in SAFE_METHODS and _is_public(request):
            place = getattr(request, "territory", None) or _find_named_territory(request)
            if place and place.has_left:
                return _replace(request, response, place)
        return response

    def process_view(self, request: HttpRequest, view: Any, *args: Any) -> HttpResponseBase | None:
        if request.method in SAFE_METHODS or not _is_public(request) or hasattr(view, "accepts_help_requests"):
            return None
        place = _find_named_territory(request)
        return _render(request, place, "left.html", GONE) if place and place.has_left else None


def _is_public(request: HttpRequest) -> bool:
    match = request.resolver_match
    return (
        match is not None and getattr(request, "access", None) == Access.PUBLIC and match.view_name not in STILL_SERVED
    )


def _find_named_territory(request: HttpRequest) -> Territory | None:
    match = request.resolver_match
    return (
        territories_queries.find_by_slug(match.kwargs["slug"])
        if match and match.route.startswith("t/<slug:slug>")
        else None
    )


def _replace(request: HttpRequest, original: HttpResponseBase, commune: Territory) -> HttpResponse:
    """Pages and feeds answer 200, so that the copies in browsers and feed readers are replaced too."""
    if request.path.endswith(".atom"):
        response = HttpResponse(_build_feed(commune), content_type="application/atom+xml; charset=utf-8")
    elif getattr(original, "xframe_options_exempt", False):
        response = _render(request, commune, "left_embed.html")
        vars(response).update(
            {name: value for name, value in vars(original).items() if name.startswith(("_csp", "xframe"))}
        )
    elif request.path.endswith("/"):
        response = _render(request, commune, "left.html")
    else:
        return _render(request, commune, "left.html", GONE)
    return page_cache.mark_public(response, commune)


def _render(request: HttpRequest, commune: Territory, template: str, status: int = 200) -> HttpResponse:
    layout.set_page_context(request, commune, None)
    context = {"departure": queries.find_departure(commune), "is_refused": request.method not in SAFE_METHODS}
    return render(request, f"site/membership/{template}", context, status=status)


def _build_feed(commune: Territory) -> bytes:
    departure = queries.find_departure(commune)
    url = settings.ORIGIN + reverse("site:territory", args=[commune.slug])
    context = {"departure": departure, "territory": commune, "emergency": commune.national.emergency}
    root = Xml.Element(f"{{{atom.ATOM_NS}}}feed")
    entry = Xml.Element(f"{{{atom.ATOM_NS}}}entry")
    for element, name in ((root, url), (entry, f"{url}#left")):
        atom.add_element(element, "id", uuid5(NAMESPACE_URL, name).urn)
        atom.add_element(element, "title", _("%(place)s no longer uses this site") % {"place": commune.name})
        atom.add_element(element, "updated", atom.format_atom_date(departure.left_at if departure else clock.now()))
        atom.add_element(element, "link", rel="alternate", type="text/html", href=url)
    atom.add_element(atom.add_element(root, "author"), "name", commune.name)
    atom.add_element(entry, "content", render_to_string("site/membership/directions.html", context), type="html")
    root.append(entry)
    return bytes(Xml.tostring(root, encoding="utf-8", xml_declaration=True))
