"""A group's intermunicipal plan, what it reads from its communes, and what sharing a plan discloses."""

import io
import zipfile
from datetime import date
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans import actions
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.activation.open_items import list_kinds
from boucle.before.plans.adoption import approvals
from boucle.before.plans.entries import presets, types
from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.interview import model_text
from boucle.before.plans.law import coverage
from boucle.before.plans.models import Message, Plan, Section
from boucle.before.plans.printing import content, documents, packs
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.zones import drawing
from boucle.before.town.enums import Content
from boucle.before.town.exposure.census import Census
from boucle.before.town.models import Entry, Equipment, Finding, Refuge, Risk
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.during.crisis.maps.impact import Impact
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.before.plans.entries_import_helpers import run_import
from tests.before.plans.interview_helpers import answer, get_verdicts
from tests.factories import accounts, groups, plan_active, plan_entries, plan_law, plans
from tests.factories.groups import Hosting, Town
from tests.factories.plan_pages import client_for
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
KEYHOLDER = ContactDetails(name="Zoé Secrète", phone="06 39 98 77 77")
GROUP_SECRETS = ("Anne Roy", "98 00 01", "980001")
VILLAGE_SECRETS = ("Secrète", "98 77 77", "987777", "Tracteur privé", "École secrète", "Salle gardée", "Rue inondée")


def record(town: Town, content: Content, contact: ContactDetails | None = None, **fields: Any) -> Entry:
    entry_set = TownEntries(town.place, types.BY_CONTENT[content])
    return editing.add_entry(entry_set=entry_set, user=town.lead, fields=fields | {"is_open": False}, contact=contact)


def draft_pics(group: Town) -> Plan:
    client, place = client_for(group.lead), group.place
    answer(client, place, "risks", hazards=["flood"])
    answer(client, place, "team", person1_name="Anne Roy", person1_phone="06 39 98 00 01")
    answer(client, place, "roles", director="person1", coordinator=f"member{group.lead.pk}")
    answer(client, place, "places", meeting="Siège")
    answer(client, place, "equipment", stock2="2")
    answer(client, place, "support", duty_phone="04 65 71 00 00", competences=["water", "waste"])
    answer(client, place, "contacts")
    return Plan.objects.get(territory=place)


@scenes.scene
def site() -> Hosting:
    hosting = groups.hosting()
    for town in (hosting.bron, hosting.limonest):
        record(town, Content.RISKS, hazard="flood", label="Rue inondée")
    bron = hosting.bron
    record(bron, Content.MEANS, KEYHOLDER, name="Motopompe", variety="water", ownership="pooled")
    record(bron, Content.MEANS, name="Tracteur privé", variety="machine", ownership="private")
    record(bron, Content.REFUGES, KEYHOLDER, name="Gymnase offert", beds=40, is_offered=True)
    record(bron, Content.REFUGES, name="Salle gardée")
    record(bron, Content.STAKES, KEYHOLDER, name="École secrète", variety="school", lat=45.7, lon=4.9)
    draft_pics(hosting.group)
    return hosting


@pytest.fixture
def pics(site: Hosting) -> Plan:
    return Plan.objects.get(territory=site.group.place)


def read_section(client: Client, section: Section) -> str:
    response = client.get(reverse("plans:section", args=[section.contribution.reference]))
    assert response.status_code == 200
    return response.text


def read_docx(client: Client, plan: Plan, route: str = "plans:staff_plan_docx") -> str:
    body = client.get(reverse(route, args=[plan.slug])).getvalue()
    return zipfile.ZipFile(io.BytesIO(body)).read("word/document.xml").decode().replace("\u00a0", " ")


def find_leaks(text: str, secrets: tuple[str, ...]) -> list[str]:
    return [each for each in secrets if each in text.replace("\xa0", " ").replace("\u202f", " ")]


def set_access(town: Town, access: GroupAccess) -> None:
    Territory.objects.filter(pk=town.place.pk).update(group_access=access)


def test_a_groups_questionnaire_makes_a_pics_and_copies_nothing(site: Hosting, pics: Plan) -> None:
    assert pics.name == f"Plan intercommunal de sauvegarde, {site.group.place.name}"
    assert [each.code for each in pics.regimes.all()] == ["pics"]
    assert not Risk.objects.filter(town=site.group.place).exists() and not Message.objects.exists()
    whole = content.load_plan_content(pics, is_staff=True)
    assert "Président" in whole.roles and "Maire" not in whole.roles
    assert [each.service for each in pics.sections.get(content="return").returns.all()] == ["Eau potable", "Déchets"]
    assert [each.name for each in pics.scenarios.order_by("pk")] == ["Inondation", "Autre événement"]
    pack = repr(documents.build_pack_document(whole, packs.build_pack(whole, "Moyens mutualisés")))
    assert "Motopompe" in pack and "Gymnase offert" in pack


def test_an_english_site_gets_english_model_text(site: Hosting, settings: Any) -> None:
    settings.LANGUAGE_CODE = "en"
    other = Territory.objects.create(code="200000001", slug="vale", name="Vale", level="epci")
    other.inward.create(inside=other, distance=0)
    plan = draft_pics(Town(other, accounts.coordinator(other)))
    assert plan.name == "Intermunicipal safeguard plan, Vale"
    steps = plan.sections.get(content="cards").measures.filter(role="President")
    assert [each.is_standing for each in steps] == [False, False, False, True]


def test_the_model_tags_only_points_of_the_checklist(site: Hosting, pics: Plan) -> None:
    tagged = {code for each in model_text.load("pics")["sections"] for code in each.get("points", ())}
    assert tagged - set(get_verdicts(pics)) == set()


def test_the_communes_rows_satisfy_the_law_until_the_commune_leaves(site: Hosting, pics: Plan) -> None:
    pics.sections.update(reviewed_on=clock.today())
    points = ("risks-shared", "risks-stakes", "means-pooled", "means-own", "continuity-services")
    assert {get_verdicts(pics)[each] for each in points} == {"covered"}
    set_access(site.bron, GroupAccess.NONE)
    assert [code for code in points if get_verdicts(pics)[code] == "missing"] == ["risks-stakes", "means-pooled"]
    assert coverage.list_coverage(pics)[0].short == "PICS"


def test_pages_and_documents_read_the_offers_with_their_owner_and_nothing_private(site: Hosting, pics: Plan) -> None:
    client = client_for(site.group.lead)
    pages = {
        each: read_section(client, pics.sections.get(content=each)) for each in ("risks", "stakes", "means", "refuges")
    }
    assert "Bron, Limonest" in pages["risks"] and "École, crèche (1)" in pages["stakes"]
    assert "Motopompe" in pages["means"] and "Gymnase offert" in pages["refuges"]
    document = read_docx(client, pics)
    assert "Motopompe" in document and "Gymnase offert" in document
    assert find_leaks(document + "".join(pages.values()), VILLAGE_SECRETS) == []


def test_a_public_pics_shows_only_what_each_commune_has_published(site: Hosting, pics: Plan) -> None:
    actions.open_to_public(plan=pics, user=site.group.lead)
    section = sections_actions.publish_section(section=pics.sections.get(content="means"), user=site.group.lead)
    listed = plan_entries.section(Content.MEANS, plans.plan(site.limonest.place, user=site.limonest.lead))
    plan_entries.entry(listed, name="Remorque publiée", ownership="pooled", is_open=True)
    for text in (read_section(Client(), section), read_docx(Client(), pics, "plans:plan_docx")):
        assert "Remorque publiée" in text and "Motopompe" not in text


def test_every_member_sees_a_pooled_pump_without_any_public_plan(site: Hosting) -> None:
    for town in (site.group, site.collonges):
        lenders = entries_queries.list_lenders(town.place, is_staff=True)
        assert {each.town: [one.name for one in each.means] for each in lenders} == {
            site.bron.place: ["Motopompe"],
            site.group.place: ["Groupes électrogènes"],
        }
    assert entries_queries.list_lenders(site.collonges.place, is_staff=False) == []


def test_a_commune_reads_a_shared_plan_without_its_directory(site: Hosting, pics: Plan) -> None:
    client, directory = client_for(site.limonest.lead), pics.sections.get(content="directory")
    assert find_leaks(read_section(client_for(site.group.lead), directory), GROUP_SECRETS)
    texts = [read_section(client, directory), read_docx(client, pics)]
    for route in ("plan", "documents", "law", "neighbours", "offline_copy"):
        response = client.get(reverse(f"plans:{route}", args=[pics.slug]))
        assert (response.status_code, "public" in response.get("Cache-Control", "")) == (200, False), route
        texts.append(response.text)
    texts.append(client.get(reverse("plans:entries", args=[directory.contribution.reference])).text)
    assert "04 65 71 00 00" in texts[1] and "Motopompe" in texts[1]
    assert find_leaks("".join(texts), GROUP_SECRETS + VILLAGE_SECRETS) == []
    closed = ("directory_csv", "directory_pdf", "means_csv", "staff_stakes_geojson", "changes", "change")
    assert {client.get(reverse(f"plans:{each}", args=[pics.slug])).status_code for each in closed} == {403, 404}
    whole = content.load_plan_content(pics, is_staff=False, is_partner=True)
    assert (
        find_leaks(repr(documents.build_pack_document(whole, packs.build_pack(whole, "Président"))), GROUP_SECRETS)
        == []
    )


def test_a_called_out_commune_works_on_the_plans_tasks_and_sees_no_list_of_people(site: Hosting, pics: Plan) -> None:
    activation = plan_active.activation(pics.scenarios.get(hazard="flood"), nature=Nature.REAL)
    drafts = [tasks_actions.TaskDraft(title="Secourir Mme Cachée", role="Secrétariat")]
    options = {"territory": site.group.place, "by": site.group.lead, "situation": activation.situation}
    (added,) = tasks_actions.create_tasks(drafts=drafts, **options)
    client, recipient = client_for(site.bron.lead), activation.recipients.get(user=site.bron.lead)
    page = Client().get(recipient.email.once["answer_path"])
    board = client.get(page.context["tasks_path"])
    assert find_leaks(board.text, (*GROUP_SECRETS, "Cachée", "Mairie de Limonest")) == []
    task_url = read_main(board).get("link", "Joindre chaque mairie")["href"]
    assert client.get(task_url).status_code == client.get(recipient.email.once["pack_path"]).status_code == 200
    assert client.get(reverse("tasks:task", args=[added.uid])).status_code in (403, 404)


@pytest.mark.parametrize(("access", "is_named"), [(GroupAccess.FIGURES, False), (GroupAccess.NAMES, True)])
def test_the_call_out_names_a_communes_staff_only_if_it_allows(site, pics, access, is_named) -> None:
    set_access(site.bron, access)
    set_access(site.limonest, GroupAccess.NONE)
    User.objects.filter(pk=site.bron.lead.pk).update(phone="06 39 98 55 55")
    activation = plan_active.activation(pics.scenarios.get(hazard="flood"), nature=Nature.REAL)
    activations.set_reached(
        recipient=activation.recipients.get(user=site.collonges.lead), user=site.group.lead, is_reached=True
    )
    text = client_for(site.group.lead).get(reverse("plans:board", args=[activation.pk])).text
    [kind] = list_kinds()
    item = kind.describe(kind.records.get(activation=activation, user=site.bron.lead))
    for shown in (text, f"{item.person.title} {item.person.phone}"):
        assert len(find_leaks(shown, ("Mairie de Bron", "98 55 55"))) == 1 + is_named, "the group must be able to phone"
    assert not activation.recipients.filter(user=site.limonest.lead).exists()


@pytest.mark.parametrize(("access", "count"), [(GroupAccess.FIGURES, 0), (GroupAccess.NAMES, 1)])
def test_the_groups_maps_name_a_communes_sites_only_if_it_allows(site: Hosting, access, count) -> None:
    set_access(site.bron, access)
    assert [str(each) for each in Census(site.group.place).places].count("École secrète") == count
    assert len(list(drawing.list_layer_places(site.group.place, True))) == count


def test_sharing_a_plan_gives_a_neighbours_crisis_room_no_private_row(site: Hosting) -> None:
    plan = plans.plan(site.bron.place, user=site.bron.lead, shared_with=[site.limonest.place])
    plan_entries.section(Content.MEANS, plan)
    plan_entries.entry(plan_entries.section(Content.STAKES, plan), KEYHOLDER, name="Stade", is_open=True)
    assert plan.sections.filter(means__name="Tracteur privé", stakes=None).exists()
    assert not presets.select_usable_entries(Equipment, site.limonest.place).filter(name="Tracteur privé").exists()
    room = SimpleNamespace(_granting=[site.limonest.place.pk])
    assert [(each.name, each.contact) for each in Impact.list_sites(room)] == [("Stade", None)]


def test_a_groups_plan_that_was_written_as_a_pcs_still_prints(site: Hosting) -> None:
    old = plans.plan(site.group.place, user=site.group.lead)
    plan_law.plan_with_checklist(old, "pcs", old.territory.plans.first().regimes.first().version)
    plan_entries.entry(plan_entries.section(Content.MEANS, old), name="Camion")
    text = read_docx(client_for(site.group.lead), old)
    assert "Camion" in text and "Motopompe" not in text


def test_a_shelter_is_offered_from_its_form_or_a_file(site: Hosting) -> None:
    client, place = client_for(site.collonges.lead), site.collonges.place
    client.post(reverse("town:add", args=[place.slug, "refuges"]), {"name": "Salle A", "is_offered": "on"})
    cells = "Nom;Proposé aux autres communes\nSalle B;oui\nSalle C;non\nSalle D;peut-être\n"
    run_import(plan_entries.section(Content.REFUGES, plans.plan(place, user=site.collonges.lead)), cells)
    offered = dict(Refuge.objects.filter(town=place).values_list("name", "is_offered"))
    assert offered == {"Salle A": True, "Salle B": True, "Salle C": False, "Salle D": False}


@pytest.mark.parametrize("access", [GroupAccess.FIGURES, GroupAccess.NAMES])
def test_the_group_calls_each_sitting_mayor_and_not_a_member_without_a_role(site, pics, access) -> None:
    set_access(site.bron, access)
    set_access(site.limonest, GroupAccess.NONE)
    for town in (site.bron, site.limonest):
        mayor = ContactDetails(name="Isabelle Cros", phone="06 39 98 44 44", email="cros@exemple.fr")
        record(town, Content.DIRECTORY, mayor, function="Maire", rank=1)
    record(site.bron, Content.DIRECTORY, KEYHOLDER, function="Maire de Lyon")
    activation = plan_active.activation(pics.scenarios.get(hazard="flood"), nature=Nature.REAL)
    called = activation.recipients.get(function__startswith="Maire")
    assert (called.function, bool(called.called_at), called.email.context["meeting_place"]) == (
        "Maire, Bron",
        True,
        "Siège (les maires peuvent rester dans leur commune)",
    )
    assert activation.recipients.get(user=site.bron.lead).call_at is None
    assert activation.recipients.get(user=site.collonges.lead).called_at, "it has no call order"
    assert "Siège" in Client().get(called.email.once["answer_path"]).text
    board = client_for(site.group.lead).get(reverse("plans:board", args=[activation.pk])).text
    assert ("Isabelle Cros" in board) == (access == GroupAccess.NAMES)


def test_the_group_and_its_communes_read_each_others_duty_lines(site, pics) -> None:
    record(site.bron, Content.DIRECTORY, function="Mairie", public_phone="04 65 71 00 31")
    record(site.bron, Content.DIRECTORY, KEYHOLDER, function="Astreinte", public_phone="04 65 71 00 32")
    for kind, phone in (("town_hall", "04 65 71 00 33"), ("prefecture", "04 65 71 00 34")):
        Finding.objects.create(
            town=site.limonest.place, dataset="services", key=kind, kind=kind, facts={"name": kind, "phone": phone}
        )
    printed = read_docx(client_for(site.group.lead), pics)
    assert find_leaks(printed, ("71 00 31", "71 00 32", "71 00 33", "71 00 34", *VILLAGE_SECRETS)) == [
        "71 00 32",
        "71 00 33",
        "71 00 34",
    ]
    client, slug = client_for(site.bron.lead), site.bron.place.slug
    assert "tel:0465710000" in client.get(reverse("town:list", args=[slug, "directory"])).text
    assert "neighbours-public_phone" not in client.get(f"/t/{slug}/plans/interview/?step=contacts").text


def test_each_mayors_order_has_its_own_date_and_the_tables_say_whom_they_cover(site: Hosting, pics: Plan) -> None:
    client, page = client_for(site.group.lead), reverse("plans:law_mayors", args=[pics.slug])
    record(site.bron, Content.DIRECTORY, KEYHOLDER, function="Maire", rank=1)
    set_access(site.bron, GroupAccess.NAMES)
    assert submit(client, page, page, **{f"commune_{site.bron.place.code}": "2026-05-04"}).status_code == 302
    assert [each.on for each in approvals.list_approvals(pics) if each.on] == [date(2026, 5, 4)]
    printed = read_docx(client, pics)
    assert all(words in printed for words in ("4 mai 2026", "2 communes sur 7", "Zoé Secrète"))
