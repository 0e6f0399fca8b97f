"""List participatory budgets, their ideas and their winners, and say where each stands."""

from typing import Any, NamedTuple

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import queries
from boucle.together.consultations.enums import ProjectStage, Stage
from boucle.together.consultations.models import Consultation, Idea, Item

STAGE_TONES: dict[str, str] = {ProjectStage.BUILT: "success", ProjectStage.DROPPED: "warning"}


class Status(NamedTuple):
    label: str
    tone: str = ""


def get_content(contribution: Contribution) -> dict[str, Any]:
    idea = Idea.objects.select_related("consultation__contribution").filter(pk=contribution.pk).first()
    return {"consultation": idea.consultation.contribution.reference} if idea else {}


def select_budgets() -> QuerySet[Consultation]:
    """A call for ideas is public while its consultation, which is the vote, is still a draft."""
    is_visible = Q(contribution__state__in=[State.PROPOSED, State.PUBLISHED]) | Q(
        contribution__state=State.ARCHIVED, opened_at__isnull=False
    )
    return queries.select_consultations().filter(is_visible, ideas_until__isnull=False)


def list_budgets(territory: Territory) -> QuerySet[Consultation]:
    return select_budgets().filter(contribution__territory__outward__outside=territory)


def select_ideas() -> QuerySet[Idea]:
    ideas = Idea.objects.select_related(
        "contribution__territory",
        "consultation__contribution__territory",
        "project__outcome",
        "merged_into__contribution",
    )
    return ideas.prefetch_related("project__updates", "project__asked__round")


def select_published() -> QuerySet[Idea]:
    return select_ideas().filter(contribution__state=State.PUBLISHED)


def select_waiting(consultation: Consultation) -> QuerySet[Idea]:
    """Select the ideas that staff have yet to moderate or to assess."""
    lost_its_kept_idea = Q(consultation__opened_at=None) & ~Q(merged_into__contribution__state=State.PUBLISHED)
    return select_ideas().filter(
        Q(merged_into=None) | lost_its_kept_idea,
        consultation=consultation,
        project=None,
        is_infeasible=False,
        contribution__state__in=[State.PROPOSED, State.PUBLISHED],
    )


def select_merge_targets(idea: Idea) -> QuerySet[Idea]:
    others = select_published().filter(consultation=idea.consultation_id).exclude(pk=idea.pk)
    return others.exclude(merged_into__contribution__state=State.PUBLISHED).order_by("contribution__title", "pk")


def select_winners(consultation: Consultation) -> QuerySet[Item]:
    return consultation.items.filter(outcome__is_kept=True, cost__isnull=False).prefetch_related("updates")


def get_step(consultation: Consultation) -> int:
    """Return 1 for the call for ideas, 2 for their assessment, 3 for the vote and 4 for the works."""
    if consultation.opened_at is None:
        return 1 if consultation.accepts_ideas else 2
    return 4 if consultation.stage == Stage.DECIDED else 3


def get_status(idea: Idea) -> Status:
    project = idea.project
    if idea.contribution.state == State.PROPOSED:
        return Status(_("Awaiting moderation"), "warning")
    if idea.kept_idea:
        return Status(_("Merged with a similar idea"))
    if idea.is_infeasible:
        return Status(_("Not feasible"))
    if idea.consultation.opened_at is None:
        return Status(_("Feasible"), "success") if project else Status(_("Being assessed"), "info")
    if project is None or not any(each.round.opened_at for each in project.asked.all()):
        return Status(_("Not put to the vote"))
    if not hasattr(project, "outcome"):
        return Status(_("On the ballot"), "info")
    return get_winner_status(project) if project.outcome.is_kept else Status(_("Project not selected"))


def get_winner_status(project: Item) -> Status:
    latest = next(iter(project.updates.all()), None)
    if latest is None:
        return Status(_("Winning project"), "info")
    return Status(latest.get_stage_display(), STAGE_TONES.get(latest.stage, "info"))
