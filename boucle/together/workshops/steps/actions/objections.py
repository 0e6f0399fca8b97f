"""Objections that arrive after a vote has closed. Call these with the step locked."""

from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.models import Card, Participant, Step
from boucle.together.workshops.steps.actions import base, verdicts


def receive_late(*, step: Step, participant: Participant, card: Card, reason: str) -> None:
    """Complete an objection that was counted without its reason, or pass a new one to the facilitators."""
    counted = step.marks.filter(card=card, participant=participant, value=ConsentAnswer.OBJECTION).last()
    if counted and reason in ("", counted.reason):
        return
    if counted and counted.lacks_reason and step.workshop.is_open:
        counted.reason = reason
        counted.save(update_fields=["reason"])
        verdicts.update_tasks(step.workshop)
    else:
        _keep_aside(step, participant, card, reason)
    base.reload_pages(step.workshop, f"person-{participant.pk}")


def count_late(step: Step) -> None:
    """Make each late objection its author's answer. Call this just before reopening the vote."""
    for late in step.late_objections.select_related("card"):
        step.marks.update_or_create(
            card=late.card,
            version=step.get_version(late.card),
            participant_id=late.participant_id,
            defaults={"value": ConsentAnswer.OBJECTION, "reason": late.reason},
        )
    step.late_objections.all().delete()


def _keep_aside(step: Step, participant: Participant, card: Card, reason: str) -> None:
    earlier = step.late_objections.filter(card=card, participant=participant)
    if not earlier.exists():
        step.late_objections.create(card=card, participant=participant, reason=reason)
        step.progress["has_late_objections"] = True
        step.save(update_fields=["progress"])
    elif reason:
        earlier.update(reason=reason)
    if not step.workshop.is_open:  # nobody is watching the dashboard any more
        _notify_facilitators(step, participant)


@site_language()
def _notify_facilitators(step: Step, participant: Participant) -> None:
    source = step.workshop.contribution
    message = _("“%(title)s”: an objection arrived after the close.") % {"title": source.title}
    notify(
        to=step.workshop.list_facilitators() or accounts_queries.list_nearest_coordinators(source.territory_id),
        key=f"late-objection:{step.pk}:{participant.pk}",
        territory=source.territory,
        situation=source.situation,
        text=message,
        path=reverse("workshops:lead", args=[source.reference]),
        email=Email(subject=message),
    )
