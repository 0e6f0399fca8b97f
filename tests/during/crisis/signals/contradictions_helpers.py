"""Helpers that `test_contradictions.py` shares with other tests."""

from boucle.during.crisis.enums import FirstHand, Origin
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.notices import actions as notices_actions
from tests.during.crisis.signals.attention_helpers import deny, receive

SEEN = verification.Evidence(first_hand=FirstHand.values[0], note="Patrouille")
RUMOUR = "On dit sur Facebook que le barrage de Sainte-Cécile a débordé, c'est vrai ?"


def publish_denial(crew):
    rumour = receive(crew, RUMOUR, Origin.RESIDENT, place="14 rue Basse")
    deny(crew, rumour)
    content = {"title": "Le barrage tient", "said": "Le barrage a débordé"}
    return notices_actions.publish_notice(signal=rumour, user=crew.mayor, content=content)
