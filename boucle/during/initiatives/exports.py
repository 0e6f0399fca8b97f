"""The export columns that only initiatives have, and their field labels."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from boucle.during.initiatives import enums
from boucle.during.initiatives.engine import semantics
from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("variety", _("initiative, or practical resource"), attrgetter("initiative.type")),
    Column(
        "side",
        _("need: for people who need help; give: for people who want to help; both"),
        attrgetter("initiative.side"),
    ),
    Column(
        "audiences", _("for whom; empty: for everybody"), lambda row: enums.decode_audiences(row.initiative.audiences)
    ),
    Column("starts_on", _("first day"), attrgetter("initiative.starts_on"), type="date"),
    Column("ends_on", _("last day"), attrgetter("initiative.ends_on"), type="date"),
    Column(
        "hours",
        _("opening hours, OpenStreetMap syntax"),
        lambda row: semantics.add_explicit_unknown(row.initiative.hours),
    ),
    Column("access", _("accessibility: steps, doors, parking"), attrgetter("initiative.access")),
    Column("organisation", _("responsible organisation, if any"), attrgetter("initiative.organisation")),
    Column("phone", _("public telephone"), attrgetter("initiative.public_phone")),
    Column("email", _("public email"), attrgetter("initiative.public_email")),
    Column("website", _("public page"), attrgetter("initiative.public_url")),
    Column("is_full", _("enough helpers for now"), attrgetter("initiative.is_full"), type="boolean"),
)
LABELS = {
    "title": _("Title"),
    "text": _("Description of the help"),
    "theme": _("Theme"),
    "territory": _("Commune"),
    "address": _("Address"),
    "lat": _("Latitude"),
    "lon": _("Longitude"),
    "language": _("Language"),
    "variety": _("Type of listing"),
    "side": _("Aim of the listing"),
    "audiences": _("Audience"),
    "starts_on": _("First day"),
    "ends_on": _("Last day"),
    "hours": _("Hours"),
    "access": _("Access"),
    "organisation": _("Organisation"),
    "public_phone": _("Public telephone"),
    "public_email": _("Public email"),
    "public_url": _("Public page"),
    "is_full": _("Enough helpers"),
    "photo": _("Photo"),
}
