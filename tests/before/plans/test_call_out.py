"""An activation calls out the crisis cell, reads the answers and moves on to deputies."""

import re
from datetime import datetime, timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.activation import replies
from boucle.before.plans.activation.actions import call_out
from boucle.before.town.enums import Content
from boucle.before.town.importing import engine
from boucle.before.town.importing.row_parser import RowParser
from boucle.before.town.records import on_call
from boucle.during.crisis.actions import get_or_create_room
from boucle.during.crisis.models import Message, Signal
from boucle.foundation import files
from boucle.foundation.core import clock, phones
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations.enums import Nature
from boucle.foundation.sms import backends
from boucle.foundation.sms.backends.base import Capabilities
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.voice.models import Call
from tests import scenes
from tests.before.plans.call_out_helpers import DEPUTY, HOLDER, SECOND_PHONE, THIRD, activate, create_scenario, work
from tests.factories import accounts, contributions, open_items, plan_active, plan_entries, plans
from tests.factories.lesson_pages import client_for
from tests.foundation.sms.helpers import reply, send
from tests.html_forms import list_forms, submit

pytestmark = pytest.mark.django_db
PAST = "01/01/2020 - 02/01/2020"


def get_board(activation):
    client = Client()
    client.force_login(plans.manager(activation.scenario.plan))
    return client.get(reverse("plans:board", args=[activation.pk]))


def list_to_call(activation):
    """The open items and the board must agree."""
    to_call = get_board(activation).context["to_call"]
    assert {item.key for item in open_items.list_items("recipient")} == {f"recipient:{each.pk}" for each in to_call}
    return [str(each) for each in to_call]


@scenes.scene
def scenario():
    return create_scenario()


def test_every_mobile_of_a_role_is_called_and_a_reply_shows_on_the_roll_call(gateway, scenario):
    activation = activate(scenario)
    assert work(gateway) == [HOLDER, SECOND_PHONE] and list_to_call(activation) == []
    reply("Ok j'arrive dans 20 min", SECOND_PHONE)
    assert work(gateway, minutes=6) == []
    page = get_board(activation)
    assert (page.context["roll_call"].available, page.context["roll_call"].silent) == (2, 0)
    assert "Disponibles\u00a0: 2" in page.text and "Indisponibles" not in page.text
    assert "arrivée à" in page.text and not Signal.objects.exists()


def test_without_links_or_replies_the_call_out_gives_a_number_to_phone(gateway, monkeypatch):
    monkeypatch.setattr(backends, "get_capabilities", lambda: Capabilities(links=False, replies=False))
    leader = accounts.coordinator(contributions.commune())
    leader.phone = "06 39 98 00 77"
    leader.save()
    monkeypatch.setattr(plans, "manager", lambda _plan: leader)
    activate()
    work(gateway)
    assert gateway.sent[0][1].endswith("Appelez le 06 39 98 00 77.")


def test_a_contact_whose_email_is_stuck_is_to_be_informed_and_not_called_in():
    plan = plans.plan()
    directory = plan_entries.section(Content.DIRECTORY, of=plan)
    plan_entries.entry(directory, ContactDetails(email="veto@example.org"), function="Vétérinaire", rank=None)
    activation = plan_active.activation(plan_active.scenario(plan), nature=Nature.REAL, name="Crue")
    with clock.freeze(clock.now() + timedelta(hours=1)):
        assert list_to_call(activation) == ["Vétérinaire"]
        assert "à informer, sans convocation" in get_board(activation).text


def test_silence_moves_on_to_each_deputy_in_turn(gateway, mailoutbox, scenario):
    activation = activate(scenario)
    work(gateway)
    assert [work(gateway, minutes) for minutes in (4, 6, 7, 12, 30)] == [[], [DEPUTY], [], [THIRD], []]
    assert "suppléance" in mailoutbox[-1].subject
    with clock.freeze(clock.now() + timedelta(minutes=30)):
        assert list_to_call(activation) == ["Logistique", "Adjointe", "Chef d’atelier"]


def test_a_refusal_by_link_calls_the_deputy_at_once_who_gets_the_tasks(gateway, client, scenario):
    activation = activate(scenario)
    work(gateway)
    client.post(re.search(r"/call/\S+", gateway.sent[0][1])[0], {"answer": "no"})
    assert work(gateway) == [DEPUTY]
    page = client.post(re.search(r"/call/\S+", gateway.sent[0][1])[0], {"answer": "15"}, follow=True)
    assert "Amener et essayer le groupe" in client.get(page.context["tasks_path"]).text
    assert get_board(activation).context["roll_call"].vacant == []
    reply("non", DEPUTY)
    work(gateway)
    reply("Pas dispo, désolé", THIRD)
    assert list(map(str, get_board(activation).context["roll_call"].vacant)) == ["Logistique"]


def test_outside_their_periods_the_deputy_is_called_instead(gateway):
    activate(holder_periods=PAST)
    assert work(gateway) == [DEPUTY]


@pytest.mark.parametrize(("periods", "expected"), [("", [DEPUTY]), (PAST, [HOLDER, DEPUTY])])
def test_a_rota_calls_whoever_is_on_call_or_else_everybody(gateway, periods, expected):
    plan = plans.plan()
    directory = plan_entries.section(Content.DIRECTORY, of=plan)
    for number, own in ((HOLDER, PAST), (DEPUTY, periods)):
        plan_entries.entry(directory, ContactDetails(phone=number), function="Logistique", on_call=own)
    plan_active.activation(plan_active.scenario(plan))
    assert work(gateway) == expected and "EXERCICE" in gateway.sent[0][1]


def test_a_longer_reply_is_shown_and_becomes_a_signal(gateway, scenario):
    activation = activate(scenario)
    work(gateway)
    reply("Non, je suis coincé dans ma voiture et l'eau monte", HOLDER)
    assert "coincé dans ma voiture" in get_board(activation).text and Signal.objects.get().urgency == 2


@pytest.mark.parametrize(
    ("texts", "signals"),
    [
        (["Pas avant minuit, je suis à Bordeaux"], 0),
        (["Je suis à l'hôpital avec ma fille, pas ce soir", "C'est où le PC ?"], 0),
        (["Le feu arrive chez moi", "12 rue Haute"], 2),
        (["aide"], 1),
        (["Je rentre de vacances. " * 10], 1),
    ],
)
def test_an_answer_in_other_words_stays_on_the_roll_call_unless_it_may_call_for_help(gateway, scenario, texts, signals):
    activation = activate(scenario)
    work(gateway)
    for text in texts:
        reply(text, HOLDER)
    assert list_to_call(activation) == ["Logistique"] and Message.objects.count() == signals
    [item] = open_items.list_items("recipient")
    assert all(text[:100] in item.person.title for text in texts)


def test_an_unclear_reply_voids_an_earlier_yes_but_thanks_do_not(gateway, scenario):
    activation = activate(scenario)
    work(gateway)
    reply("OK 15", HOLDER)
    reply("Merci !", HOLDER)
    assert list_to_call(activation) == []
    reply("en fait ça va être compliqué", HOLDER)
    assert list_to_call(activation) == ["Logistique"] and get_board(activation).context["roll_call"].available == 1


def test_a_reply_never_answers_a_call_out_that_has_not_left(gateway, scenario):
    first = activate(scenario)
    work(gateway)
    second = activate()
    reply("NON", HOLDER)
    assert [each.recipients.get(function="Logistique").answer for each in (first, second)] == ["unavailable", ""]


def test_a_reply_counts_for_the_real_crisis_even_if_an_exercise_called_later(gateway, scenario):
    real = activate(scenario)
    work(gateway)
    exercise = activate(nature=Nature.EXERCISE)
    work(gateway, minutes=1)
    assert "OK 15" not in gateway.sent[0][1]
    reply("OK 15", HOLDER)
    assert [each.recipients.get(function="Logistique").answer for each in (real, exercise)] == ["coming", ""]


def test_a_member_with_only_a_landline_is_to_be_phoned_rather_than_silent(gateway):
    plan = plans.plan()
    directory = plan_entries.section(Content.DIRECTORY, of=plan)
    plan_entries.entry(directory, ContactDetails(phone="04 65 71 00 01"), function="Logistique")
    activation = plan_active.activation(plan_active.scenario(plan))
    with clock.freeze(clock.now() + timedelta(minutes=6)):
        [item] = open_items.list_items("recipient")
        assert (item.title, item.status) == ("Appeler Logistique", "n’a pas reçu l’alerte")
        assert item.person.phone.startswith("04 65 71 00 01")
        page = get_board(activation).text
    assert "non prévenu par SMS" in page and "sans réponse depuis" not in page


def test_a_bare_ok_after_another_sms_does_not_answer_the_call_out(gateway, scenario):
    activation = activate(scenario)
    work(gateway)
    reply("Non", HOLDER)
    send("Quittez la zone", HOLDER)
    reply("Ok", HOLDER)
    assert activation.recipients.get(function="Logistique").answer == "unavailable"


def test_a_failing_gateway_puts_people_on_the_call_list_and_an_ended_activation_calls_nobody(gateway):
    gateway.failure = 401, {}
    activation = activate()
    work(gateway)
    assert list_to_call(activation) == ["Logistique"] and "identifiants" in get_board(activation).text
    plan_active.ended(activation)
    gateway.failure = None
    assert work(gateway, minutes=10) == []


def test_the_end_stands_down_those_who_did_not_decline_and_their_ok_is_no_signal(gateway, mailoutbox, scenario):
    activation = activate(scenario)
    work(gateway)
    reply("Non", HOLDER)
    work(gateway)
    plan_active.ended(activation)
    assert work(gateway) == [DEPUTY] and "plus à rejoindre" in gateway.sent[0][1]
    assert [each.to for each in mailoutbox if "Levée" in each.subject] == [["adjointe@example.org"]]
    assert call_out.record_sms_reply(message=IncomingSms(number=DEPUTY, text="Ok"))
    assert not call_out.record_sms_reply(message=IncomingSms(number=DEPUTY, text="Je suis bloquée par l’eau"))


def test_the_end_does_not_send_home_somebody_on_a_rescue(gateway, scenario):
    activation = activate(scenario)
    work(gateway)
    holder = activation.recipients.get(sms__number=HOLDER)
    draft = tasks_actions.TaskDraft("Évacuer une habitante", role="Terrain", is_rescue=True)
    situation = activation.situation
    task = tasks_actions.create_task(territory=situation.territory, situation=situation, draft=draft, by=None)
    tasks_actions.assign_to_contact(tasks=[task], contact=holder.contact)
    plan_active.ended(activation)
    work(gateway)
    sent = {each[0]: each[1] for each in gateway.sent}
    assert "1. Continuez" in sent[HOLDER] and "plus à rejoindre" not in sent[HOLDER]


def test_the_end_of_an_exercise_does_not_send_home_those_called_for_a_real_crisis(gateway):
    exercise = plan_active.activation(activate().scenario, nature=Nature.EXERCISE)
    work(gateway)
    plan_active.ended(exercise)
    assert work(gateway) == [HOLDER, SECOND_PHONE] and "continue pour la crise réelle" in gateway.sent[0][1]


def test_the_end_does_not_send_home_somebody_who_may_work_on_another_crisis(gateway, scenario):
    first = activate(scenario)
    work(gateway)
    second = plan_active.activation(first.scenario, nature=Nature.REAL)
    second.recipients.update(call_at=None)
    plan_active.ended(first)
    work(gateway)
    texts = " ".join(text for _number, text in gateway.sent)
    assert "autre crise reste en cours" in texts and "plus à rejoindre" not in texts


def test_a_future_start_delays_the_sms_and_a_planned_event_sends_none(gateway):
    activate(nature=Nature.PLANNED)
    activate(starts_at=clock.now() + timedelta(hours=1))
    assert (work(gateway), work(gateway, minutes=61)) == ([], [HOLDER, SECOND_PHONE])


def test_a_forged_link_is_not_found(client):
    assert client.post("/call/1:guess/", {"answer": "no"}).status_code == 404


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("OK", (True, None)),
        ("ok15", (True, 15)),
        ("20", (True, 20)),
        ("J’arrive dans 1h30.", (True, 90)),
        ("Oui 5mn merci", (True, 5)),
        ("NON", (False, None)),
        ("Je ne peux pas venir", (False, None)),
        ("pas avant 30 min", None),
        ("pas de problème, j'arrive", None),
        ("ok 23h", None),
        ("Je viens ?", None),
        ("", None),
    ],
)
def test_only_a_plain_reply_is_understood(text, expected):
    assert replies.parse_reply(text) == expected


@pytest.mark.parametrize(
    ("text", "is_on_call"),
    [("du 4/1/27 à 18h au 11/01/2027 8h30", False), ("04/01/2027 - 11/01/2027", True), (f"{PAST}\n11.01.2027", True)],
)
def test_a_period_includes_its_last_day_unless_it_gives_a_time(text, is_on_call):
    assert on_call.is_on_call(text, datetime.fromisoformat("2027-01-11 09:00")) == is_on_call


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("du vendredi à 18h au lundi à 8h", [True, False, True]),
        ("Du lundi au vendredi de 18h à 8h", [False, False, False]),
        ("tous les jours, 18:00 – 08:00", [True, False, False]),
        ("le week-end", [False, False, True]),
        ("lun. et mer.", [True, True, False]),
    ],
)
def test_a_weekly_period_comes_back_each_week(text, expected):
    monday_night, monday_noon, saturday = "2027-01-11 07:00", "2027-07-05 12:00", "2026-12-26 12:00"
    moments = map(datetime.fromisoformat, (monday_night, monday_noon, saturday))
    assert [on_call.is_on_call(text, each) for each in moments] == expected


@pytest.mark.parametrize(
    ("cell", "periods", "phone", "notes"),
    [
        ("lundi\n04/01/2027", "lundi; 04/01/2027", None, 0),
        ("Oui", "tous les jours", None, 0),
        ("06 39 98 00 01", "", "06 39 98 00 01", 0),
        ("semaines paires", "", None, 1),
    ],
)
def test_an_imported_on_call_cell_never_costs_the_row(cell, periods, phone, notes):
    columns = engine.guess_column_mapping(["Astreinte"], Content.DIRECTORY)
    parsed = RowParser(Content.DIRECTORY, columns, [], {}, "").parse(files.Row(line=2, cells={"Astreinte": cell}))
    assert (parsed.data["on_call"], parsed.data.get("contact_phone"), len(parsed.notes)) == (periods, phone, notes)


@pytest.mark.parametrize(
    "text", ["un lundi sur deux", "lundi 25h - 8h", "11/01/2027 - 04/01/2027", "du 4 au 11/01/2027", "31/02/2027"]
)
def test_an_unreadable_period_is_refused(text):
    with pytest.raises(ValueError, match=text):
        on_call.parse_periods(text)


def test_a_belgian_slash_does_not_split_a_number():
    assert phones.list_numbers("0470/00.00.15, 04/200.00.15", "BE") == ["+32470000015", "+3242000015"]


@pytest.mark.parametrize(("hours", "nature", "count"), [(13, None, 0), (0, Nature.REAL, 0), (0, Nature.EXERCISE, 1)])
def test_a_queued_stand_down_is_dropped_once_expired_or_superseded(gateway, mailoutbox, scenario, hours, nature, count):
    first = activate(scenario)
    work(gateway)
    reply("Non", HOLDER)
    work(gateway)
    plan_active.ended(first)
    if nature:
        plan_active.activation(first.scenario, nature=nature)
    work(gateway, minutes=60 * hours)
    assert sum("Levée" in each.subject for each in mailoutbox) == count


def test_a_holder_who_can_come_after_all_releases_the_deputy(gateway, scenario):
    activation = activate(scenario)
    work(gateway)
    reply("Non", HOLDER)
    assert work(gateway) == [DEPUTY]
    reply("OK 10", HOLDER)
    assert work(gateway, minutes=6) == [DEPUTY] and "plus à remplacer" in gateway.sent[0][1]
    roll_call = get_board(activation).context["roll_call"]
    assert (roll_call.available, roll_call.unavailable, roll_call.silent) == (2, 0, 0)


def test_a_member_who_takes_a_role_is_not_to_be_phoned():
    plan = plans.plan()
    mayor = accounts.coordinator(plan.territory)
    activation = plan_active.activation(plan_active.scenario(plan), nature=Nature.REAL)
    with clock.freeze(clock.now() + timedelta(minutes=6)):
        assert str(mayor) in list_to_call(activation)
        room = get_or_create_room(activation.situation)
        submit(client_for(mayor), reverse("crisis:board", args=[room.pk]), role="Direction")
        assert str(mayor) not in list_to_call(activation)


def test_a_second_crisis_does_not_call_out_those_already_in_the_cell(gateway, scenario):
    first = activate(scenario)
    work(gateway)
    reply("OK", HOLDER)
    second = plan_active.activation(first.scenario, nature=Nature.REAL, name="Fuite de gaz")
    assert work(gateway, minutes=6) == [HOLDER, SECOND_PHONE]
    assert all("inutile de répondre" in text for _number, text in gateway.sent) and list_to_call(second) == []


def test_somebody_marked_as_unavailable_is_not_said_to_have_been_reached(scenario):
    activation = activate(scenario)
    recipient = activation.recipients.get(function="Logistique")
    board = get_board(activation)
    url = f"{reverse('plans:reached', args=[activation.pk])}?recipient={recipient.pk}"
    [form] = [each for each in list_forms(board) if each.get_action().endswith(url)]
    submit(board.client, form, "Marquer indisponible")
    recipient.refresh_from_db()
    assert (recipient.answer, recipient.reached_at, recipient.is_notified) == ("unavailable", None, False)


@pytest.mark.essential
def test_a_call_out_rings_until_a_key_answers_it_and_key_2_calls_the_deputy(gateway, twilio, scenario):
    activation = activate(scenario)
    assert "Si vous venez, tapez 1" in twilio.ring()[HOLDER].listen()  # voicemail
    assert HOLDER not in twilio.ring()
    with clock.freeze(clock.now() + timedelta(minutes=2)):
        Call.objects.filter(ended_at=None).update(ended_at=clock.now())
        twilio.ring()[HOLDER].listen("2")
        assert "en suppléance" in twilio.ring()[DEPUTY].listen("1")
    answers = activation.recipients.exclude(answer="").values_list("answer", flat=True)
    assert sorted(answers) == ["coming", "unavailable"]
