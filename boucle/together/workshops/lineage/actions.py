"""Link a workshop to what comes before and after it.

Import a consultation's themes as cards, propose a card as a change to a plan, and email the decision on that change.
"""

from collections.abc import Collection
from typing import Any
from uuid import UUID, uuid5

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.enums import NoteType, Speaker
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.enums import TYPES_WITH_THEMES
from boucle.together.workshops.lineage import queries
from boucle.together.workshops.models import Card, Step, Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions import base


@transaction.atomic
def import_themes(*, step: Step, user: User, keys: Collection[str]) -> list[Card]:
    """Create a card for each consultation theme in `keys`, with its quotes. Importing a theme again adds no card."""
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
        card.save(update_fields=["consultation"])
        card.quotes.add(*theme.quotes)
        imported.append(card)
    base.reload_step_pages(locked)
    return imported


@transaction.atomic
def propose_plan_change(
    *, card: Card, user: User, section: Section, reason: str, proposed: str, form_key: UUID | None = None
) -> Note:
    """Propose a new text for a plan section.

    The proposal is an ordinary comment (Note) on the plan, linked to the card.
    """
    workshop = card.step.workshop
    rules.check_facilitate(workshop, user)
    by = lifecycle_rules.Principal(user=user)
    contribution = notes_actions.submit_note(
        section=section,
        text=reason,
        variety=NoteType.CHANGE,
        by=by,
        form_key=form_key,
        proposed=proposed,
        speaker=Speaker.OTHER,
    ).contribution
    lifecycle_actions.create_link(source=contribution, target=workshop.contribution, type=LinkType.LEARNT_FROM, by=by)
    card.became.add(contribution)
    return Note.objects.get(pk=contribution.pk)


def notify_plan_decision(sender: object, note: Note, **options: Any) -> None:
    """Email the decision on a proposed plan change. It goes to the participants of the workshop that proposed it."""
    for workshop in Workshop.objects.filter(steps__cards__became=note.pk).distinct():
        emails.notify_participants(
            workshop,
            Template.WORKSHOP_DECISION,
            dedupe_key=f"{note.pk}:{note.answered_at:%Y%m%d%H%M%S%f}",
            context={
                "proposal": note.contribution.title,
                "section": (note.taken_into or note.section).contribution.title,
                "fate": str(note.fate),
                "answer": note.answer,
            },
            once={"private_path": reverse("plans:note", args=[note.contribution.reference])},
        )
