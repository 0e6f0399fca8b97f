"""Pages of an inventory's mitigation measures."""

from typing import Any

from django.http import HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.dominos import wording
from boucle.before.dominos.inventory import access
from boucle.before.dominos.measures.actions import MeasureChange, remove_measure, save_measure
from boucle.before.dominos.measures.forms import MeasureForm
from boucle.before.dominos.models import Inventory, Measure
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages


@member_view("GET", "POST")
def measure_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List an inventory's measures and add one."""
    inventory, user = access.get_managed_inventory(request, slug)
    form = MeasureForm(form_pages.get_post_data(request), inventory=inventory)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: _add_change(inventory, user, form),
        success=_("Your changes are saved."),
        next_url=reverse("dominos:measures", args=[inventory.slug]),
        template="measures",
        renderer=access.build_manage_renderer(inventory),
        get_context=lambda: {"rows": _list_measure_rows(inventory)},
    )


def _list_measure_rows(inventory: Inventory) -> list[tuple[Measure, list[tuple[Any, str]]]]:
    measures = inventory.measures.prefetch_related("parts__service", "parts__supplier")
    return [(each, [(part, wording.format_start(part.start)) for part in each.parts.all()]) for each in measures]


def _add_change(inventory: Inventory, user: User, form: MeasureForm) -> None:
    """Add a change to the measure with the submitted name, creating the measure if needed."""
    cleaned = form.cleaned_data
    former = Measure.objects.filter(inventory=inventory, name=cleaned["name"]).first()
    parts = list(former.parts.select_related("service", "supplier")) if former else []
    changes = [MeasureChange(part.service, part.change, part.value, part.supplier, part.start) for part in parts]
    service = form.services[cleaned["service"]]
    supplier = form.services.get(cleaned["supplier"])
    changes.append(MeasureChange(service, cleaned["change"], cleaned["number"], supplier, cleaned["start"] or 0))
    save_measure(
        inventory=inventory,
        user=user,
        name=cleaned["name"],
        changes=changes,
        cost=former.cost if former and cleaned["cost"] is None else cleaned["cost"],
        delay=cleaned["delay"] or (former.delay if former else ""),
    )


@member_view("POST")
def delete_measure(request: MemberRequest, slug: str, pk: int) -> HttpResponseBase:
    """Delete a measure."""
    inventory, user = access.get_managed_inventory(request, slug)
    measure = get_object_or_404(inventory.measures, pk=pk)
    form_pages.run_with_message(request, _("Removed."), lambda: remove_measure(measure=measure, user=user))
    return access.redirect_to("measures", inventory)
