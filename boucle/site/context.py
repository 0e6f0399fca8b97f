"""What every page's frame knows.

A view of a territory sets `request.territory` and `request.situation` (models, or None) before it renders; the frame
reads them, and asks the database for the alerts in force alone, once for each revision of the territory. Where no view
set them, the only open territory frames the page, if there is just one: one query. Public pages are cached for
everybody, so that nothing here depends on who reads; `duties` does, and is computed only when the template of the work
side asks for it.
"""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import SimpleLazyObject

from boucle.during.watch.alerts import banner
from boucle.foundation.core import clock
from boucle.site import queries
from boucle.site.registry import duties, navigation


@dataclass(frozen=True)
class OtherLanguage:
    code: str
    name: str  # in that language
    url: str  # sets the language and comes back to this page


def frame(request: HttpRequest) -> dict[str, Any]:
    territory = request.territory if hasattr(request, "territory") else queries.only_territory()
    home = navigation.home_of(request, territory)
    return {
        "territory": territory,
        "home_territory": home,
        "alerts_now": SimpleLazyObject(lambda: banner.list_shown_alerts(home)),
        "warnings_now": SimpleLazyObject(lambda: banner.list_shown_warnings(home)),
        "situation": getattr(request, "situation", None),
        "emergency": territory.country.lower() if territory else SimpleLazyObject(lambda: _guess_country(request)),
        "other_languages": SimpleLazyObject(lambda: other_languages(request)),
        "my_space_url": navigation.find_first_route(navigation.MY_SPACE),
        "page_date": clock.now(),
        "duties": SimpleLazyObject(lambda: duties.duties(request)),
    }


def _guess_country(request: HttpRequest) -> str:
    """For a page that names no territory. Empty shows 112 alone, which works in every country."""
    configured = str(settings.BOUCLE["EMERGENCY"]).lower()
    countries = queries.list_open_countries()
    if not countries or configured not in ("fr", "be"):
        return configured
    if len(countries) == 1:
        return countries[0].lower()
    # Other packages' pages, such as private links, concern a place that may be in either country.
    return configured if navigation.folder_of(request).startswith("boucle.site") else ""


NATIVE_NAMES = {"fr": "Français", "en": "English"}


def other_languages(request: HttpRequest) -> list[OtherLanguage]:
    here = urlencode({"next": request.get_full_path()})
    current = getattr(request, "LANGUAGE_CODE", settings.LANGUAGE_CODE)
    return [
        OtherLanguage(code, NATIVE_NAMES[code], f"{reverse('site:language', args=[code])}?{here}")
        for code, _name in settings.LANGUAGES
        if code != current
    ]
