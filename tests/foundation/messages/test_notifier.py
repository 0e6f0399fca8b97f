"""One function chooses the channels of a notification."""

import re
from datetime import timedelta
from pathlib import Path

import pytest

from boucle.foundation.core import clock
from boucle.foundation.messages.actions import Addressee, Email, cancel_notifications, notify
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import Priority
from boucle.foundation.sms.models import OutgoingSms
from tests.factories import accounts, contributions, situations

pytestmark = pytest.mark.django_db
LANDLINE, MOBILES = Addressee("04 65 71 00 03"), Addressee("06 39 98 00 02, 06 39 98 00 03")


@pytest.fixture
def town(gateway):
    return contributions.commune()


@pytest.fixture
def member(town):
    user = accounts.coordinator(town)
    user.phone = "06 39 98 00 01"
    return user


def send(town, *to, **options):
    return notify(to=to, key="k:1", territory=town, text="Venez.", path="/t/", email=Email("Objet"), **options)


@pytest.mark.parametrize(("is_urgent", "last_digits"), [(False, "2"), (True, "123")])
def test_only_an_urgent_notification_texts_people_who_have_an_email(town, member, is_urgent, last_digits):
    notified = send(town, member, MOBILES, LANDLINE, is_urgent=is_urgent)
    assert "".join(sorted(message.number[-1] for message in notified.sms)) == last_digits
    assert ([email.user for email in notified.emails], notified.unreached) == ([member], [LANDLINE])
    assert {message.priority for message in notified.sms} == {Priority.CALL_OUT if is_urgent else Priority.SINGLE}


def test_a_key_is_sent_once_and_can_be_cancelled(town, member):
    for _twice in range(2):
        send(town, member, member, is_urgent=True)
    assert (OutgoingEmail.objects.count(), OutgoingSms.objects.count()) == (1, 1)
    cancel_notifications(prefix="k:")
    assert not OutgoingEmail.objects.exists() and OutgoingSms.objects.get().next_at is None


def test_each_member_gets_their_own_email_with_or_without_a_sender(town, member):
    other = accounts.referent(town)
    emails = send(town, member).emails + send(None, other).emails
    assert [email.dedupe for email in emails] == [f"k:1:{member.pk}", f"k:1:{other.pk}"]
    assert [email.context.get("territory_id") for email in emails] == [town.pk, None]


def test_a_member_without_an_email_address_is_only_texted(town, member):
    member.email = ""
    notified = send(town, member)
    assert (len(notified.emails), len(notified.sms)) == (0, 1)


def test_long_keys_fit_a_batch_name_and_stay_distinct(town):
    keys = ["k" * 60, "k" * 80 + "1", "k" * 80 + "2"]
    batches = {notify(to=[MOBILES], key=key, territory=town, text="Venez.").sms[0].batch for key in keys}
    assert keys[0] in batches and [len(batch) for batch in batches] == [60, 60, 60]


def test_a_notification_expires_on_both_channels(town, member):
    end = clock.now() + timedelta(hours=1)
    with clock.freeze(end - timedelta(hours=1)):
        notified = send(town, member, is_urgent=True, valid_for=timedelta(hours=1))
    assert (notified.sms[0].expires_at, notified.emails[0].context["expires_at"]) == (end, end.isoformat())


def test_nobody_is_notified_of_their_own_action(town, member):
    notified = send(town, member, by=member, is_urgent=True)
    assert notified.emails == notified.sms == notified.unreached == []
    assert len(send(town, member, MOBILES, by=member).sms) == 1


def test_an_exercise_is_marked_on_both_channels(town, member):
    notified = send(town, member, situation=situations.exercise(town, by=member), is_urgent=True)
    assert "EXERCICE" in notified.sms[0].text and notified.emails[0].once["subject"].startswith("EXERCICE")


@pytest.mark.parametrize("can_send_links", [True, False])
def test_the_link_is_left_out_where_links_are_blocked(town, monkeypatch, can_send_links):
    monkeypatch.setattr(sms_queries, "can_send_links", lambda: can_send_links)
    assert ("/t/" in send(town, MOBILES).sms[0].text) == can_send_links
    assert notify(to=[MOBILES], key="k:2", territory=town, text="Venez").sms[0].text == "Bron: Venez"


def test_only_the_notifier_mass_alerts_and_sign_up_codes_queue_sms():
    root = Path(__file__).resolve().parents[3] / "boucle"
    callers = {
        path.name
        for path in root.rglob("*.py")
        if not path.is_relative_to(root / "foundation/sms") and re.search(r"\benqueue_(sms|many)\(", path.read_text())
    }
    assert callers == {"notifier.py", "dispatch.py", "subscriptions.py"}
