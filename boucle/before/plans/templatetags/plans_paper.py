"""Template tags that list links to a plan's printable documents."""

from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from django import template
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.plans.models import Plan, Section
from boucle.before.plans.printing import content, leaflet
from boucle.before.plans.printing.content import PlanContent
from boucle.before.plans.queries import build_plan_url

register = template.Library()


@dataclass(frozen=True)
class DocumentLink:
    """A link to a printable document. `url` is empty if the reader may not download it."""

    title: str
    url: str
    note: str


@register.simple_tag
def list_document_links(plan: Plan, section: Section | str | None, is_staff: bool | str) -> list[DocumentLink]:
    """Return the document links shown on a plan or section page. Non-staff get none until the plan is public."""
    current = section if isinstance(section, Section) else None
    return list(_list_short_documents(plan, current, is_staff=bool(is_staff))) if is_staff or plan.is_public else []


def _list_short_documents(plan: Plan, section: Section | None, *, is_staff: bool) -> Iterator[DocumentLink]:
    yield _build_plan_link(plan, is_staff=is_staff, note="PDF")
    for role in content.list_roles(plan, section, is_staff=is_staff):
        yield DocumentLink(_format_pack_title(role), _get_pack_url(plan, role, is_staff=is_staff), "PDF")
    is_in_plan = section is not None and section.contribution.state in presets.ACTIVE_STATES
    if section is not None and is_in_plan and (is_staff or section.contribution.is_public):
        yield DocumentLink(_("Action card for this section"), _get_section_pdf_url(section, is_staff=is_staff), "PDF")
    url = reverse("plans:documents", args=[plan.slug]) if is_staff else ""
    yield DocumentLink(_("Alert directory"), url, _("staff only"))


@register.simple_tag
def list_all_documents(whole_plan: PlanContent) -> list[DocumentLink]:
    return list(_list_plan_documents(whole_plan))


def _list_plan_documents(whole_plan: PlanContent) -> Iterator[DocumentLink]:
    plan = whole_plan.plan
    is_staff = whole_plan.is_private
    whole = _build_plan_link(plan, is_staff=is_staff, note=_("cover, contents, all sections, legal requirements"))
    if leaflet.is_dicrim(plan):
        leaflet_url = whole.url
    else:
        leaflet_url = reverse("plans:leaflet_pdf", args=[plan.slug]) if is_staff and not whole_plan.is_pics else ""
        yield whole
        if whole_plan.is_staff and (dicrim := leaflet.find_dicrim(plan)):
            leaflet_url = ""
            yield DocumentLink(dicrim.name, build_plan_url(dicrim), _("the leaflet for residents, with its own text"))
    if leaflet_url:
        yield DocumentLink(_("Leaflet for residents"), leaflet_url, _("public information only, to fold in three"))
    for extension, title in (
        ("docx", _("Whole plan for Word (.docx)")),
        ("odt", _("Whole plan for LibreOffice (.odt)")),
    ):
        url = reverse(f"plans:{'staff_' if is_staff else ''}plan_{extension}", args=[plan.slug])
        yield DocumentLink(title, url, _("editable version"))
    for role in whole_plan.roles:
        note = _("what to do, in order; cards, messages")
        yield DocumentLink(_format_pack_title(role), _get_pack_url(plan, role, is_staff=is_staff), note)
    if is_staff and whole_plan.has_directory:
        url = reverse("plans:directory_pdf", args=[plan.slug])
        yield DocumentLink(_("Alert directory"), url, _("who to call, call order, deputies"))
    route = "plans:staff_card_pdf" if is_staff else "plans:card_pdf"
    for card in whole_plan.cards:
        url = reverse(route, args=[card.section.contribution.reference, card.pk])
        title = card.title if card.title.startswith("Fiche") else _("Card: %(title)s") % {"title": card.title}
        yield DocumentLink(title, url, _("one page, %(role)s") % {"role": card.role})


@register.simple_tag
def list_section_pdfs(whole_plan: PlanContent) -> list[DocumentLink]:
    titled = [
        (f"{numbered.number} {numbered.section.contribution.title}", numbered.section)
        for numbered in whole_plan.sections
    ]
    return [
        DocumentLink(title, _get_section_pdf_url(section, is_staff=whole_plan.is_private), "PDF")
        for title, section in titled
    ]


def _build_plan_link(plan: Plan, *, is_staff: bool, note: str) -> DocumentLink:
    route = "plans:staff_plan_pdf" if is_staff else "plans:plan_pdf"
    return DocumentLink(_("Whole plan"), reverse(route, args=[plan.slug]), note)


def _get_section_pdf_url(section: Section, *, is_staff: bool) -> str:
    route = "plans:staff_sheet_pdf" if is_staff else "plans:sheet_pdf"
    return reverse(route, args=[section.contribution.reference])


def _format_pack_title(role: str) -> str:
    return _("Pack of the role %(role)s") % {"role": role}


def _get_pack_url(plan: Plan, role: str, *, is_staff: bool) -> str:
    route = "plans:staff_role_pdf" if is_staff else "plans:role_pdf"
    return f"{reverse(route, args=[plan.slug])}?{urlencode({'role': role})}"
