"""What a plan lacks. None of it prevents its adoption."""

from collections.abc import Iterator
from typing import NamedTuple

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans import queries
from boucle.before.plans.interview import model_text
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.plans.law import coverage
from boucle.before.plans.law.engine import Verdict
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import state, tree
from boucle.before.town.enums import MEETING_PLACES, Content
from boucle.before.town.exposure import census
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.models import Refuge
from boucle.foundation.territories.models import Territory


class Gap(NamedTuple):
    title: str
    detail: str
    url: str
    icon: str


def list_gaps(plan: Plan) -> list[Gap]:
    return [
        *_iter_exposed_places(plan.territory),
        *_iter_missing_numbers(plan.territory),
        *_iter_section_gaps(plan),
        *_iter_legal_gaps(plan),
    ]


def _iter_exposed_places(town: Territory) -> Iterator[Gap]:
    """Yield the places that must stay usable, and lie in a hazard zone."""
    exposures = census.list_exposures(town, exposure_queries.list_zones(town, is_staff=True))
    zones = {place: each.zone for each in reversed(exposures) for place in each.places if place.town_id == town.pk}
    for place, zone in zones.items():
        if isinstance(place, Refuge) or place.variety in MEETING_PLACES:
            title = _("In a hazard zone: %(name)s") % {"name": place.name}
            yield Gap(title, zone.name, reverse("town:zones", args=[town.slug]), "map-pin")


def _iter_missing_numbers(town: Territory) -> Iterator[Gap]:
    if town.country not in model_text.COUNTRIES:
        return
    records = ImportedPlan(town, {})
    if missing := [label for key, label in records.list_services().items() if not records.find_service(key)]:
        yield Gap(
            _("No phone number"),
            ", ".join(missing),
            reverse("town:add", args=[town.slug, Content.DIRECTORY.value]),
            "phone",
        )


def _iter_section_gaps(plan: Plan) -> Iterator[Gap]:
    for each in state.list_section_states(plan, tree.build_tree(plan, is_staff=True)):
        url = queries.build_section_url(each.node.section.contribution.reference)
        yield from (Gap(gap, each.node.title, url, each.icon) for gap in each.gaps)


def _iter_legal_gaps(plan: Plan) -> Iterator[Gap]:
    for checklist in coverage.list_coverage(plan):
        if count := checklist.counts.get(Verdict.MISSING):
            title = ngettext("%(count)d point that the law asks for", "%(count)d points that the law asks for", count)
            chapters = coverage.filter_chapters(checklist, frozenset({Verdict.MISSING}))
            url = f"{queries.build_law_url(plan)}?show={Verdict.MISSING}"
            yield Gap(title % {"count": count}, ", ".join(each.title for each in chapters), url, "scale")
