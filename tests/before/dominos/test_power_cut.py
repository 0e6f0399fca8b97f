"""From a private plan without coordinates to a timeline, tasks and a section."""

from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.dominos.inventory import actions as inventory_actions
from boucle.before.dominos.models import PowerCut, Schedule, Service
from boucle.before.dominos.power_cut import queries
from boucle.before.plans.models import Plan, StaffText
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Stake
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from tests import scenes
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


def add_site(plan: Plan, variety: str, name: str) -> Stake:
    return plan.sections.get(content="stakes").stakes.create(
        town=plan.territory, variety=variety, name=name, is_open=False
    )


def post(plan: Plan, route: str = "power_cut", **data: Any) -> Any:
    return plan_pages.client_for(plan.created_by).post(reverse(f"dominos:{route}", args=[plan.slug]), data, follow=True)


def answer(plan: Plan, **data: Any) -> Any:
    sites = {f"generator_site-{each.pk}": data.pop(each.variety, "") for each in Stake.objects.filter(variety__in=data)}
    return post(plan, "power_cut_questions", **{"duration": 1440, "water": "unknown", "radio": "no", **sites, **data})


def read_losses(page: Any) -> dict[str, tuple[float, bool]]:
    return {each.service.name: (each.minute / 60, each.is_assumed) for each in page.context["result"].lost}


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
    assert read_main(page).get("region", "Ce qui s’arrête").text.count("supposé") == 9
    assert "s’arrêtent par ricochet" in client.get(read_main(page).get("link", "Simulation détaillée")["href"]).text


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
    assert not Service.objects.filter(code="pump").exists()
    holding = answer(plan, water="gravity", care="48", devices=0).context["result"].holding
    expected = {"Eau du robinet": False, "Les Tilleuls": False, "Clinique du Parc": True}
    assert {each.service.name: each.is_assumed for each in holding} == expected


def test_a_belgian_town_gets_its_own_words_and_batteries(plan: Plan) -> None:
    Territory.objects.filter(pk=plan.territory_id).update(country="BE")
    page = answer(plan)
    assert read_losses(page)["Téléphonie mobile"] == (2, True)
    assert "Centre de crise communal" in page.text and "CPAS" in page.text and "CCAS" not in page.text


def test_answering_again_updates_the_section_and_the_tasks(plan: Plan) -> None:
    sections, tasks = plan.sections.count(), Task.objects.filter(title__contains="Tilleuls").order_by("pk")
    answer(plan)
    post(plan)
    post(plan)
    assert Task.objects.count() == 9
    assert answer(plan, care="4").context["state"] == "current"
    assert [task.status for task in tasks.all()] == ["dropped", "to_do"]
    assert "Après 4 h – Les Tilleuls" in " ".join(StaffText.objects.get(number=2).text.split())
    answer(plan)
    assert [task.status for task in tasks.all()] == ["to_do", "dropped"]
    assert (plan.sections.count(), Service.objects.count(), Task.objects.count()) == (sections + 1, 10, 10)


def test_answering_again_keeps_every_edit(plan: Plan) -> None:
    answer(plan)
    test = post(plan).context["test"]
    user, home = dominos.manager(test.inventory), Service.objects.get(kind="care_home")
    dominos.need(home, Service.objects.get(code="grid"), likely=300)
    inventory_actions.save_service(inventory=test.inventory, user=user, code=home.code, name="EHPAD")
    inventory_actions.delete_service(service=Service.objects.get(kind="school"), user=user)
    sections_actions.save_staff_text(section=test.section, user=user, text="Mon texte")
    task = tasks_actions.start_task(task=Task.objects.get(title__contains="Tilleuls"), by=user)
    Stake.objects.update(people=64)
    page = answer(plan, care="48")
    assert read_losses(page)["EHPAD"] == (5, False) and "l’emportent sur vos réponses" in page.text
    assert "Jaurès" not in page.text and Service.objects.get(name="EHPAD").people == 64
    assert Task.objects.get(pk=task.pk).is_open and test.section.staff_texts.first().text == "Mon texte"
    assert [post(plan, replaces=number).context["state"] for number in (1, 2)] == ["edited", "current"]


def test_publishing_the_plan_and_the_inventory_reveals_no_site(plan: Plan, client: Client) -> None:
    answer(plan)
    test = post(plan).context["test"]
    user, slug = dominos.manager(test.inventory), test.inventory.slug
    urls = [f"/s/{test.section.contribution.reference}/", f"/dominos/{slug}/services/"]
    urls.append(f"/dominos/{slug}/{test.schedule.slug}/")
    assert {client.get(url).status_code for url in urls} == {404}
    sections_actions.open_plan_with_sections(plan=plan, user=user, sections=[test.section])
    inventory_actions.open_to_public(inventory=test.inventory, user=user)
    for page in map(client.get, urls):
        assert page.status_code == 200 and not any(name in page.text for name in SITES.values())
    stranger = plan_pages.client_for(accounts.stranger())
    for route in ("dominos:power_cut", "dominos:power_cut_questions"):
        assert stranger.get(reverse(route, args=[plan.slug])).status_code == 403


def test_bad_answers_are_refused_and_a_deleted_cut_is_rebuilt(plan: Plan) -> None:
    assert answer(plan, water_reserve="longtemps").status_code == 422
    assert answer(plan, water="pumped", water_reserve="3").status_code == 422 and not PowerCut.objects.exists()
    first = read_losses(answer(plan))
    Service.objects.filter(code="grid").delete()
    Schedule.objects.all().delete()
    assert post(plan).redirect_chain[0][0].endswith("/questions/")
    assert read_losses(answer(plan)) == first


def test_many_long_names_leave_a_text_that_can_still_be_edited(plan: Plan) -> None:
    for number in range(60):
        add_site(plan, "care", f"{number} {'Résidence *' * 14}")
    text = queries.format_staff_text(answer(plan).context["test"])
    assert len(text) <= 8000 and "de plus dans le test" in text
