"""The privacy notice and the accessibility statement.

Retention periods and third parties are read from the code and the settings, so that the texts stay true.
"""

from datetime import date

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.during.initiatives.actions import visitors
from boucle.foundation.actors.actions import retention
from boucle.foundation.core.shortcuts import LOOPBACK_HOSTS
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.messages.actions.subscriptions import RETENTION_AFTER_DIGEST, UNCONFIRMED_RETENTION
from boucle.foundation.territories.basemap import tile_source
from boucle.site.registry.accessibility import get_conformity
from boucle.site.views import pages
from boucle.together.consultations.draw import actions as draw_actions

ACCESSIBILITY_DECLARED = date(2026, 12, 18)
LOCAL_HOSTS = {"", *LOOPBACK_HOSTS}


@require_safe
def privacy_notice(request: HttpRequest) -> HttpResponse:
    """Show the privacy notice: retention periods, third parties and data rights."""
    context = {
        "retention": get_retention_days(),
        "third_parties": _get_third_parties(),
        "officer": settings.BOUCLE["OFFICER"],
    }
    return pages.render_text_page(request, "rights", _("Personal data"), **context)


@require_safe
def accessibility_statement(request: HttpRequest) -> HttpResponse:
    """Show the accessibility statement."""
    context = {"declared": ACCESSIBILITY_DECLARED, "conformity": get_conformity()}
    return pages.render_text_page(request, "accessibility", _("Accessibility"), **context)


def get_retention_days() -> dict[str, int]:
    delays = {
        "situation": contact.RETENTION_AFTER_SITUATION,
        "without_situation": contact.RETENTION_WITHOUT_SITUATION,
        "sender": visitors.SENDER_RETENTION,
        "meeting": retention.RETENTION,
        "unconfirmed": UNCONFIRMED_RETENTION,
        "after_digest": RETENTION_AFTER_DIGEST,
        "draw_names": draw_actions.NAMES_RETENTION,
    }
    return {name: delay.days for name, delay in delays.items()}


def _get_third_parties() -> dict[str, str]:
    is_mailed = settings.EMAIL_BACKEND == settings.SMTP and settings.EMAIL_HOST not in LOCAL_HOSTS
    apps = settings.SOCIALACCOUNT_PROVIDERS.get("openid_connect", {}).get("APPS", [])
    return {
        "tiles": tile_source.get_external_tile_host(),
        "mail": settings.EMAIL_HOST if is_mailed else "",
        "sign_in": str(apps[0]["name"]) if apps else "",
    }
