"""The pages of a printed plan that nobody writes: charts, map, table of updates and blank forms."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from django.utils import timezone
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.models import Card, Measure
from boucle.before.plans.printing import calls, parts
from boucle.before.plans.printing.content import PlanContent
from boucle.before.plans.sections.changes import get_adoption_time, list_adoptions, list_changes
from boucle.before.plans.zones import drawing
from boucle.before.town.enums import Discipline
from boucle.before.town.exposure import census
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.models import HazardZone
from boucle.before.town.records import numbers
from boucle.commons.maps.queries.drawing import PlanMap
from boucle.foundation.core import formatting
from boucle.foundation.core.text import fold
from boucle.foundation.documents.blocks import Boxes, Drawing, Paragraph, Part, Person, Table

MAX_CHARTED = 12
MAX_UPDATES, BLANK_UPDATES, BLANK_ROWS = 20, 3, 20


def list_meeting_parts(whole_plan: PlanContent) -> Iterator[Part]:
    if posts := [(capfirst(each.get_variety_display()), each.name_and_address) for each in whole_plan.command_posts]:
        yield Part(_("Where to go"), blocks=[Boxes([posts])])


def list_number_parts(whole_plan: PlanContent) -> Iterator[Part]:
    """Yield the numbers that the town does not type, unless its directory has them."""
    listed = {phone for row in whole_plan.people for phone in parts.build_person(row).phones}
    known = [*whole_plan.partner_lines, *numbers.NATIONAL.get(whole_plan.plan.territory.country, ())]
    if rows := [(name, phone) for name, phone in known if phone not in listed]:
        yield Part(_("Useful numbers"), blocks=[Table("", (pgettext("entry", "Name"), _("Phone")), rows)])


def list_chart_parts(whole_plan: PlanContent) -> Iterator[Part]:
    if chain := parts.build_call_chain_block(whole_plan.chain).chain:
        first, *others = map(_build_box, chain[:MAX_CHARTED])
        others += [("…", _("Others: see the directory"))] * (len(chain) > MAX_CHARTED)
        source = (_("An alert comes in"), _("Authorities, emergency services or a witness"))
        last = _("The mayors") if whole_plan.is_pics else _("Residents and sensitive sites")
        rows = [[source], [first], others, [(last, _("Alerted by the crisis team"))]]
        yield Part(_("Alert chart"), blocks=[Boxes([row for row in rows if row])])
    if len(whole_plan.roles) > 1:
        yield Part(_("Organisation chart"), blocks=[_build_organisation(whole_plan)])


def _build_box(person: Person) -> tuple[str, str]:
    lines = [person.name, *person.phones]
    lines += [f"{_('If nobody answers:')} {each.name or each.function}, {each.phones[-1]}" for each in person.deputies]
    return f"{person.rank}. {person.function}", "\n".join(filter(None, lines))


def _build_organisation(whole_plan: PlanContent) -> Boxes:
    """Put the mayor, then the coordinator, above the other roles. A Belgian chart ends with the five disciplines."""
    model = calls.load_model(whole_plan)
    holders = {fold(str(row.entry)): row.contact.name for row in reversed(whole_plan.people) if row.contact}
    boxes = {fold(role): (role, holders.get(fold(role), "")) for role in whole_plan.roles}
    leaders = (fold(model["roles"][key]["name"]) for key in ("director", "coordinator"))
    rows = [[boxes.pop(name)] for name in leaders if name in boxes]
    disciplines = []
    if "discipline_services" in model:
        for discipline in Discipline:
            if discipline != Discipline.COMMAND:
                disciplines.append(_build_discipline_box(whole_plan, discipline, boxes))
    return Boxes([row for row in (*rows, list(boxes.values()), disciplines) if row])


def _build_discipline_box(
    whole_plan: PlanContent, discipline: Discipline, role_boxes: dict[str, tuple[str, str]]
) -> tuple[str, str]:
    """Name the discipline's roles, which are taken out of `role_boxes`, and the service that leads it."""
    model = calls.load_model(whole_plan)
    tasks: list[Card | Measure] = [*whole_plan.cards]
    tasks += [measure for each in whole_plan.sections for measure in each.measures]
    roles = dict.fromkeys(fold(task.role.strip()) for task in tasks if task.discipline == discipline)
    lines = [line for role in roles if role in role_boxes for line in role_boxes.pop(role)]
    if key := model["discipline_services"].get(discipline):
        listed = calls.list_services(whole_plan, [key])
        lines.append(str(listed[0].entry) if listed else model["services"][key])
    return capfirst(str(discipline.label)), "\n".join(filter(None, lines))


def list_map_parts(whole_plan: PlanContent) -> Iterator[Part]:
    zones = drawing.list_zones(whole_plan.plan, is_staff=whole_plan.is_staff)
    if drawn := drawing.build_map(whole_plan.plan.territory, zones, whole_plan.mapped_entries):
        part = build_map_part(drawn)
        yield replace(part, blocks=(*part.blocks, *_iter_exposure(whole_plan, zones)))


def _iter_exposure(whole_plan: PlanContent, zones: Sequence[HazardZone]) -> Iterator[Table | Paragraph]:
    """Say what is not mapped and, for the staff, who is in each zone. The register is only counted."""
    town = whole_plan.plan.territory
    if warning := exposure_queries.describe_unmapped(town, zones):
        yield Paragraph(warning)
    for each in census.list_exposures(town, zones) if whole_plan.is_staff else ():
        rows = [
            (capfirst(each.describe_addresses()), ", ".join(each.list_streets())),
            (capfirst(each.describe_places()), ", ".join(map(str, each.places))),
            (capfirst(each.describe_residents()), ""),
        ]
        yield Table(each.zone.name, (_("Exposed"), _("Details")), rows, widths=(1, 2))


def build_map_part(drawn: PlanMap) -> Part:
    image = Drawing(drawn.svg, _("Map of the zones and places listed in the legend"))
    rows = [(f"{mark} · {name}", capfirst(kind)) for mark, name, kind in drawn.legend]
    legend = Table("", (_("Map legend"), pgettext("entry", "Kind")), rows)
    return Part(_("Map and hazard zones"), blocks=(image, legend) if rows else (image,))


def list_form_parts(whole_plan: PlanContent) -> Iterator[Part]:
    yield Part(_("Table of updates"), blocks=[_build_updates(whole_plan)])
    household = (_("Surname and first name"), _("Number of people"), _("Address and phone"), _("Special needs"))
    forms = {
        _("Blank log"): (_("Day and time"), _("From, to"), _("Event, message or decision, and its follow-up")),
        _("Blank shelter register"): (*household, _("Time of arrival"), _("Time of departure")),
    }
    for (title, head), widths in zip(forms.items(), ((1, 1, 4), (5, 2, 5, 4, 2, 2)), strict=True):
        yield Part(
            title,
            blocks=[Table("", head, [["\u00a0\n\u00a0"] * len(head)] * BLANK_ROWS, widths=widths)],
            begins_page=True,
        )


def _build_updates(whole_plan: PlanContent) -> Table:
    titles = {each.section.pk: f"{each.number} {each.section.contribution.title}" for each in whole_plan.sections}
    changes: defaultdict[date, list[str]] = defaultdict(list)
    plan = whole_plan.plan
    adoptions = list(list_adoptions(plan))
    for milestone in adoptions:
        changes[milestone.on].append(capfirst(milestone.get_type_display()))
    since = get_adoption_time(plan, adoptions[-1]) if adoptions else plan.created_at
    for change in reversed(list_changes(plan, since)):
        if change.section_id in titles:
            changes[timezone.localdate(change.at)].append(titles[change.section_id])
    days = sorted(changes)[-MAX_UPDATES:]
    rows = [(formatting.format_date(day), " · ".join(dict.fromkeys(changes[day]))) for day in days]
    return Table("", (_("Day"), _("What changed")), rows + [("\u00a0", "")] * BLANK_UPDATES)
