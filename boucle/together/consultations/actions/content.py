"""Create or update the Consultation or Statement row when a revision of its contribution is applied."""

from typing import Any

from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.models import Consultation, Statement

CONSULTATION_FIELDS = ("method", "access")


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
