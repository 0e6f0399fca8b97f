"""The staff's one list of participation projects, and the page that starts one."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from boucle.before.plans import queries as plans_queries
from boucle.before.plans import rules as plans_rules
from boucle.commons.moderation.views.situation_context import require_coordinator
from boucle.commons.plugins.registry import list_plugins
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view


@member_view("GET")
def project_list(request: MemberRequest, slug: str) -> HttpResponse:
    """List a territory's workshops, consultations, budgets, surveys and panel for its coordinators."""
    place, user = require_coordinator(request, slug)
    rows = [project for plugin in list_plugins() for project in plugin.list_projects(place)]
    context = {
        "place": place,
        "has_any": bool(rows),
        "parts": [
            (_("Current projects"), [row for row in rows if not row.is_over]),
            (_("Past projects"), [row for row in rows if row.is_over]),
        ],
        "plans": [plan for plan in plans_queries.list_territory_plans(place) if plans_rules.can_read(plan, user)],
    }
    return render(request, "site/participation/list.html", context)


@member_view("GET")
def choose_project(request: MemberRequest, slug: str) -> HttpResponse:
    """Ask a coordinator which kind of participation project to start."""
    place, _user = require_coordinator(request, slug)
    return render(request, "site/participation/choose.html", {"place": place})
