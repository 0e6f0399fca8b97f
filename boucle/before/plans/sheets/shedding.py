"""The sheet for the day before an announced load shedding."""

from django.utils.translation import gettext as _

from boucle.before.plans.sheets.blocks import iter_vulnerable_homes
from boucle.before.plans.sheets.queries import Sheets
from boucle.before.town.enums import StakeType
from boucle.before.town.models import Site
from boucle.foundation.core.languages import get_country
from boucle.foundation.documents.blocks import Block, Part, Table

WARNED_FIRST = (StakeType.CARE, StakeType.HOSPITAL, StakeType.SCHOOL, StakeType.CAMP, StakeType.FARM, StakeType.NETWORK)


def build_part(sheets: Sheets) -> Part:
    announced: tuple[str, ...] = (_("Day and hours"), _("Streets or districts"), _("Announced by, and when"))
    announced += tuple(map(str, get_country().shedding_facts))
    blocks: list[Block] = [
        Table(_("What is announced"), ("", ""), [(each, "") for each in announced], widths=(1, 2), row_height_mm=12),
        Table(
            _("To do the day before"),
            ("",),
            [(each,) for each in _list_steps(sheets)],
            is_ticked=True,
            has_row_headers=False,
        ),
    ]
    sites = [each for each in sheets.census.places if isinstance(each, Site) and each.variety in WARNED_FIRST]
    if rows := [(each.name, each.address, each.need) for each in sites]:
        blocks.append(Table(_("Sites to warn"), (_("Site"), _("Address"), _("Priority needs")), rows, is_ticked=True))
    blocks += iter_vulnerable_homes(sheets)
    return Part(_("The day before an announced load shedding"), blocks=blocks, begins_page=True)


def _list_steps(sheets: Sheets) -> list[str]:
    shelter = _("Find a place that stays heated: no shelter is recorded as having its own power.")
    if lasting := ", ".join(each.name for each in sheets.shelters if each.hours_without_power):
        shelter = _("Prepare a heated shelter that has its own power: %(names)s.") % {"names": lasting}
    return [
        _("Ask the grid operator which streets are cut, and whether the command post is among them."),
        _("Tell residents the hours, that lifts and phones may stop, and where to go for help."),
        _("Call the vulnerable people of those streets. Those on a medical device come first."),
        _("Warn care homes, schools, dairy farms and the water supplier, and ask what they need."),
        _("Start each generator, and fill its tank. Charge phones, radios and lamps."),
        shelter,
        _("Name who staffs a point from which 112 can be reached, from before the cut until after it."),
        _("Plan the junctions whose lights will stop, and have lifts closed before the cut."),
        _("Print this plan’s directory and the list of vulnerable people."),
    ]
