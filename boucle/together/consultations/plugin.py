"""What consultations, budgets and field surveys add to the site."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.commons.plugins.registry import (
    Entry,
    FirstStep,
    Holding,
    MenuGroup,
    Method,
    Plugin,
    Project,
    Tool,
    select_in,
)
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Coder, Consultation, Survey
from boucle.together.consultations.results.dataset import DATASET
from boucle.together.consultations.surveys.queries import list_surveys

PAGES = ("facilitator_patterns", "budget_patterns", "survey_patterns")
TOOL = Tool(
    "participation",
    _("Participation"),
    _("Run Delphi surveys, workshops, votes, participatory budgets, field surveys and a standing panel."),
    "messages-square",
    "site:participation",
    (select_in(Contribution, kind__in=("workshop", "consultation")), select_in(Survey)),
    former_keys=("workshops", "consultations", "budgets", "surveys", "panel"),
    group=MenuGroup.PARTICIPATION,
    pages=[f"boucle.together.consultations.urls.{name}" for name in PAGES],
)


def _iter_projects(place: Territory) -> Iterator[Project]:
    yield from map(_describe_consultation, queries.list_public(place))
    yield from map(_describe_consultation, queries.list_drafts(place))
    for survey in list_surveys(place):
        url = reverse("consultations:interviews", args=[survey.pk])
        is_over = bool(survey.published_at)
        status = gettext("Synthesis published") if is_over else ""
        yield Project(survey.title, url, gettext("Field survey"), "clipboard-list", status, is_over)


def _describe_consultation(row: Consultation) -> Project:
    budget_pages: dict[str, str] = {Stage.DRAFT: "assessments", Stage.DECIDED: "works"}
    page = budget_pages.get(row.stage, "facilitate") if row.ideas_until else "facilitate"
    url = reverse(f"consultations:{page}", args=[row.contribution.reference])
    icon = "coins" if row.ideas_until else "vote"
    return Project(str(row), url, row.method_label, icon, row.stage_label, is_over=row.stage == Stage.DECIDED)


def _find_code_url(code: str) -> str:
    return reverse("consultations:take_part", args=[codes.format_code(code)]) if codes.normalize_code(code) else ""


PLUGIN = Plugin(
    rank=1,
    tools=[TOOL],
    methods=[
        Method(
            _("Delphi survey"), _("Experts rate proposals in anonymous rounds."), "consultations:new", "?method=delphi"
        ),
        Method(_("Participatory budget"), _("Residents propose projects, then vote."), "consultations:budget_new"),
        Method(_("Field survey"), _("Interviews, coded and compared between sites."), "consultations:survey_new"),
    ],
    first_steps=[
        FirstStep(
            "participation",
            _("First Delphi survey or workshop"),
            _("Choose a method: its steps are ready."),
            "site:participation_new",
            [Contribution.objects.filter(kind__in=("workshop", "consultation")), Survey.objects.all()],
        )
    ],
    main_menu=[Entry(_("Take part"), "consultations:list", ("consultations", "directory", "workshops"))],
    list_projects=_iter_projects,
    find_code_url=_find_code_url,
    owned=[Holding(Consultation.objects.all(), "facilitator", label=_("Consultations"))],
    teams=[
        Holding(
            Coder.objects.all(),
            "user",
            "consultation__contribution__territory",
            _("Consultation teams"),
            "consultation__contribution__title",
        )
    ],
    datasets=[DATASET],
)
