"""Content hooks and rate limits. The other actions are in each feature's folder, such as `ballots`."""

from typing import Any

from django.http import HttpRequest

from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.models import Consultation, Statement

CONSULTATION_FIELDS = ("method", "access")

MAX_JOINS = 1000
MAX_STATEMENTS = 1000


def save_consultation_content(contribution: Contribution, content: dict[str, Any]) -> None:
    consultation = Consultation.objects.filter(pk=contribution.pk).first() or Consultation(contribution=contribution)
    for name in CONSULTATION_FIELDS:
        if name in content:
            setattr(consultation, name, content[name])
    consultation.save(force_insert=consultation._state.adding)


def create_statement_if_missing(contribution: Contribution, content: dict[str, Any]) -> None:
    """Create the Statement row for a first revision. A later revision never moves it to another consultation."""
    if not Statement.objects.filter(pk=contribution.pk).exists():
        consultation = Consultation.objects.get(contribution__reference=content["consultation"])
        Statement.objects.create(contribution=contribution, consultation=consultation)


def consume_join_quota(request: HttpRequest) -> bool:
    """Count one join against the visitor's IP address, and return False if it is over the limit."""
    return guard_actions.allow_request(request, scope="joins", limit=MAX_JOINS)


def consume_statement_quota(request: HttpRequest) -> bool:
    """Count one statement against the visitor's IP address, and return False if it is over the limit."""
    return guard_actions.allow_request(request, scope="statements", limit=MAX_STATEMENTS)
