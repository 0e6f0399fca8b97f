"""The staff's one list of participation projects, and the page that starts one."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import queries as plans_queries
from boucle.before.plans import rules as plans_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.surveys.queries import list_surveys
from boucle.together.consultations.views.facilitate.layout import get_coordinated_territory
from boucle.together.workshops.enums import Stage as WorkshopStage
from boucle.together.workshops.models import Lab, Workshop

MAX_LISTED = 200  # of each kind


@dataclass(frozen=True)
class Row:
    title: str
    url: str
    kind: str
    icon: str
    status: str = ""
    is_over: bool = False
    workshop: Workshop | None = None


@member_view("GET")
def project_list(request: MemberRequest, slug: str) -> HttpResponse:
    """List a territory's workshops, consultations, budgets, surveys and panel for its coordinators."""
    place, user = get_coordinated_territory(request, slug)
    rows = list(_iter_rows(place))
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
    place, _user = get_coordinated_territory(request, slug)
    return render(request, "site/participation/choose.html", {"place": place})


def _iter_rows(place: Territory) -> Iterator[Row]:
    for workshop in Workshop.objects.select_related("contribution").filter(contribution__territory=place)[:MAX_LISTED]:
        url = reverse("workshops:lead", args=[workshop.contribution.reference])
        status = workshop.get_stage_display()
        is_over = workshop.stage == WorkshopStage.ENDED
        yield Row(workshop.contribution.title, url, _("Workshop"), "presentation", status, is_over, workshop)
    yield from map(_describe_consultation, consultations_queries.list_public(place)[:MAX_LISTED])
    yield from map(_describe_consultation, consultations_queries.list_drafts(place)[:MAX_LISTED])
    for survey in list_surveys(place)[:MAX_LISTED]:
        url = reverse("consultations:interviews", args=[survey.pk])
        status = _("Synthesis published") if survey.published_at else ""
        yield Row(survey.title, url, _("Field survey"), "clipboard-list", status, is_over=bool(survey.published_at))
    if Lab.objects.filter(territory=place).exists():
        yield Row(_("Standing panel"), reverse("workshops:lab_dashboard", args=[place.slug]), "", "users")


def _describe_consultation(row: Consultation) -> Row:
    budget_pages: dict[str, str] = {Stage.DRAFT: "assessments", Stage.DECIDED: "works"}
    page = budget_pages.get(row.stage, "facilitate") if row.ideas_until else "facilitate"
    url = reverse(f"consultations:{page}", args=[row.contribution.reference])
    icon = "coins" if row.ideas_until else "vote"
    return Row(str(row), url, row.method_label, icon, row.stage_label, is_over=row.stage == Stage.DECIDED)
