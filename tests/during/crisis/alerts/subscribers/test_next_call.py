"""An alert's calls are made with "Next call", whatever else is known of the people to phone."""

from datetime import timedelta

import pytest

from boucle.during.cases.actions import reports
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber, PublicAlert
from boucle.during.crisis.people.actions import calls
from boucle.during.crisis.people.channels import describe_calls
from boucle.foundation.core import clock
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import send
from tests.during.crisis.alerts.subscribers.helpers import call_next, subscribe, work
from tests.factories import rooms

pytestmark = pytest.mark.essential


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.fixture
def alert(crew):
    subscribe(crew, "+33465710004", AlertChannel.CALL, name="Odette Essai")
    sent = send(crew)
    work()
    return sent


def record(alert, **report):
    return reports.record(case=alert.calls.get().case, report=reports.Report(**report))


def claim(crew):
    return calls.claim_next_call(room=crew.room, user=crew.phone)


@pytest.mark.parametrize("status", [CaseStatus.WELL, CaseStatus.REFUSES])
def test_somebody_who_gave_news_without_hearing_the_alert_is_still_read_it(crew, alert, client, status):
    case = record(alert, source=StatusSource.SELF, status=status)
    client.force_login(crew.phone)
    page = call_next(client, crew.room)
    assert page.redirect_chain == [(f"/room/{crew.room.pk}/people/{case.pk}/?calling=1", 302)]
    assert alert.texts[0]["steps"][0] in page.text
    record(alert, source=StatusSource.CALL, status=status, user=crew.phone)
    assert claim(crew) is None


@pytest.mark.parametrize("status", [CaseStatus.WELL, CaseStatus.REFUSES])
def test_an_unanswered_call_about_an_alert_comes_back_well_within_the_hour(crew, alert, status):
    case = record(alert, source=StatusSource.SELF, status=status)
    assert claim(crew) == case
    record(alert, source=StatusSource.CALL, is_unanswered=True, user=crew.phone)
    assert claim(crew) is None
    with clock.freeze(clock.now() + timedelta(minutes=21)):
        assert claim(crew) == case


def test_no_caller_takes_an_emergency_from_those_who_must_answer_it(crew, alert):
    case = record(alert, source=StatusSource.SELF, status=CaseStatus.HELP)
    assert claim(crew) is None
    assert [text.headline for text in describe_calls(case)["alerts"]] == [alert.headline]


def test_the_caller_also_gets_the_alert_in_the_subscribers_language(alert):
    [main] = alert.texts
    PublicAlert.objects.update(texts=[main, main | {"language": "nl"}, main | {"language": "en"}])
    AlertSubscriber.objects.update(language="en")
    assert [text.language for text in describe_calls(alert.calls.get().case)["alerts"]] == ["fr", "en"]
