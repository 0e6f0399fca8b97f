"""A blank shelter register, with its columns in the order in which they are entered afterwards."""

from django.utils.translation import gettext as _

from boucle.during.crisis.models import Shelter
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.documents.blocks import (
    Document,
    Part,
    Table,
)

BLANK_ROWS = 13


def build_register(shelter: Shelter) -> Document:
    head = [
        _("Surname and first name"),
        _("Number of people"),
        _("Phone"),
        _("Home address"),
        _("Needs: medicines, baby, animal, missing relative"),
        _("Time of arrival"),
        _("Time of departure"),
        _("Entered online"),
    ]
    rows = [[""] * len(head)] * BLANK_ROWS
    return Document(
        _("Shelter register: %(name)s") % {"name": shelter.name},
        [Part("", blocks=[Table("", head, rows, widths=(10, 5, 7, 10, 12, 4, 4, 4), row_height_mm=10)])],
        layout="landscape",
        place=shelter.room.situation.name,
        logo=shelter.room.situation.territory.logo,
        lede=_("Somebody is in danger? Call 112."),
        header=_("Confidential. Destroy this sheet once it is entered online."),
        audience=_("THIS IS AN EXERCISE. None of it is real.") if is_exercise(shelter.room) else "",
    )
