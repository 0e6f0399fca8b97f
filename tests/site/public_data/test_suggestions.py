"""What is found is suggested; the town's answers make its records."""

from datetime import timedelta

import pytest

from boucle.before.plans.printing import content, documents
from boucle.before.town.findings import engine
from boucle.before.town.models import HazardZone, Refuge, Role, Site
from boucle.before.town.records.queries import find_town_hall
from boucle.foundation.core import clock
from boucle.foundation.territories.models import DatasetLoad
from tests.before.town.conftest import ANSWERS
from tests.factories import accounts, contributions
from tests.factories.lesson_pages import client_for
from tests.factories.publishers import rectangle, school
from tests.site.public_data.conftest import BRON

NURSERY, PRIMARY = "Ecole maternelle Jean Macé", "Ecole élémentaire Jean Macé"
FLOOD = "Zone inondable (crue moyenne)"
SOURCES = ("borders", "services", "schools", "addresses", "floods", "places")


@pytest.fixture
def fetched(site, server):
    site.fetch(*SOURCES)
    return site


def test_each_thing_is_one_line_and_only_what_is_ticked_is_added(fetched):
    lines = fetched.lines()
    services = ["Mairie - Bron", "Brigade de gendarmerie - Villeurbanne"]
    others = ["Camping du Fort", "Ouvrage d’eau, Rue Haute", "Salle des fêtes"]
    assert list(lines) == [FLOOD, *services, PRIMARY, NURSERY, *others]
    assert lines[NURSERY].suggestion.source == "Annuaire de l’éducation, OpenStreetMap" and lines[NURSERY].is_flooded
    assert b"<svg" in fetched.client.get(fetched.url("suggestions_map")).content
    data = fetched.save(**{"Salle des fêtes": "add", "Camping du Fort": ""})
    fetched.client.post(fetched.url("suggestions"), data)
    nursery, primary = (Site.objects.get(name=each) for each in (NURSERY, PRIMARY))
    assert (nursery.lat, nursery.contact.phone, nursery.is_open, primary.people) == (
        45.7301,
        "04 65 71 00 20",
        False,
        143,
    )
    assert Site.objects.count() == 2 and Refuge.objects.get().address == "près de\xa0: Rue Haute"
    assert find_town_hall(fetched.place).public_phone == "04 65 71 00 01" and Role.objects.count() == 2
    assert len(HazardZone.objects.get().geometry["coordinates"]) == 1 and not fetched.lines()


def test_what_was_set_aside_or_deleted_stays_away_until_it_is_ticked(fetched):
    fetched.save(**{"Camping du Fort": ""})
    fetched.client.post(fetched.url("zone", HazardZone.objects.get().pk), {"delete": 1})
    fetched.fetch("floods", "places")
    assert not fetched.lines()
    fetched.save(**{"Camping du Fort": "add"})
    assert Site.objects.get(variety="camp").contact.phone == "04 65 71 00 30" and not HazardZone.objects.exists()


def test_a_typed_record_is_completed_if_the_secretary_says_it_is_the_same(fetched):
    typed = Site.objects.create(town=fetched.place, variety="school", name="Maternelle Macé", people=60)
    Refuge.objects.create(town=fetched.place, name="Salle des Fêtes")
    line = Role.objects.create(town=fetched.place, function="Brigade de gendarmerie ou commissariat")
    assert fetched.lines()[NURSERY].suggestion.record == typed and fetched.lines()[PRIMARY].suggestion.state == "new"
    fetched.save(**{"Salle des fêtes": "add"})
    typed.refresh_from_db()
    assert (typed.name, typed.people, typed.lat, typed.contact.phone) == (
        "Maternelle Macé",
        60,
        45.7301,
        "04 65 71 00 20",
    )
    assert Role.objects.get(pk=line.pk).public_phone == "04 65 71 00 17" and Refuge.objects.count() == 2


def test_the_yearly_check_looks_again_and_shows_only_what_changed(fetched, answers):
    fetched.save()
    fetched.edit("stakes", Site.objects.get(name=PRIMARY), people=150)
    answers.schools[0]["telephone"], answers.schools[1]["nombre_d_eleves"] = "04 65 71 00 21", 120
    answers.schools.append(school(BRON, "0690009Z", "Collège Neuf", 45.76, 4.9))
    answers.floods.append(rectangle(45.75, 4.9, 45.76, 4.91, scenario="02Moy"))
    del answers.places[2]
    DatasetLoad.objects.update(updated_at=clock.now() - timedelta(days=365))
    DatasetLoad.objects.filter(dataset="services").update(upload="sent.csv")
    fetched.client.post(fetched.url("check"))
    assert set(DatasetLoad.objects.filter(status="queued").values_list("dataset", flat=True)) == set(SOURCES) - {
        "addresses",
        "borders",
        "services",
    }
    fetched.run()
    lines = fetched.lines()
    states = {
        FLOOD: "changed",
        NURSERY: "changed",
        PRIMARY: "changed",
        "Collège Neuf": "new",
        "Camping du Fort": "gone",
    }
    assert {name: line.suggestion.state for name, line in lines.items()} == states
    assert list(lines[PRIMARY].changes) == ["Personnes\xa0: 150 → 120"] and not lines[PRIMARY].is_ticked
    assert "5 suggestions" in fetched.client.get(fetched.url("check")).text
    fetched.save()
    assert (
        Site.objects.get(name=NURSERY).contact.phone == "04 65 71 00 21"
        and Site.objects.get(name=PRIMARY).people == 150
    )
    assert Site.objects.filter(variety="camp").exists() and len(HazardZone.objects.get().geometry["coordinates"]) == 2
    assert not fetched.lines()


def test_an_extract_does_not_make_the_rest_look_closed(fetched):
    fetched.save()
    rows = f"Nom_etablissement;Adresse_1;Code_commune\nÉcole Haute;2 rue Haute;{BRON}\n"
    assert fetched.upload("schools", "ecoles.csv", rows.encode())[0] == "done"
    assert {name: line.facts["point"] for name, line in fetched.lines().items()} == {"École Haute": [45.74, 4.92]}


def test_another_communes_coordinator_sees_and_answers_nothing(fetched):
    stranger = client_for(accounts.coordinator(contributions.commune("Oullins")))
    for name in ("suggestions", "suggestions_map", "zones", "map_image"):
        assert stranger.get(fetched.url(name)).status_code == 403


def thing(name, lat=None, reference=""):
    return engine.Thing("school", {"name": name} | ({"point": [lat, 4.0]} if lat else {}), reference)


@pytest.mark.parametrize(
    ("one", "other", "is_alike"),
    [
        (thing("Collège Jeanne d'Arc", 44, "A"), thing("Collège Jeanne d'Arc", 44, "B"), False),
        (thing("Collège Jean Zay", 44), thing("École maternelle Jean Zay", 44), False),
        (thing("École Jean Zay", 44), thing("École Jean Jaurès", 44), False),
        (thing("École Pasteur", 44), thing("École Pasteur", 44.01), False),
        (thing("École Pasteur", 44, "A"), thing("Les Tilleuls", 44.01, "A"), True),
        (thing("Ecole primaire publique Louis-Pasteur", 44), thing("ÉCOLE PASTEUR"), True),
        (thing("", 44.0005), thing("École Pasteur", 44), True),
        (thing("École"), thing("École Pasteur", 44), False),
    ],
)
def test_two_descriptions_are_alike_only_if_nothing_tells_them_apart(one, other, is_alike):
    assert engine.are_alike(one, other) == engine.are_alike(other, one) == is_alike


def test_a_plan_made_afterwards_prints_who_is_exposed_for_its_staff_only(fetched):
    fetched.save()
    fetched.answer(ANSWERS | {"contacts": {}})
    staff, public = (
        str(documents.build_plan_document(content.load_plan_content(fetched.plan, is_staff=each)).parts)
        for each in (True, False)
    )
    assert "Rue du Quai (2)" in staff and NURSERY in staff and "Rue du Quai (2)" not in public


def test_the_map_of_a_plan_made_afterwards_shows_who_is_exposed(fetched):
    fetched.save()
    fetched.answer(ANSWERS | {"contacts": {}})
    assert "Rue du Quai (2)" in fetched.client.get(f"/plans/{fetched.plan.slug}/map/").text


def test_a_plan_made_afterwards_leaves_nothing_to_suggest(fetched):
    fetched.save()
    fetched.answer(ANSWERS | {"contacts": {}})
    assert not fetched.lines()


def test_a_moved_zone_a_closed_school_and_the_new_number_of_a_named_contact_are_suggested(fetched, answers):
    fetched.save()
    fetched.edit("stakes", Site.objects.get(name=NURSERY), contact_name="Odile Ferrand")
    answers.schools[0]["telephone"], answers.schools[1]["etat"] = "04 65 71 00 21", "FERME"
    answers.floods = [rectangle(45.729, 4.919, 45.731, 4.9204, scenario="02Moy")]
    answers.places = answers.places[2:]
    fetched.fetch("schools", "floods", "places")
    states = {name: line.suggestion.state for name, line in fetched.lines().items()}
    assert states == {FLOOD: "changed", NURSERY: "changed", PRIMARY: "gone"}
    fetched.save()
    contact = Site.objects.get(name=NURSERY).contact
    assert (contact.name, contact.phone) == ("Odile Ferrand", "04 65 71 00 21") and not fetched.lines()


def test_a_suggestion_goes_to_the_record_that_is_most_like_it(fetched):
    for name in ("Maternelle Macé", NURSERY):
        Site.objects.create(town=fetched.place, variety="school", name=name)
    assert fetched.lines()[NURSERY].suggestion.record.name == NURSERY
