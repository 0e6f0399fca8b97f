"""Shelters, resources, and the people that lead a situation report."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.commons.moderation.actions import close, review
from boucle.during.crisis import actions
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import Urgency
from boucle.during.crisis.models import Commitment, PublicAlert, RegisterAccess, Shelter, Stay
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.reports import comparison, people
from boucle.during.crisis.reports.actions import drafts, emails
from boucle.during.crisis.reports.exports import edxl, pdf
from boucle.during.crisis.shelters.queries import count_received, list_public_shelters
from boucle.during.crisis.teams.stocks import list_stocks
from boucle.during.crisis.workspace import debrief
from boucle.during.crisis.workspace.actions import closure
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, rules
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import send, write
from tests.during.crisis.shelters.shelters_helpers import add_entry, another_room, arrive, open_typed
from tests.factories import accounts, contributions, rooms, situations, territories
from tests.factories.lesson_pages import client_for
from tests.roles import read_main


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme("hebergement")
    return rooms.crew()


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)


def occupancies():
    return list(Shelter.objects.values_list("occupancy", flat=True))


def test_a_private_refuge_opens_once_and_is_public_without_its_keyholder(crew, mayor):
    keyholder = lifecycle_actions.ContactDetails(name="Gardien", phone="06 39 98 11 22")
    refuge = add_entry(crew, Content.REFUGES, keyholder, name="Salle Brel", is_open=False, lat=45.73, lon=4.91)
    territory, room = crew.room.situation.territory, f"/room/{crew.room.pk}/"
    assert "rend son adresse publique" in mayor.get(room).text
    assert client_for(crew.phone).post(f"{room}shelters/", {"refuge": refuge.pk}).status_code == 403
    for each in (crew.room, crew.room, another_room(crew)):
        page = mayor.post(f"/room/{each.pk}/shelters/", {"refuge": refuge.pk}, follow=True)
    (public,) = list_public_shelters(territory)
    assert "déjà ouvert" in page.text and public.point == (45.73, 4.91)
    jobs.process_outbox()
    for url in (public.url, f"/t/{territory.slug}/list/?theme=hebergement", f"/t/{territory.slug}/list/?q=Brel"):
        page = Client().get(url).text
        assert "Salle Brel" in page and "98 11 22" not in page and "Gardien" not in page and "/claim/" not in page
    assert "Salle Brel" in mayor.get(f"{room}alerts/new/").context["form"].initial["steps"]
    with clock.freeze(clock.now() + timedelta(days=400)):
        review.archive_unconfirmed()
    fiche = Shelter.objects.get().fiche
    assert fiche.is_public and fiche.asked_territory is None
    with pytest.raises(rules.NotAllowedError):
        lifecycle_actions.archive(contribution=fiche, by=rules.Principal(user=crew.mayor))


def test_an_exercise_publishes_nothing(crew, mayor):
    room = another_room(crew, situations.exercise)
    arrive(mayor, open_typed(mayor, room))
    assert Shelter.objects.get().fiche is None and not list_public_shelters(room.situation.territory)
    assert not mayor.get(f"/room/{crew.room.pk}/shelters/").context["shelters"]


def test_a_shelter_of_a_wider_crisis_is_listed_in_its_commune(db):
    metropole = territories.metropole()
    chief = accounts.coordinator(metropole)
    room = actions.get_or_create_room(situations.situation(metropole, by=chief))
    open_typed(client_for(chief), room, address="3 rue des Sports, 69500 Bron")
    assert Shelter.objects.get().fiche.territory.name == "Bron"


def test_a_full_shelter_refuses_nobody_and_its_fiche_follows(crew, mayor):
    url, territory = open_typed(mayor, crew.room, capacity=4), crew.room.situation.territory
    form = mayor.get(url)
    territory.refresh_from_db()
    revision = territory.revision
    for _retry in range(2):
        arrive(mayor, form)
    territory.refresh_from_db()
    assert territory.revision > revision and list_public_shelters(territory)[0].free_places == 1
    assert "Ne refusez personne" in arrive(mayor, form, "Diallo", follow=True).text
    assert occupancies() == [6] and "complet" in Shelter.objects.get().fiche.title
    assert read_main(mayor.get(f"/room/{crew.room.pk}/")).get("link", "6 en centre d’accueil")
    mayor.post(url, {"do": "leave", "household": Stay.objects.first().pk})
    assert "ouvert" in Shelter.objects.get().fiche.title
    assert not crew.room.entries.filter(text__regex="Martin|Diallo").exists()
    call_command("history")


@pytest.mark.parametrize(("answer", "expected"), [("same", [0, 4]), ("different", [3, 4])])
def test_a_household_checked_in_twice_counts_until_somebody_answers(crew, mayor, answer, expected):
    first, second = open_typed(mayor, crew.room), open_typed(mayor, crew.room, "École")
    arrive(mayor, first, needs="lait pour bébé")
    assert "Même foyer" in arrive(mayor, second, "lea, MARTIN", 4, follow=True).text and occupancies() == [3, 4]
    page = mayor.post(second, {"do": answer, "household": Stay.objects.first().pk}, follow=True).text
    assert occupancies() == expected and count_received(crew.room) == sum(expected)
    assert "Même foyer" not in page and ("lait pour" in page) == (answer == "same")


def test_the_link_keeps_one_register_until_it_is_revoked(crew, mayor):
    url = open_typed(mayor, crew.room)
    arrive(mayor, open_typed(mayor, crew.room, "École"), "Ailleurs")
    link = mayor.post(f"{url}settings/", {"link": 1}, follow=True).context["link"]
    guest = Client(enforce_csrf_checks=True)
    guest.post(link, {"do": "leave", "household": Stay.objects.get().pk})
    page = arrive(
        guest, link, needs="Mon mari est bloqué dans la cave, l'eau monte", address="3 rue Basse", follow=True
    ).text
    assert "Ailleurs" not in page and "112 maintenant" in page and occupancies() == [3, 3]
    assert crew.room.signals.get().urgency == Urgency.HIGH and RegisterAccess.objects.filter(is_by_link=True).exists()
    assert guest.get(f"{link}?paper").content.startswith(b"%PDF")
    earlier = guest.get(link)
    mayor.post(f"{url}settings/", {"unlink": 1})
    refused = arrive(guest, earlier, "Tardif", follow=True)
    assert refused.status_code == 404 and "Tardif" in refused.text and "Martin" not in refused.text


def test_the_paper_register_is_entered_whole_then_searched_and_purged(crew, mayor):
    url, search = open_typed(mayor, crew.room), f"/room/{crew.room.pk}/shelters/"
    lines = "Martin Léa 3\n\nDiallo; 2; 0639981234; 3 rue Basse; lait; couches\nRoux 1; fauteuil roulant"
    page = mayor.post(url, {"lines": f"{lines}\nSans nombre"})
    assert page.status_code == 422 and "« Sans nombre »" in page.text and not Stay.objects.exists()
    checked = mayor.post(url, {"lines": lines}).context["paper"].digest
    mayor.post(url, {"lines": lines, "has_left": "on", "checked": checked})
    assert [each.needs for each in Stay.objects.all()] == ["fauteuil roulant", "lait; couches", ""]
    assert "Diallo" in mayor.post(search, {"query": "+33 6 39 98 12 34"}).text
    assert "Martin Léa" in mayor.post(search, {"query": "lea"}).text
    assert RegisterAccess.objects.filter(is_search=True, user=crew.mayor).count() == 2
    assert client_for(crew.outsider).post(search, {"query": "lea"}).status_code == 403
    Stay.objects.update(needs_met_at=clock.now())
    arrive(mayor, url, "Encore là")
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert erasure.purge_expired() == 3
    assert set(Stay.objects.values_list("name", "phone", "needs")) == {("", "", ""), ("Encore là", "", "")}
    assert count_received(crew.room) == 9


def test_a_shelter_outlives_its_crisis_and_closes_only_when_its_people_are_accounted_for(crew, mayor):
    first, second = open_typed(mayor, crew.room), open_typed(mayor, crew.room, "École")
    situation = crew.room.situation
    close.process_closing(situation=closure.close_situation(situation=situation, user=crew.mayor))
    arrive(mayor, first)
    assert list_open_items(situation=situation, kind="shelter")[0].count == 2
    assert all(each.fiche.is_public for each in Shelter.objects.all())
    mayor.post(f"{first}settings/", {"departing": 0})  # the page was opened before the arrival
    assert len(list_public_shelters(situation.territory)) == 2
    mayor.post(f"{first}settings/", {"to": Shelter.objects.last().pk})
    assert occupancies() == [0, 3]
    mayor.post(f"{second}settings/", {"departing": 3})
    situation.territory.refresh_from_db()
    assert not list_public_shelters(situation.territory) and not Shelter.objects.last().fiche.is_public
    mayor.post(f"{second}settings/", {"reopen": 1})
    mayor.post(f"{second}settings/", {"name": "École Curie", "point": "45.7, 4.9", "phone": "04 65 71 00 00"})
    fiche = Shelter.objects.last().fiche
    assert fiche.is_public and "Curie" in fiche.title and fiche.lat == 45.7 and fiche.initiative.public_phone
    assert 3 in [fact.figure for fact in debrief.list_facts(situation) if "reçues" in fact.what]


def test_a_resource_is_committed_once_across_real_crises_and_released_after_its_task(crew, mayor):
    pumps, page = add_entry(crew, Content.MEANS, name="Motopompe", quantity=3), f"/room/{crew.room.pk}/resources/"
    mayor.post(f"/room/{crew.room.pk}/tasks/", {"title": "Pomper", "role": "Voirie", "place": "École", "minutes": 60})
    task, chosen, key = Task.objects.get(), f"resources/?resource=means-{pumps.pk}", uuid4()
    for _retry in range(2):
        mayor.post(f"/room/{crew.room.pk}/{chosen}", {"quantity": 2, "task": task.pk, "form_key": key})
    assert Commitment.objects.get().place == "École"
    refused = mayor.post(f"/room/{another_room(crew).pk}/{chosen}", {"quantity": 2, "place": "Cave"})
    assert refused.status_code == 422 and 'value="Cave"' in refused.text
    assert crew.room.situation.name in refused.context["form"].non_field_errors()[0]
    drill = actions.get_or_create_room(situations.exercise(task.territory, by=crew.mayor))
    assert mayor.post(f"/room/{drill.pk}/{chosen}", {"quantity": 3}).status_code == 302
    mayor.post(f"/room/{crew.room.pk}/{chosen}", {"quantity": 1, "out_of_service": 1})
    mayor.post(f"/tasks/{task.uid}/move/", {"do": "finish"})
    (idle,) = mayor.get(page).context["idle"]
    assert "2 sur 3" in mayor.post(page, {"release": idle.pk}, follow=True).text


@pytest.mark.parametrize(
    ("name", "quantity", "available"),
    [
        ("Pompe · 1 HS", 3, 2),
        ("Groupe électrogène (en panne)", 2, 0),
        ("Camion · 3,5 t, hors service", None, 0),
        ("Remorque (fermée)", 1, 1),
    ],
)
def test_equipment_listed_as_out_of_service_is_not_available_until_repaired(crew, mayor, name, quantity, available):
    entry, page = add_entry(crew, Content.MEANS, name=name, quantity=quantity), f"/room/{crew.room.pk}/resources/"
    assert list_stocks(crew.room)[0].available == available
    assert mayor.post(f"{page}?resource=means-{entry.pk}", {"quantity": available + 1}).status_code == 422
    assert bool(read_main(mayor.get(page)).all("button", "Remettre en service")) == (available != quantity)
    for _retry in range(2):
        mayor.post(page, {"repaired": f"means-{entry.pk}"})
    assert list_stocks(crew.room)[0].available == quantity


def test_a_resource_is_added_without_a_plan(crew, mayor):
    page, team = f"/room/{crew.room.pk}/resources/", {"name": "Voisins", "is_team": "on"}
    assert "Quantité inconnue" in mayor.post(page, team, follow=True).text
    assert mayor.post(page, team).status_code == 422
    url = f"{page}?resource=resource-{crew.room.resources.get().pk}"
    mayor.post(url, {"quantity": 4})
    assert "compté deux fois" in mayor.post(url, {"quantity": 4, "place": "Digue"}, follow=True).text


def test_a_report_leads_with_people_and_says_what_it_does_not_know(crew, mayor):
    def read(report):
        return [row.value for row in comparison.list_people_figures(comparison.compare_figures(report, None))]

    report = drafts.get_or_create_draft(room=crew.room, user=crew.mayor)
    unknown = read(report)[0]
    assert read(report) == [unknown] * 8 and report.figures[0]["value"] is None
    arrive(mayor, open_typed(mayor, crew.room), needs="couches")
    listed_by_state = ["3", "0", "0", "0", "0", "0", "3"]
    expected = ["3 ou plus", *listed_by_state, "0", "0", "0", "3", unknown, unknown, "1"]  # the zeros: casualties
    assert read(drafts.refresh_figures(report=report, user=crew.mayor)) == expected
    drafts.update_draft(report=report, user=crew.mayor, draft=drafts.ReportDraft(evacuated=40))
    report = drafts.refresh_figures(report=report, user=crew.mayor)
    report.number, report.signed_by, report.signed_at = 1, crew.press, clock.now()
    assert emails._build_email_context(report)["people"][0]["value"] == "40" and pdf.export_pdf(report)
    assert "observationText>Personnes évacuées : 40" in edxl.export_xml(report).decode()
    report.figures = report.figures[len(expected) :]  # as signed before these figures existed
    assert not read(report) and "Personnes évacuées" not in edxl.export_xml(report).decode() and pdf.export_pdf(report)


@pytest.mark.parametrize(
    "data",
    [
        {"name": "Inconnu", "needs": "à l’entrée", "is_urgent": "on"},
        {"lines": "Morel 2 adultes 3 enfants\nFabre; 2; ; ; mon fils se noie dans la rivière"},
        {"lines": "Fabre, 2, 06 39 98 30 09, mon fils se noie dans la rivière"},
        {"lines": "Fabre; 2; 06 39 98 30 09; mon fils se noie dans la rivière"},
    ],
)
def test_danger_reaches_the_room_however_the_register_is_filled_in(crew, mayor, data):
    page = mayor.post(open_typed(mayor, crew.room), data, follow=True)
    assert crew.room.signals.filter(urgency=Urgency.HIGH).exists() and "appelez le 112" in page.text


def test_a_need_escalates_and_outlives_its_shelter_until_it_is_met(crew, mayor):
    url = open_typed(mayor, crew.room)
    arrive(mayor, url, needs="lait pour bébé")
    mayor.post(f"{url}settings/", {"departing": 3})
    with clock.freeze(clock.now() + timedelta(days=40)):
        erasure.purge_expired()
        [item] = list_open_items(kind="shelter_need")[0].items
    assert item.title == "lait pour bébé" and item.unattended_since
    mayor.post(url, {"household": Stay.objects.get().pk, "do": "met"})
    assert list_open_items(kind="shelter_need") == []


def test_an_alert_that_names_a_closed_shelter_is_corrected_and_staff_are_asked_to_update_it(crew, mayor):
    url = open_typed(mayor, crew.room)
    alert = send(crew)
    alert.texts[0]["steps"].append("Rendez-vous au Gymnase")
    PublicAlert.objects.update(texts=alert.texts)
    mayor.post(f"{url}settings/", {"departing": 0})
    assert "qui a fermé" in Client().get("/").text
    assert "Gymnase" in list_open_items(kind="log_entry")[0].items[0].title


def test_a_full_shelter_is_pointed_out_to_the_approver_or_else_raises_a_question_until_the_alert_ends(crew, mayor):
    url = open_typed(mayor, crew.room)
    Shelter.objects.update(capacity=1)
    sent, draft = send(crew), write(crew)
    PublicAlert.objects.update(texts=[{**sent.texts[0], "steps": ["Allez au gymnase."]}])
    PublicAlert.objects.filter(pk=sent.pk).update(texts=[{**sent.texts[0], "headline": "Tous au GYMNASE"}])
    arrive(mayor, url, "Roy")
    assert "complet" in list_open_items(kind="log_entry")[0].items[0].title
    decide = reverse("crisis:decide_alert", args=[crew.room.pk, draft.pk])
    form = {"seen": draft.written_at.isoformat(), "override_reason": "Seul en mairie"}
    page = mayor.post(decide, form, follow=True)
    assert "Alerte non publiée" in page.text and "Cette alerte cite" in page.text
    assert mayor.post(decide, {**form, "shelter": Shelter.objects.get().pk}, follow=True).context["alert"].sent_at
    publication.cancel_alert(alert=PublicAlert.objects.get(pk=sent.pk), user=crew.mayor, reason="Décrue")
    assert list_open_items(kind="log_entry") == []


def test_the_first_screen_names_a_second_crisis_below_the_alert(crew):
    send(crew)
    another_room(crew)
    page = Client().get("/").text
    assert page.index("Tempête", page.index("<main")) < page.index("J’ai besoin d’aide", page.index("<main"))


def test_a_registered_person_in_a_shelter_is_pointed_out_but_not_marked_safe(crew, mayor):
    territory = crew.room.situation.territory
    listed = [
        ListedPerson("Yvonne Le Gall", "", ("0465710011",), "oxygène"),
        ListedPerson("Paul Roy", "", ("0465710012",)),
    ]
    register_actions.import_people(territory=territory, user=crew.mayor, people=listed)
    registered = list(RegisteredPerson.objects.all())
    campaign = calls_actions.start_campaign(
        territory=territory, user=crew.mayor, name="Crue", script="", people=registered
    )
    page = arrive(mayor, open_typed(mayor, crew.room), "Mme Le Gall", phone="04 65 71 00 11", follow=True).text
    assert reverse("mutual_aid:registered_person", args=[territory.slug, registered[0].pk]) in page
    hints = [
        "Les mêmes personnes" in mayor.get(reverse("mutual_aid:one_call", args=[each.pk]), follow=True).text
        for each in campaign.callees.order_by("pk")
    ]
    assert hints == [True, False]
    counts = people.count_people(crew.room)
    assert (counts.not_reached, counts.maybe_sheltered) == (2, 1)


def test_unmet_needs_count_an_alarming_note_once_and_guesses_apart(crew, mayor):
    arrive(mayor, open_typed(mayor, crew.room), needs="Insuline restée à la maison", is_urgent="on")
    guess, emergency = (
        rooms.signal(crew.room, "Faut-il sortir les poubelles ?"),
        rooms.signal(crew.room, "Odeur de gaz"),
    )
    crew.room.signals.filter(pk=guess.pk).update(reading="request", urgency=Urgency.LOW)
    crew.room.signals.filter(pk=emergency.pk).update(reading="damage", urgency=Urgency.HIGH)
    counts = people.count_people(crew.room)
    assert (counts.unmet_needs, counts.unsorted_requests) == (2, 1)
    crew.room.signals.filter(pk=emergency.pk).update(reading="rumour")
    counts = people.count_people(crew.room)
    assert (counts.unmet_needs, counts.unsorted_requests) == (1, 2)
