"""The content of a project sheet."""

from datetime import date

from django.utils import timezone

from boucle.together.workshops.models import Card


def get_fields(card: Card) -> dict[str, str]:
    """Return a sheet's fields by name. Once it is confirmed, its task says who is responsible and by when."""
    fields = {**card.project, "title": card.text}
    if card.task is not None:
        due_at = card.task.due_at
        fields |= {"carrier": card.task.role, "due_on": timezone.localdate(due_at).isoformat() if due_at else ""}
    return fields


def get_deadline(card: Card) -> date | None:
    due_on = get_fields(card).get("due_on")
    return date.fromisoformat(due_on) if due_on else None
