"""Change a card's text without changing what people voted on."""

from django.db.models import Q

from boucle.together.workshops.enums import VOTING_TYPES
from boucle.together.workshops.formats import projects
from boucle.together.workshops.models import Card, Wording
from boucle.together.workshops.steps.actions import base
from boucle.together.workshops.steps.board import load_board


def reword(card: Card, text: str, project: dict[str, str] | None = None) -> None:
    """Save a card's text, and its project sheet if given. Call this inside a transaction.

    A card that was put to a vote gets a new version: open votes ask again, and closed ones keep the earlier text.
    Naming a project's owner or deadline does not change the proposal.
    """
    before = Card.objects.select_for_update(no_key=True).get(pk=card.pk)
    card.text = text
    card.project = before.project if project is None else project
    card.version = before.version
    if (text, projects.list_lines(card.project)) != (before.text, projects.list_lines(before.project)):
        workshop = card.step.workshop
        board = load_board(workshop)
        held = workshop.steps.filter(Q(began_at__isnull=False) | Q(marks__card=card), type__in=VOTING_TYPES).distinct()
        votes = [step for step in held if board.find_ballot_card(step, card.pk)]
        if votes or card.marks.exists():
            Wording.objects.create(card=card, version=before.version, text=before.text, project=before.project)
            card.version += 1
        for step in votes:
            base.reload_pages(workshop, f"step-{step.number}")
    card.save(update_fields=["text", "project", "version"])
