"""Read the fields and deadline of a project sheet."""

from datetime import date

from django.utils import timezone

from boucle.together.workshops.models import Card


def get_fields(card: Card) -> dict[str, str]:
    """Return a project sheet's fields by name. For a confirmed sheet, the owner and deadline come from its task."""
    fields = {**card.project, "title": card.text}
    if card.task is not None:
        due_at = card.task.due_at
        fields |= {"carrier": card.task.role, "due_on": timezone.localdate(due_at).isoformat() if due_at else ""}
    return fields


def get_deadline(card: Card) -> date | None:
    due_on = get_fields(card).get("due_on")
    return date.fromisoformat(due_on) if due_on else None
