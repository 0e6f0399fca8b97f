"""The JSON fields that consultations and statements add to their contribution's content."""

from typing import Any

from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.models import Consultation, Statement


def get_consultation_content(contribution: Contribution) -> dict[str, Any]:
    consultation = Consultation.objects.filter(pk=contribution.pk).first()
    return {"method": consultation.method, "access": consultation.access} if consultation is not None else {}


def get_statement_content(contribution: Contribution) -> dict[str, Any]:
    statement = Statement.objects.select_related("consultation__contribution").filter(pk=contribution.pk).first()
    return {"consultation": statement.consultation.contribution.reference} if statement is not None else {}
