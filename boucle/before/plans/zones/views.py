"""A plan's map. Its zones are the town's, so changes to them are passed to the town's pages."""

from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_http_methods, require_safe

from boucle.before.plans import rules, views
from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content
from boucle.before.plans.zones import drawing
from boucle.before.town.exposure import census
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.exposure import views as exposure_views
from boucle.before.town.models import HazardZone
from boucle.commons.maps.queries.drawing import PlanMap
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view


@require_http_methods(["GET", "HEAD", "POST"])
def plan_map(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show a plan's hazard zones and places on a map. Staff also read who is exposed."""
    plan = views.get_readable_plan(request, slug)
    if request.method == "POST":
        rules.check_manage(plan, request.user)
        return exposure_views.zone_list(request, slug=plan.territory.slug)
    zones, drawn = _load_map(request, plan)
    context = {
        "plan": plan,
        "map": drawn,
        "unmapped": exposure_queries.describe_unmapped(plan.territory, zones),
        "exposures": census.list_exposures(plan.territory, zones) if rules.is_staff(plan, request.user) else [],
        "can_change": accounts_rules.can_coordinate(request.user, plan.territory_id),
    }
    return views.render_plan_page(request, "plans/map.html", context)


@require_safe
def map_image(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Return a plan's map as SVG. Only the crisis staff see private zones and places."""
    return exposure_views.send_map(_load_map(request, views.get_readable_plan(request, slug))[1])


@member_view("POST")
def change_zone(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Make a hazard zone public or private, or delete it."""
    plan = views.get_managed_plan(request, slug)[0]
    return exposure_views.change_zone(request, slug=plan.territory.slug, number=number)


def _load_map(request: HttpRequest, plan: Plan) -> tuple[list[HazardZone], PlanMap | None]:
    is_staff = rules.is_staff(plan, request.user)
    zones = drawing.list_zones(plan, is_staff=is_staff)
    whole_plan = content.load_plan_content(plan, is_staff=is_staff)
    return zones, drawing.build_map(plan.territory, zones, whole_plan.mapped_entries)
