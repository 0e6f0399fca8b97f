"""A shelter's register: blank on paper, or filled in a spreadsheet."""

from collections.abc import Iterable
from datetime import datetime

from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.crisis.models import Shelter, Stay
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core import xlsx_writer
from boucle.foundation.documents.blocks import (
    Document,
    Part,
    Table,
)

BLANK_ROWS = 13


def build_register(shelter: Shelter) -> Document:
    """Its columns are in the order in which `paper.py` reads them afterwards."""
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


def build_workbook(shelter: Shelter, stays: Iterable[Stay]) -> bytes:
    head = [
        _("Surname and first name"),
        _("Number of people"),
        _("People who stayed behind"),
        _("Phone"),
        _("Home address"),
        _("Pets"),
        _("Needs: medicines, baby, animal, missing relative"),
        _("Needs met"),
        _("Time of arrival"),
        _("Time of departure"),
    ]
    sheet = _("Exercise") if is_exercise(shelter.room) else _("Registered households")
    return b"".join(xlsx_writer.stream_rows(sheet, [head, *map(_list_cells, stays)]))


def _list_cells(stay: Stay) -> list[object]:
    times = map(_format_time, (stay.needs_met_at, stay.arrived_at, stay.left_at))
    return [stay.name, stay.size, stay.left_behind, stay.phone, stay.address, stay.all_pets, stay.needs, *times]


def _format_time(moment: datetime | None) -> str:
    """In local time, which a date cell of the workbook would not be."""
    return timezone.localtime(moment).strftime("%Y-%m-%d %H:%M") if moment else ""
