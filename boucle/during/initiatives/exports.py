"""The export columns that only initiatives have, and their field labels."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from boucle.during.initiatives import enums
from boucle.during.initiatives.engine import semantics
from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("variety", _("initiative, or practical resource"), attrgetter("initiative.variety")),
    Column(
        "side", _("need: for whoever needs help; give: for whoever wants to help; both"), attrgetter("initiative.side")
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
    Column("access", _("how to come in: steps, doors, parking"), attrgetter("initiative.access")),
    Column("organisation", _("who holds it, when it is an organisation"), attrgetter("initiative.organisation")),
    Column("phone", _("public telephone"), attrgetter("initiative.public_phone")),
    Column("email", _("public email"), attrgetter("initiative.public_email")),
    Column("website", _("public page"), attrgetter("initiative.public_url")),
    Column("is_full", _("enough helpers for now"), attrgetter("initiative.is_full"), type="boolean"),
)
LABELS = {
    "title": _("Title"),
    "text": _("What people will find"),
    "theme": _("Theme"),
    "territory": _("Commune"),
    "address": _("Address"),
    "lat": _("Latitude"),
    "lon": _("Longitude"),
    "language": _("Language"),
    "variety": _("Kind"),
    "side": _("For whom the door opens"),
    "audiences": _("Audience"),
    "starts_on": _("First day"),
    "ends_on": _("Last day"),
    "hours": _("Hours"),
    "access": _("Coming in"),
    "organisation": _("Organisation"),
    "public_phone": _("Public telephone"),
    "public_email": _("Public email"),
    "public_url": _("Public page"),
    "is_full": _("Enough helpers"),
    "photo": _("Photo"),
}
