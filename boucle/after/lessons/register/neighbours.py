"""The lessons of the sites that a territory follows, as last read from their open data."""

from django.core.paginator import Paginator
from django.http import HttpResponse

from boucle.after.lessons import views
from boucle.during.crisis.models import NeighbourSite
from boucle.during.crisis.neighbour_sites.actions import sites
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view

PAGE_SIZE = 10
OUTCOMES = {"worked": True, "failed": False}


@member_view("GET")
def lesson_list(request: MemberRequest, slug: str) -> HttpResponse:
    """List the lessons of followed sites, newest first. `?outcome=` keeps what `worked` or `failed`."""
    place, user = views.get_managed_territory(request, slug)
    followed = NeighbourSite.objects.filter(territory=place, is_on=True)
    rows = [{**row, "site": site.name} for site in followed for row in site.datasets.get("lessons", [])]
    outcome = request.GET.get("outcome", "")
    if outcome in OUTCOMES:
        rows = [row for row in rows if row.get("is_positive") is OUTCOMES[outcome]]
    rows.sort(key=lambda row: row.get("published_at", ""), reverse=True)
    context = {
        "place": place,
        "sites": [(site, sites.is_current(site)) for site in followed],
        "lessons": Paginator(rows, PAGE_SIZE).get_page(request.GET.get("page")),
        "shown": {outcome if outcome in OUTCOMES else "all": True},
        "can_follow": accounts_rules.can_coordinate(user, place.pk),
    }
    return views.render_lessons_page(request, "work/neighbours", context)
