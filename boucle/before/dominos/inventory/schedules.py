"""Outage schedules, entered by hand or generated from a country's rotation: forms, actions and views."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.utils import formats
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from boucle.before.dominos import rules
from boucle.before.dominos.engine import schedule as dominos_schedule
from boucle.before.dominos.inventory import access, queries
from boucle.before.dominos.inventory.actions import bump_revision, make_slug, pick_free_slug
from boucle.before.dominos.inventory.forms import HoursField
from boucle.before.dominos.models import Cut, Inventory, Schedule, Service
from boucle.before.dominos.queries import formatting
from boucle.before.dominos.runs import actions as runs_actions
from boucle.before.dominos.runs import results
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions

DAY_INPUT = forms.DateInput(attrs={"type": "date"})
RESERVED_SLUGS = frozenset({"services", "keep", "whole", "challenge", "ranking", "files", "new"})
MAX_DAYS = 60
DAY_MINUTES = 24 * 60


class ScheduleForm(forms.Form):
    name = forms.CharField(label=pgettext_lazy("dominoes", "Name"), max_length=120)
    day = forms.DateField(label=gettext_lazy("Day"), widget=DAY_INPUT)
    season = forms.CharField(
        label=gettext_lazy("Season"),
        help_text=gettext_lazy("Schedules of one season make one rotation: its fairness is read over all of them."),
        required=False,
        max_length=60,
    )


class RotationForm(forms.Form):
    country = forms.ChoiceField(
        label=gettext_lazy("As in"),
        choices=(
            ("BE", gettext_lazy("Belgium: one tranche each evening, 17:00 to 20:00, from 8 to 2")),
            ("FR", gettext_lazy("France: two hours each, from 8:00 to 12:00 and from 18:00 to 20:00")),
        ),
    )
    first = forms.DateField(label=gettext_lazy("First day"), widget=DAY_INPUT)
    days = forms.IntegerField(label=gettext_lazy("Days"), min_value=1, max_value=60, initial=7)
    season = forms.CharField(label=gettext_lazy("Season"), max_length=60)


class CutForm(forms.Form):
    what = forms.ChoiceField(label=gettext_lazy("What is cut"))
    start = HoursField(label=gettext_lazy("From"), required=True, help_text=gettext_lazy("Such as 17:00"))
    end = HoursField(label=gettext_lazy("Until"), required=True, help_text=gettext_lazy("After midnight: 25:30"))

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        tranches = [(f"t:{name}", _("tranche %(name)s") % {"name": name}) for name in queries.list_tranches(inventory)]
        services = [(f"s:{service.code}", service.name) for service in inventory.services.order_by("name", "code")]
        field = self.fields["what"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [(str(_("Tranches")), tranches), (str(_("Services")), services)]

    def clean(self) -> dict[str, Any]:
        form_data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and form_data["end"] <= form_data["start"]:
            self.add_error("end", _("A cut ends after it begins."))
        return form_data


class ComputeForm(forms.Form):
    draws = forms.IntegerField(label=gettext_lazy("Draws"), min_value=100, max_value=10_000, initial=1000)
    seed = forms.IntegerField(label=gettext_lazy("Seed"), min_value=0, max_value=2**31 - 1, initial=20261118)


@transaction.atomic
def create_schedule(*, inventory: Inventory, user: User, name: str, day: date, season: str = "") -> Schedule:
    rules.check_manage(inventory, user)
    name = text.clean_line(name)[:120]
    if not name:
        raise NotAllowedError(_("Give the schedule a name."))
    created = Schedule.objects.create(
        inventory=inventory,
        slug=_find_free_schedule_slug(inventory, name),
        name=name,
        day=day,
        season=text.clean_line(season)[:60],
    )
    bump_revision(inventory)
    return created


def _find_free_schedule_slug(inventory: Inventory, name: str) -> str:
    taken = {*RESERVED_SLUGS, *(inventory.schedules.values_list("slug", flat=True))}
    return pick_free_slug(make_slug(name) or "horaire", taken)


@transaction.atomic
def add_cut(
    *, schedule: Schedule, user: User, start: int, end: int, tranche: str = "", service: Service | None = None
) -> Cut:
    """Cut a tranche or service from minute `start` to minute `end`.

    Raises NotAllowedError if it overlaps another cut of the same target, or the target is not in the inventory.
    """
    inventory = schedule.inventory
    rules.check_manage(inventory, user)
    tranche = "" if service is not None else text.clean_line(tranche)[:40]
    _check_cut_target(inventory, tranche, service)
    if end <= start:
        raise NotAllowedError(_("A cut ends after it begins."))
    others = schedule.cuts.filter(tranche=tranche, service=service, start__lt=end, end__gt=start)
    if others.exists():
        raise NotAllowedError(_("Another cut of the same one is not over by then."))
    created = Cut.objects.create(schedule=schedule, tranche=tranche, service=service, start=start, end=end)
    bump_revision(inventory)
    return created


def _check_cut_target(inventory: Inventory, tranche: str, service: Service | None) -> None:
    if service is not None and service.inventory_id != inventory.pk:
        raise NotAllowedError(_("This service is not of this inventory."))
    if service is None and tranche not in queries.list_tranches(inventory):
        raise NotAllowedError(_("No service is in the tranche “%(name)s”.") % {"name": tranche})


@transaction.atomic
def add_rotation(
    *, inventory: Inventory, user: User, country: str, first: date, days: int, season: str
) -> list[Schedule]:
    """Create one schedule per day, applying the country's rotation to the inventory's tranches."""
    rules.check_manage(inventory, user)
    if not 1 <= days <= MAX_DAYS:
        raise NotAllowedError(_("Between 1 and %(most)s days.") % {"most": MAX_DAYS})
    names = queries.list_tranches(inventory)
    if not names:
        raise NotAllowedError(_("No service has a tranche yet."))
    cuts = (
        dominos_schedule.french(names, days)
        if country == "FR"
        else dominos_schedule.belgian(days, _order_belgian_tranches(names))
    )
    by_day: dict[int, list[dominos_schedule.Cut]] = {}
    for cut in cuts:
        by_day.setdefault(cut.start // DAY_MINUTES, []).append(cut)
    created = [
        _create_day_schedule(inventory, user, first + timedelta(days=day), season, found)
        for day, found in by_day.items()
    ]
    bump_revision(inventory)
    return created


def _order_belgian_tranches(names: list[str]) -> list[str]:
    """8 down to 2 if so numbered (1 is reserved for automatic shedding), else in the given order."""
    numbered = [name for name in dominos_schedule.BELGIAN_ORDER if name in names]
    return numbered or names


def _create_day_schedule(
    inventory: Inventory, user: User, day: date, season: str, cuts: list[dominos_schedule.Cut]
) -> Schedule:
    tranches = ", ".join(dict.fromkeys(cut.tranche for cut in cuts))
    name = _("%(day)s, tranche %(names)s") % {"day": formats.date_format(day, "j F Y"), "names": tranches}
    created = create_schedule(inventory=inventory, user=user, name=name, day=day, season=season)
    Cut.objects.bulk_create(
        Cut(
            schedule=created,
            tranche=cut.tranche,
            start=cut.start % DAY_MINUTES,
            end=cut.start % DAY_MINUTES + cut.end - cut.start,
        )
        for cut in cuts
    )
    return created


@transaction.atomic
def _remove_schedule(*, schedule: Schedule, user: User) -> None:
    rules.check_manage(schedule.inventory, user)
    inventory = schedule.inventory
    schedule.delete()
    bump_revision(inventory)


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def schedule_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List an inventory's schedules, and create one by hand or several from a rotation."""
    inventory, user = access.get_managed_inventory(request, slug)
    is_rotation = "rotation" in request.POST
    form_data = form_actions.get_post_data(request)
    schedule_form = ScheduleForm(None if is_rotation else form_data)
    rotation_form = RotationForm(form_data if is_rotation else None, initial={"country": inventory.territory.country})
    if form_actions.run_form_action(
        rotation_form, lambda: add_rotation(inventory=inventory, user=user, **rotation_form.cleaned_data)
    ):
        messages.success(request, _("The schedules are written."))
        return access.redirect_to("schedules", inventory)
    created: list[Schedule] = []
    if form_actions.run_form_action(
        schedule_form,
        lambda: created.append(create_schedule(inventory=inventory, user=user, **schedule_form.cleaned_data)),
    ):
        return access.redirect_to("schedule", inventory, created[0].slug)
    context = {"rows": list(queries.list_schedules(inventory)), "one": schedule_form, "many": rotation_form}
    status = form_actions.STATUS_INVALID if form_data is not None else 200
    return access.render_manage_page(request, inventory, "schedules", context, status=status)


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def schedule_detail(request: HttpRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Show a schedule's cuts and add one."""
    inventory, user = access.get_managed_inventory(request, slug)
    opened = access.get_schedule_or_404(inventory, schedule)
    form = CutForm(form_actions.get_post_data(request), inventory=inventory)
    if form_actions.run_form_action(form, lambda: _add_cut_from_form(inventory, opened, user, form)):
        messages.success(request, _("The cut is added."))
        return access.redirect_to("schedule", inventory, opened.slug)
    context = {
        "schedule": opened,
        "form": form,
        "cuts": [
            (cut, formatting.format_clock(cut.start), formatting.format_clock(cut.end)) for cut in opened.cuts.all()
        ],
        "compute": ComputeForm(),
        "computed": results.find_results(opened, is_whole=False),
    }
    return access.render_manage_page(request, inventory, "schedule", context, status=form_actions.get_form_status(form))


def _add_cut_from_form(inventory: Inventory, schedule: Schedule, user: User, form: CutForm) -> None:
    what, _colon, name = form.cleaned_data["what"].partition(":")
    service = queries.find_service(inventory, name, is_whole=True) if what == "s" else None
    tranche = name if what == "t" else ""
    times = {"start": form.cleaned_data["start"], "end": form.cleaned_data["end"]}
    add_cut(schedule=schedule, user=user, tranche=tranche, service=service, **times)


@require_POST
@access.require_sign_in
def delete_schedule(request: HttpRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Delete a schedule."""
    inventory, user = access.get_managed_inventory(request, slug)
    opened = access.get_schedule_or_404(inventory, schedule)
    form_actions.run_with_message(request, _("It is removed."), lambda: _remove_schedule(schedule=opened, user=user))
    return access.redirect_to("schedules", inventory)


@require_POST
@access.require_sign_in
def recompute_schedule(request: HttpRequest, slug: str, schedule: str) -> HttpResponseBase:
    """Queue a computation with another seed or number of draws. `whole=1` includes private services."""
    inventory, user = access.get_managed_inventory(request, slug)
    opened = access.get_schedule_or_404(inventory, schedule)
    form = ComputeForm(request.POST)
    if not form.is_valid():
        messages.error(request, " ".join(str(error) for errors in form.errors.values() for error in errors))
        return access.redirect_to("schedule", inventory, opened.slug)
    is_whole = request.POST.get("whole") == "1"
    form_actions.run_with_message(
        request,
        _("The worker computes it. The page shows how far it is."),
        lambda: runs_actions.queue_computation(schedule=opened, user=user, is_whole=is_whole, **form.cleaned_data),
    )
    return access.redirect_to("run_whole" if is_whole else "run", inventory, opened.slug)
