"""One test for each rule that decides who is notified, and when."""

from datetime import UTC, datetime, timedelta

import pytest

from boucle.during.crisis.models import Escalation
from boucle.during.crisis.open_items import ringing
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.open_items.duty import Duty, load_duty
from boucle.foundation.accounts.models import User
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.models import OutgoingSms
from tests.factories import accounts, contributions

pytestmark = pytest.mark.essential

NOW = datetime(2026, 7, 1, 12, tzinfo=UTC)
SEATED, NEAR, OUTSIDER = (User(pk=pk) for pk in (1, 2, 3))
DUTY = Duty([SEATED], [[NEAR]], [OUTSIDER])


def item(key="need", territory_id=1, **fields):
    return OpenItem(key=key, title="", status="", url=f"/{key}/", territory_id=territory_id, since=NOW, **fields)


@pytest.mark.parametrize(("minutes_ago", "due"), [(0, None), (19, None), (20, 3), (-1, 3)])
def test_a_reminder_waits_for_its_delay_unless_the_clock_went_back(minutes_ago, due):
    previous = Escalation(is_urgent=True, rounds=2, notified_at=NOW - timedelta(minutes=minutes_ago))
    assert ringing.find_due_round(item(is_urgent=True), previous, NOW) == due


@pytest.mark.parametrize(
    ("count", "seconds_ago", "were_guessed", "waits"),
    [(5, 59, False, True), (4, 59, False, False), (5, 60, False, False), (5, 59, True, False)],
)
def test_a_declared_danger_waits_a_minute_only_after_five_others(count, seconds_ago, were_guessed, waits):
    recent = [(NOW - timedelta(seconds=seconds_ago + each), were_guessed) for each in range(count)]
    assert ringing.waits_in_rush(item(is_urgent=True), recent, NOW) is waits


def test_only_danger_goes_beyond_those_who_hold_a_role_or_outside_the_commune():
    assert DUTY.list_recipients(3, wakes=True, on_call=[]) == [SEATED, NEAR, OUTSIDER]
    assert DUTY.list_recipients(3, wakes=False, on_call=[]) == [SEATED]
    assert Duty([], [[NEAR]], [OUTSIDER]).list_recipients(3, wakes=False, on_call=[]) == [NEAR]


def test_of_the_members_on_call_those_who_hold_a_role_are_preferred():
    assert [DUTY.keep_on_duty(each) for each in ([SEATED, NEAR], [NEAR])] == [[SEATED], [NEAR]]


@pytest.mark.parametrize(
    ("round_", "can_ring", "users"), [(1, True, []), (2, True, [NEAR]), (2, False, [NEAR, SEATED])]
)
def test_an_author_is_reminded_of_a_danger_only_if_no_other_phone_rings(round_, can_ring, users):
    audience = ringing.choose_audience(item(is_urgent=True, author_id=SEATED.pk), round_, DUTY, lambda user: can_ring)
    assert audience == ringing.Responders(users, is_with_author=not users)


def test_duty_goes_to_the_commune_then_its_group_and_never_to_an_observer(db):
    town = contributions.commune()
    near = accounts.coordinator(town)
    above = accounts.coordinator(town.parent)
    accounts.observer(town)
    assert load_duty(town.pk).others == [[near], [above], [near, above]]


def test_a_danger_is_texted_with_its_link_and_late_work_goes_in_a_digest(db, gateway):
    town = contributions.commune()
    User.objects.filter(pk=accounts.coordinator(town).pk).update(phone="06 39 98 00 01")
    items = [
        item("alert", town.pk, is_urgent=True, is_danger=False),
        item("task", town.pk),
        item("need", town.pk, is_urgent=True),
    ]
    assert escalation.notify_due([escalation.DueItem("Demandes", each, 1) for each in items]) == (3, {})
    assert OutgoingSms.objects.get().text.endswith("/need/")
    danger, digest = (email.context for email in OutgoingEmail.objects.order_by("pk"))
    assert (danger["urgent_count"], digest["urgent_count"], digest["is_reminder"]) == (1, 0, False)
    assert [each["path"] for each in digest["items"]] == ["/alert/", "/task/"]
