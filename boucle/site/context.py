"""Context processor for the page layout.

Views set `request.territory` and `request.situation` before rendering. If a view sets no territory and the site serves
only one, that one is used.

Public pages are cached for all visitors, so only two values may depend on the user: `staff_menu` and `workspace`. They
are lazy, so a public page never computes them.
"""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import SimpleLazyObject

from boucle.during.crisis.alerts import banner
from boucle.during.crisis.workspace.menu import build_workspace
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import clock, restores
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.site import queries
from boucle.site.registry import navigation, staff_menu


@dataclass(frozen=True)
class OtherLanguage:
    code: str
    name: str  # the language's name in that language
    url: str  # sets the language and comes back to this page


def layout(request: HttpRequest) -> dict[str, Any]:
    territory = request.territory if hasattr(request, "territory") else queries.get_only_territory()
    home = navigation.find_home_territory(territory)
    return {
        "site_name": settings.BOUCLE["NAME"],
        "site_logo": (home and home.logo) or settings.BOUCLE["LOGO"],
        "accessibility_audit": settings.BOUCLE["AUDIT"],
        "territory": territory,
        "home_territory": home,
        "alerts_now": SimpleLazyObject(lambda: banner.list_banner_alerts(home)),
        "warnings_now": SimpleLazyObject(lambda: banner.list_banner_warnings(home)),
        "situation": getattr(request, "situation", None),
        "banner_situations": SimpleLazyObject(lambda: _list_banner_situations(request, home)),
        "emergency": territory.country.lower() if territory else SimpleLazyObject(lambda: _guess_country(request)),
        "other_languages": SimpleLazyObject(lambda: _list_other_languages(request)),
        "my_space_url": reverse("accounts:account"),
        "standby_banner": getattr(request, "standby_banner", None),
        "restored_to": restores.get_restored_to(),
        "help_phone": lambda: find_help_phone(home) if home else "",
        "page_date": clock.now(),
        "workspace": SimpleLazyObject(lambda: build_workspace(request)),
        "staff_menu": SimpleLazyObject(lambda: staff_menu.build_staff_menu(request)),
    }


def _list_banner_situations(request: HttpRequest, home: Territory | None) -> list[Situation]:
    """Return the crises that concern the page's place. The page of an exercise or of a past crisis names only that."""
    own = getattr(request, "situation", None)
    locality = getattr(request, "locality", None)
    if home is None or locality is None or (own and (own.is_closed or own.nature not in PUBLIC_NATURES)):
        return [own] if own else []
    return queries.rank_situations(locality)


def _guess_country(request: HttpRequest) -> str:
    """Return "fr" or "be": whose emergency numbers to show on a page that has no territory.

    Return "" if the country is unclear. The page then shows only 112.
    """
    configured = str(settings.BOUCLE["EMERGENCY"]).lower()
    countries = queries.list_open_countries()
    if not countries or configured not in ("fr", "be"):
        return configured
    if len(countries) == 1:
        return countries[0].lower()
    # The site serves both countries. A page of another app may concern either country, so it shows only 112.
    return configured if navigation.get_namespace(request) in ("site", "catalogue") else ""


NATIVE_NAMES = {"fr": "Français", "en": "English"}


def _list_other_languages(request: HttpRequest) -> list[OtherLanguage]:
    here = urlencode({"next": request.get_full_path()})
    current = getattr(request, "LANGUAGE_CODE", settings.LANGUAGE_CODE)
    return [
        OtherLanguage(code, NATIVE_NAMES[code], f"{reverse('site:language', args=[code])}?{here}")
        for code, _name in settings.LANGUAGES
        if code != current
    ]
