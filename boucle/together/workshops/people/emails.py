"""Emails to the participants who gave an address."""

from collections.abc import Mapping
from typing import Any

from boucle.foundation.core.languages import use_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.actions.notifier import Email, notify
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
) -> list[Participant]:
    """Queue an email for each participant who gave an address, at most once per `template` and `dedupe_key`.

    `context` holds the template's public values. `once` holds its private values, which are erased after sending.
    Return those participants.
    """
    contribution = workshop.contribution
    public = {**messages_actions.build_contribution_context(contribution), **(context or {})}
    participants = list(workshop.participants.exclude(contact=None).select_related("contact"))
    with use_language(contribution.language):
        for participant in participants:
            assert participant.contact is not None
            notify(
                to=[participant.contact],
                key=f"{template}:{workshop.pk}:{dedupe_key}",
                territory=contribution.territory,
                email=Email(template=template, context=public, once={**(once or {}), "name": participant.nickname}),
            )
    return participants


def list_unsent_emails(workshop: Workshop) -> list[tuple[Participant, OutgoingEmail]]:
    """Return (participant, email) for each participant whose latest email has not been sent."""
    people = {participant.contact_id: participant for participant in workshop.participants.exclude(contact=None)}
    latest = {email.contact_id: email for email in OutgoingEmail.objects.filter(contact__in=list(people))}
    return [(people[key], email) for key, email in latest.items() if email.sent_at is None]
