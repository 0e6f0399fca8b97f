"""What workshops and the standing panel add to the site."""

from collections.abc import Iterator
from dataclasses import replace

from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.commons.plugins.registry import Holding, Method, Plugin, Project, select_in
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.plugin import TOOL
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.models import Lab, Workshop
from boucle.together.workshops.people.actions import find_workshop_by_code

NEW = "workshops:new"


def _iter_projects(place: Territory) -> Iterator[Project]:
    for workshop in Workshop.objects.select_related("contribution").filter(contribution__territory=place):
        yield Project(
            workshop.contribution.title,
            reverse("workshops:lead", args=[workshop.contribution.reference]),
            gettext("Workshop"),
            "presentation",
            status=workshop.get_stage_display(),
            is_over=workshop.stage == Stage.ENDED,
            held_at=workshop.held_at,
        )
    if Lab.objects.filter(territory=place).exists():
        yield Project(gettext("Standing panel"), reverse("workshops:lab_dashboard", args=[place.slug]), "", "users")


def _find_code_url(code: str) -> str:
    workshop = find_workshop_by_code(code)
    return reverse("workshops:take_part", args=[workshop.code]) if workshop else ""


PLUGIN = Plugin(
    rank=2,
    tools=[replace(TOOL, records=[select_in(Lab)], pages=["boucle.together.workshops.urls.facilitator_patterns"])],
    methods=[
        Method(_("Living Lab workshop"), _("Three tables compare planning models, as in Liège."), NEW, "?format=liege"),
        Method(_("Focus group"), _("Eight people speak in turn."), NEW, "?format=focus"),
        Method(_("Prospective scenarios"), _("Four futures, then recommendations."), NEW, "?format=foresight"),
    ],
    list_projects=_iter_projects,
    find_code_url=_find_code_url,
    owned=[Holding(Workshop.objects.all(), "facilitator", label=_("Workshops"))],
    teams=[
        Holding(
            Workshop.cofacilitators.through.objects.all(),
            "user",
            "workshop__contribution__territory",
            _("Workshop teams"),
            "workshop__contribution__title",
        )
    ],
)
