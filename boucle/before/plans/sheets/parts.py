"""Put each risk's sheet after its section of a printed plan, or else in an annex."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.utils.translation import gettext as _

from boucle.before.plans.instructions import paragraph
from boucle.before.plans.models import Section
from boucle.before.plans.queries import REMOVED_STATES
from boucle.before.plans.sheets import blocks
from boucle.before.plans.sheets.queries import Sheet, Sheets
from boucle.foundation.documents.blocks import Block, Part


def map_sections(sheets: Sheets) -> dict[int, Sheet]:
    """Return, by section id, the sheet that it shows. That of a hazard is in its first section."""
    sections = Section.objects.filter(plan=sheets.plan).exclude(contribution__state__in=REMOVED_STATES)
    firsts = dict(sections.exclude(hazard="").order_by("-pk").values_list("hazard", "pk"))
    return {pk: sheet for hazard, pk in firsts.items() if (sheet := sheets.find(hazard))}


def list_blocks(sheets: Sheets, sheet: Sheet, section: Section | None = None) -> list[Block]:
    """Return a sheet without its map. A section of an earlier release may still give the instructions itself."""
    has_own = section is not None and bool(paragraph.find(section.contribution.text))
    return [
        *blocks.iter_summary(sheet, is_staff=sheets.is_staff),
        *blocks.iter_details(sheets, sheet, has_instructions=not has_own),
    ]


def build_part(sheets: Sheets, sheet: Sheet, section: Section | None = None) -> Part:
    drawn = blocks.iter_map(sheets, sheet.exposures) if sheet.exposures else ()
    return Part(format_title(sheet.title), blocks=[*list_blocks(sheets, sheet, section), *drawn])


def format_title(name: str) -> str:
    return _("Risk sheet: %(name)s") % {"name": name}


def iter_annex(sheets: Sheets, shown: Sequence[Sheet]) -> Iterator[Part]:
    """Yield the sheets that no section shows, and every sector."""
    hazards = {each.hazard for each in shown}
    for sheet in (each for each in sheets.all if each.hazard not in hazards):
        if (part := build_part(sheets, sheet)).blocks:
            yield replace(part, begins_page=bool(sheet.exposures))
    for table in blocks.iter_sectors(sheets, sheets.sectors):
        yield Part(table.caption, blocks=[replace(table, caption="")])
