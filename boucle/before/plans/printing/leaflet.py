"""The leaflet for residents, on paper and on the web. It holds only what is meant for the public, whoever prints it."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.conf import settings
from django.urls import reverse
from django.utils import formats
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.plans import blanks, hazards
from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Plan
from boucle.before.plans.printing import calls, parts
from boucle.before.plans.printing.content import NumberedSection, PlanContent
from boucle.before.plans.zones import drawing
from boucle.before.town.enums import Content
from boucle.before.town.exposure.queries import describe_unmapped, list_disasters
from boucle.before.town.models import Disaster, Refuge, Risk
from boucle.commons.maps.queries.drawing import PlanMap
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.text import fold
from boucle.foundation.documents.blocks import (
    Block,
    Bullet,
    Bullets,
    Card,
    Document,
    Drawing,
    Markdown,
    Paragraph,
    Part,
    Prose,
    Table,
)

OWN_ADVICE = re.compile(r"(?m)^\*\*([^*\n]+)\.\*\* (.+)$")  # "**Inondation.** Montez à l’étage. …"
PLAN_ADVICE = "Consignes à la population"  # the paragraph of a hazard's section that is addressed to residents
MAX_BULLETS = 8
KIT = (
    gettext_lazy("Six litres of water per person"),
    gettext_lazy("Food that needs no cooking"),
    gettext_lazy("Medicines and a first aid kit"),
    gettext_lazy("A radio, a torch and batteries"),
    gettext_lazy("A phone charger"),
    gettext_lazy("Warm clothes and a blanket"),
    gettext_lazy("Copies of your papers, keys and cash"),
)
HOUSEHOLD_PLAN = (
    gettext_lazy("Where we take shelter"),
    gettext_lazy("Where we meet"),
    gettext_lazy("Relative to inform"),
    gettext_lazy("Neighbour to help"),
    gettext_lazy("Where to turn off gas, water and power"),
    gettext_lazy("Insurer and policy number"),
)
WAVE = "q5-22 10 0t10 0 10 0 10 0 10 0 10 0 10 0 10 0"
SIREN = (
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 280 30" fill="none" stroke="#b3261e" stroke-width="2.5">'
    f'<path d="M2 15{WAVE}m18 0{WAVE}m18 0{WAVE}"/></svg>'
)


@dataclass(frozen=True)
class Leaflet:
    panels: Sequence[Card]
    signal: Part
    shelters: Sequence[Refuge]
    texts: Sequence[Part]
    numbers: Sequence[Sequence[str]]  # name, number
    disasters: Sequence[tuple[str, str]]  # kind, how often and when last
    map: PlanMap | None
    unmapped: str  # a warning


def is_dicrim(plan: Plan) -> bool:
    return [regime.code for regime in plan.regimes.all()] == ["dicrim"]


def find_dicrim(plan: Plan) -> Plan | None:
    """Return the DICRIM of the plan's town: a town that has one hands out no other leaflet."""
    return next(filter(is_dicrim, Plan.objects.filter(territory=plan.territory_id, regimes__code="dicrim")), None)


def build_leaflet(whole_plan: PlanContent) -> Leaflet:
    """Only a DICRIM's sections are printed whole. A plan's own advice on a risk replaces the general one."""
    sections = whole_plan.sections if is_dicrim(whole_plan.plan) else []
    entries = [entry for entry in whole_plan.iter_entries() if entry.is_open]
    own = dict(pair for each in sections for pair in OWN_ADVICE.findall(each.section.contribution.text))
    groups = hazards.group_risks(entry for entry in entries if isinstance(entry, Risk))
    labels = {risks[0].hazard: risks[0].label for risks in groups}
    for each in whole_plan.sections:
        advice = dict(OWN_ADVICE.findall(each.section.contribution.text)).get(PLAN_ADVICE)
        if advice and each.section.hazard in labels:
            own.setdefault(labels[each.section.hazard], advice)
    panels = [_build_panel(risks, own) for risks in groups]
    titles = {panel.title for panel in panels}
    texts = [Part(each.section.contribution.title, blocks=list(_iter_blocks(each, titles))) for each in sections]
    shelters = [entry for entry in entries if isinstance(entry, Refuge)]
    zones = drawing.list_zones(whole_plan.plan, is_staff=False)
    drawn = drawing.build_map(whole_plan.plan, zones, entries if sections else shelters)
    hall = [whole_plan.town_hall] if whole_plan.town_hall else []
    return Leaflet(
        panels=panels,
        signal=_build_signal(whole_plan.plan),
        shelters=shelters,
        texts=[part for part in texts if part.blocks],
        numbers=[*hall, *calls.load_model(whole_plan)["numbers"]],
        disasters=_summarise_disasters(list_disasters(whole_plan.plan.territory)),
        map=drawn if drawn and (zones or drawn.has_streets) else None,  # not a blank box
        unmapped=describe_unmapped(whole_plan.plan.territory, zones),
    )


def build_document(whole_plan: PlanContent) -> Document:
    plan = whole_plan.plan
    leaflet = build_leaflet(whole_plan)
    numbers = Table("", ("", ""), leaflet.numbers, widths=(3, 2), numbers=(False, True), has_row_headers=False)
    inside = [*_list_map_parts(leaflet), Part("", blocks=leaflet.panels), *_list_record_parts(leaflet)]
    inside = [part for part in (*inside, *leaflet.texts, *_list_keepsake_parts()) if part.blocks]
    is_draft = is_dicrim(plan) and any(each.is_draft or each.section.has_blanks for each in whole_plan.sections)
    return Document(
        _("The risks, and what to do"),
        [
            Part(_("Useful numbers"), blocks=[numbers]),
            leaflet.signal,
            replace(inside[0], begins_page=True),
            *inside[1:],
        ],
        layout="leaflet",
        place=plan.territory.name,
        logo=plan.territory.logo,
        lede=_("In danger? Call 112."),
        header=plan.name if is_dicrim(plan) else plan.territory.name,
        state=_("Draft: do not hand out yet") if is_draft else formatting.format_date(clock.today()),
        address=settings.ORIGIN + reverse("crisis:sign_up", args=[plan.territory.slug]),
        qr_label=_("Get the town’s alerts"),
    )


def _summarise_disasters(newest_first: Sequence[Disaster]) -> list[tuple[str, str]]:
    """Count the events of each kind, the most frequent first. Several orders may recognise one event."""
    labels: dict[str, str] = {}
    days: defaultdict[str, set[date]] = defaultdict(set)
    for disaster in newest_first:
        labels.setdefault(fold(disaster.label), disaster.label)
        days[fold(disaster.label)].add(disaster.started_on)
    rows = []
    for kind in sorted(days, key=lambda kind: -len(days[kind])):
        values = {"count": len(days[kind]), "month": formats.date_format(max(days[kind]), "F Y")}
        text = ngettext("%(count)d time, in %(month)s", "%(count)d times, most recently in %(month)s", len(days[kind]))
        rows.append((capfirst(labels[kind]), text % values))
    return rows


def _list_map_parts(leaflet: Leaflet) -> Iterator[Part]:
    if (drawn := leaflet.map) is None:
        return
    image = Drawing(drawn.svg, _("Map of the zones and places listed in the legend"))
    blocks: list[Block] = [
        image,
        Paragraph(" · ".join(f"({mark})\u00a0{name}" for mark, name, _kind in drawn.legend), "note"),
    ]
    if leaflet.unmapped:
        blocks.append(Paragraph(leaflet.unmapped, "note"))
    yield Part(_("Places and hazard zones"), blocks=blocks, is_unbroken=True)


def _list_record_parts(leaflet: Leaflet) -> Iterator[Part]:
    shelters = [Bullet(each.name, note=each.address) for each in leaflet.shelters]
    yield Part(_("Shelters, once their opening is announced"), blocks=_split_bullets(shelters))
    disasters = [Bullet(kind, note=dates) for kind, dates in leaflet.disasters]
    yield Part(_("Recognised natural disasters"), blocks=_split_bullets(disasters))


def _split_bullets(items: Sequence[Bullet]) -> list[Block]:
    """A panel of the leaflet ends only between two blocks."""
    return [Bullets(items[start : start + MAX_BULLETS]) for start in range(0, len(items), MAX_BULLETS)]


def _list_keepsake_parts() -> Iterator[Part]:
    """Yield what makes a household keep the leaflet: a kit to tick off and its own plan to fill in."""
    kit = Table("", ("",), [(str(each),) for each in KIT], is_ticked=True, widths=(1,), has_row_headers=False)
    yield Part(_("Your kit for three days"), blocks=[kit], is_optional=True)
    rows = [(str(each), "") for each in HOUSEHOLD_PLAN]
    household = Table("", ("", ""), rows, widths=(1, 1), has_row_headers=False, row_height_mm=14)
    yield Part(_("Your household’s plan"), blocks=[household], is_optional=True)


def _build_panel(risks: Sequence[Risk], own: dict[str, str]) -> Card:
    first = risks[0]
    advice = hazards.get_advice(first.hazard)
    others = {each.label.partition(" (")[0]: None for each in risks if each.label != first.label}
    own_text = blanks.strip_blanks(own.get(first.label, ""))
    steps = re.split(r"(?<=\w\w[.!]) (?=[A-ZÀ-Ý])", own_text) if own_text else advice.steps
    consequence = first.consequence or model_text.load("hazards").get(first.hazard, {}).get("consequence", "")
    detail = " ".join(filter(None, [consequence, " · ".join(others)]))
    return Card(capfirst(first.label), detail, "", [Markdown(str(step)) for step in steps], advice.icon)


def _iter_blocks(numbered: NumberedSection, panel_titles: set[str]) -> Iterator[Block]:
    text = OWN_ADVICE.sub(lambda it: "" if it[1] in panel_titles else it[0], numbered.section.contribution.text)
    text = blanks.strip_blanks(text)
    if text.strip():
        yield Prose(Markdown(text))
    listed = numbered.entry_list
    if listed and not listed.type.is_never_public and listed.type.content not in (Content.RISKS, Content.REFUGES):
        public = (row.entry for row in listed.rows if row.entry.is_open)
        yield from parts.list_entry_blocks(entries_queries.build_entry_list(listed.type, public, is_staff=False))


def _build_signal(plan: Plan) -> Part:
    if plan.territory.country == "BE":  # Belgium has dismantled its national sirens
        text = _("The authorities warn by SMS, call or email. Sign up at be-alert.be.")
        return Part("BE-Alert", blocks=[Prose(Markdown(text))])
    text = _(
        "Three rising and falling tones of 1 min 41 s: take shelter and listen to the radio. "
        "A steady tone of 30 s ends the alert."
    )
    blocks: list[Block] = [Drawing(SIREN, "", is_framed=False), Prose(Markdown(text))]
    return Part(_("If the siren sounds"), blocks=blocks, is_unbroken=True)
