"""Alarms and warnings outlive the match that they came from, and messages respect verification levels."""

from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.mutual_aid.enums import Event, Stage, TrustLevel
from boucle.during.mutual_aid.matching.actions import periodic, reports, withdrawal, workflow
from boucle.during.mutual_aid.models import Match, Need, Note
from boucle.during.mutual_aid.queries.callbacks import select_callbacks
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts
from tests.factories import mutual_aid as mutual_aid_factories
from tests.factories.mutual_aid import read, staff_path
from tests.html_forms import submit

LANDLINE = "04 65 71 20 01"


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


@pytest.fixture
def staff(place: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(place, name="Nadia"))
    return client


def press(staff: Client, need: Need, do: str, **typed: object) -> str:
    view = {"view": "close"} if do in ("met", "unmet") else {}
    page = submit(staff, staff.get(staff_path(need), view), do=do, follow=True, **typed)
    assert page.status_code == 200
    return page.text


def call(staff: Client, need: Need, do: str = "unanswered", times: int = 1) -> None:
    for _attempt in range(times):
        press(staff, need, do, notification=need.notifications.filter(is_for_helper=False).latest("pk").pk)


def list_pending(need: Need) -> list[str]:
    return [each.event for each in select_callbacks().filter(need=need, is_for_helper=False).order_by("pk")]


def propose(place: Territory, need: Need) -> Match:
    return workflow.propose_match(need=need, offer=mutual_aid_factories.offer(place)[0], user=None)


def report_elsewhere(place: Territory, need: Need) -> tuple[Match, Match]:
    """The match of `need`, and the one in which another requester reports its volunteer."""
    helper, _ = mutual_aid_factories.offer(place, people=2)
    match, other = (
        mutual_aid_factories.agreed(need, helper),
        mutual_aid_factories.agreed(mutual_aid_factories.need(place, "Du lait")[0], helper),
    )
    return match, reports.report_match(match=other, is_helper=False)


@pytest.mark.parametrize("ending", ["expiry", "cancellation", "withdrawal"])
def test_an_unreachable_requester_stays_urgent_after_the_match(place: Territory, staff: Client, ending: str) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    match = propose(place, need)
    call(staff, need, times=3)
    if ending == "expiry":
        with clock.freeze(clock.now() + timedelta(days=3)):
            periodic.process_matches()
    elif ending == "cancellation":
        press(staff, need, "cancel")
    else:
        withdrawal.end_matches(match.offer.contribution)
    match.refresh_from_db()
    assert match.ended_at and mutual_aid_factories.items("need")[0].is_urgent
    assert "une visite est nécessaire" in read(staff, staff_path(need))
    press(staff, need, "lower")
    propose(place, need)
    assert not any(
        item.is_urgent for item in mutual_aid_factories.items("need") + mutual_aid_factories.items("callback")
    )


@pytest.mark.parametrize("is_reached", [False, True])
def test_unanswered_calls_add_up_until_the_person_is_reached(place: Territory, staff: Client, is_reached: bool) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    propose(place, need)
    call(staff, need, times=2)
    if is_reached:
        call(staff, need, "called")
    press(staff, need, "cancel")
    propose(place, need)
    call(staff, need)
    assert mutual_aid_factories.items("need")[0].is_urgent != is_reached


def test_reopening_keeps_the_alarm_of_an_unanswered_closing_call(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    workflow.close_need(need, Stage.UNMET, outcome="Personne de libre")
    call(staff, need, times=3)
    assert mutual_aid_factories.items("need") == []
    press(staff, need, "reopen")
    assert mutual_aid_factories.items("need")[0].is_urgent


def test_a_warning_stays_until_it_is_delivered(place: Territory, staff: Client) -> None:
    need, secret = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    report_elsewhere(place, need)
    assert {item.status for item in mutual_aid_factories.items("need")} == {"bénévole suspendu"}
    press(staff, need, "cancel")
    propose(place, need)
    assert (
        list_pending(need) == [Event.PAUSED, Event.ENDED, Event.ASKED]
        and mutual_aid_factories.items("callback")[0].is_urgent
    )
    assert "Ne faites pas entrer ce bénévole" in read(Client(), f"/neighbours/need/{secret}/")
    assert "a eu le nom, l’adresse" in read(staff, f"/t/{place.slug}/neighbours/board/callbacks/")
    press(staff, need, "met")
    assert list_pending(need) == [Event.PAUSED, Event.ENDED]
    shown = need.notifications.get(event=Event.PAUSED, is_for_helper=False)  # by a page opened before the other
    read(staff, f"{staff_path(need)}do/", do="called", notification=shown.pk)
    assert list_pending(need) == [Event.ENDED]


def test_a_dismissed_report_lifts_the_warning(place: Territory) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    reports.decide_report(match=report_elsewhere(place, need)[1], keeps_apart=False)
    assert list_pending(need) == [Event.AGREED]


def test_a_suspension_without_a_report_warns_too(place: Territory) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    volunteers_actions.suspend(
        offer=mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0]).offer, user=None, reason="Plainte"
    )
    assert "Ne faites pas entrer" in select_callbacks().get(is_for_helper=False).text


@pytest.mark.parametrize(("ending", "pending"), [("met", [Event.OVER]), ("unmet", [Event.ENDED, Event.OVER])])
def test_a_cancelled_visit_is_announced(place: Territory, staff: Client, ending: str, pending: list[Event]) -> None:
    need, secret = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    press(staff, need, "cancel")
    propose(place, need)
    assert list_pending(need) == [Event.ENDED, Event.ASKED]
    assert "ne viendra pas" in read(Client(), f"/neighbours/need/{secret}/")
    press(staff, need, ending, outcome="Personne de libre")
    assert list_pending(need) == pending


@pytest.mark.parametrize(("calls", "stage"), [(0, Stage.GOING), (1, Stage.WAITING)])
def test_a_follow_up_by_phone_expires_once_tried(place: Territory, staff: Client, calls: int, stage: Stage) -> None:
    need, _ = mutual_aid_factories.need(place, email="", phone=LANDLINE)
    mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    with clock.freeze(clock.now() + timedelta(days=3)):
        periodic.process_matches()
    call(staff, need, times=calls)
    with clock.freeze(clock.now() + timedelta(days=7)):
        periodic.process_matches()
    need.refresh_from_db()
    assert need.stage == stage


def test_the_callback_of_an_emergency_asks_who_is_answering(place: Territory, staff: Client) -> None:
    need, _ = mutual_aid_factories.need(place, "Il est inconscient et ne respire plus", email="", phone=LANDLINE)
    assert "peut parler librement" in press(staff, need, "refer", service="Police")


@pytest.mark.parametrize(
    ("text", "level"),
    [
        ("Le digicode est 4821B", TrustLevel.REACHED),
        ("Le code de ma carte est 4821", TrustLevel.VOUCHED),
        ("Pouvez-vous garder ma fille de 4 ans", TrustLevel.CHECKED),
    ],
)
def test_a_message_above_the_helpers_level_is_withheld(
    place: Territory, staff: Client, text: str, level: TrustLevel
) -> None:
    need, secret = mutual_aid_factories.need(place)
    match, user = mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0]), accounts.coordinator(place)
    volunteers_actions.set_trust(offer=match.offer, user=user, trust=TrustLevel(level - 1))
    path, data = f"/neighbours/need/{secret}/match/", {"match": match.pk, "do": "write", "text": text}
    for response in (Client().post(path, data), staff.post(f"{staff_path(need)}do/", data)):
        page = response.content.decode()
        assert response.status_code == 422 and f"{text}</textarea>" in page and "pas assez vérifié" in page
    assert {note.is_withheld for note in Note.objects.all()} == {True}
    assert not need.notifications.filter(event=Event.NOTE).exists()
    volunteers_actions.set_trust(offer=match.offer, user=user, trust=level)
    read(Client(), path, **data)
    assert Note.objects.get(is_withheld=False).text == text


def test_a_withheld_emergency_reaches_staff(place: Territory) -> None:
    need, secret = mutual_aid_factories.need(place)
    match = mutual_aid_factories.agreed(need, mutual_aid_factories.offer(place)[0])
    data = {"match": match.pk, "do": "write", "text": "Ma fille de 4 ans est inconsciente et ne respire plus"}
    page = Client().post(f"/neighbours/need/{secret}/match/", data).content.decode()
    assert "112" in page and mutual_aid_factories.items("need")[0].is_urgent and Note.objects.get().is_withheld


def test_a_requester_is_told_that_the_name_she_gave_is_shared_whole(place: Territory, client: Client) -> None:
    need, hers = mutual_aid_factories.need(place)
    need.contribution.contacts.update(name="Odette Lambert")
    offer, his = mutual_aid_factories.offer(place)
    match = workflow.propose_match(need=need, offer=offer, user=None)
    match = workflow.answer_match(match=match, is_helper=True, agrees=True)
    assert "verra le nom que vous avez donné" in read(client, f"/neighbours/need/{hers}/")
    assert "Lambert" not in read(client, f"/neighbours/offer/{his}/")
    workflow.answer_match(match=match, is_helper=False, agrees=True)
    assert "Odette Lambert" in read(client, f"/neighbours/offer/{his}/")
