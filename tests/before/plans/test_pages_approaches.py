"""Planning approaches: four side by side, anonymous placements, no results below five people."""

import re

import pytest
from django.core.cache import cache
from django.test import Client

from boucle.before.plans.approaches import actions as approaches_actions
from boucle.before.plans.approaches import placements
from boucle.before.plans.approaches.views import COOKIE_NAME
from boucle.before.plans.models import Placement, Plan, Section
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, plan_pages, plans

pytestmark = pytest.mark.django_db


@scenes.scene
def plan() -> Plan:
    place = contributions.commune()
    Territory.objects.filter(pk=place.pk).update(is_open=True)
    return plans.plan(Territory.objects.get(pk=place.pk))


def approaches_url(plan: Plan) -> str:
    return f"/plans/{plan.slug}/ways/"


def people(plan: Plan, number: int) -> None:
    for rank in range(number):
        approaches_actions.save_placements(
            plan=plan, token=f"voix {rank}", points={"norms": (-80 + 10 * rank, -50), "": (0, 30)}
        )


def test_the_four_approaches_are_displayed_side_by_side_on_one_grid(client: Client, plan: Plan) -> None:
    html = plan_pages.page(plan_pages.client_for(), approaches_url(plan))
    heads = re.findall(r'<th scope="col"><strong>([^<]+)</strong>', html)
    assert heads == [
        "Par la norme",
        "Par l’écoute du public",
        "Par le pilotage coopératif",
        "Par le laboratoire vivant",
    ]
    rows = re.findall(r'<tr><th scope="row">([^<]+)</th><td>', html)[:6]
    assert rows == ["Enjeux", "Qui participe", "Comment ça marche", "Évolution", "Avantages", "Inconvénients"]
    english = client.get(approaches_url(plan), headers={"accept-language": "en"}).content.decode()
    assert "By the living lab" in english


def test_a_person_places_what_they_know_and_changes_their_mind(plan: Plan) -> None:
    client = plan_pages.client_for()
    client.post(approaches_url(plan), {"x-norms": -80, "y-norms": -60, "box-lab": "on", "x-lab": 0, "y-lab": 0})
    assert list(Placement.objects.values_list("model", "x", "y")) == [("lab", 0, 0), ("norms", -80, -60)]
    cookie = client.cookies[COOKIE_NAME]
    assert (bool(cookie["httponly"]), cookie["samesite"], cookie["path"]) == (True, "Lax", approaches_url(plan))
    token = cookie.value.split(":")[0]
    assert not Placement.objects.filter(participant_hash__contains=token).exists()
    html = plan_pages.page(client, approaches_url(plan))
    assert 'name="x-norms" value="-80"' in html
    client.post(approaches_url(plan), {"box-norms": "on", "x-norms": -70, "y-norms": -60, "x-lab": 0, "y-lab": 0})
    assert list(Placement.objects.values_list("model", "x", "y")) == [("norms", -70, -60)]


def test_two_browsers_are_two_people_and_two_plans_know_nothing_of_each_other(plan: Plan) -> None:
    other = plans.plan(plan.territory, user=plans.manager(plan))
    for client in (plan_pages.client_for(), plan_pages.client_for()):
        client.post(approaches_url(plan), {"x-norms": -80, "y-norms": 0})
    assert Placement.objects.filter(plan=plan).count() == 2
    assert placements.hash_participant(plan, "voix") != placements.hash_participant(other, "voix")


def test_a_forged_cookie_is_another_person(plan: Plan) -> None:
    client = plan_pages.client_for()
    client.cookies[COOKIE_NAME] = "voix:forged"
    client.post(approaches_url(plan), {"x-norms": -80, "y-norms": 0})
    assert not Placement.objects.filter(participant_hash=placements.hash_participant(plan, "voix")).exists()


def test_four_people_are_not_shown_and_five_are(plan: Plan) -> None:
    people(plan, 4)
    html = plan_pages.page(plan_pages.client_for(), approaches_url(plan))
    assert "ne s’affiche qu’à partir de 5 réponses" in html
    assert '<svg class="chart' not in html
    people(plan, 5)
    html = plan_pages.page(plan_pages.client_for(), approaches_url(plan))
    assert "L’élaboration de ce plan est plutôt ascendante et plutôt circulaire : c’est l’avis médian de 5" in html
    table = re.findall(r'<tr><th scope="row">Par la norme</th>(.*?)</tr>', html)[-1]
    assert re.findall(r">([^<]+)</td>", table) == ["5", "-60", "-70 à -50", "-50", "-50 à -50"]
    hidden = re.findall(r'<tr><th scope="row">Par le laboratoire vivant</th>(.*?)</tr>', html)[-1]
    assert re.findall(r">([^<]+)</td>", hidden) == ["moins de 5"]


@pytest.mark.parametrize("value", ["101", "-101", "beaucoup"])
def test_a_placement_outside_the_axes_is_rejected(plan: Plan, value: str) -> None:
    answer = plan_pages.client_for().post(approaches_url(plan), {"x-norms": value, "y-norms": 0})
    assert (answer.status_code, Placement.objects.count()) == (422, 0)
    with pytest.raises(NotAllowedError):
        approaches_actions.save_placements(plan=plan, token="voix", points={"norms": (101, 0)})
    with pytest.raises(NotAllowedError):
        approaches_actions.save_placements(plan=plan, token="voix", points={"rien": (1, 0)})


def test_a_network_that_sends_too_much_is_throttled(plan: Plan) -> None:
    cache.set(guard_rules.build_throttle_key(guard_rules.hash_network("127.0.0.1")), guard_rules.BLOCK_THRESHOLD)
    answer = plan_pages.client_for().post(approaches_url(plan), {"x-norms": -80, "y-norms": 0})
    assert (answer.status_code, Placement.objects.count()) == (429, 0)


def test_a_plan_follows_one_approach_whose_steps_become_one_draft(plan: Plan) -> None:
    client = plan_pages.client_for(plans.manager(plan))
    for _ in range(2):
        client.post(f"{approaches_url(plan)}choose/", {"way": "lab", "steps": "on"})
    plan.refresh_from_db()
    draft = Section.objects.get()
    assert (plan.model, draft.contribution.title) == (
        "lab",
        "Méthode d’élaboration de ce plan : Par le laboratoire vivant",
    )
    assert draft.contribution.text.count("\n") == 3
    assert "Méthode déclarée pour ce plan : Par le laboratoire vivant." in plan_pages.page(
        plan_pages.client_for(), approaches_url(plan)
    )
    answer = client.post(f"{approaches_url(plan)}choose/", {"way": "rien"}, follow=True)
    assert "Choisissez l’une des quatre méthodes de planification." in answer.content.decode()


def test_nobody_else_chooses_for_a_plan(plan: Plan) -> None:
    with pytest.raises(ForbiddenError):
        approaches_actions.choose_approach(plan=plan, user=accounts.stranger(), code="lab")


def test_the_page_is_never_cached_as_it_shows_personal_placements(plan: Plan) -> None:
    assert "no-store" in plan_pages.client_for().get(approaches_url(plan))["Cache-Control"]


def test_the_methods_are_reached_from_workshops_and_are_no_tab_of_the_plan(client: Client, plan: Plan) -> None:
    url, workshops = approaches_url(plan), f"/t/{plan.territory.slug}/workshops/"
    assert url in client.get(workshops).text and url not in client.get(f"/plans/{plan.slug}/").text
    html = client.get(url).text
    assert f'href="{workshops}"' in html and f"/plans/{plan.slug}/law/" not in html
    Plan.objects.update(opened_at=None)
    assert url not in client.get(workshops).text
    client.force_login(accounts.coordinator(plan.territory))
    assert url in client.get(f"{workshops}prepare/").text
