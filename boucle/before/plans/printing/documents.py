"""Build printable documents: whole plan, role pack, action card, section, directory and blank debrief."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import Any
from urllib.parse import quote

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans import queries
from boucle.before.plans.activation.board import ActivationStats
from boucle.before.plans.adoption import approvals
from boucle.before.plans.entries import pooled
from boucle.before.plans.law import coverage
from boucle.before.plans.models import Activation, Card, Milestone, Plan
from boucle.before.plans.printing import annexes, blank_forms, calls, groups, pack_pages
from boucle.before.plans.printing import parts as printing_parts
from boucle.before.plans.printing.content import NumberedSection, PlanContent
from boucle.before.plans.printing.packs import RolePack
from boucle.before.plans.sections import changes, summary
from boucle.before.plans.sheets import parts as sheets_parts
from boucle.before.plans.sheets import shedding
from boucle.before.town.enums import Content
from boucle.before.town.records import numbers
from boucle.foundation.core import formatting
from boucle.foundation.documents import blocks
from boucle.foundation.documents.blocks import Document, Lines, Markdown, Part, Table
from boucle.foundation.situations.enums import Hazard

EMPTY_ROWS = 5


def build_plan_document(whole_plan: PlanContent, *, has_forms: bool = True, has_leaflet: bool = True) -> Document:
    introduction = Part(_("Purpose"), blocks=(blocks.Prose(Markdown(whole_plan.plan.introduction)),))
    sections = [part for each in whole_plan.sections for part in printing_parts.list_whole_parts(whole_plan, each)]
    if whole_plan.revised_at is None:  # the cover and every footer already say that the whole plan is a draft
        sections = [replace(part, is_draft=False) for part in sections]
    parts = (
        *([introduction] if whole_plan.plan.introduction else []),
        *annexes.list_meeting_parts(whole_plan),
        *annexes.list_chart_parts(whole_plan),
        *annexes.list_committee_parts(whole_plan),
        *annexes.list_number_parts(whole_plan),
        *groups.list_mayor_parts(whole_plan),
        *sections,
        *sheets_parts.iter_annex(whole_plan.sheets, list(whole_plan.section_sheets.values())),
        *_list_shedding_parts(whole_plan),
        *annexes.list_map_parts(whole_plan),
        *printing_parts.list_coverage_parts(coverage.list_coverage(whole_plan.plan)),
        *groups.list_approval_parts(whole_plan),
        *(blank_forms.list_parts(whole_plan) if has_forms and whole_plan.is_staff else ()),
        *(annexes.list_leaflet_parts(whole_plan) if has_leaflet else ()),
    )
    lede = " · ".join(_list_town_facts(whole_plan))
    return Document(layout="plan", title=whole_plan.plan.name, parts=parts, lede=lede, **_get_plan_metadata(whole_plan))


def _list_shedding_parts(whole_plan: PlanContent) -> list[Part]:
    is_planned = any(each.hazard == Hazard.SHEDDING for each in whole_plan.section_sheets.values())
    return [shedding.build_part(whole_plan.sheets)] if is_planned and whole_plan.is_staff else []


def _list_town_facts(whole_plan: PlanContent) -> Iterator[str]:
    if population := whole_plan.plan.territory.population:
        yield _("Population: %(count)s") % {"count": formatting.format_integer(population)}
    if hall := numbers.find_hall_number(whole_plan.plan.territory):
        yield _("%(name)s: %(phone)s") % {"name": hall[0], "phone": hall[1]}


def _get_metadata(plan: Plan, *, is_staff: bool, at: datetime | None, url: str = "") -> dict[str, Any]:
    url = url or queries.build_plan_url(plan)
    return {
        "header": plan.name,
        "place": plan.territory.name,
        "logo": plan.territory.logo,
        "audience": _("For the crisis staff: do not publish") if is_staff else _("Public version"),
        "address": settings.ORIGIN + url,
        # A staff copy leads to the sign-in page, because visitors get a 404.
        "qr_address": settings.ORIGIN + (f"{reverse(settings.LOGIN_URL)}?next={quote(url)}" if is_staff else url),
        "state": _("Plan as of %(day)s") % {"day": formatting.format_date(at)} if at else _("Plan in preparation"),
    }


def _get_plan_metadata(whole_plan: PlanContent, url: str = "") -> dict[str, Any]:
    metadata = _get_metadata(whole_plan.plan, is_staff=whole_plan.is_private, at=whole_plan.revised_at, url=url)
    if adoption := changes.list_adoptions(whole_plan.plan).first():
        metadata["state"] = _describe_adoption(whole_plan.plan, adoption)
    elif any(numbered.section.is_unreviewed_model for numbered in whole_plan.sections):
        metadata["state"] = _("Draft plan with unreviewed model text")
    elif any(numbered.section.has_blanks for numbered in whole_plan.sections):
        metadata["state"] = _("Draft plan with passages to complete")
    return metadata


def _describe_adoption(plan: Plan, adoption: Milestone) -> str:
    state = summary.format_adoption(adoption)
    if plan.regimes.filter(code=approvals.PGUI).exists():
        state = _("%(adoption)s by the municipal council") % {"adoption": state}
    state = ", ".join(filter(None, [state, approvals.summarize(plan)]))
    is_changed = changes.count_changes(plan, changes.get_adoption_time(plan, adoption))
    is_changed = is_changed or pooled.has_changed_since(adoption)
    return _("%(adoption)s, updated since") % {"adoption": state} if is_changed else state


def build_section_document(whole_plan: PlanContent, numbered: NumberedSection) -> Document:
    part, *sheet = printing_parts.list_whole_parts(whole_plan, numbered)
    if printing_parts.is_order(numbered) and not (numbered.staff_text or numbered.entry_list):
        town = whole_plan.plan.territory  # the order is signed and published, so it bears none of the plan's marks
        return Document(title=town.name, logo=town.logo, parts=(Part("", blocks=part.blocks, is_form=True),))
    url = queries.build_section_url(numbered.section.contribution.reference)
    eve = _list_shedding_parts(whole_plan) if numbered.section.hazard == Hazard.SHEDDING else []
    return Document(
        title=f"{part.number} {part.title}",
        parts=(Part("", marks=part.marks, facts=part.facts, blocks=part.blocks, is_draft=part.is_draft), *sheet, *eve),
        **_get_plan_metadata(whole_plan, url),
    )


def build_card_document(whole_plan: PlanContent, numbered: NumberedSection, card: Card) -> Document:
    part = Part("", number=numbered.number, blocks=(printing_parts.build_card_block(card),))
    url = queries.build_section_url(numbered.section.contribution.reference)
    return Document(layout="card", title=card.title, parts=(part,), **_get_plan_metadata(whole_plan, url))


def build_pack_document(whole_plan: PlanContent, pack: RolePack) -> Document:
    return Document(
        title=pack.role,
        lede=_("You take this role if its holder cannot: %(role)s.") % {"role": pack.replaced} if pack.replaced else "",
        layout="brief",
        parts=tuple(pack_pages.list_parts(whole_plan, pack)),
        **_get_plan_metadata(whole_plan),
    )


def build_directory_document(whole_plan: PlanContent) -> Document:
    lists = [
        numbered
        for numbered in whole_plan.sections
        if numbered.section.content == Content.DIRECTORY and numbered.entry_list
    ]
    parts = tuple(
        Part(
            numbered.section.contribution.title,
            number=numbered.number,
            blocks=tuple(printing_parts.list_entry_blocks(numbered.entry_list)),
        )
        for numbered in lists
        if numbered.entry_list
    )
    parts += tuple(annexes.list_number_parts(whole_plan))
    parts += tuple(printing_parts.list_site_parts(calls.list_sites(whole_plan)))
    lede = _("Test the numbers twice a year: they change often.")
    return Document(title=_("Directory"), parts=parts, lede=lede, **_get_plan_metadata(whole_plan))


def build_blank_debrief(plan: Plan, activation: Activation, figures: ActivationStats) -> Document:
    metadata = _get_metadata(plan, is_staff=True, at=None, url=reverse("plans:debrief", args=[activation.pk]))
    metadata["state"] = formatting.format_date(activation.started_at)
    title = _("Debrief of “%(name)s”") % {"name": activation.situation.name}
    lede = _("Half a day: three and a half hours, with fewer than twenty of the people involved.")
    return Document(title=title, parts=tuple(_list_debrief_parts(figures)), lede=lede, **metadata)


def _list_debrief_parts(figures: ActivationStats) -> Iterator[Part]:
    yield Part(_("Agenda, speakers and timings"), blocks=(build_debrief_agenda(),))
    yield Part(_("1. What was expected to happen?"), blocks=(*_build_role_tables(figures), Lines(6)), begins_page=True)
    yield Part(_("2. What happened?"), blocks=(Lines(11),))
    yield Part(_("3. What explains the gaps?"), blocks=(Lines(11),), begins_page=True)
    head = (_("What"), _("Who"), _("Deadline"))
    yield Part(_("4. What should be improved?"), blocks=(Table("", head, (("\n\n", "", ""),) * EMPTY_ROWS),))


def build_debrief_agenda() -> Table:
    rows = (
        (
            "15 min",
            _("Welcome: we are reviewing the plan, not judging people"),
            _("facilitator, with no role in the crisis"),
        ),
        ("30 min", _("1. What was expected: the plan, the scenario, each role"), _("plan owner")),
        (
            "45 min",
            _("2. What happened: a timeline on the wall that everyone adds to"),
            _("everybody; one person writes"),
        ),
        ("15 min", _("Break: the timeline stays on display"), ""),
        (
            "60 min",
            _("3. Root cause analysis: in pairs, then together, until you find a cause you can act on"),
            _("facilitator"),
        ),
        (
            "30 min",
            _("4. Action plan: what to keep and what to change, with an owner and a deadline"),
            _("decision-maker"),
        ),
        ("15 min", _("Read back aloud; choose who writes the report and set a follow-up date"), _("note-taker")),
    )
    source = _("The four questions are those of an after action review (World Health Organization, 2019).")
    return Table(source, (pgettext("duration", "Time"), _("What"), _("Who")), rows)


def _build_role_tables(figures: ActivationStats) -> Iterator[Table]:
    rows = tuple(
        (role or _("named people"), f"{tally.done} / {tally.total}", str(tally.late), "")
        for role, tally in figures.by_role
    )
    if rows:
        head = (_("Role"), pgettext("tasks", "Done"), pgettext("tasks", "Late"), _("Remarks"))
        yield Table(_("Tasks by role"), head, rows, (False, True, True, False))
