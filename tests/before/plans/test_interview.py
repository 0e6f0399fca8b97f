"""The interview that drafts a plan, the review of its model text, and action cards as tasks."""

import re
from collections import Counter
from datetime import timedelta
from typing import Any

import pytest

from boucle.before.plans.attachments.actions import add_attachment
from boucle.before.plans.cards import engine as cards_engine
from boucle.before.plans.importing.actions import import_plan
from boucle.before.plans.importing.engine.outline import Chapter
from boucle.before.plans.importing.preview import Preview
from boucle.before.plans.interview import actions, model_text
from boucle.before.plans.law import checklists, coverage
from boucle.before.plans.models import Card, Interview, Message, Plan, Section
from boucle.before.plans.printing import content, documents, packs, parts
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Risk, Role
from boucle.before.town.records.actions import editing as entries_editing
from boucle.during.crisis.teams import engine as teams_engine
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, sms
from boucle.foundation.files.engine.documents.blocks import Table
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import KnownRisk, Territory
from tests import scenes
from tests.before.plans.interview_helpers import answer, draft_plan, get_verdicts, open_town
from tests.factories import accounts, plan_entries, plan_pages

pytestmark = pytest.mark.django_db


@scenes.scene
def pcs() -> Plan:
    return draft_plan("FR")


@scenes.scene
def pgui() -> Plan:
    return draft_plan("BE")


def review(plan: Plan, title: str, **data: Any) -> Any:
    reference = plan.sections.get(contribution__title=title).contribution.reference
    return plan_pages.client_for(plan.created_by).post(f"/s/{reference}/review/", data)


def test_the_interview_ticks_known_risks_resumes_and_is_purged_when_abandoned() -> None:
    place, user = open_town("FR")
    client, url = plan_pages.client_for(user), f"/t/{place.slug}/plans/interview/"
    KnownRisk.objects.create(territory=place, code="11", label="Inondation", hazard="flood")
    assert "flood" in client.get(url).context["form"]["hazards"].value()
    answer(client, place, "risks", hazards=["heat"], pause="")
    assert client.get(url).context["step"] == "risks"
    answer(client, place, "risks", hazards=["heat"])
    assert answer(client, place, "roles").status_code == 422
    assert client.get(url).context["step"] == "roles"
    assert answer(client, place, "contacts")["Location"].endswith("?step=roles") and not Plan.objects.exists()
    assert plan_pages.client_for(accounts.stranger()).get(url).status_code == 403
    assert actions.purge_abandoned() == 0
    Interview.objects.update(updated_at=clock.now() - timedelta(days=91))
    assert actions.purge_abandoned() == 1


def test_a_french_draft_is_private_and_has_no_belgian_role(pcs: Plan) -> None:
    assert sorted(Plan.objects.filter(opened_at=None).values_list("regimes__code", flat=True)) == ["pcs"]
    assert not Interview.objects.exists() and not Role.objects.exclude(discipline="").exists()
    assert Risk.objects.filter(label="Séisme").get().sections.count() == 1
    assert Role.objects.get(stands_in_for__isnull=False).stands_in_for.function == "Maire"
    client, reference = plan_pages.client_for(pcs.created_by), pcs.sections.get(content="cards").contribution.reference
    assert not re.search(r"\bD4\b", client.get(f"/s/{reference}/write/").text)  # a random token may hold it
    assert [sms.measure_message(message.text).texts for message in Message.objects.all()] == [1] * 18


def test_model_text_is_marked_and_counts_only_once_reviewed(pcs: Plan) -> None:
    def count_printed_marks() -> int:
        sections = content.load_plan_content(pcs, is_staff=True).sections
        return sum("non relu" in parts.build_section_part(placed).marks for placed in sections)

    assert (
        set(get_verdicts(pcs).values()) == {"unreviewed", "missing"} and count_printed_marks() == pcs.sections.count()
    )
    whole = content.load_plan_content(pcs, is_staff=True)
    assert "non relu" in documents.build_pack_document(whole, packs.build_pack(whole, "Maire")).state
    review(pcs, "Moyens matériels", seen="99")
    assert not pcs.sections.exclude(reviewed_on=None).exists()
    assert review(pcs, "Moyens matériels")["Location"] == f"/plans/{pcs.slug}/adopt/"
    review(pcs, "Documents de référence sur les risques")
    verdicts = get_verdicts(pcs)
    assert [verdicts[code] for code in ("means-own", "means-private", "risks-department")] == [
        "covered",
        "missing",
        "missing",
    ]
    assert count_printed_marks() == pcs.sections.count() - 2


def test_coverage_figures_agree_and_add_up_in_the_headline_the_table_and_each_chapter(pcs: Plan) -> None:
    def read(label: str) -> tuple[list[int], int]:
        covered, total, *others = map(int, re.findall(r"\d+", label))
        return [each for each in (covered, *others) if each], total

    pcs.sections.get(content="directory").points.update_or_create(
        regime="pcs", code="command-post", defaults={"is_partial": True}
    )
    pcs.sections.filter(content__in=["means", "directory"]).update(reviewed_on=clock.today())
    pcs.sections.filter(contribution__title__startswith="Documents de référence").update(reviewed_on=clock.today())
    found = coverage.list_coverage(pcs)[0]
    assert all(found.counts.values())
    labels = [*(chapter.label for chapter in found.chapters), found.figure.headline]
    for label, (_title, *cells) in zip(labels, found.figure.table.rows, strict=True):
        assert read(label) == ([each for each in cells if each], sum(cells))


def test_a_drafted_scenario_gives_tasks_that_the_workspace_recognises(pcs: Plan) -> None:
    activation = start_scenario(
        scenario=pcs.scenarios.get(hazard="flood"),
        user=pcs.created_by,
        nature=Nature.EXERCISE,
        name="Crue",
        end_review_on=clock.today(),
    )
    titles = Task.objects.filter(situation=activation.situation).values_list("title", flat=True)
    acts = Counter(act for act in teams_engine.Act for title in titles if teams_engine.matches(act, title))
    assert acts == dict.fromkeys(set(teams_engine.Act) - {teams_engine.Act.PHASE}, 1)  # only Belgium has phases
    assert {trigger.phenomenon for trigger in activation.scenario.triggers.all()} == {"rain", "flood"}
    assert activation.recipients.get(contact__name="Anne Roy").roles == ["Maire", "Soutien à la population"]


def test_the_printed_call_order_lists_each_person_once_and_names_missing_numbers(pcs: Plan) -> None:
    whole = content.load_plan_content(pcs, is_staff=True)
    (directory,) = (each for each in parts.list_all_entry_blocks(whole.sections) if each.kind == "directory")
    assert [(each.rank, each.function.count("·") + 1) for each in directory.chain] == [("1", 2), ("2", 4)]
    assert directory.chain[-1].phones == ("Numéro non renseigné",)


def test_a_model_alert_has_translations_until_it_is_edited(pcs: Plan) -> None:
    for text in Message.objects.values_list("text", flat=True):
        assert set(model_text.translate_alert(text)) == {"nl", "de", "en"}
        assert not model_text.translate_alert(f"{text} Partez.")


def test_editing_a_card_changes_the_tasks_of_its_scenarios(pcs: Plan) -> None:
    card = Card.objects.get(role="Logistique")
    entries_editing.update_entry(
        entry_set=plan_entries.find_set(card),
        entry=card,
        user=pcs.created_by,
        fields={"steps": ["Faire le plein (1 h 30)", card.steps[0]]},
    )
    steps = pcs.scenarios.get(hazard="heat").measures.filter(card=card)
    assert [(step.title[:14], step.minutes) for step in steps] == [("Faire le plein", 90), ("Rappeler les a", 30)]
    assert cards_engine.parse_step("Appeler (le 112)")["minutes"] is None


def test_a_reviewed_belgian_draft_lacks_only_what_was_skipped(pgui: Plan) -> None:
    Section.objects.update(reviewed_on=clock.today())
    assert [code for code, verdict in get_verdicts(pgui).items() if verdict == "missing"] == [
        "contacts-operational",
        "contacts-authorities",
        "contacts-specialists",
        "contacts-information",
        "risks-analysis",
        "risks-special",
    ]
    assert not pgui.sections.filter(contribution__text__regex="préfet|mairie").exists()


def test_model_plans_cite_only_points_of_their_checklist() -> None:
    for model in (model_text.load("FR"), model_text.load("BE")):
        regime = checklists.load_regimes()[model["regime"]]
        cited = {
            code
            for section in model["sections"]
            for code in (*section.get("points", ()), *section.get("answered_points", {}).values())
        }
        assert cited and cited <= regime.build_checklist(regime.versions[-1]).codes


def import_old_plan(place: Territory, user: User) -> Plan:
    tables = {
        "directory": "Fonction|Nom|Téléphone|Suppléant;Maire (DOS)|Anne Roy|06 39 98 00 01|Paul Gay;"
        "Responsable des actions communales|Luc Petit|06 39 98 00 02|;Enedis||01 99 00 00 21|",
        "refuges": "Nom|Places;Gymnase|250",
        "means": "Matériel|Quantité;Groupe électrogène|2",
    }
    chapters = [
        Chapter(name, blocks=[Table([row.split("|") for row in rows.split(";")])]) for name, rows in tables.items()
    ]
    chapters += [Chapter("Poste de commandement"), Chapter("Feux de forêt")]
    original = add_attachment(plan=None, user=user, name="pcs.docx", content=b"original")
    return import_plan(
        territory=place, user=user, name="PCS", original=original, preview=Preview(chapters, []), contents=list(tables)
    ).plan


@scenes.scene
def old_plan() -> Plan:
    return import_old_plan(*open_town("FR"))


def test_the_interview_completes_an_imported_plan_without_asking_twice(old_plan: Plan) -> None:
    plan, place, user = old_plan, old_plan.territory, old_plan.created_by
    client = plan_pages.client_for(user)
    assert "Compléter le plan" in client.get(f"/plans/{plan.slug}/").text
    typed, pages, fields = {"risks": {"hazards": ["heat"]}, "contacts": {"vulnerable": "12"}}, "", set()
    for step in ("risks", "roles", "places", "equipment", "contacts"):
        page = client.get(f"/t/{place.slug}/plans/interview/")
        defaults = {field.name: field.value() for field in page.context["form"] if field.value()}
        pages, fields = pages + page.text, fields | {row.key for row in page.context["form"].rows if not row.entry}
        response = answer(client, place, step, **defaults | typed.get(step, {}))
    assert response["Location"] == f"/plans/{plan.slug}/adopt/" and Plan.objects.count() == 1
    assert "Gymnase" in pages and fields & {"stock1", "stock2", "power", "water"} == {"stock1", "water"}
    command = plan.sections.get(parent__contribution__title="Poste de commandement")
    assert not plan.sections.filter(staff_texts__isnull=False).exists()  # no table is kept twice
    assert "Aucun contenu" not in client.get(f"/s/{command.parent.contribution.reference}/").text
    assert plan.regimes.get().code == "pcs" and plan.scenarios.count() == 2
    assert plan.sections.filter(content__in=["directory", "refuges", "means"]).count() == 3
    assert sorted(Refuge.objects.values_list("name", "is_open")) == [("Gymnase", False)]
    assert client.get(f"/t/{plan.territory.slug}/town/").context["has_only_private_shelters"]
    mayor = Role.objects.get(contact__name="Anne Roy")
    assert (mayor.function, mayor.rank, mayor.deputies.get().contact.name) == ("Maire", 1, "Paul Gay")
    assert "Compléter le plan" not in client.get(f"/plans/{plan.slug}/").text
    whole = content.load_plan_content(plan, is_staff=True)
    paper = documents.build_pack_document(whole, packs.build_pack(whole, "Maire"))
    assert paper.qr_address.endswith(f"?next=/plans/{plan.slug}/")
    assert "06 39 98 00 02" in [each.contact.phone for each in whole.iter_entries() if getattr(each, "rank", 0) == 2]


def test_opening_a_plan_publishes_only_the_reviewed_sections_that_are_ticked(pcs: Plan) -> None:
    ticked, with_blanks, _directory, unticked, _references, unreviewed = pcs.sections.order_by("pk")[:6]
    pcs.sections.filter(pk__in=[ticked.pk, with_blanks.pk, unticked.pk]).update(reviewed_on=clock.today())
    sections_actions.revise_section(section=with_blanks, user=pcs.created_by, content={"text": "[à compléter]"})
    client, url = plan_pages.client_for(pcs.created_by), f"/plans/{pcs.slug}/open/"
    assert client.get(url).text.count('name="section"') == 2
    client.post(url, {"section": [each.contribution.reference for each in (ticked, with_blanks, unreviewed)]})
    assert list(pcs.sections.filter(contribution__state="published")) == [ticked]


def test_a_reviewed_plan_with_blanks_is_not_called_up_to_date(pcs: Plan) -> None:
    sections_actions.add_section(plan=pcs, user=pcs.created_by, title="Repli", text="[à compléter]")
    pcs.sections.update(reviewed_on=clock.today())
    page = plan_pages.client_for(pcs.created_by).get(f"/plans/{pcs.slug}/").text
    assert "encore des passages à compléter" in page and "Toutes sont validées" not in page
