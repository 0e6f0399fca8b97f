"""A plan's map, where its managers add and remove hazard zones."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods, require_safe

from boucle.before.plans import rules, views
from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content
from boucle.before.plans.zones import actions, drawing
from boucle.before.plans.zones.forms import ZoneForm
from boucle.before.town.models import HazardZone
from boucle.commons.maps import views as maps_views
from boucle.commons.maps.queries.drawing import PlanMap
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import FlagField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.views import form_actions


class ZoneCommandForm(ButtonForm):
    delete = FlagField()
    publish = FlagField()


@require_http_methods(["GET", "HEAD", "POST"])
def plan_map(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a plan's hazard zones and places on a map. Its managers can add a zone."""
    plan = views.get_readable_plan(request, slug)
    if request.method == "POST":
        rules.check_manage(plan, request.user)
    form = ZoneForm(form_actions.get_post_data(request), request.FILES or None, territory=plan.territory)
    if form_actions.run_form_action(
        form, lambda: actions.save_zone(plan=plan, user=current_user.get_member(request), **form.cleaned_data)
    ):
        views.flash_saved(request)
        return redirect("plans:map", plan.slug)
    zones, drawn = _load_map(request, plan)
    context = {"plan": plan, "zones": zones, "map": drawn}
    if rules.can_manage(plan, request.user):
        context |= {"form": form, "shapes": [zone.geometry for zone in zones]}
    return views.render_plan_page(request, "plans/map.html", context, status=form_actions.get_form_status(form))


@require_safe
def map_image(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Return a plan's map as SVG. Only the crisis staff see private zones and places."""
    drawn = or_404(_load_map(request, views.get_readable_plan(request, slug))[1])
    return maps_views.build_image_response(drawn)


@member_view("POST")
def change_zone(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Make a hazard zone public or private, or delete it."""
    plan, user = views.get_managed_plan(request, slug)
    data = ZoneCommandForm.parse(request)
    if data["delete"]:
        actions.delete_zone(plan=plan, user=user, number=number)
    else:
        actions.set_visibility(plan=plan, user=user, number=number, is_public=data["publish"])
    views.flash_saved(request)
    return redirect("plans:map", plan.slug)


def _load_map(request: HttpRequest, plan: Plan) -> tuple[list[HazardZone], PlanMap | None]:
    is_staff = rules.is_staff(plan, request.user)
    zones = drawing.list_zones(plan, is_staff=is_staff)
    whole_plan = content.load_plan_content(plan, is_staff=is_staff)
    return zones, drawing.build_map(plan, zones, whole_plan.iter_entries(), whole_plan.command_posts)
