"""Emails to the participants who gave an address."""

from collections.abc import Mapping
from typing import Any

from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.workshops.models import Participant, Workshop


def notify_participants(
    workshop: Workshop,
    template: Template,
    *,
    dedupe_key: str,
    context: Mapping[str, Any] | None = None,
    once: Mapping[str, Any] | None = None,
) -> None:
    """Queue an email for each participant who gave an address, at most once per `template` and `dedupe_key`.

    `context` holds the template's public values. `once` holds its private values, which are erased after sending.
    """
    contribution = workshop.contribution
    for participant in workshop.participants.exclude(contact=None).select_related("contact"):
        messages_actions.enqueue_email(
            template=template,
            dedupe=f"{template}:{participant.pk}:{dedupe_key}",
            contact=participant.contact,
            context={**messages_actions.build_contribution_context(contribution), **(context or {})},
            once=once,
            language=contribution.language,
        )


def list_unsent_emails(workshop: Workshop) -> list[tuple[Participant, OutgoingEmail]]:
    """Return (participant, email) for each participant whose latest email has not been sent."""
    people = {participant.contact_id: participant for participant in workshop.participants.exclude(contact=None)}
    latest = {email.contact_id: email for email in OutgoingEmail.objects.filter(contact__in=list(people))}
    return [(people[key], email) for key, email in latest.items() if email.sent_at is None]
