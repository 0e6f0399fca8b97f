"""The privacy notice and the accessibility statement.

Retention periods and third parties are read from the code and the settings, so that the texts stay true.
"""

from datetime import date

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.foundation.core.shortcuts import LOOPBACK_HOSTS
from boucle.foundation.personal_data import registry
from boucle.foundation.territories.basemap import photos, tile_source
from boucle.site.registry.accessibility import get_conformity
from boucle.site.views import pages

ACCESSIBILITY_DECLARED = date(2026, 12, 18)
LOCAL_HOSTS = {"", *LOOPBACK_HOSTS}


@require_safe
def privacy_notice(request: HttpRequest) -> HttpResponse:
    """Show the privacy notice: retention periods, third parties and data rights."""
    return pages.render_text_page(request, "rights", _("Personal data"), **build_privacy_context())


@require_safe
def accessibility_statement(request: HttpRequest) -> HttpResponse:
    """Show the accessibility statement."""
    context = {"declared": ACCESSIBILITY_DECLARED, "conformity": get_conformity()}
    return pages.render_text_page(request, "accessibility", _("Accessibility"), **context)


def build_privacy_context() -> dict[str, object]:
    return {
        "activities": registry.ACTIVITIES[::-1],  # residents' before the technical ones
        "third_parties": _get_third_parties(),
    }


def _get_third_parties() -> dict[str, str]:
    is_mailed = settings.EMAIL_BACKEND == settings.SMTP and settings.EMAIL_HOST not in LOCAL_HOSTS
    apps = settings.SOCIALACCOUNT_PROVIDERS.get("openid_connect", {}).get("APPS", [])
    return {
        "tiles": tile_source.get_external_tile_host(),
        "photos": photos.get_host(),
        "mail": settings.EMAIL_HOST if is_mailed else "",
        "sms": str(settings.BOUCLE["SMS_BACKEND"]),
        "voice": str(settings.BOUCLE["VOICE_BACKEND"]),
        "sign_in": str(apps[0]["name"]) if apps else "",
    }
