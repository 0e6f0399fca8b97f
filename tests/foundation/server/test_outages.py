"""When nothing can be sent: the notice on staff pages, and `/ready`."""

import errno
import shutil
import sqlite3
import tempfile
from datetime import timedelta

import pytest
from django.db import OperationalError
from django.template import engines
from django.test import Client, RequestFactory

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages.actions.enqueue import enqueue_prerendered
from boucle.foundation.messages.enums import ErrorType
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import diagnostics, outages
from boucle.foundation.sms.enums import ErrorType as SmsErrorType
from boucle.foundation.sms.enums import Priority
from boucle.foundation.sms.models import GatewayState, OutgoingSms
from tests.factories import accounts, territories

pytestmark = pytest.mark.usefixtures("outage_checks")
NOTICE = 'id="sending-outage"'


@pytest.fixture
def places(db):
    return territories.load()


def add_coordinator(territory, name, phone):
    user = accounts.coordinator(territory, name=name)
    User.objects.filter(pk=user.pk).update(phone=phone)
    return user


def get_page(user, url="/account/people/"):
    client = Client()
    client.force_login(user)
    return client.get(url, follow=True).content.decode()


def stop_worker():
    Heartbeat.objects.update(at=clock.now() - timedelta(minutes=3))


def queue_email(minutes_ago=0, **fields):
    enqueue_prerendered(recipient="awa@bron.example", subject="Objet", text="Texte")
    newest = OutgoingEmail.objects.filter(pk=OutgoingEmail.objects.latest("pk").pk)
    newest.update(**{"next_at": clock.now() - timedelta(minutes=minutes_ago), **fields})


def get_problems():
    response = Client().get("/ready")
    problems = response.json()["problems"]
    assert response.status_code == (503 if problems else 200)
    return problems


def test_a_working_site_is_ready_and_shows_no_notice(places):
    assert get_problems() == []
    assert NOTICE not in get_page(accounts.coordinator(places["69029"]))


def test_without_a_worker_staff_read_whom_to_phone_and_only_ready_fails(places):
    add_coordinator(places["69029"], "Awa Diallo", "06 39 98 00 01")
    add_coordinator(places["69266"], "Luc Morel", "06 39 98 00 02")
    stop_worker()
    page = get_page(accounts.referent(places["69029"]), "/tasks/")
    assert page.count(NOTICE) == 1
    assert "Aucun courriel ni SMS n’est envoyé." in page and 'href="tel:112"' in page
    assert "Awa Diallo" in page and "39 98 00 01" in page and "39 98 00 02" not in page
    assert get_problems() == ["no worker"]
    assert Client().get("/health").status_code == 200


def test_people_outside_the_team_see_no_phone_number(places):
    add_coordinator(places["69029"], "Awa Diallo", "06 39 98 00 01")
    stop_worker()
    assert NOTICE not in get_page(accounts.user(), "/account/")
    page = Client().get("/account/login/", follow=True).content.decode()
    assert "ne parvient pas à envoyer de courriels" in page and "39 98" not in page


def test_the_closest_other_coordinators_are_listed_first(places):
    above = add_coordinator(places["FR-69"], "Préfecture", "06 39 98 00 03")
    colleague = add_coordinator(places["69029"], "Awa Diallo", "06 39 98 00 01")
    reader = add_coordinator(places["69029"], "Luc Morel", "06 39 98 00 02")
    elsewhere = add_coordinator(places["69266"], "Ida Colin", "06 39 98 00 04")
    accounts.coordinator(places["69029"])
    assert outages.list_coordinators_to_phone(reader, places["69266"]) == [colleague, above]
    assert outages.list_coordinators_to_phone(above, places["69266"]) == [elsewhere]


def test_a_page_that_promises_an_email_mentions_the_outage_once(places):
    stop_worker()
    request = RequestFactory().get("/")
    request.user = accounts.coordinator(places["69029"])
    source = "{% load deliveries %}{% outage_notice %}{% mail_outage 'Promis' %}"
    page = engines["django"].from_string(source).render(request=request)
    assert page.count('role="alert"') == 1 and "Promis" not in page


def test_late_emails_are_a_stall_unless_others_are_leaving():
    queue_email(minutes_ago=4)
    assert get_problems() == []
    queue_email(minutes_ago=6)
    assert get_problems() == ["queue stalled"]
    assert diagnostics.diagnose_worker().level == "problem"
    queue_email(next_at=None, sent_at=clock.now())
    assert get_problems() == []


def test_late_sms_are_a_stall_unless_the_gateway_is_the_cause(gateway):
    long_ago, tomorrow = clock.now() - timedelta(minutes=6), clock.now() + timedelta(days=1)
    times = {"created_at": long_ago, "next_at": long_ago, "expires_at": tomorrow}
    OutgoingSms.objects.create(batch="test", number="+33639980001", segments=1, priority=Priority.CALL_OUT, **times)
    assert get_problems() == ["queue stalled"]
    GatewayState.objects.create(pk=1, error=SmsErrorType.values[0])
    assert get_problems() == ["no SMS"]


def test_a_mail_server_that_is_down_does_not_blame_sms(places):
    queue_email(error_type=ErrorType.CONNECTION)
    page = get_page(accounts.coordinator(places["69029"]))
    assert "Les courriels ne sont pas envoyés." in page and "ni SMS" not in page
    assert get_problems() == ["no email"]


def test_a_disk_without_free_space_is_reported(places, monkeypatch):
    usage = shutil.disk_usage("/")._replace(free=4096)
    monkeypatch.setattr(shutil, "disk_usage", lambda path: usage)
    assert "Le disque du serveur est plein" in get_page(accounts.coordinator(places["69029"]))
    assert get_problems() == ["disk full"]


def test_an_exceeded_quota_counts_as_a_full_disk(monkeypatch):
    def refuse(**options):
        raise OSError(errno.EDQUOT, "Disk quota exceeded")

    monkeypatch.setattr(tempfile, "TemporaryFile", refuse)
    assert get_problems() == ["disk full"]


def test_a_site_without_its_database_is_not_ready(monkeypatch):
    def fail():
        raise OperationalError

    monkeypatch.setattr(outages.health, "is_worker_alive", fail)
    assert get_problems() == ["no database"]


def test_pages_share_one_check(settings, django_assert_num_queries):
    outages.get_recent_outage()
    settings.OUTAGE_CHECK_SECONDS = 5
    with django_assert_num_queries(0):
        assert not outages.get_recent_outage()


@pytest.mark.parametrize(
    ("version", "level"),
    [
        *[(version, "advice") for version in [(3, 40, 1), (3, 44, 5), (3, 45, 9), (3, 50, 6), (3, 51, 2)]],
        *[(version, "ok") for version in [(3, 44, 6), (3, 50, 7), (3, 51, 3), (3, 52, 0)]],
    ],
)
def test_the_doctor_warns_of_the_wal_reset_bug(monkeypatch, version, level):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", version)
    assert diagnostics.diagnose_sqlite_version().level == level
