"""Publish a consultation's decision and notify participants."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import rules
from boucle.together.consultations.decisions.queries import list_decidable_items
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.ideas import actions as ideas_actions
from boucle.together.consultations.models import Consultation, Decision, Item, Outcome
from boucle.together.consultations.setup.actions import lock_consultation

MAX_TEXT_LENGTH, MAX_REASON_LENGTH = 8000, 1000


@dataclass(frozen=True)
class ItemOutcome:
    """Whether the decision adopts an item (`is_kept`), and why."""

    is_kept: bool
    reason: str


@transaction.atomic
def publish_decision(
    *, consultation: Consultation, user: User, text: str, review_on: date, outcomes: Mapping[Item, ItemOutcome]
) -> Decision:
    """Publish the decision and email the panel and the statement authors.

    Raise NotAllowedError if the consultation is not closed or already decided, the text is empty, the review date is
    not in the future, or an item lacks an outcome or a reason.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    _check_decidable(locked)
    cleaned = core_text.clean(text)
    if not cleaned:
        raise NotAllowedError(_("Enter the decision."))
    if len(cleaned) > MAX_TEXT_LENGTH:
        raise NotAllowedError(_("Shorten the decision: it has more than 8,000 characters."))
    if review_on <= clock.today():
        raise NotAllowedError(_("The review date must be in the future."))
    decision = Decision.objects.create(
        consultation=locked, text=cleaned, decided_at=clock.now(), decided_by=user, review_on=review_on
    )
    Outcome.objects.bulk_create(
        _build_outcome(decision, item, outcomes.get(item)) for item in list_decidable_items(locked)
    )
    locked.stage = Stage.DECIDED
    locked.save(update_fields=["stage"])
    _notify_participants(locked)
    ideas_actions.notify_authors(locked)
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
    return decision


def _check_decidable(consultation: Consultation) -> None:
    if consultation.stage == Stage.DECIDED:
        raise NotAllowedError(_("The decision is published already."))
    if consultation.stage != Stage.CLOSED:
        raise NotAllowedError(_("Close the consultation first: the decision comes once everybody has answered."))


def _build_outcome(decision: Decision, item: Item, choice: ItemOutcome | None) -> Outcome:
    if choice is None:
        raise NotAllowedError(_("Specify whether “%(item)s” is selected.") % {"item": truncate(item.text)})
    reason = core_text.clean_line(choice.reason)
    if not reason:
        raise NotAllowedError(_("Enter a reason for “%(item)s”.") % {"item": truncate(item.text)})
    if len(reason) > MAX_REASON_LENGTH:
        raise NotAllowedError(
            _("Shorten the reason for “%(item)s”: 1,000 characters at most.") % {"item": truncate(item.text)}
        )
    return Outcome(decision=decision, item=item, is_kept=choice.is_kept, reason=reason)


def _notify_participants(consultation: Consultation) -> None:
    invited = Contact.objects.filter(panellist__consultation=consultation, panellist__left_on=None)
    authors = Contact.objects.authors().filter(contribution__statement__consultation=consultation)
    by_address: dict[str, list[Contact]] = {}
    for contact in [*invited.order_by("id"), *authors.order_by("id")]:
        if contact.email:
            by_address.setdefault(contact.email.lower(), []).append(contact)
    for contacts in by_address.values():
        _send_decision_email(consultation, contacts)


def _send_decision_email(consultation: Consultation, contacts: list[Contact]) -> None:
    """Send one email that names all the people who share its address."""
    contact = contacts[0]
    names = dict.fromkeys(each.name for each in contacts if each.name)
    messages_actions.notify(
        to=[contact],
        key=f"{Template.PANEL_DECISION}:{consultation.pk}:{contact.pk}",
        email=messages_actions.Email(
            template=Template.PANEL_DECISION,
            once={"name": ", ".join(names)},
            context=messages_actions.build_contribution_context(consultation.contribution),
            is_key_personal=True,
        ),
    )
