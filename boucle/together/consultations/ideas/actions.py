"""Call for ideas, receive and assess them, and report on the winning projects. Authors hear of each step."""

from datetime import date
from typing import Any
from uuid import UUID

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import ANONYMOUS, NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import rules
from boucle.together.consultations.budget import actions as budget_actions
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.ideas import emails, queries
from boucle.together.consultations.models import Consultation, Idea, Item, ProjectUpdate
from boucle.together.consultations.setup import actions as setup_actions


@transaction.atomic
def open_call(*, territory: Territory, user: User, budget: int, ideas_until: date, **fields: Any) -> Consultation:
    """Publish a call for ideas, and draft its vote. `fields` are those of `create_consultation`."""
    if ideas_until < clock.today():
        raise NotAllowedError(_("This date has passed: choose a future one."))
    rule = {"ballot": "knapsack", "allocation": "greedy", "budget": budget}
    consultation = setup_actions.create_consultation(
        territory=territory, user=user, method=Method.BUDGET, rule=rule, ideas_until=ideas_until, **fields
    )
    territories_actions.bump_revision(territory_id=territory.pk)
    return consultation


@transaction.atomic
def set_deadline(*, consultation: Consultation, user: User, ideas_until: date) -> None:
    locked = _lock_before_vote(consultation, user)
    locked.ideas_until = ideas_until
    locked.save(update_fields=["ideas_until"])
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)


@transaction.atomic
def submit_idea(
    *, consultation: Consultation, title: str, text: str, address: str = "", email: str = "", key: UUID | None = None
) -> lifecycle_actions.ProposalResult:
    locked = setup_actions.lock_consultation(consultation)
    if not locked.accepts_ideas:
        raise NotAllowedError(_("The call for ideas is closed."))
    result = lifecycle_actions.propose(
        kind="idea",
        territory=locked.contribution.territory,
        content={"title": title, "text": text, "address": address, "consultation": locked.contribution.reference},
        by=ANONYMOUS,
        contact=lifecycle_actions.ContactDetails(email=email),
        form_key=key,
    )
    if result.is_new:
        path = reverse("consultations:follow", args=[result.secret])
        messages_actions.send_receipt(contribution=result.contribution, path=path)
    return result


def create_idea_if_missing(contribution: Contribution, content: dict[str, Any]) -> None:
    if not Idea.objects.filter(pk=contribution.pk).exists():
        consultation = Consultation.objects.get(contribution__reference=content["consultation"])
        Idea.objects.create(contribution=contribution, consultation=consultation)


@transaction.atomic
def assess_idea(*, idea: Idea, user: User, is_feasible: bool, assessment: str, cost: int | None = None) -> None:
    """Record the assessment. A feasible idea becomes a project, which joins the vote if one is planned."""
    consultation = _lock_before_vote(idea.consultation, user)
    idea = queries.select_ideas().get(pk=idea.pk)
    if not idea.contribution.is_public:
        raise NotAllowedError(_("Only a published idea can be assessed."))
    before = (idea.is_infeasible, idea.assessment, idea.project.cost if idea.project else None)
    if is_feasible:
        idea.project = _save_project(consultation, idea, cost)
    else:
        drop_project(idea.contribution)
        idea.project = None
        cost = None
    idea.is_infeasible = not is_feasible
    idea.assessment = assessment
    idea.merged_into = None
    idea.save()
    if before != (idea.is_infeasible, assessment, cost):
        emails.send_status(Idea.objects.filter(pk=idea.pk), assessment)


@transaction.atomic
def merge_idea(*, idea: Idea, into: Idea, user: User) -> None:
    """Make `idea` and its own duplicates follow `into`, and tell the authors. Assessing `idea` undoes the merge."""
    _lock_before_vote(idea.consultation, user)
    duplicate = queries.select_published().filter(pk=idea.pk).first()
    if duplicate is None or not queries.select_merge_targets(idea).filter(pk=into.pk).exists():
        raise NotAllowedError(_("Choose another published idea of this budget."))
    if duplicate.merged_into_id == into.pk:
        return
    drop_project(duplicate.contribution)
    moved = [duplicate.pk, *duplicate.duplicates.values_list("pk", flat=True)]
    Idea.objects.filter(pk__in=moved).update(merged_into=into, is_infeasible=False, assessment="")
    Idea.objects.filter(pk=into.pk).update(merged_into=None)  # it may have followed an idea that was withdrawn
    emails.send_merge(queries.select_published().filter(pk__in=[*moved, into.pk]), duplicate, into)


def drop_project(contribution: Contribution) -> None:
    """Take an idea's project off the ballot, unless the vote has opened."""
    Item.objects.filter(idea=contribution.pk, consultation__opened_at=None).delete()


@transaction.atomic
def drop_project_if_unpublished(transition_id: int) -> None:
    for idea in Idea.objects.filter(contribution__transitions=transition_id).exclude(
        contribution__state=State.PUBLISHED
    ):
        setup_actions.lock_consultation(idea.consultation)
        drop_project(idea.contribution)


def notify_authors(consultation: Consultation) -> None:
    """Tell the authors of feasible ideas where they stand, when the vote opens and when it is decided."""
    if consultation.ideas_until:
        emails.send_status(Idea.objects.filter(consultation=consultation, project__isnull=False))


@transaction.atomic
def report_progress(*, project: Item, user: User, stage: str, text: str, spent: int | None = None) -> None:
    consultation = setup_actions.lock_consultation(project.consultation)
    rules.check_facilitate(consultation, user)
    if not queries.select_winners(consultation).filter(pk=project.pk).exists():
        raise NotAllowedError(_("Project not selected"))
    if project.updates.values_list("stage", "text", "spent").first() != (stage, text, spent):
        ProjectUpdate.objects.create(project=project, stage=stage, text=text, spent=spent, created_at=clock.now())
        emails.send_status(Idea.objects.filter(project=project), text)


def _lock_before_vote(consultation: Consultation, user: User) -> Consultation:
    locked = setup_actions.lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    if locked.opened_at is not None:
        raise NotAllowedError(_("The vote has opened: its projects can no longer change."))
    return locked


def _save_project(consultation: Consultation, idea: Idea, cost: int | None) -> Item:
    if not cost:
        raise NotAllowedError(_("Enter the cost of a feasible idea."))
    if cost > (budget := consultation.rule.get("budget", cost)):
        message = _("The cost exceeds the whole budget of %(budget)s.")
        raise NotAllowedError(message % {"budget": formatting.format_euros(budget)})
    if idea.project:
        idea.project.cost = cost
        idea.project.save(update_fields=["cost"])
        return idea.project
    source = idea.contribution
    place = budget_actions.build_location_settings(source.territory, source.address)
    return setup_actions.create_item(
        consultation, ItemType.OPTION, source.title, detail=source.text, cost=cost, settings=place
    )
