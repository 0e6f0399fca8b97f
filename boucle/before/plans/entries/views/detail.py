"""Views for a section's entry list and history, and the lookups shared by all entry views."""

from datetime import date
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from boucle.before.plans import rules, views
from boucle.before.plans.entries import access, queries, types
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Plan, Section
from boucle.before.town.enums import Content
from boucle.before.town.importing.views import can_import
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import page_cache
from boucle.foundation.core.shortcuts import or_404


@require_safe
def entry_list(request: HttpRequest, reference: str) -> HttpResponse:
    """List a section's entries: public ones for everyone, all for crisis staff."""
    section = _get_readable_section(request, reference)
    visible = access.access_entries(section=section, reader=request.user)
    can_write = rules.can_write(section, request.user)
    context = {
        "entries": visible,
        "is_staff": visible is not None and visible.is_staff,
        "has_points": visible is not None and any(getattr(row.entry, "lat", None) is not None for row in visible.rows),
        "can_edit": can_write,
        "can_export": can_write and access.can_export(section.plan, request.user),
        "can_import": visible is not None and can_import(visible.type),
        "unlisted_count": SectionEntries(section).select_unlisted().count() if can_write and visible else 0,
        "verify_on": _find_pending_verification(request, section),
        "base_template": "site/work.html" if can_write else "site/base.html",
    }
    response = render_entries_page(request, section, "list", context)
    return page_cache.mark_public_if_anonymous(request, response, section.plan.territory)


def _find_pending_verification(request: HttpRequest, section: Section) -> date | None:
    if section.content != Content.DIRECTORY or not rules.can_manage(section.plan, request.user):
        return None
    return queries.find_unrecorded_verification(section.plan)


@member_view("GET")
def entry_history(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show who changed a section's entries and when, to crisis staff."""
    section = get_section_or_404(reference)
    rules.check_staff(section.plan, request.user)
    _set_section_context(request, section)
    return render_entries_page(request, section, "history", {"lines": queries.list_history(section)})


def get_plan_or_404(slug: str) -> Plan:
    return or_404(queries.find_plan(slug))


def get_readable_plan(request: HttpRequest, slug: str) -> Plan:
    """Return the plan if the user may read it, or raise Http404.

    Unlike `views.get_readable_plan`, this does not query the territories that share the plan.
    """
    plan = get_plan_or_404(slug)
    if not rules.can_read(plan, request.user):
        raise Http404
    views.set_plan_context(request, plan)
    return plan


def get_section_or_404(reference: str) -> Section:
    sections = Section.objects.select_related("contribution", "plan__territory", "parent")
    is_plain = reference.isascii() and reference.isalnum()
    return or_404(sections.filter(contribution__reference=reference).first() if is_plain else None)


def _get_readable_section(request: HttpRequest, reference: str) -> Section:
    section = get_section_or_404(reference)
    if not access.can_read_section(section, request.user):
        raise Http404
    return _set_section_context(request, section)


def get_editable_entries(request: HttpRequest, reference: str) -> SectionEntries:
    """Raises if the user may not edit the section, and Http404 if it is a text-only section."""
    section = get_section_or_404(reference)
    rules.check_write(section, request.user)
    if section.content not in types.BY_CONTENT:
        raise Http404
    return SectionEntries(_set_section_context(request, section))


def _set_section_context(request: HttpRequest, section: Section) -> Section:
    views.set_plan_context(request, section.plan)
    return section


def render_entries_page(
    request: HttpRequest, section: Section, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    context = {
        "section": section,
        "plan": section.plan,
        "section_url": reverse("plans:section", args=[section.contribution.reference]),
        "plan_url": reverse("plans:plan", args=[section.plan.slug]),
        "base_template": "site/work.html",
        **context,
    }
    return render(request, f"plans/entries/{template}.html", context, status=status)
