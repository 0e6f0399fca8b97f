"""Printable slip for requesting help on paper."""

from pathlib import Path

from django.utils.translation import gettext as _

from boucle.during.mutual_aid.enums import Sensitivity
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.territories.models import Territory

TEMPLATE = Path(__file__).parents[1] / "templates" / "mutual_aid" / "slip.typ"


def render_slip_pdf(territory: Territory, url: str) -> bytes:
    phone = find_help_phone(territory)
    content = {
        "language": get_language_code(),
        "title": _("Do you need a hand?"),
        "place": territory.name,
        "address": url.partition("://")[2],
        "themes": [theme.name for theme in situations_queries.list_root_themes()][:10],
        "sensitivities": [*map(str, Sensitivity.labels), _("none of these")],
        "words": {
            "call": _("Call us: %(phone)s") % {"phone": phone} if phone else _("Call your town hall."),
            "scan": _("Or on the internet:"),
            "danger": _("Somebody is in danger? Call 112."),
            "need": _("What I need"),
            "involves": _("Does the help involve any of these?"),
            "when": _("By which day, and at what time?"),
            "name": _("My first name"),
            "street": _("My address"),
            "phone": _("My telephone"),
            "back": _("Hand this slip in at the town hall, or phone us. Do not leave it where others can read it."),
        },
    }
    return exports.render_pdf(TEMPLATE, content, {"code.svg": documents_engine.render_qr_svg(url).encode()})
