"""Documents to print: for everybody what is public, for the crisis staff everything, with a trace of who took it."""

from collections.abc import Iterable

from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from boucle.before.plans import queries, rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.activation import board as activation_board
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.entries import lists as entries_lists
from boucle.before.plans.entries import views
from boucle.before.plans.models import Card, Plan
from boucle.before.plans.paper import blocks as paper_blocks
from boucle.before.plans.paper import documents, packs
from boucle.before.plans.paper import whole_plan as paper_whole_plan
from boucle.before.plans.paper.blocks import Paper
from boucle.before.plans.paper.packs import RolePack
from boucle.before.plans.paper.whole_plan import PlacedSection, WholePlan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import downloads, ready
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.models import Contact

LONGEST_ROLE = 60


@require_safe
def show_papers(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Every document of a plan, for everybody and, for its staff, with what is not public."""
    plan = find_plan(slug)
    if not rules.can_read(plan, request.user):
        raise Http404
    views.dress_page(request, plan)
    is_staff = request.user.is_authenticated and rules.is_staff(plan, request.user)
    context = {
        "frame": "site/work.html" if request.user.is_authenticated else "site/base.html",
        "plan": plan,
        "plan_url": queries.find_plan_url(plan),
        "is_staff": is_staff,
        "seen": paper_whole_plan.read_whole_plan(plan, is_staff=True) if is_staff else None,
        "opened": paper_whole_plan.read_whole_plan(plan, is_staff=False),
    }
    response = render(request, "plans/paper/papers.html", context)
    return ready.shared(request, response, plan.territory)


@require_safe
def print_open_plan(request: HttpRequest, slug: str) -> HttpResponseBase:
    plan = find_plan(slug)
    return give_document(documents.make_plan(read_open_plan(plan)), plan, "plan")


@require_safe
def print_open_pack(request: HttpRequest, slug: str) -> HttpResponseBase:
    plan = find_plan(slug)
    whole_plan = read_open_plan(plan)
    made = find_pack(whole_plan, request)
    return give_document(documents.make_pack_document(whole_plan, made), plan, made.role)


@require_safe
def print_open_section(request: HttpRequest, reference: str) -> HttpResponseBase:
    plan = views.find_section(reference).plan
    whole_plan = read_open_plan(plan)
    return give_document(documents.make_section_sheet(whole_plan, find_section(whole_plan, reference)), plan, reference)


@require_safe
def print_open_card(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    plan = views.find_section(reference).plan
    whole_plan = read_open_plan(plan)
    placed = find_section(whole_plan, reference)
    return give_document(
        documents.make_card_page(whole_plan, placed, find_card(placed, number)), plan, f"{reference}-{number}"
    )


@require_safe
@plans_views.require_sign_in
def print_staff_plan(request: HttpRequest, slug: str) -> HttpResponseBase:
    plan = find_plan(slug)
    whole_plan, reader = read_staff_plan(request, plan)
    return hand_document(documents.make_plan(whole_plan), plan, "plan", reader, whole_plan.contacts)


@require_safe
@plans_views.require_sign_in
def print_staff_pack(request: HttpRequest, slug: str) -> HttpResponseBase:
    plan = find_plan(slug)
    whole_plan, reader = read_staff_plan(request, plan)
    made = find_pack(whole_plan, request)
    return hand_document(documents.make_pack_document(whole_plan, made), plan, made.role, reader, made.contacts)


@require_safe
@plans_views.require_sign_in
def print_directory(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The order of alert with private numbers. Raises Http404 where nobody stands in it yet."""
    plan = find_plan(slug)
    whole_plan, reader = read_staff_plan(request, plan)
    if not whole_plan.has_directory:
        raise Http404
    return hand_document(documents.make_directory_document(whole_plan), plan, "annuaire", reader, whole_plan.called)


@require_safe
@plans_views.require_sign_in
def print_staff_section(request: HttpRequest, reference: str) -> HttpResponseBase:
    plan = views.find_section(reference).plan
    whole_plan, reader = read_staff_plan(request, plan)
    placed = find_section(whole_plan, reference)
    return hand_document(documents.make_section_sheet(whole_plan, placed), plan, reference, reader, placed.contacts)


@require_safe
@plans_views.require_sign_in
def print_staff_card(request: HttpRequest, reference: str, number: int) -> HttpResponseBase:
    plan = views.find_section(reference).plan
    whole_plan, reader = read_staff_plan(request, plan)
    placed = find_section(whole_plan, reference)
    made = documents.make_card_page(whole_plan, placed, find_card(placed, number))
    return hand_document(made, plan, f"{reference}-{number}", reader, ())


@require_safe
@plans_views.require_sign_in
def print_empty_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """The form of a debrief, empty. Raises NotAllowed for who did not take part."""
    activation = activation_board.find_activation(number)
    if activation is None:
        raise Http404
    activation_rules.check_follow(activation, request.user)
    assert isinstance(request.user, User)
    made = documents.make_debrief_form(activation, activation_board.count_activation(activation))
    return ready.private(attach_document(made, activation.scenario.plan, f"debriefing-{number}"))


@transaction.atomic
def note_taken_contacts(*, plan: Plan, contacts: Iterable[Contact], reader: User) -> None:
    """One line for each person whose details leave, however often they stand there. Raises NotAllowed."""
    rules.check_staff(plan, reader)
    known = {contact.pk: contact for contact in contacts}
    lifecycle.note_reading(contacts=known.values(), reader=reader)


def find_plan(slug: str) -> Plan:
    plan = entries_lists.find_plan(slug)
    if plan is None:
        raise Http404
    return plan


def read_open_plan(plan: Plan) -> WholePlan:
    """As everybody reads it. Raises Http404 for a plan in preparation."""
    if not plan.is_open:
        raise Http404
    return paper_whole_plan.read_whole_plan(plan, is_staff=False)


def read_staff_plan(request: HttpRequest, plan: Plan) -> tuple[WholePlan, User]:
    """As its crisis staff reads it. Raises NotAllowed."""
    rules.check_staff(plan, request.user)
    assert isinstance(request.user, User)
    return paper_whole_plan.read_whole_plan(plan, is_staff=True), request.user


def find_section(whole_plan: WholePlan, reference: str) -> PlacedSection:
    section = paper_whole_plan.find_placed_section(whole_plan, views.find_section(reference))
    if section is None:
        raise Http404
    return section


def find_card(section: PlacedSection, number: int) -> Card:
    rows = section.listed.rows if section.listed else []
    entry = next((row.entry for row in rows if row.entry.pk == number), None)
    if not isinstance(entry, Card):
        raise Http404
    return entry


def find_pack(whole_plan: WholePlan, request: HttpRequest) -> RolePack:
    """Of `?role=`: the name of a role, or a discipline."""
    made = packs.make_pack(whole_plan, request.GET.get("role", "")[:LONGEST_ROLE])
    if made is None:
        raise Http404
    return made


def give_document(document: Paper, plan: Plan, name: str) -> HttpResponse:
    """For everybody: the same bytes until something changes in the territory."""
    return ready.public(attach_document(document, plan, name), plan.territory)


def hand_document(document: Paper, plan: Plan, name: str, reader: User, contacts: Iterable[Contact]) -> HttpResponse:
    """For the crisis staff; whose details leave, and with whom, is noted."""
    response = attach_document(document, plan, f"equipe-{name}")
    note_taken_contacts(plan=plan, contacts=contacts, reader=reader)
    return ready.private(response)


def attach_document(document: Paper, plan: Plan, name: str) -> HttpResponse:
    response = HttpResponse(paper_blocks.write_pdf(document), content_type="application/pdf")
    return downloads.as_file(response, f"{slugify(plan.slug)}-{slugify(name)}.pdf", inline=True)
