"""Only those on duty are notified, and only danger to a person wakes them."""

from collections import Counter
from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.log.actions.submission import submit_entry
from boucle.during.crisis.models import Signal
from boucle.during.crisis.open_items import ringing
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.during.crisis.workspace.actions.handover import take_over_role
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms import backends
from boucle.foundation.sms import jobs as sms_jobs
from boucle.foundation.sms.backends.base import Capabilities
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks import actions as tasks_actions
from tests import scenes
from tests.factories import accounts, rooms

DROWNING = "Mme Brindavoine se noie au 3 rue des Essais"
DECISION = (
    "COS : front de feu à 2 km au sud, vent 70 km/h. Évacuation camping (240 pers.) et EHPAD (62 résidents) décidée."
)
MAYOR_PHONE = "+33639980001"


@scenes.scene
def crew() -> rooms.Crew:
    made = rooms.crew()
    User.objects.filter(pk=made.mayor.pk).update(phone="06 39 98 00 01")
    return made


def receive(room, text, **options):
    return ingest.ingest_messages(room=room, drafts=[MessageDraft(text, Origin.PHONE, **options)])[0].signal


def leave_only(crew, user):
    for each in {crew.mayor, crew.phone, crew.checker, crew.press} - {user}:
        crisis_actions.leave_seat(room=crew.room, user=each)


def work():
    """One pass of the worker. Return the members whom it emailed."""
    before = set(OutgoingEmail.objects.values_list("pk", flat=True))
    escalation.escalate_items()
    messages_jobs.send_all_due()
    sms_jobs.send_all_due()
    return {email.user for email in OutgoingEmail.objects.exclude(pk__in=before)}


def later(minutes):
    return clock.freeze(clock.now() + timedelta(minutes=minutes))


def test_a_handover_moves_notifications_and_silence_widens_them(crew):
    leave_only(crew, crew.mayor)
    relief = accounts.referent(crew.room.situation.territory)
    above = accounts.coordinator(crew.room.situation.territory.parent)
    take_over_role(room=crew.room, user=relief, role="mayor", seat=crew.room.seats.get(until=None))
    receive(crew.room, DROWNING)
    assert work() == {relief}
    with later(11):
        assert work() == {relief, above}
    with later(32):
        assert crew.mayor in work()


@pytest.mark.parametrize(
    ("phone", "rung"), [("06 39 98 00 02", "+33639980002"), ("+32 470 65 43 21", MAYOR_PHONE), ("", MAYOR_PHONE)]
)
def test_danger_goes_on_at_once_if_no_phone_on_duty_can_ring(crew, gateway, monkeypatch, phone, rung):
    monkeypatch.setattr(backends, "get_capabilities", lambda: Capabilities(calling_code="+33"))
    User.objects.filter(pk=crew.phone.pk).update(phone=phone)
    leave_only(crew, crew.phone)
    receive(crew.room, DROWNING)
    assert crew.phone in work()
    assert [number for number, _text in gateway.sent if number.startswith("+33")] == [rung]


def test_late_work_never_goes_beyond_those_on_duty_and_is_not_texted(crew, gateway):
    leave_only(crew, crew.mayor)
    receive(crew.room, "Un arbre est couché dans le parc")
    assert work() == set()
    for minutes in (16, 80, 400):
        with later(minutes):
            assert work() == {crew.mayor}
    assert gateway.sent == []


def test_a_member_is_not_notified_of_the_emergency_that_they_entered_until_it_is_late(crew):
    leave_only(crew, crew.phone)
    receive(crew.room, DROWNING, entered_by=crew.phone)
    assert work() == set()
    with later(11):
        assert crew.phone in work()


def test_a_rush_of_emergencies_is_grouped_and_none_is_left_out(crew, gateway):
    places = ["moulin", "pont", "camping", "gymnase", "lavoir", "port", "marché", "stade"]
    for second, place in enumerate(places):
        with later(second / 60):
            receive(crew.room, f"{place}{second} {place}", is_urgent=True)
            work()
    assert len(gateway.sent) == ringing.RUSH_COUNT
    with later(1.2):
        work()
    assert len(gateway.sent) == ringing.RUSH_COUNT + 1 and "3 en attente" in gateway.sent[-1][1]


def test_a_log_entry_that_looks_urgent_asks_its_author_and_rings_nobody(crew):
    client = Client()
    client.force_login(crew.mayor)
    entry = submit_entry(room=crew.room, draft=EntryDraft(DECISION), user=crew.mayor)
    assert not Signal.objects.exists() and work() == set()
    path = f"/room/{crew.room.pk}/log/{entry.number}/"
    assert f'action="{path}emergency/"' in client.get(path).text
    for _twice in range(2):
        client.post(f"{path}emergency/")
    assert Signal.objects.count() == 1
    assert work() == {crew.phone, crew.checker, crew.press}
    assert f'action="{path}emergency/"' not in client.get(path).text


@pytest.mark.parametrize("is_answered", [False, True])
def test_an_alarming_log_entry_stays_open_and_rings_the_team_until_somebody_answers(crew, is_answered):
    client = Client()
    client.force_login(crew.mayor)
    entry = submit_entry(room=crew.room, draft=EntryDraft(DECISION), user=crew.mayor)
    assert "Danger à vérifier" in client.get(f"/room/{crew.room.pk}/").text
    if is_answered:
        client.post(f"/room/{crew.room.pk}/log/{entry.number}/no-danger/")
    assert ("Danger à vérifier" in client.get(f"/room/{crew.room.pk}/").text) != is_answered
    with clock.freeze(clock.now() + timedelta(minutes=6)):
        assert bool(work()) != is_answered


@scenes.scene
def night() -> rooms.Crew:
    """Two members are on duty, two have left and one never came. The plan gave 26 tasks."""
    made = rooms.crew()
    situation, start = made.room.situation, clock.now()
    User.objects.filter(pk=made.mayor.pk).update(phone="06 39 98 00 01")
    for user in (made.checker, made.press):
        crisis_actions.leave_seat(room=made.room, user=user)
    accounts.referent(situation.territory)
    steps = [
        tasks_actions.TaskDraft(f"Étape {n}", "Voirie", due_at=start + timedelta(minutes=15 * n)) for n in range(26)
    ]
    tasks_actions.create_tasks(drafts=steps, territory=situation.territory, situation=situation, by=made.mayor)
    return made


@pytest.mark.slow
def test_a_night_of_sixty_messages_gives_few_notifications_and_none_off_duty(night, gateway):
    """Ten messages are grave, and end at once. Everything else is left until dawn."""
    crew, room, start = night, night.room, clock.now()
    for wave in range(10):
        texts = [f"Au secours, voisin{wave} se noie", *(f"Branche{wave}{n} chemin{wave}{n}" for n in range(5))]
        with clock.freeze(start + timedelta(minutes=48 * wave)):
            grave, *_others = ingest.ingest_messages(room=room, drafts=[MessageDraft(t, Origin.PHONE) for t in texts])
            escalation.escalate_items()
            OutgoingEmail.objects.update(sent_at=clock.now(), next_at=None)
            Signal.objects.filter(pk=grave.signal_id).update(ended_at=clock.now(), unread_since=None)
    rescues = OutgoingEmail.objects.filter(dedupe__startswith=escalation.DANGER_KEY)
    routine = Counter(email.user for email in OutgoingEmail.objects.exclude(pk__in=rescues))
    assert Counter(email.user for email in rescues) == {crew.mayor: 10, crew.phone: 10}
    assert set(routine) == {crew.mayor, crew.phone} and max(routine.values()) <= 6
    assert list(OutgoingSms.objects.values_list("number", flat=True)) == [MAYOR_PHONE] * 10
