"""One record for each person, place and risk, whichever page edits it."""

import pytest
from django.urls import reverse

from boucle.before.plans.activation import recipients
from boucle.before.plans.entries import presets
from boucle.before.plans.models import Message, Plan
from boucle.before.town.models import Refuge, Risk, Role, Site
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.models import KnownRisk
from tests.before.town.conftest import ANSWERS
from tests.factories import accounts, contributions
from tests.html_forms import submit

INES = "Inès Morel"


def list_shelters(plan):
    return [each.name for each in Refuge.objects.filter(section__plan=plan)]


def list_numbers(village, name):
    return list(Role.objects.filter(town=village.place, contact__name=name).values_list("contact__phone", flat=True))


def test_a_number_is_changed_once_for_three_roles_and_a_successor_takes_one_role(village) -> None:
    first, second, _third = Role.objects.filter(contact__name=INES)
    village.edit("directory", first, contact_phone="06 39 98 00 22")
    assert list_numbers(village, INES) == ["06 39 98 00 22"] * 3
    assert Contact.objects.filter(name=INES).count() == 1

    village.edit(
        "directory",
        second,
        name_change="successor",
        contact_name="Luc Roy",
        contact_phone="06 39 98 00 05",
        contact_email="",
    )
    assert (list_numbers(village, INES), list_numbers(village, "Luc Roy")) == (
        ["06 39 98 00 22"] * 2,
        ["06 39 98 00 05"],
    )

    village.edit("directory", village.role("Maire"), name_change="successor", contact_name="luc roy")
    assert village.role("Maire").contact == village.holder("Luc Roy").contact


def test_two_edits_of_one_person_through_two_roles_show_the_conflict(village) -> None:
    first, second, _third = Role.objects.filter(contact__name=INES)
    stale = village.client.get(village.url("edit", "directory", second.pk))
    village.edit("directory", first, contact_phone="06 39 98 00 22")
    page = submit(village.client, stale, contact_phone="06 39 98 00 33")
    assert page.status_code == 422 and "06 39 98 00 22" in page.text and "06 39 98 00 33" in page.text
    assert list_numbers(village, INES) == ["06 39 98 00 22"] * 3


def test_a_member_s_new_number_replaces_the_old_one_in_their_roles(village, client) -> None:
    member = accounts.referent(village.place)
    member.email, member.phone = "ines@exemple.fr", "06 39 98 00 02"
    member.save()
    client.force_login(member)
    client.post("/account/name/", {"name": INES, "phone": "06 39 98 00 44"})
    assert list_numbers(village, INES) == ["06 39 98 00 44"] * 3


def test_the_plan_and_the_dicrim_show_the_same_shelters(village) -> None:
    village.edit("refuges", Refuge.objects.get(), name="Salle polyvalente")
    village.submit(village.url("add", "refuges"), name="Gymnase")
    assert list_shelters(village.plan) == list(map(str, village.leaflet.shelters)) == ["Salle polyvalente", "Gymnase"]
    assert Refuge.objects.count() == 2


def test_records_need_no_plan_and_the_first_plan_lists_them(empty_village) -> None:
    village = empty_village
    village.submit(village.url("add", "refuges"), name="Gymnase")
    village.submit(village.url("add", "directory"), function="Garde", rank=1, contact_name="Eva Blanc")
    assert [str(each) for each in presets.select_usable_entries(Refuge, village.place)] == ["Gymnase"]
    assert [each.function for each in recipients.list_town_people(village.place)] == ["Garde"]
    village.answer(ANSWERS)
    assert list_shelters(village.plan) == list(map(str, village.leaflet.shelters)) == ["Gymnase", "Salle des fêtes"]


def test_removing_a_record_says_where_it_is_used_and_asks(village) -> None:
    hall = Refuge.objects.get()
    url = village.url("remove", "refuges", hall.pk)
    page = village.client.post(url)
    assert village.plan.name in page.text and Refuge.objects.exists()
    section = hall.sections.get(plan=village.plan)
    village.client.post(reverse("plans:entry_remove", args=[section.contribution.reference, hall.pk]), {"only": "1"})
    assert (list_shelters(village.plan), village.leaflet.shelters) == ([], [hall])
    village.client.post(reverse("plans:entries_link", args=[section.contribution.reference]))
    assert list_shelters(village.plan) == ["Salle des fêtes"]
    village.client.post(url, {"uses": "1"})
    assert not Refuge.objects.exists()


def test_reopening_the_questionnaire_without_a_change_adds_nothing(village) -> None:
    before = (Plan.objects.count(), Role.objects.count(), Site.objects.count(), Message.objects.count())
    village.answer({})
    assert (Plan.objects.count(), Role.objects.count(), Site.objects.count(), Message.objects.count()) == before
    assert (Risk.objects.count(), list_numbers(village, INES)) == (1, ["06 39 98 00 02"] * 3)


def test_reopening_the_questionnaire_updates_the_plan(village) -> None:
    before = (Plan.objects.count(), Role.objects.count() + 1)
    village.answer(
        {
            "risks": {"hazards": ["flood", "heat"]},
            "roles": {
                "director-contact_name": "Luc Roy",
                "director-contact_phone": "06 39 98 00 05",
                "director-name_change": "successor",
            },
            "places": {"shelter1-name": "Gymnase"},
            "contacts": {"authority-public_phone": "04 65 71 00 10"},
        }
    )
    assert (Plan.objects.count(), Role.objects.count()) == before
    assert village.role("Maire").contact.name == "Luc Roy"
    assert village.role("Préfecture").public_phone == "04 65 71 00 10"
    assert list(map(str, village.leaflet.shelters)) == ["Salle des fêtes", "Gymnase"]
    assert sorted(village.plan.scenarios.values_list("hazard", flat=True)) == ["", "flood", "heat"]
    assert Message.objects.filter(hazard="heat").count() == 1


def test_public_data_that_arrives_late_is_offered_and_places_are_located(village, tmp_path) -> None:
    KnownRisk.objects.create(territory=village.place, code="11", label="Inondation", hazard="flood")
    KnownRisk.objects.create(territory=village.place, code="13", label="Séisme", hazard="quake")
    assert [each.label for each in village.client.get(village.url("overview")).context["new_risks"]] == ["Séisme"]
    village.client.post(reverse("plans:official_risks", args=[village.place.slug]))
    assert [each.label for each in Risk.objects.filter(section__plan=village.plan)] == ["Inondation", "Séisme"]
    assert village.plan.scenarios.filter(hazard="quake").exists()

    path, place = tmp_path / "adresses.csv", village.place
    path.write_text(
        "numero;rep;nom_voie;code_postal;code_insee;nom_commune;lon;lat\n"
        f"2;;Rue Haute;69100;{place.code};{place.name};4.88;45.77\n"
    )
    addresses_actions.load_addresses(paths=[path])
    assert Refuge.objects.values_list("lat", "lon").get() == pytest.approx((45.77, 4.88))
    assert [row.record.name for row in village.client.get(village.url("overview")).context["unlocated"]] == [
        "Mairie",
        "Camping de la Plage",
    ]


def test_lookalikes_stay_apart_until_somebody_decides(village) -> None:
    village.submit(village.url("add", "refuges"), name="salle des Fêtes", seats=80)
    village.submit(
        village.url("add", "directory"), function="Garde", contact_name="Morel Inès", contact_phone="0639980077"
    )
    village.submit(
        village.url("add", "directory"), function="Voirie", contact_name="Paul Gache", contact_phone="0639980078"
    )
    paul, ines, hall = village.client.get(village.url("overview")).context["doubts"]
    assert "0639980077" in village.client.get(village.url("doubt", ines.kind, ines.ids[0])).text.replace(" ", "")
    for doubt, keep in ((ines, ines.ids[0]), (paul, "all"), (hall, hall.ids[1])):
        village.client.post(village.url("doubt", doubt.kind, doubt.ids[0]), {"keep": keep})
    assert village.client.get(village.url("overview")).context["doubts"] == []
    assert list_numbers(village, INES) == ["06 39 98 00 02"] * 4
    assert len(set(list_numbers(village, "Paul Gache"))) == 2
    assert [each.seats for each in Refuge.objects.filter(section__plan=village.plan)] == [80]


def test_another_commune_s_staff_see_none_of_it(village) -> None:
    hall, holder = Refuge.objects.get(), village.holder(INES)
    other = contributions.commune("Oullins")
    village.client.force_login(accounts.coordinator(other))
    for url in (village.url("overview"), village.url("list", "directory"), village.url("check")):
        assert village.client.get(url).status_code == 403
    for url in (
        reverse("town:edit", args=[other.slug, "refuges", hall.pk]),
        reverse("town:holder", args=[other.slug, holder.pk]),
    ):
        assert village.client.get(url).status_code == 404


def test_a_successor_inherits_neither_the_details_nor_the_check_of_the_predecessor(village) -> None:
    role = Role.objects.filter(contact__name=INES).first()
    village.client.post(village.url("holder", village.holder(INES).pk), {"confirm": "1"})
    role.refresh_from_db()
    page = village.edit(
        "directory", role, name_change="successor", contact_name="Luc Roy", contact_phone="06 39 98 00 05"
    )
    assert list(page.context["form"].errors) == ["contact_email"] and "keeps_details" in page.text
    village.edit("directory", role, name_change="successor", contact_name="Paul Gache")
    role.refresh_from_db()
    assert (role.contact, role.checked_on) == (village.holder("Paul Gache").contact, None)


def test_somebody_without_a_role_is_kept(village) -> None:
    village.answer({"roles": {"person1-contact_name": "Eva Blanc", "person1-contact_phone": "06 39 98 00 06"}})
    assert list_numbers(village, "Eva Blanc") == ["06 39 98 00 06"]


def test_an_official_risk_that_has_another_name_in_the_model_is_added_once(village) -> None:
    KnownRisk.objects.create(territory=village.place, code="22", label="Nucléaire", hazard="nuclear")
    village.client.post(reverse("plans:official_risks", args=[village.place.slug]))
    assert Risk.objects.get(hazard="nuclear").code == "22"
