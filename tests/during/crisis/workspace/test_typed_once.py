"""What the workspace already knows is offered instead of being typed, or done, again."""

from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.before.plans.entries import types
from boucle.before.town.enums import Content
from boucle.before.town.models import Role
from boucle.before.town.records.actions import editing
from boucle.before.town.records.numbers import find_hall_number
from boucle.before.town.records.sets import TownEntries
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.models import Shelter, Signal, Stay, Zone
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.reports import sections
from boucle.during.crisis.reports.actions import drafts
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.shelters.queries import list_unopened_refuges
from boucle.during.crisis.signals.actions import ingest, triage
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.teams.engine import Act, matches
from boucle.during.crisis.workspace.actions import start
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import HelpRules, RegisterAccess, RegisteredPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.templatetags.deliveries import task_deliveries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.queries import build_contact_path
from tests import scenes
from tests.during.crisis.shelters.shelters_helpers import arrive, open_typed
from tests.factories import accounts, plan_active, plan_entries, plans, rooms, territories
from tests.factories.lesson_pages import client_for


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)


def add_task(crew, title):
    situation, draft = crew.room.situation, tasks_actions.TaskDraft(title=title, role="Logistique")
    return tasks_actions.create_task(territory=situation.territory, draft=draft, by=None, situation=situation)


def register_person(crew, name):
    contact = Contact.objects.create(purpose="directory", name=name, consent_at=clock.now(), keep_until=clock.today())
    return RegisteredPerson.objects.create(
        territory=crew.room.situation.territory, contact=contact, phones=["0465710001"], confirmed_on=clock.today()
    )


def receive(crew, text, **fields):
    draft = ingest.MessageDraft(text=text, origin="phone", external_id=str(uuid4()), **fields)
    ingest.ingest_messages(room=crew.room, drafts=[draft])
    return Signal.objects.get(messages__external_id=draft.external_id)


@pytest.mark.parametrize(
    ("title", "acts"),
    [
        ("Ouvrir le centre d’hébergement", {Act.SHELTER}),
        ("Armer le CARE", {Act.SHELTER}),
        ("Prévenir les riverains du quai", {Act.ALERT}),
        ("Barrer les voies sur berge", {Act.ROAD}),
        ("Appeler les personnes âgées", {Act.CALLS}),
        ("Faire un point de situation", {Act.REPORT}),
        ("Prévenir la préfecture", set()),
        ("Fermer le gymnase", set()),
    ],
)
def test_a_title_names_its_act(title, acts):
    assert {act for act in Act if matches(act, title)} == acts


def test_closing_one_street_does_not_count_for_a_task_that_names_another():
    assert not matches(Act.ROAD, "Barrer le quai Brizeux", "quai Surcouf")
    assert matches(Act.ROAD, "Barrer la rue de la Gare", "quai Surcouf, rue de la gare")
    assert matches(Act.ROAD, "Barrer les voies sur berge", "quai Surcouf")


def test_opening_a_shelter_offers_to_tick_its_task_and_ticks_nothing(crew, mayor):
    task, other = add_task(crew, "Ouvrir la Ruche"), add_task(crew, "Distribuer des sacs de sable")
    open_typed(mayor, crew.room, name="La Ruche")
    page = mayor.get(reverse("crisis:board", args=[crew.room.pk])).content.decode()
    assert page.count('value="finish"') == 1 and "Ces actions sont-elles faites" in page
    assert "Sans doute faite, à confirmer" in mayor.get(reverse("crisis:tasks", args=[crew.room.pk])).text
    assert list(crew.room.situation.tasks.open()) == [task, other]
    mayor.post(reverse("tasks:move", args=[task.uid]), {"do": "finish"})
    task.refresh_from_db()
    assert not task.is_open and "La Ruche" in task.evidence


def test_the_calls_task_is_offered_once_everybody_was_called(crew):
    task, people = add_task(crew, "Appeler les personnes vulnérables"), [register_person(crew, n) for n in "AB"]
    situation = crew.room.situation
    campaign = calls_actions.start_campaign(
        territory=situation.territory, user=crew.mayor, name="Crue", script="", people=people, situation=situation
    )
    for callee in campaign.callees.all():
        assert task.evidence == ""
        calls_actions.record_call(callee=callee, outcome=Outcome.FINE)
        task.refresh_from_db()
    assert "Crue" in task.evidence


def test_a_rescue_task_asks_for_a_missing_place(crew, mayor):
    signal = receive(crew, "Mon père se noie", is_urgent=True)
    assert 'id="t-place"' in mayor.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).content.decode()
    url, data = reverse("crisis:act_on_signal", args=[crew.room.pk, signal.pk]), {"do": "task", "title": "Secourir"}
    assert "pas de lieu" in mayor.post(url, {**data, "to": "Pompiers"}, follow=True).content.decode()
    mayor.post(url, {**data, "to": "Police", "place": "3 quai Bas"})
    assert all("3 quai Bas" in task.detail for task in signal.tasks.all()) and signal.tasks.count() == 2


def test_a_street_named_by_a_signal_is_ticked_for_a_zone(crew, mayor):
    receive(crew, "La chaussée est sous l’eau", place="12 rue des Saules")
    url = reverse("crisis:map", args=[crew.room.pk])
    assert 'name="known" value="rue des Saules"' in mayor.get(url).content.decode()
    mayor.post(url, {"kind": "road", "known": ["rue des Saules"], "streets": "quai Bas"})
    assert Zone.objects.get().streets == ["rue des Saules", "quai Bas"]


def test_a_report_takes_the_period_s_entries_in_one_press(crew, mayor):
    open_typed(mayor, crew.room, name="La Ruche")
    mayor.post(reverse("crisis:log", args=[crew.room.pk]), {"uid": uuid4(), "text": "Le quai est sous l’eau"})
    report = drafts.get_or_create_draft(room=crew.room, user=crew.mayor)
    url = reverse("crisis:write_report", args=[crew.room.pk, report.uid])
    offered = mayor.get(url).context["parts"][0].lines
    mayor.post(url, {"line": " ".join(str(entry.number) for entry in offered)})
    report.refresh_from_db()
    changed = sections.load_texts(report)["changed"].text
    assert "La Ruche" in changed and "sous l’eau" in changed


def test_an_urgent_shelter_need_is_settled_from_either_side(crew, mayor):
    url = open_typed(mayor, crew.room)
    arrive(mayor, url, needs="Insuline", is_urgent="on")
    signal, household = Signal.objects.get(), Stay.objects.get()
    triage.end_signal(signal=signal, user=crew.mayor, outcome="Livrée")
    assert Stay.objects.get().needs_met_at
    triage.reopen_signal(signal=signal, user=crew.mayor)
    assert Stay.objects.get().needs_met_at is None
    mayor.post(url, {"do": "met", "household": household.pk})
    assert Signal.objects.get().ended_at


def test_only_a_coordinator_sees_that_an_arrival_is_in_the_register(crew, mayor, client):
    register_person(crew, "Odile Garnier")
    page = mayor.post(open_typed(mayor, crew.room), {"name": "Garnier Odile", "size": 1}, follow=True)
    assert "personnes vulnérables</a>" in page.text
    assert RegisterAccess.objects.filter(user=crew.mayor).exists()
    Shelter.objects.update(link_key="secret")
    page = client.get(reverse("crisis:shelter_link", args=[Shelter.objects.get().pk, "secret"]))
    assert page.status_code == 200 and "personnes vulnérables" not in page.text


def test_a_member_fills_an_entry_of_the_plan_s_directory(crew, mayor):
    section = plan_entries.section(Content.DIRECTORY, plans.plan(crew.room.situation.territory, user=crew.mayor))
    url = reverse("plans:entry_add", args=[section.contribution.reference])
    mayor.post(url, {"function": "Maire", "member": crew.mayor.pk})
    assert Role.objects.get().contact.email == crew.mayor.email


def test_a_team_reads_the_whole_message_and_its_refusal_leaves_the_emergency_unassigned(crew, client):
    member = members.join(room=crew.room, name="Luc", phone="0639980001", role="Équipe A", form_key=uuid4())
    signal = receive(crew, f"{'Bonsoir, pardon de vous déranger. ' * 6}Il y a une fuite de gaz.", is_urgent=True)
    assert signal.title.endswith("…")
    triage.assign_task(signal=signal, user=crew.mayor, title=signal.title, to="Équipe A")
    url, task = build_contact_path(member.contact), signal.tasks.get()
    assert "fuite de gaz" in client.get(url).text
    client.post(url, {"task": task.pk, "do": "fail", "evidence": "route coupée"})
    assert crew.room.entries.filter(text__startswith="Action rendue", text__endswith="route coupée").exists()
    triage.mark_signal_read(signal=signal, user=crew.mayor)
    assert {item.owner for group in list_open_items(situation=crew.room.situation) for item in group.items} == {""}
    client.post(url, {"task": task.pk, "do": "begin"})
    assert not signal.tasks.get().is_refused
    assert "fuite de gaz" not in client.post(url, {"task": task.pk, "do": "finish"}, follow=True).text


@pytest.mark.parametrize(
    ("text", "count"), [("Un homme est tombé dans la rivière, il se noie", 1), ("Le préfet a appelé", 0)]
)
def test_a_note_from_the_overview_that_suggests_danger_asks_its_author(crew, mayor, text, count):
    page = mayor.post(f"/room/{crew.room.pk}/log/?back=overview", {"uid": uuid4(), "text": text}, follow=True).text
    assert page.count("/emergency/") == count
    assert not Signal.objects.filter(urgency=Urgency.HIGH).exists()


def test_a_shelter_listed_in_two_plans_is_offered_and_opened_once(crew):
    place = crew.room.situation.territory
    first, second = (
        plan_entries.entry(plan_entries.section(Content.REFUGES, plans.plan(place)), None, name=name)
        for name in ("Gymnase", "gymnase")
    )
    assert len(list_unopened_refuges(crew.room)) == 1
    opened = [opening.open_refuge(room=crew.room, user=crew.mayor, refuge=each) for each in (first, second)]
    assert [is_new for _shelter, is_new in opened] == [True, False] and not list_unopened_refuges(crew.room)


def test_the_activation_s_email_does_not_count_as_sent_for_a_later_task(crew):
    plan = plans.plan(crew.room.situation.territory, user=crew.mayor)
    details = ContactDetails(name="Karim", email="karim@example.org")
    person = plan_entries.entry(plan_entries.section(Content.DIRECTORY, plan), details, function="Logistique", rank=1)
    situation = plan_active.activation(plan_active.scenario(plan)).situation
    assert OutgoingEmail.objects.filter(contact=person.contact).exists()
    draft = tasks_actions.TaskDraft(title="Secourir", role="Logistique")
    task = tasks_actions.create_task(territory=plan.territory, draft=draft, by=None, situation=situation)
    tasks_actions.assign_to_contact(tasks=[task], contact=person.contact)
    assert task_deliveries(task, crew.mayor)["emails"] == []


def test_the_town_halls_number_is_typed_once_for_crises_and_for_the_plan(db):
    place = territories.open_belgian("BE-61024")
    draft = start.CrisisDraft("Exercice", Nature.EXERCISE, uuid4(), phone="086 38 80 50")
    user = accounts.coordinator(place)
    start.start_crisis(territory=place, user=user, draft=draft)
    assert find_hall_number(place)[1] == "086 38 80 50"
    HelpRules.objects.all().delete()
    page = client_for(user).get(f"/t/{place.slug}/crisis/new/").text
    assert 'value="086 38 80 50"' in page and "même pour un exercice" in page


@pytest.mark.parametrize(("helpline", "shown"), [("+32 86 38 80 50", "086 38 80 99"), ("0800 12 345", "0800 12 345")])
def test_correcting_the_town_halls_number_reaches_residents_unless_they_have_a_helpline(db, helpline, shown):
    place = territories.open_belgian("BE-61024")
    user = accounts.coordinator(place)
    start.start_crisis(
        territory=place, user=user, draft=start.CrisisDraft("Exercice", Nature.EXERCISE, uuid4(), phone="086 38 80 50")
    )
    HelpRules.objects.update(phone=helpline)
    directory = TownEntries(place, types.BY_CONTENT[Content.DIRECTORY])
    editing.update_entry(
        entry_set=directory, entry=Role.objects.get(), user=user, fields={"public_phone": "086 38 80 99"}
    )
    assert HelpRules.objects.get().phone == shown
