"""The table of a group's communes."""

from django.http import Http404, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import queries as plans_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import run_with_message
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory
from boucle.site.group import actions, queries, rules


@member_view("GET")
def commune_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Compare the communes of a group: plan, directory, exercises, subscribers and the group's rights."""
    group = _get_group(request, slug)
    rows = queries.list_rows(group)
    can_coordinate = accounts_rules.can_coordinate(request.user, group.pk)
    can_see = accounts_rules.can(request.user, Right.SEE, territory_id=group.pk, theme_id=None)
    context = {
        "place": group,
        "rows": [(row, _build_commune_url(row, can_coordinate=can_coordinate, can_see=can_see)) for row in rows],
        "can_coordinate": can_coordinate,
        "can_see": can_see,
        "ready_count": sum(row.is_up_to_date for row in rows),
        "commune_count": sum(not row.has_left for row in rows),
    }
    return render(request, "site/group/communes.html", context)


@member_view("POST")
def remind_commune(request: MemberRequest, slug: str, commune_slug: str) -> HttpResponseBase:
    """Email a commune's coordinators what is overdue."""
    group = _get_group(request, slug)
    commune = or_404(territories_queries.find_by_slug(commune_slug))
    done = _("The reminder for %(commune)s is queued.") % {"commune": commune.name}
    run_with_message(request, done, lambda: actions.remind_commune(group=group, commune=commune, user=request.user))
    return redirect("site:communes", group.slug)


def _get_group(request: MemberRequest, slug: str) -> Territory:
    group = or_404(territories_queries.find_by_slug(slug))
    rules.check_see_communes(request.user, group)
    if group.level == Level.COMMUNE:
        raise Http404
    layout.set_page_territory(request, group)
    return group


def _build_commune_url(row: queries.CommuneRow, *, can_coordinate: bool, can_see: bool) -> str:
    """Return the page of the commune that the reader may open, or ""."""
    access = row.commune.group_access
    if can_coordinate and access == GroupAccess.ACT:
        return reverse("plans:managed_plans", args=[row.commune.slug])
    if row.plan and (row.plan.is_public or (can_see and access >= GroupAccess.NAMES)):
        return plans_queries.build_plan_url(row.plan)
    return ""
