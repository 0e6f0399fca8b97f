"""The offline copy of a plan, and the page that saves it on a device."""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render

from boucle.before.plans import queries, rules, views
from boucle.before.plans.entries.views import detail
from boucle.before.plans.printing import content, documents
from boucle.before.plans.printing.views import documents as printing_documents
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, page_cache

CONTACTS_TTL = timedelta(days=7)  # short, because the device may be lost


@member_view("GET")
def offline_settings(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Explain the offline copy, with buttons to save, refresh or delete it."""
    plan = detail.get_plan_or_404(slug)
    rules.check_download(plan, request.user)
    views.set_plan_context(request, plan)
    context = {"plan": plan, "plan_url": queries.build_plan_url(plan), "days": CONTACTS_TTL.days}
    return page_cache.mark_private(render(request, "plans/paper/offline.html", context))


@member_view("GET")
def offline_copy(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Serve the whole plan as one page, with the directory. Access to each contact is logged."""
    plan = detail.get_plan_or_404(slug)
    reader = request.user
    whole_plan = printing_documents.load_readable_plan(request, plan, is_staff=True)
    if whole_plan.is_partner:
        return _render_offline_copy(request, whole_plan, has_people=False)
    printing_documents.log_exported_contacts(plan=plan, contacts=whole_plan.contacts, reader=reader)
    response = _render_offline_copy(request, whole_plan, has_people=True)
    response["X-Contacts-Until"] = (clock.now() + CONTACTS_TTL).isoformat()
    return response


@member_view("GET")
def offline_copy_without_contacts(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Serve the offline copy without personal data. The device keeps it after the copy with contacts has expired."""
    plan = detail.get_plan_or_404(slug)
    whole_plan = printing_documents.load_readable_plan(request, plan, is_staff=True)
    return _render_offline_copy(request, content.strip_personal_data(whole_plan), has_people=False)


def _render_offline_copy(request: HttpRequest, whole_plan: content.PlanContent, *, has_people: bool) -> HttpResponse:
    now = clock.now()
    context = {
        "plan": whole_plan.plan,
        "paper": documents.build_plan_document(whole_plan, has_forms=False),
        "has_people": has_people,
        "now": now,
        "until": now + CONTACTS_TTL,
        "days": CONTACTS_TTL.days,
    }
    response = render(request, "plans/paper/copy.html", context)
    response["X-Copied-At"] = now.isoformat()
    return page_cache.mark_private(response)
