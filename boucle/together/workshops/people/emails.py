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
    people = {participant.contact_id: participant for participant in workshop.participants.exclude(contact=None)}
    latest = {email.contact_id: email for email in OutgoingEmail.objects.filter(contact__in=list(people))}
    return [(people[key], email) for key, email in latest.items() if email.sent_at is None]
