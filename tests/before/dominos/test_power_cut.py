"""From a private plan without coordinates to a timeline, tasks and a section."""

import re
from importlib import import_module
from typing import Any

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse

from boucle.before.dominos.models import PowerCut, Service
from boucle.before.dominos.power_cut import queries
from boucle.before.plans.models import Plan, StaffText
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Site
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.before.dominos.pages_helpers import url
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import accounts, dominos, plan_pages
from tests.roles import read_main

pytestmark = pytest.mark.django_db
SITES = {"care": "Les Tilleuls", "school": "École Jaurès", "hospital": "Clinique du Parc", "vulnerable": "Mme Roux"}


@scenes.scene
def plan() -> Plan:
    made = draft_plan("FR")
    for variety, name in SITES.items():
        add_site(made, variety, name)
    return made


def add_site(plan: Plan, variety: str, name: str) -> Site:
    return plan.sections.get(content="stakes").stakes.create(
        town=plan.territory, variety=variety, name=name, is_open=False
    )


def post(plan: Plan, route: str = "power_cut", **data: Any) -> Any:
    return plan_pages.client_for(plan.created_by).post(reverse(f"dominos:{route}", args=[plan.slug]), data, follow=True)


def answer(plan: Plan, **data: Any) -> Any:
    sites = {f"generator_site-{each.pk}": data.pop(each.variety, "") for each in Site.objects.filter(variety__in=data)}
    return post(plan, "power_cut_questions", **{"water": "unknown", "radio": "no", **sites, **data})


def read_losses(page: Any) -> dict[str, tuple[float, bool]]:
    return {each.site.name: (each.minute / 60, each.is_assumed) for each in page.context["result"].lost}


def test_knowing_nothing_gives_a_timeline_of_assumed_figures(plan: Plan) -> None:
    client = plan_pages.client_for(plan.created_by)
    link = read_main(client.get(reverse("plans:plan", args=[plan.slug]))).get("link", "Tester une coupure de courant")
    assert client.get(link["href"], follow=True).context["form"].generators[1].label == "Les Tilleuls"
    page = answer(plan)
    at_once = ("Poste de commandement communal", "Les Tilleuls", "Gymnase", "Pompes d’eau potable", "École Jaurès")
    assert read_losses(page) == dict.fromkeys(at_once, (0, True)) | {
        "Téléphonie mobile": (0.5, True),
        "Appareils médicaux à domicile": (2, True),
        "Eau du robinet": (12, True),
        "Clinique du Parc": (16, True),
    }
    assert read_main(page).get("region", "Combien de temps chaque site tient").text.count("supposé") == 9
    assert "Alimentation de secours inconnue" in page.text


def test_answers_and_the_plan_replace_assumptions(plan: Plan) -> None:
    assert read_losses(answer(plan, water_reserve="6 h"))["Eau du robinet"] == (6, True)  # the pumps are unknown
    add_site(plan, "network", "Forage du Bois")
    Refuge.objects.update(hours_without_power=5)
    lost = read_losses(answer(plan, water_reserve="6", network="2", care="0"))
    assert [lost[name] for name in ("Eau du robinet", "Les Tilleuls", "Gymnase")] == [
        (8, False),
        (0, False),
        (5, False),
    ]
    assert "Pompes d’eau potable" not in lost
    holding = answer(plan, water="gravity", care="72", devices=0).context["result"].holding
    expected = {"Eau du robinet": False, "Les Tilleuls": False}
    assert {each.site.name: each.is_assumed for each in holding} == expected


def test_a_belgian_town_gets_its_own_words_and_batteries(plan: Plan) -> None:
    Territory.objects.filter(pk=plan.territory_id).update(country="BE")
    page = answer(plan)
    assert read_losses(page)["Téléphonie mobile"] == (2, True)
    assert "Centre de crise communal" in page.text and "CPAS" in page.text and "CCAS" not in page.text


def test_answering_again_updates_the_section_and_the_tasks(plan: Plan) -> None:
    sections, tasks = (
        plan.sections.count(),
        Task.objects.filter(title__contains="Tilleuls").exclude(title__contains="en eau").order_by("pk"),
    )
    answer(plan)
    post(plan)
    post(plan)
    assert Task.objects.count() == 12
    assert answer(plan, care="4").context["state"] == "current"
    assert [task.status for task in tasks.all()] == ["dropped", "to_do"]
    assert "Après 4 h – Les Tilleuls" in " ".join(StaffText.objects.get(number=2).text.split())
    answer(plan)
    assert [task.status for task in tasks.all()] == ["to_do", "dropped"]
    assert (plan.sections.count(), Service.objects.count(), Task.objects.count()) == (sections + 1, 0, 13)


def test_answering_again_keeps_every_edit(plan: Plan) -> None:
    answer(plan)
    test = post(plan).context["test"]
    user = test.plan.created_by
    assert user is not None
    sections_actions.save_staff_text(section=test.section, user=user, text="Mon texte")
    task = tasks_actions.start_task(task=queries.list_tasks(test)["ask/post"], by=user)
    answer(plan, generator_post="48")
    assert Task.objects.get(pk=task.pk).is_open and test.section.staff_texts.first().text == "Mon texte"
    assert [post(plan, replaces=number).context["state"] for number in (1, 2)] == ["edited", "current"]


def test_publishing_the_plan_reveals_no_site(plan: Plan, client: Client) -> None:
    answer(plan)
    test = post(plan).context["test"]
    urls = [f"/s/{test.section.contribution.reference}/", url("list", plan.territory.slug)]
    assert client.get(urls[0]).status_code == 404
    sections_actions.open_plan_with_sections(plan=plan, user=test.plan.created_by, sections=[test.section])
    assert client.get(url("power_cut", plan.slug)).status_code == 302
    for page in map(client.get, urls):
        assert page.status_code == 200 and not any(name in page.text for name in SITES.values())
    stranger = plan_pages.client_for(accounts.stranger())
    for route in ("dominos:power_cut", "dominos:power_cut_questions"):
        assert stranger.get(reverse(route, args=[plan.slug])).status_code == 403


def test_bad_answers_are_refused(plan: Plan) -> None:
    assert answer(plan, water_reserve="longtemps").status_code == 422
    assert answer(plan, water="pumped", water_reserve="3").status_code == 422 and not PowerCut.objects.exists()


def test_staff_reopen_the_same_result_from_the_list(plan: Plan) -> None:
    first = answer(plan, hospital="48")
    reader = plan_pages.client_for(accounts.referent(plan.territory))
    for client in (plan_pages.client_for(plan.created_by), reader):
        listed = client.get(url("list", plan.territory.slug))
        assert url("power_cut", plan.slug) in listed.text and listed.context["rows"] == []
        assert read_losses(client.get(url("power_cut", plan.slug))) == read_losses(first)
    assert reader.post(url("power_cut", plan.slug)).status_code == 403


def test_the_result_follows_the_records_without_new_answers(plan: Plan) -> None:
    answer(plan)
    Site.objects.filter(pk=add_site(plan, "care", "Les Lilas").pk).update(people=64)
    Site.objects.filter(variety="school").update(is_retired=True)
    page = plan_pages.client_for(plan.created_by).get(url("power_cut", plan.slug))
    shown = " ".join(read_main(page).get("region", "Combien de temps chaque site tient").text.split())
    assert (
        re.search("Les Lilas Aussitôt supposé ?64 personnes", shown)
        and "Les Tilleuls" in shown
        and "Jaurès" not in shown
    )
    assert re.search("Clinique du Parc Après 16 h supposé ?Nombre de personnes inconnu", shown)


@pytest.mark.parametrize("duration", [180, 1440, 4320])
def test_every_vital_site_is_shown_and_an_action_names_each_that_stops(plan: Plan, duration: int) -> None:
    names = {add_site(plan, "network", name).name for name in ("Château d’eau", "Poste source", "Forage")}
    names |= {"Clinique du Parc", "Les Tilleuls", "Gymnase"}
    result = answer(plan, duration=duration, hospital="48", care="4", radio="yes").context["result"]
    assert names <= {each.site.name for each in result.lost + result.holding}
    named = {title.split("\xa0:")[0] for title in result.gaps.values()}
    assert names & {each.site.name for each in result.lost} <= named
    assert "mobile" in result.gaps


def test_only_a_town_that_keeps_an_inventory_gets_a_link_to_it(plan: Plan) -> None:
    assert "Inventaire détaillé" not in answer(plan).text
    kept = dominos.inventory(plan.territory, is_open=False)
    assert read_main(answer(plan)).get("link", kept.name)["href"] == url("inventory", kept.slug)


@pytest.mark.parametrize("minutes", [0, 90])
def test_an_earlier_copy_is_listed_only_if_corrected_and_its_correction_holds(plan: Plan, minutes: int) -> None:
    answer(plan)
    copy = dominos.inventory(plan.territory, is_open=False)
    dominos.need(dominos.service(copy, "post"), dominos.service(copy, "grid"), likely=minutes)
    written = {"services": {"post": {}, "grid": {}}, "needs": {"post grid": {"minutes": [0, 0, 0]}}, "tasks": {}}
    PowerCut.objects.update(inventory=copy, written=written)
    import_module("boucle.before.dominos.migrations.0006_power_cut_reads_records").separate(apps, None)
    test = PowerCut.objects.get()
    page = answer(plan, generator_post=test.answers["generator_post"])
    assert read_losses(page)["Poste de commandement communal"][0] == minutes / 60
    assert (bool(page.context["inventories"]), test.written["key"]) == (bool(minutes), copy.slug)
    target = url("inventory_whole", copy.slug) if minutes else url("power_cut", plan.slug)
    assert plan_pages.client_for(plan.created_by).get(url("inventory", copy.slug))["Location"] == target


def test_many_long_names_leave_a_text_that_can_still_be_edited(plan: Plan) -> None:
    for number in range(60):
        add_site(plan, "care", f"{number} {'Résidence *' * 14}")
    text = queries.format_staff_text(answer(plan).context["test"])
    assert len(text) <= 8000 and "de plus dans le test" in text
