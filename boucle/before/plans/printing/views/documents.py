"""PDF downloads: public versions for everyone, full versions for crisis staff with contact access logged."""

from collections.abc import Iterable

from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from boucle.before.plans import queries, rules
from boucle.before.plans.activation import board
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.entries.views import detail
from boucle.before.plans.models import Card, Plan
from boucle.before.plans.printing import blocks, content, documents, packs
from boucle.before.plans.printing.blocks import Paper
from boucle.before.plans.printing.content import NumberedSection, PlanContent
from boucle.before.plans.printing.packs import RolePack
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import downloads, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact

MAX_ROLE_LENGTH = 60


@require_safe
def document_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a plan's printable documents, including the staff versions for crisis staff."""
    plan = detail.get_readable_plan(request, slug)
    is_staff = request.user.is_authenticated and rules.is_staff(plan, request.user)
    context = {
        "base_template": "site/work.html" if request.user.is_authenticated else "site/base.html",
        "plan": plan,
        "plan_url": queries.build_plan_url(plan),
        "is_staff": is_staff,
        "seen": content.load_plan_content(plan, is_staff=True) if is_staff else None,
        "opened": content.load_plan_content(plan, is_staff=False),
    }
    response = render(request, "plans/paper/papers.html", context)
    return page_cache.mark_public_if_anonymous(request, response, plan.territory)


@require_safe
def download_public_plan(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the public version of the whole plan as a PDF."""
    plan = detail.get_plan_or_404(slug)
    return _build_public_pdf_response(documents.build_plan_document(_load_public_plan(plan)), plan, "plan")


@require_safe
def download_public_pack(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the public version of a role's pack as a PDF."""
    plan = detail.get_plan_or_404(slug)
    whole_plan = _load_public_plan(plan)
    result = _get_pack_or_404(whole_plan, request)
    return _build_public_pdf_response(documents.build_pack_document(whole_plan, result), plan, result.role)


@require_safe
def download_public_section(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the public version of a section as a PDF."""
    plan = detail.get_section_or_404(reference).plan
    whole_plan = _load_public_plan(plan)
    return _build_public_pdf_response(
        documents.build_section_document(whole_plan, _get_placed_section_or_404(whole_plan, reference)), plan, reference
    )


@require_safe
def download_public_card(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Download a public action card as a PDF."""
    plan = detail.get_section_or_404(reference).plan
    whole_plan = _load_public_plan(plan)
    placed = _get_placed_section_or_404(whole_plan, reference)
    return _build_public_pdf_response(
        documents.build_card_document(whole_plan, placed, _get_card_or_404(placed, number)),
        plan,
        f"{reference}-{number}",
    )


@require_safe
@current_user.require_sign_in
def download_staff_plan(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the crisis staff's version of the whole plan as a PDF."""
    plan = detail.get_plan_or_404(slug)
    whole_plan, reader = load_staff_plan(request, plan)
    return _build_staff_pdf_response(
        documents.build_plan_document(whole_plan), plan, "plan", reader, whole_plan.contacts
    )


@require_safe
@current_user.require_sign_in
def download_staff_pack(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the crisis staff's version of a role's pack as a PDF."""
    plan = detail.get_plan_or_404(slug)
    whole_plan, reader = load_staff_plan(request, plan)
    result = _get_pack_or_404(whole_plan, request)
    return _build_staff_pdf_response(
        documents.build_pack_document(whole_plan, result), plan, result.role, reader, result.contacts
    )


@require_safe
@current_user.require_sign_in
def download_directory(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the call chain with private numbers as a PDF. Returns 404 if the directory is empty."""
    plan = detail.get_plan_or_404(slug)
    whole_plan, reader = load_staff_plan(request, plan)
    if not whole_plan.has_directory:
        raise Http404
    return _build_staff_pdf_response(
        documents.build_directory_document(whole_plan), plan, "annuaire", reader, whole_plan.directory_contacts
    )


@require_safe
@current_user.require_sign_in
def download_staff_section(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the crisis staff's version of a section as a PDF."""
    plan = detail.get_section_or_404(reference).plan
    whole_plan, reader = load_staff_plan(request, plan)
    placed = _get_placed_section_or_404(whole_plan, reference)
    return _build_staff_pdf_response(
        documents.build_section_document(whole_plan, placed), plan, reference, reader, placed.contacts
    )


@require_safe
@current_user.require_sign_in
def download_staff_card(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    """Download any action card as a PDF, for crisis staff."""
    plan = detail.get_section_or_404(reference).plan
    whole_plan, reader = load_staff_plan(request, plan)
    placed = _get_placed_section_or_404(whole_plan, reference)
    result = documents.build_card_document(whole_plan, placed, _get_card_or_404(placed, number))
    return _build_staff_pdf_response(result, plan, f"{reference}-{number}", reader, ())


@require_safe
@current_user.require_sign_in
def download_blank_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """Download a blank debrief form as a PDF, for people who took part in the activation."""
    activation = or_404(board.find_activation(number))
    activation_rules.check_follow(activation, request.user)
    result = documents.build_blank_debrief(activation, board.compute_stats(activation))
    return page_cache.mark_private(_build_pdf_response(result, activation.scenario.plan, f"debriefing-{number}"))


@transaction.atomic
def log_exported_contacts(*, plan: Plan, contacts: Iterable[Contact], reader: User) -> None:
    """Log one access per distinct contact. Raises unless the reader is crisis staff."""
    rules.check_staff(plan, reader)
    unique = {contact.pk: contact for contact in contacts}
    lifecycle_actions.log_contact_access(contacts=unique.values(), reader=reader)


def _load_public_plan(plan: Plan) -> PlanContent:
    """Raises Http404 if the plan is not public yet."""
    if not plan.is_public:
        raise Http404
    return content.load_plan_content(plan, is_staff=False)


def load_staff_plan(request: HttpRequest, plan: Plan) -> tuple[PlanContent, User]:
    rules.check_staff(plan, request.user)
    return content.load_plan_content(plan, is_staff=True), current_user.get_member(request)


def _get_placed_section_or_404(whole_plan: PlanContent, reference: str) -> NumberedSection:
    return or_404(content.find_section(whole_plan, detail.get_section_or_404(reference)))


def _get_card_or_404(section: NumberedSection, number: int) -> Card:
    rows = section.entry_list.rows if section.entry_list else []
    entry = next((row.entry for row in rows if row.entry.pk == number), None)
    if not isinstance(entry, Card):
        raise Http404
    return entry


def _get_pack_or_404(whole_plan: PlanContent, request: HttpRequest) -> RolePack:
    return or_404(packs.build_pack(whole_plan, request.GET.get("role", "")[:MAX_ROLE_LENGTH]))


def _build_public_pdf_response(document: Paper, plan: Plan, name: str) -> HttpResponse:
    """Cacheable until the territory's revision changes."""
    return page_cache.mark_public(_build_pdf_response(document, plan, name), plan.territory)


def _build_staff_pdf_response(
    document: Paper, plan: Plan, name: str, reader: User, contacts: Iterable[Contact]
) -> HttpResponse:
    """Return a private response and log access to the contacts that it contains."""
    response = _build_pdf_response(document, plan, f"equipe-{name}")
    log_exported_contacts(plan=plan, contacts=contacts, reader=reader)
    return page_cache.mark_private(response)


def _build_pdf_response(document: Paper, plan: Plan, name: str) -> HttpResponse:
    response = HttpResponse(blocks.render_pdf(document), content_type="application/pdf")
    return downloads.as_file(response, f"{slugify(plan.slug)}-{slugify(name)}.pdf", inline=True)
