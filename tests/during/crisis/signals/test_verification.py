"""Signal verification: claims, the evidence required to confirm, and reversing a decision."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied

from boucle.during.crisis.enums import CLAIM_DURATION, FirstHand, Origin, VerificationLevel
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals import queries
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.actions.verification import Evidence
from boucle.during.crisis.signals.engine import independence
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations import actions as situations_actions
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

WORDS = "Le pont de Bron est coupé"


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def bridge(crew: Crew) -> Signal:
    """Reported three times: twice independently, once as a duplicate of the first."""
    return rooms.signal(crew.room, WORDS, "On ne passe plus au pont de Bron", copied=WORDS)


def list_levels(signal: Signal) -> list[str]:
    return list(signal.checks.values_list("target", flat=True))


def test_duplicates_and_one_author_count_as_one_source() -> None:
    said = [
        independence.MessageRef(1, "awa", None),
        independence.MessageRef(2, "", 1),
        independence.MessageRef(3, "awa", None),
        independence.MessageRef(4, "", None),
    ]
    voices = independence.group_by_source(said)
    assert voices == {1: 1, 2: 1, 3: 1, 4: 4}
    assert independence.count_sources(voices, {1, 2, 3}) == 1
    assert independence.count_sources(voices, {2, 4, 99}) == 2
    chain = [independence.MessageRef(3, "", 2), independence.MessageRef(2, "", 1), independence.MessageRef(1, "", None)]
    assert set(independence.group_by_source(chain).values()) == {1}


def test_a_verification_claim_is_visible_to_all_until_it_expires(crew: Crew, bridge: Signal) -> None:
    held = verification.claim_signal(signal=bridge, user=crew.phone, role="Telephone")
    assert (held.verification_level, held.holder) == (VerificationLevel.CHECKING, crew.phone)
    with pytest.raises(NotAllowedError, match="Telephone"):
        verification.claim_signal(signal=bridge, user=crew.checker)
    with clock.freeze(clock.now() + CLAIM_DURATION - timedelta(minutes=1)):
        assert verification.release_expired_claims() == 0
        verification.claim_signal(signal=bridge, user=crew.phone)  # more time
    with clock.freeze(clock.now() + CLAIM_DURATION + timedelta(minutes=1)):
        assert verification.release_expired_claims() == 0
    with clock.freeze(clock.now() + 2 * CLAIM_DURATION):
        assert verification.release_expired_claims() == 1
    bridge.refresh_from_db()
    assert (bridge.verification_level, bridge.holder) == (VerificationLevel.REPORTED, None)
    assert list_levels(bridge) == [VerificationLevel.CHECKING, VerificationLevel.REPORTED]


def test_somebody_who_knows_more_takes_over_and_it_is_logged(crew: Crew, bridge: Signal) -> None:
    verification.claim_signal(signal=bridge, user=crew.phone)
    verification.release_signal(signal=bridge, user=crew.checker)
    verification.claim_signal(signal=bridge, user=crew.checker, role="Checker", is_taking_over=True)
    verification.release_signal(signal=bridge, user=crew.checker)
    assert list_levels(bridge) == [VerificationLevel.CHECKING, VerificationLevel.CHECKING, VerificationLevel.REPORTED]
    lines = list(crew.room.entries.order_by("number").values_list("text", "written_by", "signal"))
    assert len(lines) == 3
    assert "Telephone" in lines[1][0] and lines[1][1:] == (crew.checker.pk, bridge.pk)
    with pytest.raises(PermissionDenied):
        verification.claim_signal(signal=bridge, user=crew.outsider)


def test_a_rumour_is_not_confirmed_by_two_duplicates_of_itself(crew: Crew, bridge: Signal) -> None:
    first, second, copy = Message.objects.filter(signal=bridge).order_by("id").values_list("id", flat=True)
    for ticked in ([], [first], [first, copy], [first, 10**9]):
        with pytest.raises(NotAllowedError):
            verification.confirm_signal(signal=bridge, user=crew.checker, evidence=Evidence(ticked))
    assert list_levels(bridge) == []
    done = verification.confirm_signal(signal=bridge, user=crew.checker, evidence=Evidence([second, copy]))
    assert done.verification_level == VerificationLevel.CONFIRMED
    check = bridge.checks.get()
    assert (check.messages, check.by, check.source) == ([second, copy], crew.checker, VerificationLevel.REPORTED)
    again = verification.confirm_signal(signal=bridge, user=crew.checker, evidence=Evidence([second, copy]))
    assert (
        again.verification_level == VerificationLevel.CONFIRMED and bridge.checks.count() == 1
    )  # the form was sent twice
    with pytest.raises(NotAllowedError):
        verification.deny_signal(signal=bridge, user=crew.mayor, evidence=Evidence(note="J’y suis passée"))


def test_one_who_knows_at_first_hand_is_enough_and_is_named(crew: Crew, bridge: Signal) -> None:
    with pytest.raises(NotAllowedError):
        verification.confirm_signal(signal=bridge, user=crew.checker, evidence=Evidence(first_hand=FirstHand.TEAM))
    evidence = Evidence(first_hand=FirstHand.TEAM, note="patrouille 2, à 18 h 05")
    verification.confirm_signal(signal=bridge, user=crew.checker, evidence=evidence)
    assert "patrouille 2" in bridge.checks.get().note
    team = rooms.signal(crew.room, "Barrière posée", origin=Origin.FIELD)
    verification.confirm_signal(signal=team, user=crew.checker, evidence=Evidence([team.messages.get().pk]))


def test_a_denial_requires_evidence(crew: Crew, bridge: Signal) -> None:
    with pytest.raises(NotAllowedError):
        verification.deny_signal(signal=bridge, user=crew.checker, evidence=Evidence())
    denied = verification.deny_signal(
        signal=bridge, user=crew.checker, evidence=Evidence(note="La police y est : on passe")
    )
    assert denied.verification_level == VerificationLevel.DENIED


def test_a_wrong_decision_is_reversed_with_a_reason_and_stays_in_the_history(crew: Crew, bridge: Signal) -> None:
    with pytest.raises(NotAllowedError):
        verification.retract_decision(signal=bridge, user=crew.checker, reason="Erreur")
    verification.deny_signal(signal=bridge, user=crew.checker, evidence=Evidence(note="On passe"))
    with pytest.raises(NotAllowedError):
        verification.retract_decision(signal=bridge, user=crew.checker, reason=" ")
    back = verification.retract_decision(signal=bridge, user=crew.mayor, reason="C’était l’autre pont")
    assert (back.verification_level, back.holder) == (VerificationLevel.CHECKING, crew.mayor)
    assert list_levels(bridge) == [VerificationLevel.DENIED, VerificationLevel.CHECKING]
    assert bridge.checks.order_by("-id")[0].note == "C’était l’autre pont"


def test_a_stale_page_decides_nothing(crew: Crew, bridge: Signal) -> None:
    verification.claim_signal(signal=bridge, user=crew.checker)
    verification.release_signal(signal=bridge, user=crew.checker)
    with pytest.raises(NotAllowedError):
        verification.deny_signal(signal=bridge, user=crew.mayor, evidence=Evidence(note="Non"), seen=0)


def test_a_merged_signal_is_frozen_and_one_of_a_closed_situation_is_not(crew: Crew, bridge: Signal) -> None:
    other = rooms.signal(crew.room, "Odeur de gaz")
    Signal.objects.filter(pk=other.pk).update(merged_into=bridge)
    with pytest.raises(NotAllowedError):
        verification.claim_signal(signal=other, user=crew.checker)
    verification.claim_signal(signal=bridge, user=crew.checker)
    situations_actions.close(situation=crew.room.situation, by=crew.mayor, report={})
    with clock.freeze(clock.now() + 2 * CLAIM_DURATION):
        assert verification.release_expired_claims() == 1
    assert verification.claim_signal(signal=bridge, user=crew.mayor).holder == crew.mayor


def test_messages_with_new_information_are_offered_first(bridge: Signal) -> None:
    said = [(line.message.text, line.repeats, line.is_repeat) for line in queries.list_message_options(bridge)]
    assert said == [(WORDS, 1, False), ("On ne passe plus au pont de Bron", 0, False), (WORDS, 0, True)]
