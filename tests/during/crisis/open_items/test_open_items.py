"""One list of open items on every staff page, and emails until somebody attends to them."""

from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client, override_settings

from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.log.actions.submission import submit_entry
from boucle.during.crisis.models import Escalation, Signal
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.signals.actions import ingest, triage
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.during.crisis.workspace.actions.closure import close_situation
from boucle.during.crisis.workspace.queries import load_handover
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock, sms
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.messages.actions import reminders
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms import jobs as sms_jobs
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.during.crisis.open_items.open_items_helpers import DROWNING, receive
from tests.factories import accounts, contributions, mutual_aid, rooms, situations


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme()
    return rooms.crew()


def get(user, path):
    client = Client()
    client.force_login(user)
    response = client.get(path, follow=True)
    assert response.status_code == 200
    return " ".join(response.text.split())


def escalate_after(minutes):
    """The members who are emailed that much later."""
    last = OutgoingEmail.objects.order_by("-pk").values_list("pk", flat=True).first() or 0
    with clock.freeze(clock.now() + timedelta(minutes=minutes)):
        escalation.escalate_items()
    return {email.user for email in OutgoingEmail.objects.filter(pk__gt=last)}


def test_wall_handover_and_staff_home_list_the_same_items(crew):
    signal = receive(crew.room, DROWNING)
    triage.assign_task(signal=signal, user=crew.mayor, title="Y aller en barque", to="Pompiers")
    mutual_aid.need(crew.room.situation.territory, "Monter mes courses")
    room = f"/room/{crew.room.pk}/"
    waiting, ongoing = [False, False, True], [True, True, False]
    expected = {
        f"{room}handover/": [True] * 3,
        f"{room}signals/?tab=ongoing": ongoing,
        "/open-items/?tab=ongoing": ongoing,
    }
    expected |= dict.fromkeys((f"{room}signals/", "/open-items/", "/moderation/"), waiting)
    for path, shown in expected.items():
        page = get(crew.mayor, path)
        assert [text in page for text in (DROWNING, "Y aller en barque", "Monter mes courses")] == shown, path
    for path in (room, "/moderation/"):
        page = get(crew.mayor, path)
        assert "Monter mes courses" in page and "1 urgence" in page and "En cours (2)" in page, path
    handover = load_handover(crew.room)
    assert sum(group.count for group in handover.groups) == 3
    assert handover.decisions + handover.promises + handover.questions + handover.asked == []


def test_the_staff_home_shows_a_running_situation_even_with_nothing_open(crew):
    assert f'href="/room/{crew.room.pk}/"' in get(crew.mayor, "/moderation/")


def test_items_are_hidden_from_members_of_other_places_and_from_strangers(crew):
    receive(crew.room, DROWNING)
    themed = accounts.referent(crew.room.situation.territory, theme=contributions.theme())
    assert list_open_items(user=themed) == list_open_items(user=crew.outsider) == []
    client = Client()
    client.force_login(themed)
    assert client.get("/open-items/").status_code == 403
    assert DROWNING not in client.get("/moderation/").text


def test_every_item_of_a_long_list_is_on_one_of_its_pages(crew):
    drafts = [MessageDraft(f"Arbre {number} couché route {number * 13}", Origin.PHONE) for number in range(100, 161)]
    ingest.ingest_messages(room=crew.room, drafts=drafts)
    [group] = list_open_items(situation=crew.room.situation)
    pages = "".join(get(crew.mayor, f"{group.url}&page={page}") for page in (1, 2, 9))
    assert (group.count, [draft.text for draft in drafts if draft.text not in pages]) == (61, [])


def test_an_emergency_is_emailed_at_once_without_its_text(crew):
    signal = receive(crew.room, DROWNING)
    assert "Personne n’a encore été prévenu" in get(crew.mayor, "/open-items/")
    assert [escalation.escalate_emergencies() for _round in range(2)] == [1, 0]
    messages_jobs.send_all_due()
    [email] = [each for each in mail.outbox if each.to == [crew.mayor.email]]
    assert email.subject.startswith("URGENT") and f"/signals/{signal.pk}/" in email.body
    assert "Brindavoine" not in email.body + str(list(OutgoingEmail.objects.values()))
    assert "Courriel envoyé à 4 membres" in get(crew.mayor, "/open-items/")


def test_reminders_widen_and_stop_when_the_signal_ends(crew):
    above = accounts.coordinator(crew.room.situation.territory.parent)
    signal = receive(crew.room, DROWNING)
    assert escalate_after(0) == {crew.mayor, crew.phone, crew.checker, crew.press}
    assert escalate_after(9) == set()
    assert above in escalate_after(11)
    triage.end_signal(signal=signal, user=crew.phone, outcome="Secourue")
    assert escalate_after(600) == set()


def test_an_unread_calm_message_escalates_too(crew):
    receive(crew.room, "La déchetterie ouvre-t-elle dimanche ?")
    assert (escalate_after(14), crew.mayor in escalate_after(16)) == (set(), True)


def test_reading_an_emergency_or_giving_a_task_only_delays_the_reminder(crew):
    signal = receive(crew.room, DROWNING)
    triage.mark_signal_read(signal=signal, user=crew.phone)
    assert (escalate_after(29), crew.mayor in escalate_after(31)) == (set(), True)
    triage.assign_task(signal=signal, user=crew.mayor, title="Y aller", to="Pompiers")
    triage.end_signal(signal=signal, user=crew.phone, outcome="Équipe partie")
    assert crew.mayor in escalate_after(40)
    assert Escalation.objects.filter(key__startswith="task:", is_urgent=True).exists()


def test_with_mail_down_the_pages_give_the_number_to_call(crew, mail_down):
    User.objects.filter(pk=crew.mayor.pk).update(phone="06 39 98 00 01")
    receive(crew.room, DROWNING)
    escalation.escalate_items()
    with override_settings(**mail_down):
        messages_jobs.send_all_due()
    page = get(crew.phone, f"/room/{crew.room.pk}/")
    assert "non envoyé" in page and 'href="tel:0639980001"' in page and "Courriel envoyé" not in page


def test_absent_members_are_notified_when_nobody_else_is_there(crew):
    Scope.objects.update(absent_until=clock.today() + timedelta(days=3))
    receive(crew.room, DROWNING)
    assert crew.mayor in escalate_after(0)


def test_an_emergency_in_mutual_aid_reaches_the_log_and_the_wall(crew):
    need, _secret = mutual_aid.need(crew.room.situation.territory)
    mutual_aid_actions.flag_need_as_urgent(need=need, text=DROWNING)
    entry = crew.room.entries.get()
    assert entry.priority == 1 and "Brindavoine" not in entry.text
    assert [(group.kind, group.urgent_count) for group in list_open_items(situation=crew.room.situation)] == [
        ("need", 1)
    ]


@pytest.mark.django_db
def test_an_exercise_notifies_nobody_and_stays_off_the_staff_home():
    players = rooms.crew(is_exercise=True)
    receive(players.room, DROWNING)
    assert (escalate_after(60), list_open_items(user=players.mayor)) == (set(), [])
    assert list_open_items(situation=players.room.situation)[0].urgent_count == 1


def test_a_room_shows_the_emergencies_of_an_overlapping_crisis(crew):
    other = crisis_actions.get_or_create_room(situations.situation(crew.room.situation.territory, by=crew.mayor))
    receive(other, DROWNING)
    receive(other, "Un lampadaire est éteint")
    assert "lampadaire" in get(crew.phone, f"/room/{crew.room.pk}/")
    Signal.objects.update(unread_since=None)
    wall = get(crew.phone, f"/room/{crew.room.pk}/")
    assert (DROWNING in wall, "lampadaire" in wall) == (True, False)


def test_a_team_can_still_be_sent_after_closing(crew):
    signal = receive(crew.room, DROWNING)
    close_situation(situation=crew.room.situation, user=crew.mayor)
    assert 'value="task"' in get(crew.mayor, f"/room/{crew.room.pk}/signals/{signal.pk}/")
    triage.assign_task(signal=signal, user=crew.mayor, title="Y aller en barque", to="Pompiers")
    assert "Y aller en barque" in get(crew.mayor, "/open-items/?tab=ongoing")


@pytest.mark.parametrize("has_owner", [False, True])
def test_an_overdue_task_is_still_reminded_after_closing(crew, has_owner):
    triage.assign_task(signal=receive(crew.room, "Un arbre"), user=crew.mayor, title="Barrer", to="Voirie")
    task = Task.objects.get()
    task.signals.clear()
    Task.objects.update(due_at=clock.now(), owner=crew.phone if has_owner else None)
    situation = crew.room.situation
    type(situation).objects.filter(pk=situation.pk).update(closed_at=clock.now(), closed_by=crew.mayor)
    escalate_after(60)
    assert Escalation.objects.filter(key=f"task:{task.pk}").exists() != has_owner
    with clock.freeze((clock.now() + timedelta(days=1)).replace(hour=12)):
        assert reminders.remind_overdue_tasks() == has_owner


def test_reminders_of_an_emergency_do_not_hold_back_other_items(crew):
    receive(crew.room, DROWNING)
    calm = receive(crew.room, "La déchetterie ouvre-t-elle dimanche ?")
    escalation.escalate_emergencies()
    with clock.freeze(clock.now() + timedelta(minutes=20)):
        assert (escalation.escalate_emergencies(), escalation.escalate_items()) == (0, 2)
    assert Escalation.objects.filter(key=f"signal:{calm.pk}").exists()


def test_an_urgent_log_entry_typed_during_the_closing_still_arrives(crew):
    close_situation(situation=crew.room.situation, user=crew.mayor)
    submit_entry(room=crew.room, draft=EntryDraft("Trois personnes au moulin", priority=1), user=crew.phone)
    assert "Trois personnes au moulin" in get(crew.mayor, "/moderation/")


def test_the_sending_time_is_that_of_the_email_not_of_the_alarm(crew):
    receive(crew.room, DROWNING)
    escalation.escalate_items()
    later = clock.now() + timedelta(hours=13)
    with clock.freeze(later):
        messages_jobs.send_all_due()
    assert Escalation.objects.get().sent_at == later


def test_a_cancelled_task_is_logged_and_its_unsent_instruction_replaced(crew):
    signal = receive(crew.room, DROWNING)
    triage.assign_task(signal=signal, user=crew.mayor, title="Y aller", to="Pompiers")
    task = tasks_actions.assign_task(task=signal.tasks.get(), by=crew.mayor, to=crew.phone)
    tasks_actions.drop_task(task=task, by=crew.mayor, reason="Déjà secourue")
    messages_jobs.send_all_due()
    [email] = mail.outbox
    assert email.subject.startswith("Annulé") and "Déjà secourue" in email.body
    assert "abandonnée" in crew.room.entries.first().text


def test_an_emergency_is_texted_to_staff_without_its_text(crew, gateway):
    User.objects.filter(pk=crew.mayor.pk).update(phone="06 39 98 00 01")
    receive(crew.room, DROWNING)
    escalation.escalate_emergencies()
    sms_jobs.send_all_due()
    [(_number, text)] = gateway.sent
    assert sms.transliterate(f"URGENT. {crew.room.situation.name}. Signalements : 1 en attente.") in text
    assert "noie" not in text


def test_only_the_last_reminder_is_sent_after_a_mail_outage(crew):
    receive(crew.room, DROWNING)
    for minutes in (0, 11, 32):
        with clock.freeze(clock.now() + timedelta(minutes=minutes)):
            assert escalation.escalate_items() == 1
    assert OutgoingEmail.objects.filter(user=crew.mayor, template="open_items").count() == 1
