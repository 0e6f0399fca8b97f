"""The pages of a printed plan that nobody writes: where to go, charts, map and leaflet."""

from collections.abc import Iterator
from dataclasses import replace

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.leaflet.document import build_document as build_leaflet
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.models import Card, Measure
from boucle.before.plans.printing import calls, parts
from boucle.before.plans.printing.content import PlanContent
from boucle.before.plans.sections import command_posts
from boucle.before.plans.sheets.blocks import iter_exposed_shelters
from boucle.before.plans.zones import drawing
from boucle.before.town.enums import Discipline, StakeType
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.records import numbers
from boucle.commons.maps.queries.drawing import PlanMap
from boucle.foundation.core.text import fold
from boucle.foundation.documents.blocks import Boxes, Drawing, Paragraph, Part, Person, Table
from boucle.foundation.territories.enums import Level

Box = tuple[str, str]
MAX_CHARTED = 12
LEAFLET_REGIMES = ("pcs", "pgui")


def list_meeting_parts(whole_plan: PlanContent) -> Iterator[Part]:
    posts = []
    for post in whole_plan.command_posts:
        lines = [post.name_and_address, whole_plan.sheets.describe_exposure(post)]
        if contact := whole_plan.keyholders.get(post):
            lines.append(_("Keys: %(person)s") % {"person": ", ".join(filter(None, (contact.name, contact.phone)))})
        posts.append((capfirst(post.get_variety_display()), "\n".join(filter(None, lines))))
    if command_posts.lacks_fallback(whole_plan.command_posts):
        posts.append((capfirst(str(StakeType.FALLBACK.label)), _("None is designated")))
    boxes = [Boxes([posts])] if posts else []
    shelters = list(iter_exposed_shelters(whole_plan.sheets))
    if boxes or shelters:
        yield Part(_("Where to go"), blocks=[*boxes, *shelters])


def list_number_parts(whole_plan: PlanContent) -> Iterator[Part]:
    """Yield the numbers that the town does not type, unless its directory has them."""
    listed = {phone for row in whole_plan.people for phone in parts.build_person(row).phones}
    known = [*whole_plan.partner_lines, *numbers.list_national_numbers(whole_plan.plan.territory)]
    if rows := [(name, phone) for name, phone in known if phone not in listed]:
        yield Part(_("Useful numbers"), blocks=[Table("", (pgettext("entry", "Name"), _("Phone")), rows)])


def list_chart_parts(whole_plan: PlanContent) -> Iterator[Part]:
    if chain := parts.build_call_chain_block(whole_plan.chain).chain:
        boxes = list(map(_build_box, chain[:MAX_CHARTED]))
        first, others = _split_first_warned(whole_plan, boxes)
        others += [("…", _("Others: see the directory"))] * (len(chain) > MAX_CHARTED)
        source = (_("An alert comes in"), _("112, the authorities or a witness"))
        if own := calls.load_model(whole_plan).get("alert_source"):
            source, first = tuple(own), [[box for row in first for box in row]]
        last = _("The mayors") if whole_plan.is_pics else _("Residents and sensitive sites")
        rows = [[source], *first, others, [(last, _("Alerted by the crisis team"))]]
        yield Part(_("Alert chart"), blocks=[Boxes([row for row in rows if row])])
    if len(whole_plan.roles) > 1:
        yield Part(_("Organisation chart"), blocks=[_build_organisation(whole_plan)])


def _split_first_warned(whole_plan: PlanContent, boxes: list[Box]) -> tuple[list[list[Box]], list[Box]]:
    """Return the rows of those who get the alert, then those whom the last of them calls, as the model's text says."""
    model = calls.load_model(whole_plan)
    caller = fold(model["roles"][model.get("caller", "director")]["name"])
    rank = next((at for at, (title, _text) in enumerate(boxes) if caller in fold(title)), 0)
    leading = dict.fromkeys([boxes[0], boxes[rank]])
    return [[each] for each in leading], [each for each in boxes if each not in leading]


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
    lines += _name_member(whole_plan, discipline, lines)
    if key := model["discipline_services"].get(discipline):
        listed = calls.list_services(whole_plan, [key])
        lines.append(str(listed[0].entry) if listed else model["services"][key])
    return capfirst(str(discipline.label)), "\n".join(filter(None, lines))


def _name_member(whole_plan: PlanContent, discipline: Discipline, shown: list[str]) -> list[str]:
    member = whole_plan.members.get(discipline)
    return [member.contact.name] if member and member.contact and member.contact.name not in shown else []


def list_committee_parts(whole_plan: PlanContent) -> Iterator[Part]:
    """Yield who sits for each discipline, in the security cell and in the coordination committee."""
    rows = []
    for discipline, member in whole_plan.members.items():
        person = parts.build_person(member) if member else None
        cells = (person.name, "\n".join(person.phones)) if person else (_("Nobody is named"), "")
        rows.append((capfirst(str(Discipline(discipline).label)), *cells))
    if rows:
        head = (_("Role or discipline"), pgettext("entry", "Name"), _("Phone"))
        facts = _("With the mayor, who chairs them, and the planning coordinator.")
        yield Part(_("Security cell and coordination committee"), facts=facts, blocks=[Table("", head, rows)])


def list_map_parts(whole_plan: PlanContent) -> Iterator[Part]:
    zones = drawing.list_zones(whole_plan.plan, is_staff=whole_plan.is_staff)
    if drawn := drawing.build_map(whole_plan.plan.territory, zones, whole_plan.mapped_entries):
        part = build_map_part(drawn)
        warning = exposure_queries.describe_unmapped(whole_plan.plan.territory, zones)
        yield replace(part, blocks=(*part.blocks, *([Paragraph(warning)] if warning else ())))


def build_map_part(drawn: PlanMap) -> Part:
    image = Drawing(drawn.svg, _("Map of the zones and places listed in the legend"))
    rows = [(f"{mark} · {name}", capfirst(kind)) for mark, name, kind in drawn.legend]
    legend = Table("", (_("Map legend"), pgettext("entry", "Kind")), rows)
    return Part(_("Map and hazard zones"), blocks=(image, legend) if rows else (image,))


def list_leaflet_parts(whole_plan: PlanContent) -> Iterator[Part]:
    """Yield the commune's leaflet, which French law attaches to its plan. The public gets it once it is published."""
    plan = whole_plan.plan
    if plan.territory.level != Level.COMMUNE or not plan.regimes.filter(code__in=LEAFLET_REGIMES).exists():
        return
    saved = get_leaflet(plan.territory)
    title = _("Leaflet for residents")
    if not (saved.is_public or whole_plan.is_staff):
        yield Part(title, blocks=[Paragraph(_("It is not published yet."))])
        return
    leaflet = build_leaflet(saved)
    yield Part(f"{title} ({leaflet.header})", facts="" if saved.is_public else _("Not published"), begins_page=True)
    yield from (replace(each, depth=2, begins_page=False) for each in leaflet.parts)
