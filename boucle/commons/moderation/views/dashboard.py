"""A territory's dashboard, its CSV downloads and its coordinator actions."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.moderation import registry
from boucle.commons.moderation.actions import dashboard_unblock
from boucle.commons.moderation.queries import dashboard as moderation_dashboard
from boucle.commons.moderation.queries import situation_people, succession, unconfirmed
from boucle.commons.moderation.queries.stats import Scope
from boucle.commons.moderation.views import dashboard_charts, dashboard_labels, dashboard_tables, situation_context
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, csv_writer, downloads, form_pages
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import select_granting_ids

ALL_SITUATIONS = "tout"  # value of `?situation=`
MAX_SHORTAGES_SHOWN = 6  # the dispatchers' board shows a longer list


@member_view("GET")
def dashboard(request: MemberRequest, slug: str) -> HttpResponse:
    """Show a territory's decision times, stuck items, activity and gaps. Nothing is broken down by person."""
    territory, user = situation_context.require_coordinator(request, slug)
    active = situations_queries.list_active_situations(territory)
    situation = _resolve_situation(request, territory, active)
    board = moderation_dashboard.build_dashboard(Scope(territory, situation))
    context = {
        **situation_context.set_situation_context(request, situation),
        "board": board,
        "to_confirm": unconfirmed.select_to_confirm(user).count(),
        "active": active,
        "legacies": succession.list_legacies(situation) if situation and situation.territory == territory else [],
        "due": [item for item in active if item.territory_id == territory.pk and item.end_review_on <= clock.today()],
        "chosen": request.GET.get("situation", ""),
        **dashboard_labels.build_labels(board),
        **dashboard_charts.build_charts(board),
        "shortages": registry.list_shortages(territory, user)[:MAX_SHORTAGES_SHOWN],
        "coverage": dashboard_tables.build_coverage(board, limit=dashboard_tables.MAX_COVERAGE_ROWS),
    }
    return render(request, "moderation/dashboard.html", context)


def _resolve_situation(request: HttpRequest, territory: Territory, active: list[Situation]) -> Situation | None:
    """Return the situation chosen by `?situation=`, or None for all. The default is the first active public one."""
    wanted = request.GET.get("situation", "")
    if wanted == ALL_SITUATIONS:
        return None
    if wanted:
        return next(
            (situation for situation in active if situation.slug == wanted), None
        ) or situation_context.get_visible_situation_or_404(territory, wanted)
    return next((situation for situation in active if situation.nature in PUBLIC_NATURES), None)


@member_view("GET")
def download_table(request: MemberRequest, slug: str, name: str) -> HttpResponse:
    """Download one complete dashboard table as CSV."""
    territory, _user = situation_context.require_coordinator(request, slug)
    if name not in dashboard_tables.TABLES:
        raise Http404
    situation = _resolve_situation(request, territory, situations_queries.list_active_situations(territory))
    head, rows = dashboard_tables.TABLES[name](
        moderation_dashboard.build_dashboard(Scope(territory, situation), is_complete=True)
    )
    response = HttpResponse(csv_writer.format_rows([head, *rows], newline="\r\n"), content_type=csv_writer.CONTENT_TYPE)
    return downloads.as_file(response, f"{territory.slug}-{name}.csv")


@member_view("GET")
def search_appeal(request: MemberRequest, slug: str) -> HttpResponse:
    """Prepare an appeal for something that residents searched for in vain: a text to share and a prefilled form."""
    territory, _user = situation_context.require_coordinator(request, slug)
    searched = " ".join(request.GET.get("q", "").split())[:80]
    if not searched:
        return redirect("moderation:dashboard", territory.slug)
    context = {
        **dashboard_labels.build_appeal(searched, territory),
        **situation_context.set_situation_context(request, None),
    }
    return render(request, "moderation/dashboard_appeal.html", context)


@member_view("GET", "POST")
def assign_fiche(request: MemberRequest, slug: str, reference: str) -> HttpResponse:
    """Assign a stuck fiche to a referent."""
    territory, user = situation_context.require_coordinator(request, slug)
    contribution = _get_fiche_or_404(territory, reference)
    deciders = situation_people.list_decider_scopes(contribution)
    if request.method != "POST":
        context = {
            "row": contribution,
            "deciders": deciders,
            **situation_context.set_situation_context(request, contribution.situation),
        }
        return render(request, "moderation/dashboard_assign.html", context)
    to = next((scope.user for scope in deciders if str(scope.user_id) == request.POST.get("to")), None)
    if to is None:
        context = {"row": contribution, "deciders": deciders, "error": _("Select someone from the list.")}
        return render(request, "moderation/dashboard_assign.html", context, status=422)
    success_message = _("“%(title)s” is assigned to %(name)s until tomorrow.") % {
        "title": contribution.title,
        "name": to,
    }
    form_pages.run_with_message(
        request, success_message, lambda: dashboard_unblock.assign(contribution=contribution, by=user, to=to)
    )
    return redirect(reverse("moderation:dashboard", args=[territory.slug]) + "#bloque")


@member_view("GET", "POST")
def send_reminder(request: MemberRequest, slug: str, reference: str) -> HttpResponse:
    """Preview, then send a reminder to the author or the assigned referents."""
    territory, user = situation_context.require_coordinator(request, slug)
    contribution = _get_fiche_or_404(territory, reference)
    if request.method != "POST":
        transition = (
            lifecycle_queries.get_last_transition(contribution) if contribution.state == State.RETURNED else None
        )
        context = {
            "row": contribution,
            "question": transition.note if transition else "",
            **situation_context.set_situation_context(request, contribution.situation),
        }
        return render(request, "moderation/dashboard_remind.html", context)
    success_message = _("A reminder is on its way about “%(title)s”.") % {"title": contribution.title}
    form_pages.run_with_message(
        request, success_message, lambda: dashboard_unblock.remind(contribution=contribution, by=user)
    )
    return redirect(reverse("moderation:dashboard", args=[territory.slug]) + "#bloque")


def _get_fiche_or_404(territory: Territory, reference: str) -> Contribution:
    contributions = Contribution.objects.filter(territory__in=select_granting_ids([territory.pk], GroupAccess.ACT))
    return get_object_or_404(contributions.select_related("territory", "theme", "situation"), reference=reference)
