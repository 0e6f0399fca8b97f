"""Pages of an inventory's outage schedules."""

from typing import Any

from django.core.exceptions import BadRequest
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.dominos import wording
from boucle.before.dominos.inventory import access, queries
from boucle.before.dominos.models import Inventory, Schedule
from boucle.before.dominos.runs import actions as runs_actions
from boucle.before.dominos.schedules.actions import add_cut, add_rotation, create_schedule, remove_schedule
from boucle.before.dominos.schedules.forms import ComputeForm, CutForm, RotationForm, ScheduleForm
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages


@member_view("GET", "POST")
def schedule_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List an inventory's schedules, and create one."""
    inventory, user = access.get_managed_inventory(request, slug)
    if "rotation" in request.POST:  # a released form that the page no longer shows
        form = RotationForm(request.POST)
        if not form.is_valid():
            raise BadRequest
        form_pages.run_with_message(
            request, _("Schedules saved."), lambda: add_rotation(inventory=inventory, user=user, **form.cleaned_data)
        )
        return access.redirect_to("schedules", inventory)
    return form_pages.form_page(
        request,
        ScheduleForm,
        save=lambda data: create_schedule(inventory=inventory, user=user, **data),
        next_url=lambda schedule: access.redirect_to("schedule", inventory, schedule.slug),
        template="schedules",
        renderer=access.build_manage_renderer(inventory),
        get_context=lambda: {"rows": list(queries.list_schedules(inventory))},
    )


@member_view("GET", "POST")
def schedule_detail(request: MemberRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Show a schedule's cuts and add one."""
    inventory, user = access.get_managed_inventory(request, slug)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    form = CutForm(form_pages.get_post_data(request), inventory=inventory)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: _add_cut_from_form(inventory, outage_schedule, user, form),
        success=_("Cut added."),
        next_url=reverse("dominos:schedule", args=[inventory.slug, outage_schedule.slug]),
        template="schedule",
        renderer=access.build_manage_renderer(inventory),
        get_context=lambda: _build_schedule_context(outage_schedule),
    )


def _build_schedule_context(schedule: Schedule) -> dict[str, Any]:
    return {
        "schedule": schedule,
        "cuts": [(cut, wording.format_clock(cut.start), wording.format_clock(cut.end)) for cut in schedule.cuts.all()],
    }


def _add_cut_from_form(inventory: Inventory, schedule: Schedule, user: User, form: CutForm) -> None:
    what, _colon, name = form.cleaned_data["what"].partition(":")
    service = queries.find_service(inventory, name, is_whole=True) if what == "s" else None
    tranche = name if what == "t" else ""
    times = {"start": form.cleaned_data["start"], "end": form.cleaned_data["end"]}
    add_cut(schedule=schedule, user=user, tranche=tranche, service=service, **times)


@member_view("POST")
def delete_schedule(request: MemberRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Delete a schedule."""
    inventory, user = access.get_managed_inventory(request, slug)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    form_pages.run_with_message(request, _("Removed."), lambda: remove_schedule(schedule=outage_schedule, user=user))
    return access.redirect_to("schedules", inventory)


@member_view("POST")
def recompute_schedule(request: MemberRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Queue a computation with another seed or number of draws. `whole=1` includes private services."""
    inventory, user = access.get_managed_inventory(request, slug)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    is_whole = request.POST.get("whole") == "1"

    def queue() -> None:
        options = form_pages.clean_or_refuse(ComputeForm(request.POST))
        runs_actions.queue_computation(schedule=outage_schedule, user=user, is_whole=is_whole, **options)

    if not form_pages.run_with_message(request, _("The calculation is running. This page shows its progress."), queue):
        return access.redirect_to("schedule", inventory, outage_schedule.slug)
    return access.redirect_to("run_whole" if is_whole else "run", inventory, outage_schedule.slug)
