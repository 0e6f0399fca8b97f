"""Render a blank shelter register to fill in on paper."""

from pathlib import Path

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from boucle.during.watch.models import Shelter
from boucle.during.watch.queries import is_exercise
from boucle.foundation.documents import exports

TEMPLATE = Path(__file__).parents[1] / "templates" / "watch" / "shelters" / "register.typ"


def render_register_pdf(shelter: Shelter) -> bytes:
    content = {
        "language": (get_language() or "fr")[:2],
        "title": _("Shelter register: %(name)s") % {"name": shelter.name},
        "situation": shelter.room.situation.name,
        "trial": _("THIS IS AN EXERCISE. None of it is real.") if is_exercise(shelter.room) else "",
        "columns": [
            _("Surname and first name"),
            _("Number of people"),
            _("Phone"),
            _("Home address"),
            _("Needs: medicines, baby, animal, missing relative"),
            _("Time of arrival"),
            _("Time of departure"),
            _("Entered online"),
        ],
        "danger": _("Somebody is in danger? Call 112."),
        "privacy": _("Confidential. Destroy this sheet once it is entered online."),
    }
    return exports.render_pdf(TEMPLATE, content)
