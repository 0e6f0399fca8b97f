"""Views to create, edit, open and close a plan, and to list its pending work."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import actions, queries, rules, views
from boucle.before.plans.forms import PlanForm
from boucle.before.plans.interview import model_text
from boucle.before.plans.interview import queries as interview_queries
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.sections import summary
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.lifecycle.enums import State


class OpeningForm(ButtonForm):
    section = ListField()


@member_view("GET")
def managed_plan_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a territory's plans with their pending work."""
    place = views.get_coordinated_territory(request, slug)
    pending = [summary.get_pending_work(plan) for plan in summary.list_plans_with_counts(place).filter(territory=place)]
    shared = queries.list_territory_plans(place).exclude(territory=place)
    is_started = bool(interview_queries.get_answers(place))
    context = {
        "place": place,
        "rows": pending,
        "shared": [each for each in shared if rules.can_read(each, request.user)],
        "is_started": is_started,
    }
    context["inner_plans"] = queries.list_inner_public_plans(place)
    return views.render_plan_page(request, "plans/work/managed_plans.html", context)


@member_view("GET", "POST")
def create_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Offer the ways to start a plan, and create a blank one."""
    place = views.get_coordinated_territory(request, slug)
    return form_pages.form_page(
        request,
        PlanForm,
        template="plans/work/new.html",
        title=_("Create a plan"),
        lede=_("Only the crisis staff sees a new plan. You can adopt, print and activate it without making it public."),
        submit_label=_("Create a blank plan"),
        cancel_url=reverse("plans:managed_plans", args=[place.slug]),
        guards_enter=True,
        place=place,
        has_model=place.country in model_text.COUNTRIES,
        is_started=bool(interview_queries.get_answers(place)),
        save=lambda data: actions.create_plan(territory=place, user=request.user, **data),
        success=_("Plan created. Only its staff can see it until you make it public."),
        next_url=queries.build_plan_url,
    )


@member_view("GET", "POST")
def edit_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Edit a plan's name, introduction and the territories that share it. Its slug does not change."""
    plan, user = views.get_managed_plan(request, slug)
    initial = _get_plan_initial(plan)
    return form_pages.form_page(
        request,
        PlanForm,
        form_options={"initial": initial},
        template="plans/work/change.html",
        title=_("Edit the plan"),
        lede=_("Each section is edited on its own page."),
        cancel_url=queries.build_plan_url(plan),
        guards_enter=True,
        plan=plan,
        save=lambda data: actions.update_plan(plan=plan, user=user, **{name: data[name] for name in initial}),
        success=_("Your changes are saved."),
        next_url=queries.build_plan_url(plan),
    )


def _get_plan_initial(plan: Plan) -> dict[str, Any]:
    shared = "\n".join(place.code for place in plan.shared_with.all())
    return {"name": plan.name, "introduction": plan.introduction, "shared_with": shared}


@member_view("GET", "POST")
def open_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Open a plan to the public, and publish the reviewed drafts that the user ticked."""
    plan, user = views.get_managed_plan(request, slug)
    approved = queries.list_sections().filter(plan=plan, contribution__state=State.PROPOSED).exclude(reviewed_on=None)
    reviewed = [section for section in approved.order_by("pk") if not section.has_blanks]
    if request.method != "POST":
        published = queries.list_sections().published().filter(plan=plan).order_by("contribution__title")
        context = {"plan": plan, "published": published, "reviewed": reviewed}
        context["unfinished"] = [section for section in approved.order_by("pk") if section.has_blanks]
        return views.render_plan_page(request, "plans/work/open.html", context)
    ticked = set(OpeningForm.parse(request)["section"])
    chosen = [section for section in reviewed if section.contribution.reference in ticked]
    sections_actions.open_plan_with_sections(plan=plan, user=user, sections=chosen)
    messages.success(request, _("The plan is public: everyone can see each section you publish."))
    return redirect("plans:plan", plan.slug)


@member_view("POST")
def close_plan(request: MemberRequest, slug: str) -> HttpResponse:
    """Make a plan visible to its staff only."""
    plan, user = views.get_managed_plan(request, slug)
    actions.close_to_public(plan=plan, user=user)
    messages.success(request, _("The plan is private: only its staff can access it. Nothing is deleted."))
    return redirect("plans:plan", plan.slug)


@member_view("GET")
def removed_section_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List archived, withdrawn and rejected sections, which can be restored."""
    plan, _user = views.get_managed_plan(request, slug)
    removed = (
        queries.list_sections()
        .filter(plan=plan, contribution__state__in=queries.REMOVED_STATES)
        .order_by("-contribution")
    )
    return views.render_plan_page(request, "plans/work/removed_sections.html", {"plan": plan, "removed": list(removed)})
