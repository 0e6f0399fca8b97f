"""Link a workshop to what comes before and after it.

Import a consultation's themes as cards, link a card to a change to a plan, and email the decision on that change.
"""

from collections.abc import Collection
from typing import Any
from uuid import uuid5

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.models import Note
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.together.consultations.models import Consultation
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.enums import TYPES_WITH_THEMES
from boucle.together.workshops.lineage import queries
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions import base


@transaction.atomic
def import_themes(*, step: Step, user: User, keys: Collection[str]) -> list[Card]:
    """Create a card for each consultation theme in `keys`, with its quotes and verdict. A repeat adds no card."""
    locked = base.lock_step(step, user)
    rules.check_step_type(locked, *TYPES_WITH_THEMES)
    themes = [theme for theme in queries.list_themes(locked.workshop, user) if theme.key in keys]
    if not themes:
        raise NotAllowedError(_("Tick at least one theme."))
    imported = []
    for theme in themes:
        key = uuid5(locked.workshop.contribution.uid, f"{locked.pk} {theme.key}")
        card = cards.insert_card(locked, theme.label[: cards.MAX_CARD_LENGTH], cards.Place(), None, key)
        card.consultation = theme.consultation
        card.delphi = theme.delphi
        card.save(update_fields=["consultation", "delphi"])
        card.quotes.add(*theme.quotes)
        imported.append(card)
    base.reload_step_pages(locked)
    return imported


def refresh_verdicts(sender: object, consultation: Consultation, **options: Any) -> None:
    """Give a later round's verdicts to the cards already imported. An ended workshop keeps what its room saw."""
    imported = Card.objects.filter(consultation=consultation, step__workshop__ended_at=None).select_related(
        "step__workshop"
    )
    proposals = [card for card in imported if card.delphi]
    found = queries.map_verdicts(consultation) if proposals else {}
    for card in proposals:
        card.delphi = found.get(card.delphi["item"], card.delphi)
    Card.objects.bulk_update(proposals, ["delphi"])
    for workshop in {card.step.workshop for card in proposals}:
        base.reload_pages(workshop)


def link_proposal(proposal: Contribution, *, card: Card, user: User) -> None:
    rules.check_facilitate(card.step.workshop, user)
    card.became.add(proposal)


def notify_plan_decision(sender: object, note: Note, **options: Any) -> None:
    """Email the decision on a proposed plan change. It goes to the participants of the workshop that proposed it."""
    for card in Card.objects.filter(became=note.pk).select_related("step__workshop__contribution"):
        workshop = card.step.workshop
        change = queries.PlanChange(card, note)
        path = reverse("plans:note", args=[note.contribution.reference]) if note.is_public else note.source_url
        emails.notify_participants(
            workshop,
            Template.WORKSHOP_DECISION,
            dedupe_key=f"{note.pk}:{note.answered_at:%Y%m%d%H%M%S%f}",
            context={
                "proposal": card.full_text,
                "section": change.section_title,
                "fate": str(note.resolution),
                "answer": change.answer,
            },
            once={"private_path": path},
        )
