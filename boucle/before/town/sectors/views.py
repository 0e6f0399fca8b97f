"""The pages that list, add, change and delete a town's evacuation sectors."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town import views
from boucle.before.town.models import HazardZone
from boucle.before.town.sectors import actions, queries
from boucle.before.town.sectors.forms import SAVED, SectorForm
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404


@member_view("GET")
def sector_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a town's evacuation sectors, and the hazard zones that could be one."""
    town = views.get_town(request, slug)
    context = {"sectors": queries.select_sectors(town), "zones": queries.list_zones_without_sector(town)}
    return render(request, "town/sectors.html", views.build_tabs(town, views.SECTORS) | context)


@member_view("GET", "POST")
def create_sector(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Add an evacuation sector. `?zone=<id>` starts from a hazard zone."""
    town = views.get_town(request, slug)
    zone = HazardZone.objects.filter(town=town, pk=parse_int(request.GET.get("zone"), 0)).first()
    form = SectorForm(form_pages.get_post_data(request), town=town, initial=queries.propose(zone) if zone else {})

    def save(data: dict[str, Any]) -> object:
        return actions.add_sector(town=town, user=request.user, form_key=data["form_key"], **form.get_values())

    return _serve(request, form, save=save, title=_("Add a sector"))


@member_view("GET", "POST")
def edit_sector(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Change an evacuation sector, or delete it."""
    town = views.get_town(request, slug)
    found = queries.select_sectors(town).filter(pk=number).first()
    if "delete" in request.POST:
        if found:
            actions.delete_sector(sector=found, user=request.user)
            messages.success(request, _("“%(name)s” is removed.") % {"name": found})
        return redirect("town:sectors", slug)
    sector = or_404(found)
    initial = {name: getattr(sector, name) for name in SAVED} | {"stretches": sector.list_stretches()}
    form = SectorForm(form_pages.get_post_data(request), town=town, initial=initial)

    def save(_data: dict[str, Any]) -> object:
        return actions.update_sector(sector=sector, user=request.user, **form.get_values())

    return _serve(request, form, save=save, title=sector.name, sector=sector)


def _serve(request: MemberRequest, form: SectorForm, **options: Any) -> HttpResponseBase:
    town = form.address_territory
    return form_pages.form_page(
        request,
        form,
        success=lambda sector: _("“%(name)s” is saved.") % {"name": sector},
        next_url=reverse("town:sectors", args=[town.slug]),
        template="town/sector.html",
        place=town,
        **options,
    )
