"""Lookups, permission checks and rendering shared by the plan views."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans import queries, rules
from boucle.before.plans.models import Note, Plan, Section
from boucle.before.plans.notes import rules as notes_rules
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

TABS = (
    ("plan", gettext_lazy("Sections of the plan")),
    ("law", gettext_lazy("Legal requirements")),
    ("scenarios", gettext_lazy("Scenarios")),
    ("documents", gettext_lazy("Printable version")),
    ("changes", gettext_lazy("History")),
)
STAFF_ONLY_TABS = ("scenarios", "changes")


def get_readable_plan(request: HttpRequest, slug: str) -> Plan:
    """Return the plan and set the page context. Raise Http404 if the plan is unpublished and the user is not staff."""
    plan = queries.find_plan(slug)
    if plan is None or not rules.can_read(plan, request.user):
        raise Http404
    layout.set_page_territory(request, plan.territory)
    return plan


def get_readable_section(request: HttpRequest, reference: str) -> Section:
    """Return a section that the user may see, or raise Http404.

    An archived section is also returned, so that its page can respond with 410.
    """
    section = queries.find_section(reference)
    if section is None or not (rules.can_see(section, request.user) or _is_gone(section)):
        raise Http404
    layout.set_page_territory(request, section.plan.territory)
    return section


def _is_gone(section: Section) -> bool:
    contribution = section.contribution
    return section.plan.is_public and contribution.state == State.ARCHIVED and contribution.published_at is not None


def get_readable_note(request: HttpRequest, reference: str) -> Note:
    note = queries.find_note(reference)
    if note is None or not notes_rules.can_see(note, request.user):
        raise Http404
    return note


def render_plan_page(
    request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    found = context.get("plan")
    context = {"parts": list_tabs(request, found, context.get("is_staff")) if found is not None else [], **context}
    return layout.render_page(request, template, context, status=status)


def list_tabs(request: HttpRequest, plan: Plan, is_staff: bool | None = None) -> list[layout.PageTab]:
    is_staff = rules.is_staff(plan, request.user) if is_staff is None else is_staff
    shown = [(route, label) for route, label in TABS if is_staff or route not in STAFF_ONLY_TABS]
    links = [(label, reverse(f"plans:{route}", args=[plan.slug])) for route, label in shown]
    return layout.build_tabs(request, links, default=links[0][1])


def get_coordinated_territory(request: HttpRequest, slug: str) -> Territory:
    place = or_404(territories_queries.find_by_slug(slug))
    accounts_rules.check_coordinate(request.user, place.pk)
    layout.set_page_territory(request, place)
    return place


def get_managed_plan(request: HttpRequest, slug: str) -> tuple[Plan, User]:
    plan = or_404(queries.find_plan(slug))
    rules.check_manage(plan, request.user)
    layout.set_page_territory(request, plan.territory)
    return plan, current_user.get_member(request)


def get_managed_section(request: HttpRequest, reference: str) -> tuple[Section, User]:
    section, user = _get_section_and_user(request, reference)
    rules.check_manage(section.plan, user)
    return section, user


def get_writable_section(request: HttpRequest, reference: str) -> tuple[Section, User]:
    section, user = _get_section_and_user(request, reference)
    rules.check_write(section, user)
    return section, user


def _get_section_and_user(request: HttpRequest, reference: str) -> tuple[Section, User]:
    section = or_404(queries.find_section(reference))
    layout.set_page_territory(request, section.plan.territory)
    return section, current_user.get_member(request)


def render_section_form(
    request: HttpRequest, form: Any, section: Section, template: str, **context: Any
) -> HttpResponse:
    """Render a form that revises a section."""
    hide_discipline_outside_belgium(form, section.plan)
    context = {"form": form, "plan": section.plan, "section": section, "guards_enter": True, **context}
    context.setdefault("cancel_url", queries.build_section_url(section.contribution.reference))
    return layout.render_page(request, template, context, status=form_pages.get_form_status(form))


def hide_discipline_outside_belgium(form: Any, plan: Plan) -> None:
    """Remove the `discipline` field outside Belgium, where disciplines are not used. Keep it if it has a value."""
    if not plan.territory.national.has_disciplines and "discipline" in form.fields and not form["discipline"].value():
        del form.fields["discipline"]


def flash_saved(request: HttpRequest) -> None:
    messages.success(request, _("Your changes are saved."))


def redirect_to_section(section: Section) -> HttpResponse:
    return redirect("plans:section", section.contribution.reference)


def set_plan_context(request: HttpRequest, plan: Plan) -> None:
    layout.set_page_territory(request, plan.territory)
