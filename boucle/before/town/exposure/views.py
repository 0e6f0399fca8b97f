"""The town's map, with who is exposed in each zone. Its coordinators add and remove zones there."""

import base64
import secrets
from collections.abc import Sequence
from typing import Any

from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town import views
from boucle.before.town.exposure import actions, census, queries
from boucle.before.town.exposure.forms import LayerForm, ZoneForm
from boucle.before.town.models import HazardZone, Site
from boucle.commons.maps import views as maps_views
from boucle.commons.maps.queries import drawing
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import FlagField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories.models import Territory


class ZoneCommandForm(ButtonForm):
    delete = FlagField()
    publish = FlagField()


@member_view("GET", "POST")
def zone_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show a town's hazard zones and who is in them, or add a zone."""
    town = views.get_town(request, slug)
    if "layer" in request.GET:
        return _ask_about_file(request, town)
    form = ZoneForm(form_pages.get_post_data(request), request.FILES or None, territory=town)
    form.full_clean()
    if form.pending_file:
        key = secrets.token_urlsafe(16)
        actions.store_file(file=form.pending_file, key=key)
        answers = {name: value for name, value in form.cleaned_data.items() if value}
        return redirect(reverse("town:zones", args=[slug], query={"layer": key, **answers}))

    def get_context() -> dict[str, Any]:
        zones = queries.list_zones(town, is_staff=True)
        return {
            "place": town,
            "map": _draw_town(town, zones),
            "exposures": census.list_exposures(town, zones),
            "unmapped": queries.describe_unmapped(town, zones),
        }

    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.save_zone(town=town, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=reverse("town:zones", args=[slug]) + "#",  # or the browser would keep the form's anchor
        template="town/zones.html",
        get_context=get_context,
    )


def _ask_about_file(request: MemberRequest, town: Territory) -> HttpResponseBase:
    path = queries.get_file_path(request.GET["layer"])
    if not path.exists():
        messages.error(request, _("This map file is no longer available. Choose it again."))
        return redirect("town:zones", town.slug)
    is_saving = bool(request.POST) and "show" not in request.POST
    form = LayerForm(request.POST or request.GET, path=path, territory=town, is_saving=is_saving)

    def get_context() -> dict[str, Any]:
        drawn = form.draw_classes()  # inline, since a request of its own would read the file again
        image = maps_views.build_image_response(drawn).content if drawn else b""
        return {"place": town, "image": base64.b64encode(image).decode()}

    return form_pages.form_page(
        request,
        form,
        save=lambda _data: [actions.save_zone(town=town, user=request.user, **zone) for zone in form.build_zones()],
        success=_("Your changes are saved."),
        next_url=reverse("town:zones", args=[town.slug]),
        template="town/layer.html",
        get_context=get_context,
    )


@member_view("GET")
def map_image(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Return the town's map as SVG."""
    town = views.get_town(request, slug)
    return send_map(_draw_town(town, queries.list_zones(town, is_staff=True)))


def send_map(drawn: drawing.PlanMap | None) -> HttpResponseBase:
    return maps_views.build_image_response(or_404(drawn))


def _draw_town(town: Territory, zones: Sequence[HazardZone]) -> drawing.PlanMap | None:
    places = [
        (each.name, each.get_variety_display() if isinstance(each, Site) else _("Shelter"), (each.lat, each.lon))
        for each in census.Census(town).places
        if each.lat is not None and each.lon is not None
    ]
    areas = [drawing.Area(zone.name, zone.get_hazard_display(), zone.geometry) for zone in zones]
    return drawing.draw_map(town, areas, places)


@member_view("POST")
def change_zone(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Make a hazard zone public or private, or delete it."""
    zone = queries.select_zones(views.get_town(request, slug), is_staff=True).filter(pk=number).first()
    data = ZoneCommandForm.parse(request)
    if zone and data["delete"]:
        actions.delete_zone(zone=zone, user=request.user)
    elif zone:
        actions.update_zone(zone=zone, user=request.user, is_public=data["publish"])
    messages.success(request, _("Your changes are saved."))
    return redirect("town:zones", slug)
