"""Set-up asks what the site is for; its steps and its menu follow; methods are found by their names."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.foundation.server.actions import bootstrap
from boucle.site.registry import tools
from boucle.site.setup import queries
from tests.factories import contributions, plan_pages, plans, situations
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
COMMON = {"identity", "origin", "legal", "email", "colleagues"}


@pytest.fixture
def user():
    situations.loaded()
    return bootstrap.configure_site(territory=contributions.commune("Bron"), email="mairie@example.org")


@pytest.fixture
def admin(user):
    return plan_pages.client_for(user)


def answer(admin, *purposes):
    return submit(admin, "/setup/", "Enregistrer", purposes=list(purposes), follow=True)


@pytest.mark.parametrize(
    ("purpose", "steps", "entry"),
    [
        ("plan", {"map", "sms", "sources", "plan", "exercise"}, "Plan de sauvegarde"),
        ("directory", {"map", "directory", "listings"}, "Entraide"),
        ("participation", {"participation"}, "Participation"),
        ("research", {"research"}, "Connecteur Recherche"),
    ],
)
def test_the_steps_and_the_menu_follow_the_purpose(user, admin, purpose, steps, entry):
    answer(admin, purpose)
    found = queries.build_checklist(user).steps
    assert {each.key for each in found} == COMMON | steps
    assert {admin.get(each.url, follow=True).status_code for each in found} == {200}
    menu = admin.get(reverse("lessons:dashboard", args=["bron"])).text.partition("<main")[0]
    assert entry in menu
    assert ("Ma commune" in menu) == (purpose == "plan")


def test_a_plan_that_exists_stays_in_the_menu(user, admin):
    plans.plan(contributions.commune("Bron"))
    assert "Ma commune" in answer(admin, "research").text


def test_no_answer_changes_nothing(admin):
    assert answer(admin).status_code == 422


def test_two_submissions_after_signing_in_open_a_directory(admin):
    start = read_main(answer(admin, "directory")).get("link", "Ouvrir l’annuaire d’entraide")["href"]
    submit(admin, start, nature="real")
    home = Client().get("/", follow=True).text
    assert "Confinement sanitaire" in home
    assert "Manger et faire ses courses" in Client().get(reverse("initiatives:propose", args=["bron"])).text


def test_each_method_is_listed_by_its_name_and_leads_to_its_page(admin):
    page = admin.get(reverse("site:tools", args=["bron"]))
    assert all(name in page.text for name in ("Delphi", "Living Lab", "Connecteur Recherche", "de veille"))
    statuses = [admin.get(href).status_code for _method, href in page.context["methods"]]
    assert statuses == [200] * len(tools.list_methods())
