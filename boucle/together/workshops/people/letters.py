"""Letters to the participants who left an address."""

from collections.abc import Mapping
from typing import Any

from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter
from boucle.together.workshops.models import Participant, Workshop


def write_to_participants(
    workshop: Workshop,
    template: Template,
    *,
    mark: str,
    context: Mapping[str, Any] | None = None,
    once: Mapping[str, Any] | None = None,
) -> None:
    """One letter each; the same `mark` again writes none."""
    contribution = workshop.contribution
    for participant in workshop.participants.exclude(contact=None).select_related("contact"):
        messages.send(
            template=template,
            dedupe=f"{template}:{participant.pk}:{mark}",
            contact=participant.contact,
            context={**messages.facts(contribution), **(context or {})},
            once=once,
            language=contribution.language,
        )


def list_unsent_emails(workshop: Workshop) -> list[tuple[Participant, Letter]]:
    """The participants whose latest email is pending or has failed."""
    people = {each.contact_id: each for each in workshop.participants.exclude(contact=None)}
    latest = {email.contact_id: email for email in Letter.objects.filter(contact__in=list(people))}
    return [(people[key], email) for key, email in latest.items() if email.sent_at is None]
