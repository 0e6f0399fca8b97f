"""Phones ring for danger only, and nothing that may be a call for help leaves the screen."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.log.actions.submission import submit_entry
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.open_items import ringing
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.open_items.ranking import rank_items
from boucle.during.crisis.signals.actions import dispatch, membership, triage
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.queries import build_contact_path
from tests.during.cases.cases_helpers import add
from tests.during.crisis.people.mentions_helpers import answer, call_about, count_urgent, page
from tests.during.crisis.people.ringing_helpers import receive
from tests.roles import read_main

pytestmark = pytest.mark.essential

MAYOR, OPERATOR = "+33639980071", "+33639980072"
BOTH = {MAYOR, OPERATOR}
TRAPPED = "Ma mère est coincée dans la cave, l’eau monte"


@pytest.fixture(autouse=True)
def phones(crew, gateway):
    User.objects.filter(pk=crew.mayor.pk).update(phone=MAYOR)
    User.objects.filter(pk=crew.phone.pk).update(phone=OPERATOR)


def ring(minutes=0):
    """Run the worker, and return the numbers that it rang."""
    before = list(OutgoingSms.objects.values_list("pk", flat=True))
    with clock.freeze(clock.now() + timedelta(minutes=minutes)):
        escalation.escalate_items()
    sent = OutgoingSms.objects.filter(batch__startswith=escalation.DANGER_KEY).exclude(pk__in=before)
    return set(sent.values_list("number", flat=True))


def list_items(crew):
    rows = rank_items(list_open_items(situation=crew.room.situation))
    return [row.item for row in rows if row.kind != "shelter"]


def rescue(crew, mayor, status, note):
    """A team was sent 40 minutes ago, and now ends its task with an answer and a note."""
    with clock.freeze(clock.now() - timedelta(minutes=40)):
        signal = call_about(crew, add(mayor, crew, "Ducasse").pk).signal
        triage.mark_signal_read(signal=signal, user=crew.mayor)
        task = dispatch.create_task(signal=signal, user=crew.mayor, title=TRAPPED, role="Navette")
    contact = Contact.objects.create(purpose="directory", name="Zoé", consent_at=clock.now(), keep_until=clock.today())
    tasks_actions.assign_to_contact(tasks=[task], contact=contact)
    path = build_contact_path(contact)
    answer(Client(), Client().get(path), status, do="finish", task=task.pk, evidence=note)


@pytest.mark.parametrize(
    ("status", "note", "on_screen", "at_once", "later"),
    [
        ("arrived", "déposée au gymnase", 0, set(), set()),
        ("", "déposée au gymnase", 1, set(), BOTH),
        ("", "", 1, set(), BOTH),
        ("arrived", "Elle était coincée à l'étage, sortie par les pompiers, déposée au gymnase", 1, set(), set()),
        ("arrived", "Son mari est resté coincé dans la maison en feu", 1, BOTH, BOTH),
        ("unknown", "RAS", 1, BOTH, BOTH),
    ],
)
def test_the_end_of_a_rescue_rings_only_for_bad_news_or_if_nobody_closes_it(
    crew, mayor, status, note, on_screen, at_once, later
):
    rescue(crew, mayor, status, note)
    items = list_items(crew)
    assert len(items) == on_screen and all(note in item.title for item in items)
    assert (ring(), ring(16)) == (at_once, later)


def raise_signal(crew, mayor):
    triage.triage_signal(signal=receive(crew, "Un arbre est couché").signal, user=crew.mayor, changes={"urgency": "2"})


def merge_emergencies(crew, mayor):
    with clock.freeze(clock.now() - timedelta(minutes=1)):
        first, second = (receive(crew, text, is_urgent=True).signal for text in ("Au pont", "Près du lavoir"))
        for each in (first, second):
            triage.mark_signal_read(signal=each, user=crew.mayor)
    membership.merge_signals(signal=first, other=second, user=crew.mayor)


def type_request(crew, mayor):
    place = crew.room.situation.territory
    content = {"title": "Secours", "text": TRAPPED, "territory": place.code}
    contact = ContactDetails(name="Ana", phone="0639980052")
    needs_actions.submit_need(
        territory=place, content=content, contact=contact, user=crew.mayor, is_by_agent=True, follow=None
    )


def note_on_task(crew, mayor):
    draft = tasks_actions.TaskDraft(title="Barrer le pont", role="Travaux")
    situation = crew.room.situation
    task = tasks_actions.create_task(territory=situation.territory, draft=draft, by=crew.mayor, situation=situation)
    mayor.post(reverse("tasks:move", args=[task.uid]), {"do": "begin", "evidence": TRAPPED})


def set_status(crew, mayor):
    add(mayor, crew, "Ortiz", "transport")


@pytest.mark.parametrize("enter", [set_status, raise_signal, merge_emergencies, type_request, note_on_task])
def test_nobody_is_rung_for_their_own_entry_nor_reminded_of_it(crew, mayor, enter):
    enter(crew, mayor)
    assert (ring(), ring(11)) == ({OPERATOR}, {OPERATOR})


def test_an_author_is_reminded_if_no_other_phone_can_ring(crew, mayor):
    User.objects.filter(pk=crew.phone.pk).update(phone="")
    set_status(crew, mayor)
    assert (ring(), ring(11)) == (set(), {MAYOR})


def test_an_alarming_log_line_waits_for_its_author_then_rings_the_others(crew):
    entry = submit_entry(room=crew.room, draft=EntryDraft(TRAPPED), user=crew.mayor)
    assert (ring(), ring(6)) == (set(), {OPERATOR})
    with clock.freeze(clock.now() + timedelta(days=1)):
        assert [item.key for item in list_items(crew)] == [f"log_entry:{entry.pk}"]


def test_a_declared_danger_comes_before_older_guesses_and_does_not_wait_behind_them(crew):
    for number in range(ringing.RUSH_COUNT + 1):
        with clock.freeze(clock.now() - timedelta(seconds=30 - number)):
            receive(crew, TRAPPED, place=f"{number + 1} rue Haute")
            assert ring() == (BOTH if number < ringing.RUSH_COUNT else set())
    declared = receive(crew, "Venez voir au moulin", is_urgent=True)
    assert list_items(crew)[0].key == f"signal:{declared.signal_id}"
    assert ring() == BOTH


def test_a_guess_rings_again_when_somebody_declares_the_danger(crew):
    with clock.freeze(clock.now() - timedelta(minutes=1)):
        signal = receive(crew, TRAPPED).signal
        assert ring() == BOTH
    receive(crew, TRAPPED, signal_id=signal.pk)
    assert ring() == set()
    receive(crew, "Vite", signal_id=signal.pk, is_urgent=True)
    assert ring() == BOTH and not Signal.objects.get().is_guessed


def test_two_emergencies_about_one_case_are_one_item_and_the_unread_one_shows(crew, mayor):
    case = add(mayor, crew, "Ducasse")
    first, second = (call_about(crew, case.pk, text).signal for text in ("Ne peut plus respirer", TRAPPED))
    assert first != second and [item.key for item in list_items(crew)] == [f"signal:{second.pk}"]
    receive(crew, "Elle est au premier étage", signal_id=first.pk)
    assert [item.key for item in list_items(crew)] == [f"signal:{first.pk}"]
    receive(crew, "Le voisin se noie", signal_id=second.pk)
    receive(crew, "La porte est ouverte", signal_id=first.pk)
    assert count_urgent(crew) == 2


@pytest.mark.parametrize(("late", "at_once"), [("La porte est verte", set()), ("Le voisin se noie aussi", BOTH)])
def test_a_signal_closes_while_messages_arrive_and_they_stay_open(crew, mayor, late, at_once):
    shown = receive(crew, TRAPPED, place="7 rue Haute")
    receive(crew, late, signal_id=shown.signal_id)
    data = {"do": "end", "outcome": "Sortie par les pompiers", "last_message": shown.pk}
    response = mayor.post(page(shown.signal, "act_on_signal"), data, follow=True)
    rest = Message.objects.get(text=late, is_unread=True).signal
    assert list(Signal.objects.filter(ended_at=None)) == [rest] and rest != shown.signal
    assert rest.place == "7 rue Haute" and response.context["signal"] == rest
    assert (ring(), ring(11)) == (at_once, BOTH)


def test_a_rescue_has_no_rumour_controls_until_a_member_calls_it_a_rumour(crew, mayor):
    def has_controls(signal):
        return "Vérification" in read_main(mayor.get(page(signal))).text

    signal = call_about(crew, add(mayor, crew, "Ducasse").pk).signal
    assert not has_controls(signal) and has_controls(receive(crew, "On dit que le barrage a cédé").signal)
    triage.triage_signal(signal=signal, user=crew.mayor, changes={"reading": "rumour"})
    assert has_controls(signal)
