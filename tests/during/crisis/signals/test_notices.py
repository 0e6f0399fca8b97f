"""Public notices about signals: verified, separately worded, corrected when wrong."""

from datetime import timedelta
from typing import Any

import pytest
from django.core.exceptions import PermissionDenied

from boucle.during.crisis.enums import Direction, FirstHand, VerificationLevel
from boucle.during.crisis.models import Notice, Signal
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.actions.verification import Evidence
from boucle.during.crisis.signals.notices import actions
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

CLOSED = {"title": "La rue de la Gare est fermée", "topic": "road", "address": "12 bis, rue de la Gare"}
CLEAN = {"title": "L’eau du robinet est bonne à boire", "topic": "water"}
SEEN = Evidence(first_hand=FirstHand.TEAM, note="patrouille 2")


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def road(crew: Crew) -> Signal:
    """A closed road, confirmed."""
    made = rooms.signal(crew.room, "Rue coupée chez Mme Dupont", "On ne passe plus")
    return verification.confirm_signal(signal=made, user=crew.checker, evidence=SEEN)


@scenes.scene
def rumour(crew: Crew) -> Signal:
    """Poisoned water, denied."""
    made = rooms.signal(crew.room, "L’eau est empoisonnée !!!")
    return verification.deny_signal(signal=made, user=crew.checker, evidence=Evidence(note="analyses de 16 h"))


def publish(signal: Signal, crew: Crew, **content: Any) -> Notice:
    return actions.publish_notice(signal=signal, user=crew.press, role="Communication", content=content)


def state(notice: Notice) -> str:
    notice.contribution.refresh_from_db()
    return notice.contribution.state


def test_only_a_checked_signal_gives_a_notice_by_somebody_who_may_publish(crew: Crew, road: Signal) -> None:
    unchecked = rooms.signal(crew.room, "Le gymnase brûle")
    with pytest.raises(NotAllowedError):
        publish(unchecked, crew, **CLOSED)
    with pytest.raises(PermissionDenied):
        actions.publish_notice(signal=road, user=crew.phone, content=CLOSED)
    with pytest.raises(NotAllowedError):
        publish(road, crew, title=" ")
    notice = publish(road, crew, **CLOSED)
    assert (state(notice), notice.signal, notice.is_denial) == (State.PUBLISHED, road, False)
    line = crew.room.entries.order_by("-number")[0]
    assert (line.direction, line.written_by, line.role) == (Direction.OUT, crew.press, "Communication")


def test_a_notice_names_a_street_never_a_house(crew: Crew, road: Signal) -> None:
    row = publish(road, crew, **CLOSED, lat=45.7331234, lon=4.9139876).contribution
    assert (row.address, row.lat, row.lon) == ("rue de la Gare", 45.733, 4.914)


def test_no_page_publishes_a_notice_whose_signal_is_not_checked(crew: Crew, road: Signal) -> None:
    row = publish(road, crew, **CLOSED).contribution
    verification.retract_decision(signal=road, user=crew.mayor, reason="C’était l’autre rue")
    row.refresh_from_db()
    with pytest.raises(NotAllowedError):
        lifecycle_actions.restore(contribution=row, by=Principal(user=crew.mayor))


def test_a_denial_states_what_is_false_and_what_is_true(crew: Crew, rumour: Signal) -> None:
    with pytest.raises(NotAllowedError):
        publish(rumour, crew, **CLEAN)
    notice = publish(rumour, crew, **CLEAN, said="L’eau est empoisonnée", seen="Groupes de la vallée")
    assert notice.is_denial
    text = notices_queries.build_share_text(notice, "https://ville.example/checked/ABC/", is_exercise=False)
    assert "L’eau est empoisonnée" in text.splitlines()[0] and "bonne à boire" in text
    words = notices_queries.build_share_text(notice, "", is_exercise=True).splitlines()
    assert words[0] == words[-1] != text.splitlines()[0]


def test_a_corrected_notice_shows_its_previous_text(crew: Crew, road: Signal) -> None:
    first = publish(road, crew, **CLOSED)
    again = publish(road, crew, **CLOSED)
    assert again == first and notices_queries.list_corrections(first) == []
    corrected = actions.publish_notice(signal=road, user=crew.checker, content=CLOSED | {"title": "Rue du Lac fermée"})
    assert (corrected, corrected.contribution.title) == (first, "Rue du Lac fermée")
    assert [each.title for each in notices_queries.list_corrections(corrected)] == [CLOSED["title"]]


def test_a_reversed_decision_is_retracted_publicly_and_links_to_the_truth(crew: Crew, road: Signal) -> None:
    wrong = publish(road, crew, **CLOSED)
    with pytest.raises(NotAllowedError):
        verification.retract_decision(signal=road, user=crew.phone, reason="Erreur")
    verification.retract_decision(signal=road, user=crew.mayor, reason="On passe, dit Mme Dupont")
    assert state(wrong) == State.ARCHIVED
    (change,) = notices_queries.list_changes(wrong.contribution.territory, None)
    assert change.is_wrong and "Dupont" not in change.title
    assert notices_queries.find_replacement(wrong) is None
    denied = verification.deny_signal(signal=road, user=crew.mayor, evidence=SEEN)
    right = publish(denied, crew, title="La rue est ouverte", said="La rue de la Gare est fermée")
    assert right != wrong and notices_queries.find_replacement(wrong) == right


def test_an_ended_notice_leaves_the_lists_and_a_notice_can_be_extended(crew: Crew, road: Signal) -> None:
    now = clock.now()
    notice = publish(road, crew, **CLOSED, until=(now + timedelta(hours=1)).isoformat())
    assert actions.archive_expired_notices() == 0
    with clock.freeze(now + timedelta(hours=2)):
        assert actions.archive_expired_notices() == 1
        assert state(notice) == State.ARCHIVED
        assert not notices_queries.list_changes(notice.contribution.territory, None)[0].is_wrong
        assert publish(road, crew, **CLOSED, until="") == notice
        assert state(notice) == State.PUBLISHED
        actions.end_notice(notice=notice, user=crew.press)
        assert (state(notice), notice.until) == (State.ARCHIVED, clock.now())
        with pytest.raises(NotAllowedError):
            actions.end_notice(notice=notice, user=crew.press)
    assert road.verification_level == VerificationLevel.CONFIRMED
