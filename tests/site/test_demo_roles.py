"""The demo's landing page: one-click roles in a town that shows the whole cycle."""

import pytest
from django.test import Client
from lxml import html
from pytest_django import Settings

from boucle.after.lessons.models import Change
from boucle.demo import liege_basin, roles, seed, tour
from boucle.demo.villeurbanne import context
from boucle.foundation.accounts.models import User
from boucle.together.consultations.models import Consultation
from tests.html_forms import submit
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
        ("dispatcher", context.DISPATCHER.email, "l’eau entre chez elle"),
        ("facilitator", context.FACILITATOR.email, "Qui a une pompe à prêter"),
    ],
)
def test_each_role_replaces_the_last_and_lands_on_its_work(visitor: Client, role: str, email: str | None, shown: str):
    visitor.force_login(context.COORDINATOR.get_user())
    page = try_role(visitor, role)
    assert getattr(page.wsgi_request.user, "email", None) == email
    assert shown in page.text


def test_the_landing_page_is_not_cached_and_leads_to_the_changed_plan(visitor: Client) -> None:
    page = visitor.get("/")
    assert "public" not in page.headers.get("Cache-Control", "")
    assert read_page(page).get("link", "Un groupe de communes belges")["href"] == f"/t/{liege_basin.find_basin().slug}/"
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
    assert hint.text.startswith(f"{number}/{len(tour.STOPS)}") and hint.get("link")["href"] == "/"


def test_next_and_previous_walk_the_tour_in_the_role_of_each_stop(visitor: Client) -> None:
    page = visitor.get(tour.find_stop_url("1", roles.find_flood()))
    stops = list(tour.STOPS)
    for label, numbers in (("Suivant", stops[1:]), ("Précédent", stops[-2::-1])):
        for number in numbers:
            assert read_page(page).get("region", "Visite guidée").get("button", label)
            page = submit(visitor, page, label, headers={"origin": "http://testserver"}, follow=True)  # no CSRF token
            assert page.wsgi_request.GET["tour"] == number
            assert page.wsgi_request.user.is_authenticated == (tour.STOPS[number].role != "resident")
        assert label not in read_page(page).get("region", "Visite guidée").text


def test_a_stop_that_is_not_seeded_yet_is_announced_and_not_offered(visitor: Client) -> None:
    Consultation.objects.filter(method="delphi").update(method="vote")
    page = visitor.get("/")
    assert "Le reste de la démonstration est en préparation" in page.text
    assert 'name="stop" value="1"' not in page.text and 'name="stop" value="2"' in page.text
    second = read_page(visitor.get(tour.find_stop_url("2", roles.find_flood())))
    assert second.get("region", "Visite guidée").names("button") == ["Suivant"]


@pytest.mark.parametrize(
    "member",
    [context.COORDINATOR, *(role.member for key, role in roles.ROLES.items() if role.member and key != "group")],
    ids=lambda member: member.email,
)
def test_every_menu_entry_leads_to_a_page_with_content(visitor: Client, member: seed.Member) -> None:
    visitor.force_login(member.get_user())
    starts = ("/moderation/", roles.build_landing_url("mayor", roles.find_flood()))
    menus = [html.fromstring(visitor.get(url).text) for url in starts]
    urls = {url for menu in menus for url in menu.xpath("//*[@id='menu']//nav//a/@href")}
    urls = {url for url in urls if not url.endswith("/neighbour-sites/")}  # its content needs a second server
    assert len(urls) > 10
    assert sorted(url for url in urls if not has_content(visitor.get(url, follow=True))) == []


def test_the_groups_stop_shows_its_flooded_villages_and_a_request_to_assign(visitor: Client) -> None:
    page = try_role(visitor, "group")
    assert all(text in page.text for text in ("3 disparus", "Montagny", "Motopompe", "Attribuer"))
    assert "Famille" not in page.text


def test_every_entry_of_the_public_menu_leads_to_a_page_with_content(visitor: Client) -> None:
    urls = html.fromstring(visitor.get("/t/villeurbanne/").text).xpath("//header//nav//a/@href")
    assert len(urls) > 3
    assert [url for url in urls if not has_content(visitor.get(url, follow=True))] == []


def has_content(page) -> bool:
    if page.streaming:  # an export
        return bool(page.getvalue())
    return page.status_code == 200 and not html.fromstring(page.text).xpath("//main//*[@class='empty']")


def test_outside_the_demo_there_is_no_offer_and_no_route() -> None:
    client = Client(enforce_csrf_checks=True)
    assert "/demo/" not in client.get("/").text
    assert [send("/demo/mayor/").status_code for send in (client.get, client.post)] == [404, 404]


def test_signing_in_needs_the_form_and_a_known_role(visitor: Client) -> None:
    assert visitor.get("/demo/mayor/").status_code == 405
    assert visitor.post("/demo/mayor/").status_code == 403
    assert visitor.post("/demo/mayor/", headers={"origin": "http://elsewhere.example"}).status_code == 403
    assert visitor.post("/demo/prefect/").status_code == 404
    assert "_auth_user_id" not in visitor.session


def test_no_demo_account_is_an_administrator(visitor: Client) -> None:
    assert not User.objects.filter(is_staff=True).exists()
    User.objects.filter(email=context.MAYOR.email).update(is_staff=True)
    assert try_role(visitor, "mayor").status_code == 404
    assert "_auth_user_id" not in visitor.session


def test_the_tour_shows_the_towns_one_power_cut_result(visitor: Client) -> None:
    try_role(visitor, "mayor")
    page = visitor.get(tour.find_stop_url("3", roles.find_flood()))
    assert page.context["result"].holding and page.context["gaps"] and page.context["inventories"]
