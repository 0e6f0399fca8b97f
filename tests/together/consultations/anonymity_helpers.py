"""Helpers that `test_anonymity.py` shares with other tests."""

from boucle.together.consultations.models import Consultation
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.setup import actions as setup_actions
from tests.factories import consultations as consultations_factories


def panel(row: Consultation, number: int, name: str) -> list[panel_actions.Invitation]:
    group = setup_actions.add_group(consultation=row, user=consultations_factories.facilitator(row), name=name)
    return consultations_factories.invited(row, number, group=group)
