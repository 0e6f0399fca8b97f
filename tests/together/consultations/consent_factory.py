"""A consent process that reaches its steps by the real actions."""

from typing import Any

from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.enums import Access, ConsentStep, Method, ObjectionOutcome
from boucle.together.consultations.models import Consultation, Objection, Participant
from tests.factories import consultations as consultations_factories

TEXT = "La commune ouvre la salle des fêtes chaque soir de coupure."
MENDED = "La commune ouvre la salle des fêtes chaque soir de coupure, avec un agent de soin."


def begun(*, access: Access = Access.PUBLIC, **settings: Any) -> Consultation:
    """A proposal that is written, and open to questions."""
    row = consultations_factories.consultation(Method.CONSENT, access=access, **settings)
    user = consultations_factories.facilitator(row)
    consent_actions.save_proposal(consultation=row, user=user, text=TEXT)
    if access == Access.PANEL:
        consultations_factories.invited(row, 3)
    consent_actions.start_consent(consultation=row, user=user)
    row.refresh_from_db()
    return row


def advance_to(step: ConsentStep, row: Consultation | None = None) -> Consultation:
    row = row or begun()
    while row.step != step:
        row = consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row))
    return row


def objected(row: Consultation, reason: str = "Personne ne surveille les appareils.") -> tuple[Objection, Participant]:
    participant, _code = consultations_factories.participant(row)
    return consent_actions.raise_objection(
        participant=participant, reason=reason, amendment="Un agent de soin est présent."
    ), participant


def advance_to_integration() -> tuple[Consultation, Objection, Participant]:
    row = advance_to(ConsentStep.OBJECT)
    objection, participant = objected(row)
    return (
        consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row)),
        objection,
        participant,
    )


def decided_by(row: Consultation, *values: int) -> Consultation:
    """These answers to the last question, then the close."""
    row = advance_to(ConsentStep.DECIDE, row)
    for value in values:
        participant, code = consultations_factories.participant(row)
        consent_actions.cast_final_vote(participant=participant, code=code, value=value)
    return consultations_factories.close(row)


def upheld(row: Consultation, objection: Objection) -> Objection:
    user = consultations_factories.facilitator(row)
    return consent_actions.settle_objection(
        objection=objection, user=user, outcome=ObjectionOutcome.UPHELD, resolution="Le risque reste entier."
    )
