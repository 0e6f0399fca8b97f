"""The demo's landing page: one-click roles in a town that shows the whole cycle."""

import pytest
from django.test import Client
from pytest_django import Settings

from boucle.after.lessons.models import Change
from boucle.before.plans.models import Plan
from boucle.demo import roles, seed, tour, villeurbanne
from boucle.demo.villeurbanne import context
from boucle.foundation.accounts.models import User
from tests.roles import read_page

pytestmark = pytest.mark.usefixtures("demo", "db")


@pytest.fixture
def visitor(settings: Settings) -> Client:
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    return Client(enforce_csrf_checks=True, headers={"accept-language": "fr"})


def try_role(client: Client, role: str):
    assert f'action="/demo/{role}/"' in client.get("/").text
    return client.post(f"/demo/{role}/", {"csrfmiddlewaretoken": client.cookies["csrftoken"].value}, follow=True)


@pytest.mark.parametrize(
    ("role", "email", "shown"),
    [
        ("resident", None, "Gymnase des Tilleuls"),
        ("mayor", context.MAYOR.email, "Gymnase des Tilleuls"),
        ("dispatcher", context.DISPATCHER.email, "il faudrait une pompe"),
        ("facilitator", context.FACILITATOR.email, "Qui a une pompe à prêter"),
    ],
)
def test_each_role_replaces_the_last_and_lands_on_its_work(visitor: Client, role: str, email: str | None, shown: str):
    visitor.force_login(User.objects.get(email=seed.MEMBERS[0].email))
    page = try_role(visitor, role)
    assert getattr(page.wsgi_request.user, "email", None) == email
    assert shown in page.text


def test_the_landing_page_is_not_cached_and_leads_to_the_changed_plan(visitor: Client) -> None:
    page = visitor.get("/")
    assert "public" not in page.headers.get("Cache-Control", "")
    assert page.context["open_territories"][0].name == seed.BASIN_NAME
    for number in ("2", "6"):
        assert "Accueil et hébergement" in visitor.get(tour.find_stop_url(number, roles.find_flood())).text
    section = Change.objects.get(section__territory__code=context.CODE).section
    assert "boîte à code" in visitor.get(f"/s/{section.reference}/").text


@pytest.mark.parametrize("number", tour.STOPS)
def test_each_stop_of_the_tour_is_one_click_away_and_leads_back(visitor: Client, number: str) -> None:
    button = read_page(visitor.get("/")).get("button", f"{number}. ")
    [action] = button.node.xpath("ancestor::form/@action")
    data = {"csrfmiddlewaretoken": visitor.cookies["csrftoken"].value, button["name"]: button["value"]}
    hint = read_page(visitor.post(action, data, follow=True)).get("region", "Visite guidée")
    assert hint.text.startswith(f"{number}/6") and hint.get("link")["href"] == "/"


def test_outside_the_demo_there_is_no_offer_and_no_route() -> None:
    client = Client(enforce_csrf_checks=True)
    assert "/demo/" not in client.get("/").text
    assert [send("/demo/mayor/").status_code for send in (client.get, client.post)] == [404, 404]


def test_signing_in_needs_the_form_and_a_known_role(visitor: Client) -> None:
    assert visitor.get("/demo/mayor/").status_code == 405
    assert visitor.post("/demo/mayor/").status_code == 403
    assert visitor.post("/demo/prefect/").status_code == 404
    assert "_auth_user_id" not in visitor.session


def test_no_demo_account_is_an_administrator(visitor: Client) -> None:
    assert not User.objects.filter(is_staff=True).exists()
    User.objects.filter(email=context.MAYOR.email).update(is_staff=True)
    assert try_role(visitor, "mayor").status_code == 404
    assert "_auth_user_id" not in visitor.session


def test_the_cycle_is_seeded_once() -> None:
    villeurbanne.seed_cycle()
    assert Plan.objects.filter(territory__code=context.CODE).count() == 2  # the plan and its DICRIM
