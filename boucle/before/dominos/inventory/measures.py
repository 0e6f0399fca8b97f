"""Mitigation measures: form, actions and views."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from boucle.before.dominos import rules
from boucle.before.dominos.engine import cells
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory import access
from boucle.before.dominos.inventory.actions import bump_revision, check_own_services
from boucle.before.dominos.inventory.forms import HoursField
from boucle.before.dominos.models import Dependency, Inventory, Measure, Part, Service
from boucle.before.dominos.queries import formatting
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions

MAX_HOURS = 366 * 24


class MeasureForm(forms.Form):
    name = forms.CharField(label=gettext_lazy("Measure"), max_length=120)
    service = forms.ChoiceField(label=gettext_lazy("Which service"))
    change = forms.ChoiceField(label=gettext_lazy("What changes"), choices=Change.choices)
    value = forms.CharField(
        label=gettext_lazy("New value"),
        help_text=gettext_lazy("Hours (4 or 1:30); a share from 0 to 1 for a failure; empty for “never cut”."),
        max_length=12,
        required=False,
    )
    supplier = forms.ChoiceField(label=gettext_lazy("Behind which supply"), required=False)
    start = HoursField(
        label=gettext_lazy("From which hour"),
        help_text=gettext_lazy("Such as 18:00 on the day of the cut; empty when it is there before."),
    )
    cost = forms.IntegerField(label=gettext_lazy("Cost, in euros"), min_value=0, max_value=2**31 - 1, required=False)
    delay = forms.CharField(
        label=gettext_lazy("When it can be there"), max_length=60, required=False,
        help_text=gettext_lazy("As you would say it: this evening, in spring."),
    )  # fmt: skip

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.services = {service_row.code: service_row for service_row in inventory.services.order_by("name", "code")}
        choices = [(service_row.code, service_row.name) for service_row in self.services.values()]
        for name, first in (("service", []), ("supplier", [("", str(_("all of them")))])):
            field = self.fields[name]
            assert isinstance(field, forms.ChoiceField)
            field.choices = first + choices

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        value, change = cleaned.get("value") or "", cleaned.get("change")
        number = cells.parse_number(value) if change == Change.FAILURE else cells.parse_hour(value)
        max_value = 1 if change == Change.FAILURE else 366 * 24
        if change == Change.SHELTERED:
            number = 0.0
        if not 0 <= number <= max_value and "value" not in self.errors:
            self.add_error("value", _("Write hours such as 4 or 1:30, or a share from 0 to 1 for a failure."))
        cleaned["number"] = number
        return cleaned


@dataclass(frozen=True)
class MeasureChange:
    """One change to one service; `value` is in hours, or a failure probability."""

    service: Service
    change: str
    value: float = 0
    supplier: Service | None = None
    start: int = 0  # minutes from the schedule's first midnight


@transaction.atomic
def save_measure(
    *,
    inventory: Inventory,
    user: User,
    name: str,
    changes: list[MeasureChange],
    cost: int | None = None,
    delay: str = "",
) -> Measure:
    """Create the measure with this name, or replace its changes."""
    rules.check_manage(inventory, user)
    name = text.clean_line(name)[:120]
    if not name:
        raise NotAllowedError(_("Give the measure a name."))
    for planned_change in changes:
        _validate_change(inventory, planned_change)
    values = {"cost": cost, "delay": text.clean_line(delay)[:60]}
    saved, _new = Measure.objects.update_or_create(inventory=inventory, name=name, defaults=values)
    saved.parts.all().delete()
    Part.objects.bulk_create(
        Part(
            measure=saved,
            service=measure_change.service,
            supplier=measure_change.supplier,
            change=measure_change.change,
            value=measure_change.value,
            start=measure_change.start,
        )
        for measure_change in changes
    )
    bump_revision(inventory)
    return saved


def _validate_change(inventory: Inventory, planned_change: MeasureChange) -> None:
    check_own_services(
        inventory, planned_change.service, *([planned_change.supplier] if planned_change.supplier else [])
    )
    max_value = 1 if planned_change.change == Change.FAILURE else MAX_HOURS
    if not 0 <= planned_change.value <= max_value:
        raise NotAllowedError(_("A change is one of the list, with hours or a probability from 0 to 1."))
    if not 0 <= planned_change.start <= 60 * MAX_HOURS:
        raise NotAllowedError(_("A change begins at the midnight of the day, or after."))
    dependencies = Dependency.objects.filter(service=planned_change.service)
    if planned_change.supplier is not None and not dependencies.filter(supplier=planned_change.supplier).exists():
        message = _("“%(service)s” does not depend on “%(supplier)s”: the measure would change nothing.")
        raise NotAllowedError(
            message % {"service": planned_change.service.name, "supplier": planned_change.supplier.name}
        )


@transaction.atomic
def _remove_measure(*, measure: Measure, user: User) -> None:
    rules.check_manage(measure.inventory, user)
    inventory = measure.inventory
    measure.delete()
    bump_revision(inventory)


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def measure_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List an inventory's measures and add one."""
    inventory, user = access.get_managed_inventory(request, slug)
    form = MeasureForm(form_actions.get_post_data(request), inventory=inventory)
    if form_actions.run_form_action(form, lambda: _add_change(inventory, user, form)):
        messages.success(request, _("It is saved."))
        return access.redirect_to("measures", inventory)
    measures = inventory.measures.prefetch_related("parts__service", "parts__supplier")
    rows = [
        (measure, [(part, formatting.format_start(part.start)) for part in measure.parts.all()]) for measure in measures
    ]
    return access.render_manage_page(
        request, inventory, "measures", {"rows": rows, "form": form}, status=form_actions.get_form_status(form)
    )


def _add_change(inventory: Inventory, user: User, form: MeasureForm) -> None:
    """Reusing a name adds a change to the existing measure."""
    cleaned = form.cleaned_data
    former = Measure.objects.filter(inventory=inventory, name=cleaned["name"]).first()
    parts = list(former.parts.select_related("service", "supplier")) if former else []
    changes = [MeasureChange(part.service, part.change, part.value, part.supplier, part.start) for part in parts]
    service, supplier = form.services[cleaned["service"]], form.services.get(cleaned["supplier"])
    changes.append(MeasureChange(service, cleaned["change"], cleaned["number"], supplier, cleaned["start"] or 0))
    save_measure(
        inventory=inventory,
        user=user,
        name=cleaned["name"],
        changes=changes,
        cost=cleaned["cost"],
        delay=cleaned["delay"],
    )


@require_POST
@access.require_sign_in
def delete_measure(request: HttpRequest, slug: str, pk: int) -> HttpResponseBase:
    """Delete a measure."""
    inventory, user = access.get_managed_inventory(request, slug)
    measure = inventory.measures.filter(pk=pk).first()
    if measure is None:
        raise Http404
    form_actions.run_with_message(request, _("It is removed."), lambda: _remove_measure(measure=measure, user=user))
    return access.redirect_to("measures", inventory)
