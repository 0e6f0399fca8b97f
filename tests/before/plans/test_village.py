"""A village's plan, made by the questionnaire: what its page says, and what it prints."""

import io
import zipfile
from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.before.plans import actions, blanks
from boucle.before.plans.activation import instructions
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.leaflet.content import build_content
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.models import AdoptedCopy, Message, Plan
from boucle.before.plans.printing import content, documents, packs
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Equipment, Role, Site
from boucle.before.town.records.actions import editing
from boucle.foundation.core import clock, formatting
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import KnownRisk
from tests import scenes
from tests.before.plans.interview_helpers import answer, open_town
from tests.before.plans.village_helpers import get, read_pdf
from tests.factories import accounts, plan_entries, plan_pages
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
SITES = {
    "École des Tilleuls": ("school", "04 65 71 00 11"),
    "Camping du Pont": ("camp", "04 65 71 00 12"),
    "Résidence du Parc": ("care", "04 65 71 00 13"),
}


def draft_village(country: str) -> Plan:
    place, user = open_town(country)
    client = plan_pages.client_for(user)
    KnownRisk.objects.create(territory=place, code="18", label="Radon", hazard="radon")
    answer(client, place, "risks", hazards=["flood", "fire", "drought", "water", "nuclear", "dam", "transport"])
    answer(client, place, "team", person1_name="Anne Roy", person1_phone="+33 6 39 98 00 01")
    answer(client, place, "roles", director="person1", coordinator=f"member{user.pk}", deputy=f"member{user.pk}")
    answer(client, place, "places", meeting="Salle du conseil", shelter1_name="Gymnase")
    answer(client, place, "equipment", channels=["door"], stock1="20")
    contacts = {"authority": "+33 4 65 71 00 01", "rescue": "+33 4 65 71 00 02", "vulnerable": "12"}
    for number, (name, (variety, phone)) in enumerate(SITES.items(), start=1):
        contacts |= {f"site{number}_name": name, f"site{number}_variety": variety}
        contacts[f"site{number}_phone"] = f"+33 {phone[1:]}"
    return Plan.objects.get(slug=answer(client, place, "contacts", **contacts)["Location"].split("/")[2])


@scenes.scene
def pcs() -> Plan:
    return draft_village("FR")


@scenes.scene
def pgui() -> Plan:
    return draft_village("BE")


def build_pack(plan: Plan, role: str) -> packs.RolePack:
    pack = packs.build_pack(content.load_plan_content(plan, is_staff=True), role)
    assert pack is not None
    return pack


def adopt(plan: Plan) -> None:
    data = {"type": "adopted", "on": clock.today().isoformat()}
    assert plan_pages.client_for(plan.created_by).post(f"/plans/{plan.slug}/law/dates/", data).status_code == 302


def change_barriers(plan: Plan, quantity: int) -> None:
    editing.update_entry(
        entry_set=plan_entries.find_set(Equipment.objects.get()),
        entry=Equipment.objects.get(),
        user=plan.created_by,
        fields={"quantity": quantity},
    )


def read_section_line(plan: Plan, title: str) -> str:
    lines = read_main(get(plan)).get("region", "Sections du plan").names("listitem")
    return next(line for line in lines if title in line).partition(title)[2].strip()


def test_each_section_says_what_it_holds_and_lacks(pcs: Plan) -> None:
    gaps = "5 rôles sans suppléant · 9 contacts"
    assert read_section_line(pcs, "Annuaire de crise").endswith(f"6 contacts sans numéro · {gaps}")
    with clock.freeze(clock.now() + timedelta(days=370)):
        assert "3 numéros à confirmer" in read_section_line(pcs, "Annuaire de crise")
    Role.objects.update(checked_on=clock.today())
    Role.objects.filter(function__startswith="Préfecture").update(checked_on=clock.today() - timedelta(days=367))
    assert read_section_line(pcs, "Annuaire de crise").endswith(f"1 numéro à confirmer · {gaps}")
    sections_actions.approve_section(section=pcs.sections.get(content="means"), user=pcs.created_by)
    assert read_section_line(pcs, "Moyens matériels") == "1 moyen"


def test_the_plan_page_makes_no_more_queries_as_the_plan_grows(pcs: Plan) -> None:
    def count_queries() -> int:
        client = plan_pages.client_for(pcs.created_by)
        with CaptureQueriesContext(connection) as captured:
            client.get(f"/plans/{pcs.slug}/")
        return len(captured)

    count_queries()
    before = count_queries()
    for title in ("Engins", "Outils"):
        section = sections_actions.add_section(plan=pcs, user=pcs.created_by, title=title, content="means")
        editing.add_entry(
            entry_set=SectionEntries(section), user=pcs.created_by, fields={"name": title, "variety": "machine"}
        )
    assert count_queries() == before


def test_the_header_counts_changes_since_the_adoption_then_since_the_printing(pcs: Plan) -> None:
    adopt(pcs)
    assert f"Adopté le {formatting.format_date(clock.today())}" in get(pcs).text
    assert "changement depuis" not in get(pcs).text
    with clock.freeze(clock.now() + timedelta(minutes=1)):
        change_barriers(pcs, 30)
        section = pcs.sections.get(content="means")
        sections_actions.revise_section(section=section, user=pcs.created_by, content={"text": "Voir l’atelier."})
        assert "2 changements depuis l’adoption" in get(pcs).text
        get(pcs, "staff/plan.docx")
        assert "2 changements depuis l’adoption" in get(pcs).text
        record_printing(pcs)
        assert "Dernière impression le" in get(pcs).text
    with clock.freeze(clock.now() + timedelta(minutes=2)):
        change_barriers(pcs, 40)
        assert "1 changement depuis la dernière impression" in get(pcs).text
    for query, count in (("", 1), ("?since=adoption", 3)):
        lines = read_main(get(pcs, f"changes/{query}")).get("region", "Changements").names("listitem")
        assert len(lines) == count and lines[0].startswith("Barrières et panneaux (ligne modifiée)")
    assert plan_pages.client_for(accounts.stranger()).get(f"/plans/{pcs.slug}/changes/").status_code == 404


def record_printing(plan: Plan) -> None:
    submit(plan_pages.client_for(plan.created_by), get(plan, "paper/"), "J’ai imprimé cette version")


def test_a_printing_does_not_cover_a_change_made_after_its_page_was_opened(pcs: Plan) -> None:
    client = plan_pages.client_for(pcs.created_by)
    page = client.get(f"/plans/{pcs.slug}/paper/")
    with clock.freeze(clock.now() + timedelta(minutes=1)):
        change_barriers(pcs, 30)
        assert "imprimez-le de nouveau" in submit(client, page, "J’ai imprimé", follow=True).text
    pcs.refresh_from_db()
    assert pcs.printed_at is None


def test_only_staff_record_a_printing(pcs: Plan) -> None:
    actions.open_to_public(plan=pcs, user=pcs.created_by)
    stranger = plan_pages.client_for(accounts.stranger())
    assert "J’ai imprimé" not in stranger.get(f"/plans/{pcs.slug}/paper/").text
    assert stranger.post(f"/plans/{pcs.slug}/paper/printed/").status_code == 403


def test_a_published_revision_is_a_change(pcs: Plan) -> None:
    actions.open_to_public(plan=pcs, user=pcs.created_by)
    section = sections_actions.publish_section(section=pcs.sections.get(content="means"), user=pcs.created_by)
    record_printing(pcs)
    with clock.freeze(clock.now() + timedelta(minutes=1)):
        sections_actions.revise_section(section=section, user=pcs.created_by, content={"text": "Voir l’atelier."})
    assert "1 changement depuis la dernière impression" in get(pcs).text


def test_adopting_freezes_a_copy_without_personal_data_for_staff_only(pcs: Plan) -> None:
    adopt(pcs)
    editing.update_entry(
        entry_set=plan_entries.find_set(Equipment.objects.get()),
        entry=Equipment.objects.get(),
        user=pcs.created_by,
        fields={"name": "Ganivelles"},
    )
    adopt(pcs)
    path = f"staff/adopted/{AdoptedCopy.objects.get().milestone_id}.pdf"
    assert path in get(pcs, "changes/").text
    text = " ".join(read_pdf(get(pcs, path)))
    assert "Barrières et panneaux" in text and "Camping du Pont" in text and "Adoption du plan" in text
    assert [each for each in ("Ganivelles", "Anne Roy", "39 98", "71 00 12", "Registre des pers") if each in text] == []
    assert plan_pages.client_for(accounts.stranger()).get(f"/plans/{pcs.slug}/{path}").status_code == 403


def test_a_pack_lists_the_services_and_sites_of_its_role(pcs: Plan) -> None:
    logistics = build_pack(pcs, "Logistique")
    assert [str(row.entry) for row in logistics.services] == [
        "Centre d’incendie et de secours",
    ]
    assert logistics.sites == []
    for path in ("staff/role.pdf?role=Information", "staff/directory.pdf"):
        text = " ".join(read_pdf(get(pcs, path)))
        assert [name for name, (_type, phone) in SITES.items() if name not in text or phone[1:] not in text] == []
        assert "Registre des personnes" not in text
    numbers = {stake.contact for stake in Site.objects.filter(name__in=SITES)}
    assert numbers <= set(build_pack(pcs, "Information").contacts)


def test_a_role_unknown_to_the_model_gets_every_service_and_site(pcs: Plan) -> None:
    pcs.sections.get(hazard="flood").measures.create(title="Faire une ronde", role="Garde champêtre")
    pack = build_pack(pcs, "Garde champêtre")
    assert (len(pack.services), [str(row.entry) for row in pack.sites]) == (2, list(SITES))


def test_a_belgian_mayor_first_calls_the_rescue_zone_and_does_not_begin_by_ending_the_crisis(pgui: Plan) -> None:
    first = read_pdf(get(pgui, "staff/role.pdf?role=Bourgmestre"))[0]
    assert "Zone de secours" in first and "Antipoisons" not in first
    assert first.index("Pendant toute la crise") < first.index("Lever la phase")


def test_the_belgian_chart_has_the_five_disciplines(pgui: Plan) -> None:
    parts = documents.build_plan_document(content.load_plan_content(pgui, is_staff=True)).parts
    chart: Any = next(part for part in parts if part.title == "Organigramme de crise").blocks[0]
    assert [(title.partition(",")[0], text.split("\n")[0]) for title, text in chart.rows[-1]] == [
        ("Discipline 1", "Zone de secours"),
        ("Discipline 2", "Coordinateur psychosocial local"),
        ("Discipline 3", "Zone de police"),
        ("Discipline 4", "Logistique"),
        ("Discipline 5", "Information"),
    ]


def test_the_docx_has_a_cover_then_contents(pcs: Plan) -> None:
    xml = zipfile.ZipFile(io.BytesIO(get(pcs, "staff/plan.docx").content)).read("word/document.xml").decode()
    cover, contents, _body = xml.split("<w:pageBreakBefore/>", 2)
    assert pcs.name in cover and "Annuaire" not in cover
    assert "PAGEREF" in contents and "3 Annuaire de crise" in contents


def test_every_risk_has_its_scenario_alert_and_advice(pcs: Plan) -> None:
    assert {"nuclear", "dam", "transport"} <= set(pcs.scenarios.values_list("hazard", flat=True))
    assert Message.objects.filter(hazard__in=["nuclear", "dam", "transport"]).count() == 3
    assert "Économisez l'eau" in Message.objects.get(hazard="drought").text
    assert Message.objects.get(text__contains="robinet").title == "Coupure d’eau potable"
    panels = build_content(get_leaflet(pcs.territory)).panels
    first_steps = {panel.title: panel.steps[0].source for panel in panels}
    assert first_steps["Radon"].startswith("Aérez") and "restrictions" in first_steps["Sécheresse"]


@pytest.mark.parametrize("hazard", ["", "water"])
def test_a_water_cut_still_tells_residents_to_use_bottled_water(pcs: Plan, hazard: str) -> None:
    name = "Coupure d’eau potable"
    steps = instructions.list_first_instructions(territory=pcs.territory, template=None, hazard=hazard, name=name)
    assert "eau en bouteille" in steps[0]


def test_a_text_with_blanks_cannot_be_published(pcs: Plan) -> None:
    user = pcs.created_by
    actions.open_to_public(plan=pcs, user=user)
    unfinished = sections_actions.add_section(plan=pcs, user=user, title="Repli", text="Lieu : [à compléter]")
    with pytest.raises(NotAllowedError, match="à compléter"):
        sections_actions.publish_section(section=unfinished, user=user)
    section = sections_actions.publish_section(section=pcs.sections.get(content="means"), user=user)
    with pytest.raises(NotAllowedError, match="à compléter"):
        sections_actions.revise_section(section=section, user=user, content={"text": "Stock : [à compléter]"})


def test_blanks_published_by_an_earlier_release_are_hidden_from_residents(pcs: Plan, client: Client) -> None:
    section = pcs.sections.get(content="refuges")
    sections_actions.open_plan_with_sections(plan=pcs, user=pcs.created_by, sections=[section])
    Contribution.objects.filter(pk=section.pk).update(text="Ouvrir la salle.\n\nClés : [à compléter]")
    own = f"/s/{section.contribution.reference}/"
    pages = [client.get(own).text, " ".join(read_pdf(client.get(f"{own}sheet.pdf")))]
    assert [("Ouvrir la salle" in page, "[à compléter" in page) for page in pages] == [(True, False)] * 2


@pytest.mark.parametrize(
    ("text", "public"),
    [
        ("Texte.\n- **Lieu de repli** : [à compléter]", "Texte."),
        ("**Secteurs exposés.** [à compléter : dates]\n\nTexte.", "Texte."),
        ("Restez chez vous. Radio : [à compléter]", "Restez chez vous. Radio :"),
    ],
)
def test_a_blank_takes_its_label_with_it_but_no_sentence(text: str, public: str) -> None:
    assert blanks.strip_blanks(text) == public


def test_the_dicrim_has_numbers_a_kit_and_a_household_plan(pcs: Plan) -> None:
    front, back = read_pdf(get(pcs, "staff/leaflet.pdf"))
    assert "SAMU" in front and "Six litres d’eau" in back and "Point de rendez-vous" in back
