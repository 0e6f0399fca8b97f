"""A victim's file, from the case or the declaration to its erasure."""

from datetime import timedelta

from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.after.recovery.actions import survey
from boucle.after.recovery.queries import files, recoveries
from boucle.during.cases.actions import reports
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions.contact import purge_contacts
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.personal_data.actions.erasure import purge_expired
from tests.during.crisis.people import town
from tests.factories import recovery as factory
from tests.factories import uploads
from tests.html_forms import submit


def test_a_household_that_cannot_return_has_a_file_and_shows_its_shelter(recovery, mayor, url):
    [file] = mayor.get(url("files")).context["files"]
    assert (file.title, file.size, file.damage, file.shelter) == ("Famille Exemple", 5, "uninhabitable", "Gymnase")
    assert file.contact.readings.count() == 1
    assert "1 à reloger" in mayor.get(reverse("moderation:queue")).text


def test_a_case_and_its_file_agree_on_who_cannot_return(crew, recovery, mayor):
    case = reports.record(case=town.find(crew, "Feraud"), report=reports.Report(source="staff", is_displaced=True))
    submit(mayor, case.files.get().path, lodging="returned")
    assert not town.find(crew, "Feraud").is_displaced


def test_the_desk_opens_a_file_from_a_case_without_retyping(crew, recovery, mayor, url):
    [case] = mayor.post(url("find"), {"q": "feraud"}).context["cases"]
    submit(mayor, f"{url('new_file')}?case={case.pk}", damage="uninhabitable", lodging="relatives")
    file = case.files.get()
    assert (file.title, file.phone, file.owner) == ("Aimé Feraud", "06 39 98 00 01", crew.mayor)
    assert town.find(crew, "Feraud").is_displaced


def test_a_declaration_counts_once_and_a_bad_photo_loses_nothing(recovery, client):
    url = f"{recovery.public_path}declare/"
    blank, answers = client.get(url), factory.ANSWERS | {"email": "lea@example.org"}
    link = submit(client, blank, **answers).context["file"].private_path
    assert link in submit(client, blank, **answers).text
    assert link in OutgoingEmail.objects.get(contact__email="lea@example.org").once["text"]
    photos = [SimpleUploadedFile("cave.heic", b"?"), SimpleUploadedFile("mur.png", uploads.image("RGB", (9, 9), "PNG"))]
    page = client.post(link, {"add_photos": 1, "photos": photos}, follow=True)
    [photo] = page.context["photos"]
    assert "cave.heic" in page.text
    assert client.get(f"{link}photos/{photo.pk}/")["Content-Type"] == "image/webp"
    assert client.get(f"{recovery.files.first().private_path}photos/{photo.pk}/").status_code == 404


def test_a_second_declaration_for_an_address_asks_staff_and_discloses_nothing(recovery, mayor, client, url):
    first = factory.file(recovery, description="Cave", phone="0639980011")
    upstairs = factory.file(recovery, name="Noé Témoin", street="2, r. des Tilleuls appt 2")
    again = factory.file(recovery, name="M. Modèle", description="Cuisine", lodging="nowhere")
    assert [each.may_be_duplicate for each in (first, upstairs, again)] == [False, True, True]
    assert "Modèle" not in client.get(upstairs.private_path).text
    mayor.post(url("file_command", upstairs.pk))
    kept = mayor.post(url("file_command", again.pk), {"same": first.pk}, follow=True).context["file"]
    assert (kept, kept.description, kept.lodging) == (first, "Cave\nCuisine", "nowhere")
    assert kept.phones == "06 39 98 00 11"
    assert files.count_files(recovery).items() >= {"victims": 3, "doubts": 0}.items()


def test_a_household_flooded_twice_has_a_file_for_each_event(crew, recovery, mayor):
    first = factory.file(recovery)
    second = factory.file(factory.start(factory.crisis(recovery.territory), crew.mayor))
    assert not second.may_be_duplicate
    assert mayor.get(second.path).context["other_events"] == [first]


def test_those_with_nowhere_to_sleep_come_first_at_a_constant_cost(recovery, mayor, url):
    mayor.get(url("files"))
    with CaptureQueriesContext(connection) as few:
        mayor.get(url("files"))
    count = len(few)
    for name, days in (("Bientôt", 3), ("Plus tard", 30), ("Terminé", -2)):
        factory.file(recovery, name=name, lodging="temporary", lodging_until=clock.today() + timedelta(days=days))
    factory.file(recovery, name="Dehors", lodging="nowhere")
    with CaptureQueriesContext(connection) as many:
        listed = mayor.get(url("files")).context["files"]
    assert [each.title for each in listed] == ["Dehors", "Terminé", "Famille Exemple", "Bientôt"]
    assert len(many) <= count


def test_a_households_news_alerts_staff_and_a_stale_form_does_not_overwrite_it(crew, recovery, mayor, client):
    file = factory.file(recovery, crew.mayor)
    stale = mayor.get(file.path)
    submit(client, file.private_path, lodging="nowhere")
    assert "à reloger" in crew.mayor.emails.last().once["subject"]
    page = submit(mayor, stale, note="Confidentiel", follow=True)
    assert "Confidentiel" in page.text
    assert (page.context["file"].has_news, page.context["can_certify"]) == (True, True)
    submit(mayor, file.path, needs=["money"])
    assert recovery.files.values_list("lodging", "has_news", "needs").last() == ("nowhere", False, ["money"])
    submit(mayor, file.path, needs=[])
    assert recovery.files.last().needs == []
    assert "Confidentiel" not in client.get(file.private_path).text


def test_a_file_keeps_its_case_and_is_erased_only_after_it_is_closed(recovery, mayor, client, url):
    file = recovery.files.get()
    later = clock.now() + timedelta(days=732)
    with clock.freeze(later):
        purge_expired()
        purge_contacts()
    assert recovery.files.get().title == recovery.files.get().case.name == "Famille Exemple"
    submit(mayor, url("close_file", file.pk), note="Relogés")
    with clock.freeze(later):
        purge_expired()
    assert client.get(file.private_path).status_code == 404
    assert "Exemple" not in mayor.get(file.path).text
    assert (files.count_files(recovery)["victims"], file.case.name) == (1, "")


def test_a_team_surveys_the_zone_on_its_own_link_and_sees_no_name(crew, recovery, mayor, client, url):
    declared = factory.file(recovery, crew.mayor, street="3 chemin de la Court")
    mayor.post(url("survey"), {"name": "Voirie", "streets": ["Chemin de la Court"]})
    team = recovery.teams.get()
    page = client.get(team.path)
    assert "Modèle" not in page.text
    one, three, five = (f"{team.path}survey/{each.pk}/" for each in page.context["survey"]["visits"])
    for door, mark in ((one, "uninhabitable"), (three, "none"), (five, "damaged"), (five, "none")):
        client.post(door, {"status": mark})
    client.post(one, {"status": "damaged", "address": "7"})
    with clock.backdate(clock.now() - timedelta(hours=1)):  # it waited on another phone
        client.post(one, {"status": "none"})
    waiting = recovery.files.filter(files.build_tabs()["check"], pk__gte=declared.pk)
    assert {each.title: each.damage for each in waiting} == {
        "Léa Modèle": "damaged",
        "Aimé Feraud": "uninhabitable",
        "7 Chemin de la Court": "damaged",
    }
    mayor.post(url("survey"), {"release": team.pk})
    assert client.get(team.path).status_code == client.post(one, {"status": "none"}).status_code == 404


def test_a_street_added_to_the_survey_gets_its_houses_once(crew, recovery):
    before = set(recovery.visits.all())
    survey.add_places(recovery=recovery, user=crew.mayor, lines=["rue des Tilleuls", "2 rue des tilleuls", "Le Moulin"])
    assert {each.door.address for each in set(recovery.visits.all()) - before} == {"2 Rue des Tilleuls", "Le Moulin"}


def test_a_home_that_a_team_finds_unfit_is_to_rehouse_and_its_street_is_no_door(crew, recovery):
    file = factory.file(recovery, street="14 rue Basse")
    survey.add_places(recovery=recovery, user=crew.mayor, lines=["Rue Basse", "14 rue Basse"])
    team = survey.assign_streets(recovery=recovery, user=crew.mayor, name="Voirie", streets=["Rue Basse"])
    [visit] = recoveries.find_survey(team, "")["visits"]
    survey.mark_door(visit=visit, damage="uninhabitable", team=team)
    assert file in recovery.files.filter(files.match_to_rehouse())


def test_a_lodgings_place_comes_from_the_case_and_ends_with_that_lodging(crew, recovery, client):
    report = reports.Report(source="staff", status="left", place="Chez sa sœur", is_displaced=True)
    case = reports.record(case=town.find(crew, "Feraud"), report=report)
    places = []
    for lodging in ("relatives", "nowhere"):
        submit(client, case.files.get().private_path, lodging=lodging)
        places.append(case.files.get().lodging_place)
    assert places == ["Chez sa sœur", ""]
