"""Record a lesson's change once a coordinator approves the version in which a section's owner accepted it."""

from boucle.after.lessons.steps.actions import changes
from boucle.before.plans import queries as plans_queries
from boucle.commons.moderation.queries import versions
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Transition


def record_approved_proposals(transition_id: int) -> None:
    approval = Transition.objects.select_related("contribution").get(pk=transition_id)
    if approval.source != State.PUBLISHED:
        return
    earlier = approval.contribution.transitions.filter(number__lt=approval.number)
    last_decision = earlier.filter(verb__in=(Verb.PUBLISH, Verb.REJECT)).latest("number")
    first_edit = earlier.filter(verb=Verb.REVISE, number__gt=last_decision.number).earliest("number")
    period = (first_edit.at, approval.at)
    for note in plans_queries.list_notes().filter(taken_into=approval.contribution_id, answered_at__range=period):
        published = versions.list_published_versions(approval.contribution)
        after, before, *_older = (each.number for each in published if each.at <= approval.at)
        changes.record_accepted_proposal(note=note, revisions=(before, after))
