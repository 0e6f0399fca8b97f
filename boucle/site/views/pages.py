"""Static pages: the legal notice and the moderation charter.

Long texts have one template per language (`templates/site/texts`) instead of translated messages.
"""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.foundation.core import page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.lifecycle.enums import Reason
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.basemap import photos, tile_source
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import profiles
from boucle.site import queries

REASON_EXPLANATIONS = {
    Reason.OFF_TOPIC: _("It concerns another place, or has nothing to do with mutual aid here."),
    Reason.UNVERIFIABLE: _("Nobody answers, or nothing allows us to check that the place or the help exists."),
    Reason.ADVERTISING: _("It sells something or promotes a brand. A business that helps is welcome."),
    Reason.DANGEROUS: _("Following this listing could hurt somebody: a health risk, an unsafe place, a fraud."),
    Reason.PERSONAL: _(
        "It shows a name, a home address, a health condition or a photo of somebody who has not agreed."
    ),
    Reason.ABUSIVE: _("It insults, threatens or excludes people because of who they are."),
    Reason.DUPLICATE: _("The same help is already published. Your listing is merged with it and its link leads there."),
    Reason.OUTDATED: _("The place has closed, the date has passed, or the help has ended."),
}


def enter_visitor_place(request: HttpRequest) -> Territory | None:
    """Give a page of the whole site the header, the language and the country of the visitor's commune."""
    place = layout.find_visitor_commune(request) or queries.get_only_territory()
    layout.set_page_context(request, place, None)
    return place


def render_static_page(request: HttpRequest, template: str, context: dict[str, object]) -> HttpResponse:
    place = enter_visitor_place(request)
    return page_cache.mark_public(render(request, template, context), place)


def render_text_page(request: HttpRequest, name: str, title: object, **context: object) -> HttpResponse:
    language = "en" if get_language_code() == "en" else "fr"
    context |= {"title": title, "text": f"site/texts/{name}.{language}.html"}
    context |= {"source": settings.BOUCLE["SOURCE"], **profiles.get_legal_notice(layout.find_visitor_commune(request))}
    return render_static_page(request, "site/text.html", context)


@require_safe
def about(request: HttpRequest) -> HttpResponse:
    """Show the legal notice."""
    context = {
        "open_territories": territories_queries.list_open_territories(),
        "tiles": tile_source.get_external_tile_host(),
        "photos": photos.get_host(),
    }
    return render_text_page(request, "about", _("Legal notice"), **context)


@require_safe
def charter(request: HttpRequest) -> HttpResponse:
    """Show the moderation charter and the reasons for rejection."""
    reasons = [{"label": reason.label, "meaning": REASON_EXPLANATIONS[reason]} for reason in Reason]
    return render_static_page(
        request, "site/charter.html", {"title": _("How listings are reviewed"), "reasons": reasons}
    )
