"""Data for the moderation page of an initiative: its formatted fields, pending reports and pending claims."""

from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.initiatives import enums, hours
from boucle.during.initiatives.queries import requests
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel

PHOTO_KEY_LENGTH = 6  # enough characters to tell two photos apart
SIDE_LABELS = {
    enums.Side.NEED: gettext_lazy("Offers help"),
    enums.Side.GIVE: gettext_lazy("Seeks volunteers"),
    enums.Side.BOTH: gettext_lazy("Offers help and seeks volunteers"),
}


def format_field(name: str, value: Any) -> str | None:
    if not value:
        return None
    if name == "audiences":
        return ", ".join(str(audience.label) for audience in enums.Audience if audience.name.lower() in value)
    if name == "side":
        return str(SIDE_LABELS.get(value, value))
    if name == "hours":
        week = hours.build_week_table(value, clock.today())
        return "\n".join(f"{day.name} : {day.words}" for day in week)
    if name == "photo":
        return _("photo %(key)s") % {"key": str(value)[:PHOTO_KEY_LENGTH]}
    return None


def build_requests_panel(contribution: Contribution) -> Panel | None:
    reports, claims = requests.list_pending_for_fiche(contribution)
    if not reports and not claims:
        return None
    context = {"reports": reports, "claims": claims, "reference": contribution.reference}
    return Panel("initiatives/requests_panel.html", context)
