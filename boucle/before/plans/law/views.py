"""Pages about the law: what it asks, which sections answer it, when what is due; and what keepers set."""

from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.before.plans import actions, queries, rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.activation import exercises
from boucle.before.plans.law import clocks, coverage, pictures
from boucle.before.plans.law import lists as law_lists
from boucle.before.plans.law import regimes as law_regimes
from boucle.before.plans.law.engine import Verdict
from boucle.before.plans.law.forms import ListForm, MilestoneForm, PointsForm
from boucle.before.plans.models import Plan, Section
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import who
from boucle.foundation.core import downloads, ready
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing

ALL = frozenset(Verdict)
CALENDAR = "text/calendar; charset=utf-8"


@require_safe
def show_law(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The lists of a plan, point by point; `?show=` narrows them to covered, partial, late or missing ones."""
    plan = find_readable_plan(request, slug)
    is_staff = rules.is_staff(plan, request.user)
    context = {**describe_covered(request, plan), **describe_due(plan, is_staff=is_staff), "is_staff": is_staff}
    if is_staff:
        keeps = rules.can_keep(plan, request.user)
        written = [section for section in list_sections(plan) if keeps or rules.is_keeper(section, request.user)]
        context |= {"is_keeper": keeps, "sections": written}
    return cache_for_reader(render_law_page(request, plan, "law", context), plan, is_staff=is_staff)


def describe_covered(request: HttpRequest, plan: Plan) -> dict[str, Any]:
    asked = request.GET.get("show", "")
    verdicts = frozenset({Verdict(asked)}) if asked in ALL else ALL
    covered_lists = coverage.find_coverage(plan)
    words = pictures.name_verdicts()
    counts = [
        (verdict, word, sum(covered_list.counts.get(verdict, 0) for covered_list in covered_lists))
        for verdict, word in words.items()
    ]
    return {
        "lists": [(covered_list, coverage.narrow_chapters(covered_list, verdicts)) for covered_list in covered_lists],
        "counts": counts,
        "show": asked if asked in ALL else "",
    }


def describe_due(plan: Plan, *, is_staff: bool) -> dict[str, Any]:
    address = settings.ORIGIN.rstrip("/") + reverse("plans:calendar", args=[plan.slug])
    return {
        "clocks": clocks.list_clocks(plan, is_staff=is_staff),
        "milestones": plan.milestones.all(),
        "exercises": exercises.list_awaited_exercises(plan, is_staff=is_staff),
        "calendar_url": address,
    }


def list_sections(plan: Plan) -> Any:
    """Those that may be tagged, in the order of the plan."""
    kept = plan.sections.filter(contribution__state__in=[State.PROPOSED, State.RETURNED, State.PUBLISHED])
    return kept.select_related("contribution").order_by("contribution__title", "contribution")


@require_safe
def download_calendar(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The deadlines, reviews and exercises of a plan, for a calendar program, in the reader's language."""
    plan = find_readable_plan(request, slug)
    is_staff = request.user.is_authenticated and rules.is_staff(plan, request.user)
    response = HttpResponse(clocks.write_calendar(plan, is_staff=is_staff), content_type=CALENDAR)
    return cache_for_reader(downloads.as_file(response, f"{plan.slug}.ics", inline=True), plan, is_staff=is_staff)


def cache_for_reader(response: HttpResponse, plan: Plan, *, is_staff: bool) -> HttpResponse:
    """The same for everybody once the plan is open; what the staff sees is theirs."""
    if plan.is_open and not is_staff:
        return ready.public(response, plan.territory)
    return ready.private(response)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def choose_lists(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The lists that the plan answers to; another one is chosen below. A list that it has already is compared first."""
    plan, user = find_kept_plan(request, slug)
    form = ListForm(attempts.typed(request), plan=plan)
    if form.is_bound and form.is_valid():
        code, since = form.cleaned_data["chosen"]
        if plan.regimes.filter(code=code).exists():
            return redirect("plans:law_version", plan.slug, code, since.isoformat())
        if attempts.attempt(form, lambda: law_lists.choose_list(plan=plan, user=user, code=code, version=since)):
            messages.success(request, _("The plan answers to the list %(code)s.") % {"code": code.upper()})
            return redirect("plans:law", plan.slug)
    context = {"form": form, "lists": coverage.find_coverage(plan)}
    return render_law_page(request, plan, "lists", context, status=attempts.status_of(form))


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def show_other_version(request: HttpRequest, slug: str, code: str, since: str) -> HttpResponseBase:
    """What changes with another version, before the plan takes it."""
    plan, user = find_kept_plan(request, slug)
    chosen = next((regime for regime in plan.regimes.all() if regime.code == code), None)
    day = law_lists.read_day(since)
    problem = (
        law_lists.explain_missing_list(code, day) if day else _("This is not a day: %(day)s.") % {"day": since[:30]}
    )
    if problem or chosen is None or day is None:
        messages.error(request, problem or _("This plan does not answer to this list: choose it first."))
        return redirect("plans:law_lists", plan.slug)
    if request.method == "POST":
        sentence = _("The plan answers to the list %(code)s of %(day)s.") % {
            "code": code.upper(),
            "day": law_lists.write_day(day),
        }
        attempts.act(request, sentence, lambda: law_lists.choose_list(plan=plan, user=user, code=code, version=day))
        return redirect("plans:law", plan.slug)
    old, new = law_lists.find_checklist(chosen.code, chosen.version), law_lists.find_checklist(code, day)
    changes = law_regimes.compare_checklists(old, new) if old and new else None
    return render_law_page(request, plan, "version", {"chosen": chosen, "new": new, "changes": changes})


@require_POST
@plans_views.require_sign_in
def drop_chosen_list(request: HttpRequest, slug: str, code: str) -> HttpResponseBase:
    """The plan no longer answers to a list; what its sections answered is kept."""
    plan, user = find_kept_plan(request, slug)
    sentence = _("The plan no longer answers to this list. What its sections answered is kept.")
    attempts.act(request, sentence, lambda: law_lists.drop_list(plan=plan, user=user, code=code))
    return redirect("plans:law_lists", plan.slug)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def write_dates(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The facts that are known, what each clock makes of them, and one more."""
    plan, user = find_kept_plan(request, slug)
    form = MilestoneForm(attempts.typed(request))
    if attempts.attempt(form, lambda: actions.add_milestone(plan=plan, user=user, **form.cleaned_data)):
        messages.success(request, _("The date is written: the clocks count from it."))
        return redirect("plans:law_dates", plan.slug)
    context = {"form": form, "clocks": clocks.list_clocks(plan, is_staff=True), "milestones": plan.milestones.all()}
    return render_law_page(request, plan, "dates", context, status=attempts.status_of(form))


@require_POST
@plans_views.require_sign_in
def remove_date(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """A fact that was written by mistake is taken back."""
    plan, user = find_kept_plan(request, slug)
    sentence = _("The date is taken back.")
    attempts.act(request, sentence, lambda: law_lists.remove_milestone(plan=plan, user=user, number=number))
    return redirect("plans:law_dates", plan.slug)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def choose_points(request: HttpRequest, reference: str) -> HttpResponseBase:
    """One choice per point; chapters that this section is likely to answer are open."""
    section, user = find_written_section(request, reference)
    form = PointsForm(attempts.typed(request), section=section)
    if attempts.attempt(form, lambda: save_points(section, user, form)):
        messages.success(request, _("It is saved: the list counts this section."))
        return redirect("plans:law", section.plan.slug)
    context = {"section": section, "form": form}
    return render_law_page(request, section.plan, "points", context, status=attempts.status_of(form))


def save_points(section: Section, user: User, form: PointsForm) -> None:
    for code, answered in form.answers().items():
        law_lists.tag_section(section=section, user=user, code=code, points=answered)


def find_plan(slug: str) -> Plan:
    plans = Plan.objects.select_related("territory").prefetch_related("regimes", "milestones", "exercises")
    plan = plans.filter(slug=slug).first()
    if plan is None:
        raise Http404
    return plan


def find_readable_plan(request: HttpRequest, slug: str) -> Plan:
    """One that this reader may read; for anybody else it does not exist."""
    plan = find_plan(slug)
    if not rules.can_read(plan, request.user):
        raise Http404
    dress_page(request, plan)
    return plan


def find_kept_plan(request: HttpRequest, slug: str) -> tuple[Plan, User]:
    """Raises Http404 for none, PermissionDenied for whoever does not keep it."""
    plan = find_plan(slug)
    rules.check_keep(plan, request.user)
    dress_page(request, plan)
    return plan, who.member(request)


def find_written_section(request: HttpRequest, reference: str) -> tuple[Section, User]:
    """Raises Http404 for none, PermissionDenied for whoever does not write it."""
    sections = Section.objects.select_related("contribution", "plan__territory").prefetch_related(
        "plan__regimes", "points"
    )
    section = sections.filter(contribution__reference=reference).first() if reference.isalnum() else None
    if section is None:
        raise Http404
    rules.check_write(section, request.user)
    dress_page(request, section.plan)
    return section, who.member(request)


def dress_page(request: HttpRequest, plan: Plan) -> None:
    """Tells the frame of the page where it is."""
    standing.dress(request, plan.territory)


def render_law_page(
    request: HttpRequest, plan: Plan, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    context = {
        "plan": plan,
        "plan_url": queries.find_plan_url(plan),
        "parts": plans_views.list_parts(request, plan),
        **context,
    }
    return render(request, f"plans/law/{template}.html", context, status=status)
