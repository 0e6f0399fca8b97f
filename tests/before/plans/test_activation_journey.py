"""An exercise from its activation to its debrief, in a real browser: with scripts, and without."""

import re
from collections.abc import Iterator
from datetime import timedelta

import pytest
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.activation.actions import debriefs, injects
from boucle.before.plans.models import Activation, Scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.territories import actions as territories_actions
from tests.before.plans.activation_journey_helpers import PHONE, sign_in
from tests.conftest import open_page
from tests.factories import accounts, contributions, plans
from tests.factories import plan_active as plan_active_factories
from tests.site import axe

INJECT = "La maison de repos appelle : plus de chauffage depuis midi"


@pytest.fixture
def scenario(transactional_db: None) -> Scenario:
    place = territories_actions.open_territory(territory=contributions.commune("Bron"))
    row = plan_active_factories.scenario(plans.plan(place), name="Coupure un soir d’hiver")
    plan_active_factories.inject(row, minutes=0, title=INJECT, expected="La citerne part avant 17 h.")
    return row


def activate(page: Page, scenario: Scenario) -> Activation:
    """Activate as an exercise; a form without its nature is rejected and preserves the name."""
    page.goto(f"/plans/{scenario.plan.slug}/scenarios/")
    page.get_by_role("link", name="Activer :").click()
    page.get_by_text("Nom et heure de début").click()
    page.get_by_label("Nom de la crise").fill("Nuit noire")
    page.get_by_role("button", name="Activer et rappeler").click()
    expect(page.get_by_role("alert")).to_contain_text("crise réelle ou")
    expect(page.get_by_label("Nom de la crise")).to_have_value("Nuit noire")
    page.get_by_role("radio", name="Exercice").check()
    page.get_by_role("button", name="Activer et rappeler").click()
    expect(page.get_by_role("main")).to_contain_text("Nuit noire")
    expect(page.locator(".ribbon")).to_contain_text("EXERCICE")
    activation = Activation.objects.get()
    page.goto(f"/activations/{activation.pk}/board/")
    return activation


def play(page: Page) -> None:
    page.get_by_role("link", name="Animer l’exercice").click()
    page.get_by_role("button", name="Jouer maintenant").click()
    expect(page.get_by_role("listitem").filter(has_text=INJECT)).to_contain_text("joué à")
    page.get_by_label("Observations").fill("La citerne est partie à 16 h 50.")
    page.get_by_role("button", name="Enregistrer pour le débriefing").click()
    expect(page.get_by_role("status")).to_contain_text("enregistré")


def debrief(page: Page, row: Activation) -> None:
    page.goto(f"/activations/{row.pk}/board/")
    page.get_by_role("link", name="Vue d’ensemble").first.click()
    page.get_by_label("Autres actions").first.click()
    page.get_by_role("link", name="Clôture").click()
    page.get_by_role("checkbox", name="Tenir le standard").uncheck()
    page.get_by_role("button", name="Voir le récapitulatif").click()
    page.locator("button[value=close]").click()
    page.locator("form summary").click()
    page.get_by_label("Nombre de participants").fill("12")
    page.get_by_label("Qu’est-ce qui était prévu ?").fill("La citerne part avant 17 h.")
    page.get_by_label("Que s’est-il passé ?").fill("Elle est partie à 16 h 50.")
    page.get_by_label("Que faut-il améliorer ?").fill("Essayer le groupe chaque mois.")
    page.get_by_role("button", name="Enregistrer le débriefing").click()
    expect(page.get_by_role("button", name="En faire un enseignement")).to_be_visible()
    expect(page.get_by_role("main")).to_contain_text(re.compile(r"Faites? à temps\s*2"))


def phone(browser: Browser, live_server: LiveServer, user: User, *, scripts: bool) -> Iterator[Page]:
    with open_page(browser, live_server, viewport=PHONE, java_script_enabled=scripts) as page:
        sign_in(page, live_server, user)
        yield page


@pytest.mark.parametrize("scripts", [pytest.param(True, marks=pytest.mark.exhaustive), False])
def test_an_exercise_from_its_activation_to_its_debrief(
    browser: Browser, live_server: LiveServer, scenario: Scenario, scripts: bool
) -> None:
    keeper, member = plans.manager(scenario.plan), accounts.referent(scenario.plan.territory, name="Équipe travaux")
    with open_page(browser, live_server, java_script_enabled=scripts) as desk:
        sign_in(desk, live_server, keeper)
        row = activate(desk, scenario)
        for hand in phone(browser, live_server, member, scripts=scripts):
            hand.goto(f"/activations/{row.pk}/board/?role=Logistique")
            expect(hand.get_by_text(INJECT)).to_have_count(0)
            tick_two(hand)
            play(desk)
            hand.get_by_role("link", name="Actualiser").click()
            expect(hand.get_by_text(INJECT)).to_be_visible()
            assert hand.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
        debrief(desk, row)
        desk.goto(f"/plans/{scenario.plan.slug}/scenarios/{scenario.pk}/activate/")
        expect(desk.get_by_text("Essayer le groupe chaque mois.")).to_be_visible()
        expect(desk.get_by_role("link", name="Tenir le standard")).to_be_visible()


def tick_two(page: Page) -> None:
    for number, title in enumerate(("Amener et essayer le groupe n° 2", "Citerne à la maison de repos"), start=1):
        button = page.get_by_role("button", name=f"C’est fait : {title}")
        box = button.bounding_box()
        assert box is not None
        assert box["height"] >= 44
        button.click()
        expect(page.get_by_text(f"Fait : {number} sur 4")).to_be_visible()
        line = page.locator("li").filter(has=page.get_by_role("link", name=title))
        expect(line).to_contain_text("Équipe travaux")
        assert page.url.endswith("?role=Logistique")


def test_a_tick_keeps_the_focus_on_its_task_and_others_appear_by_themselves(
    page: Page, live_server: LiveServer, scenario: Scenario
) -> None:
    row = plan_active_factories.activation(scenario)
    first, second, *_ = plan_active_factories.tasks(row)
    keeper = plans.manager(scenario.plan)
    sign_in(page, live_server, keeper)
    page.goto(f"/activations/{row.pk}/board/")
    page.locator(f"#fait-{first.pk}").click()
    expect(page.locator(f"#tache-{first.pk}")).to_be_focused()
    tasks_actions.finish_task(task=second, by=keeper)
    page.evaluate("livePage.refresh()")
    expect(page.get_by_text("Fait : 2 sur 4", exact=False).first).to_be_visible()
    expect(page.get_by_role("button", name=f"Décocher : {second.title}")).to_be_visible()


@pytest.mark.look
def test_pages_are_accessible(page: Page, live_server: LiveServer, scenario: Scenario) -> None:
    keeper = plans.manager(scenario.plan)
    row = plan_active_factories.activation(scenario)
    first, second, *_ = plan_active_factories.tasks(row)
    tasks_actions.finish_task(task=first, by=keeper)
    tasks_actions.start_task(task=second, by=keeper)
    injects.play_inject(activation=row, inject=scenario.injects.get(), user=keeper)
    sign_in(page, live_server, keeper)
    here = f"/plans/{scenario.plan.slug}/scenarios/"
    for address in (
        f"/activations/{row.pk}/board/",
        f"/tasks/{second.uid}/",
        "/tasks/",
        f"/activations/{row.pk}/injects/",
        f"/activations/{row.pk}/end/",
        f"{here}{scenario.pk}/",
        f"{here}{scenario.pk}/change/",
        f"{here}{scenario.pk}/activate/",
    ):
        page.goto(address)
        axe.assert_accessible(page)
    ended = plan_active_factories.ended(row)
    debriefs.save_debrief(
        activation=ended, user=keeper, held_on=clock.today(), expected="Une heure.", happened="Deux.", next="Un essai."
    )
    assert ended.ended_at is not None
    assert ended.ended_at - ended.started_at < timedelta(hours=1)
    for address in (here, f"/activations/{row.pk}/debrief/", f"/activations/{row.pk}/debrief/empty/"):
        page.goto(address)
        axe.assert_accessible(page)
