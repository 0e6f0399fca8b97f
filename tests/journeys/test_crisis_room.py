"""The demo's exercise evening, by four people in four windows, with the network cut in the middle."""

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import timedelta

import pytest
from lxml import etree
from playwright.sync_api import Browser, Page, expect
from pytest_django.live_server_helper import LiveServer

from boucle.before.plans.activation.actions import injects
from boucle.before.plans.models import Activation
from boucle.demo import crisis_room
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from tests.conftest import open_page
from tests.during.crisis.alerts.alert_files_helpers import SCHEMA
from tests.journeys.links_helpers import sign_in
from tests.site import axe

ROLES = ("Téléphone", "Vérification", "Bourgmestre", "Communication")
PATIENCE = 30_000  # milliseconds


@dataclass
class Evening:
    phone: Page
    checker: Page
    mayor: Page
    press: Page
    reach_minute: Callable[[int], None]
    look: Callable[[Page], None]

    @property
    def windows(self) -> tuple[Page, ...]:
        return self.phone, self.checker, self.mayor, self.press


@pytest.mark.shared
@pytest.mark.usefixtures("own_demo")
def test_four_roles_play_from_the_first_signal_to_the_second_report(browser: Browser, live_server: LiveServer) -> None:
    exercise = Activation.objects.filter(plays_alone=True)

    def reach_minute(minute: int) -> None:
        exercise.update(started_at=clock.now() - timedelta(minutes=minute))
        injects.play_due_injects()

    with ExitStack() as stack:
        size = {"width": 375, "height": 800}
        windows = [stack.enter_context(open_page(browser, live_server, viewport=size)) for _role in ROLES]
        for page, member in zip(windows, crisis_room.MEMBERS, strict=True):
            page.context.set_default_timeout(PATIENCE)
            sign_in(page, live_server, User.objects.get(email=member.email))
            page.goto("/account/")
            page.get_by_role("link", name="Crises").first.click()
        play_evening(Evening(*windows, reach_minute, check_page))
    facts = {str(fact.what): fact.figure for fact in registry.list_facts(exercise.get().situation)}
    assert (facts["Signalements confirmés"], facts["Signalements démentis"]) == (1, 1)


def check_page(page: Page) -> None:
    axe.assert_accessible(page)
    assert page.evaluate("document.documentElement.scrollWidth") == 375, page.url


def play_evening(evening: Evening) -> None:
    for page, role in zip(evening.windows, ROLES, strict=True):
        follow(page, "Exercice du soir")
        press(page, "Prendre ce poste", role=role)
    evening.reach_minute(6)
    take_call(evening)
    close_road(evening)
    send_alert(evening)
    sign_report(evening, "La N61 est coupée. Les pompiers sont rue du Lavoir.")
    write_without_network(evening)
    deny_rumour(evening)
    sign_report(evening, "Le barrage est intact : la rumeur est démentie.")
    expect(evening.mayor.locator("h1")).to_contain_text("2")
    follow(evening.mayor, "Synthèse")
    expect(evening.mayor.locator("g.spot-road, g.spot-task")).to_have_count(2)
    evening.look(evening.mayor)
    evening.mayor.get_by_label("Autres actions").first.click()
    follow(evening.mayor, "Débriefing")
    expect(evening.mayor.locator("main")).to_contain_text("longue interruption")
    evening.look(evening.mayor)
    evening.mayor.get_by_label("Autres actions").first.click()
    follow(evening.mayor, "Préparer le débriefing")
    expect(evening.mayor.locator("main")).to_contain_text("Plus longue interruption de la main courante")
    for public in ("alerts/", "alerts.atom", "checked/", "checked/?format=csv"):
        answer = evening.mayor.request.get(f"/t/trooz/{public}")
        assert answer.ok and "N61" not in answer.text(), "nothing of an exercise leaves"


def follow(page: Page, *links: str) -> None:
    for words in links:
        link = page.get_by_role("link", name=words)
        if not link.count():  # on a phone, the rest of the menu is under the tab bar's last link
            page.get_by_role("link", name="Plus", exact=True).click()
        link.first.click()
        page.wait_for_load_state()


def press(page: Page, button: str, **typed: str) -> None:
    for name, text in typed.items():
        page.locator(f"main [name={name}]:visible").first.fill(text)
    page.get_by_role("button", name=button).last.click()
    page.wait_for_load_state()


def take_call(evening: Evening) -> None:
    phone, mayor = evening.phone, evening.mayor
    follow(phone, "À traiter", "Saisir un appel")
    evening.look(phone)
    phone.get_by_label("À secourir").check()
    phone.get_by_text("établissement, main courante").click()
    phone.get_by_label("Copier les précisions").check()
    press(phone, "Enregistrer", text="Mon voisin est coincé dans sa cave", address="rue du Lavoir")
    expect(mayor.locator("#latest")).to_contain_text("coincé dans sa cave", timeout=PATIENCE)
    follow(mayor, "À traiter")
    evening.look(mayor)
    follow(mayor, "coincé dans sa cave")
    follow(mayor, "Envoyer une équipe")
    press(mayor, "Confier cette action", title="Sortir le voisin de sa cave", to="Pompiers")
    evening.look(mayor)


def close_road(evening: Evening) -> None:
    checker = evening.checker
    follow(checker, "À traiter", "la N61 est coupée")
    press(checker, "Je vérifie")
    follow(checker, "C’est vrai")
    checker.locator("[name=first_hand][value=team]").check()
    press(checker, "C’est vrai", note="Les pompiers, par radio")
    follow(checker, "Publier l’information")
    evening.look(checker)
    checker.locator("main [name=topic]").select_option("road")
    press(checker, "Publier", title="La N61 est fermée dans les deux sens")


def send_alert(evening: Evening) -> None:
    writer, mayor = evening.press, evening.mayor
    follow(writer, "Informer", "Alerter", "Se tenir informés")
    writer.locator("[name=event]").select_option("flood")
    writer.locator("[name=ready]").first.check()
    writer.get_by_text("Durée, titre").click()
    evening.look(writer)
    press(writer, "Vérifier avant l’envoi", headline="La Vesdre déborde, évitez la N61")
    follow(mayor, "Informer", "La Vesdre déborde")
    press(mayor, "Valider et publier")
    evening.look(mayor)
    mayor.get_by_label("Autres actions").click()
    with mayor.expect_download() as download:
        follow(mayor, "CAP 1.2")
    alert = etree.parse(download.value.path())
    etree.XMLSchema(etree.parse(SCHEMA)).assertValid(alert)
    assert alert.findtext("{*}status") == "Exercise"


def sign_report(evening: Evening, sentence: str) -> None:
    writer, mayor = evening.press, evening.mayor
    follow(writer, "Informer", "Points de situation")
    press(writer, "Commencer le")
    evening.look(writer)
    press(writer, "Soumettre à la signature", changed=sentence)
    follow(mayor, "Synthèse", "Tout voir", "Point de situation ")
    press(mayor, "Signer le point")
    expect(mayor.locator("main")).to_contain_text(sentence)
    evening.look(mayor)


def write_without_network(evening: Evening) -> None:
    phone, checker, mayor = evening.phone, evening.checker, evening.mayor
    follow(mayor, "Synthèse")
    for page in (phone, checker):
        follow(page, "Main courante")
    evening.reach_minute(8)
    for page in evening.windows:
        page.context.set_offline(True)
    for page, text in ((phone, "Le bus attend au pont"), (checker, "Appel au barrage"), (phone, "Le bus est reparti")):
        page.keyboard.type(f"{text}\n")
        expect(page.locator("[data-unsent]").first).to_contain_text(text, timeout=PATIENCE)
    expect(mayor.locator("#stale")).to_be_visible(timeout=PATIENCE)
    evening.look(phone)
    evening.reach_minute(19)
    for page in evening.windows:
        page.context.set_offline(False)
    for lines in (phone.locator("#lines > li"), checker.locator("#lines > li"), mayor.locator("#latest > li")):
        expect(lines.filter(has_text="Le bus")).to_have_count(2, timeout=PATIENCE)
        expect(lines.filter(has_text="Appel au barrage")).to_have_count(1, timeout=PATIENCE)
    expect(mayor.locator("#stale")).to_be_hidden(timeout=PATIENCE)


def deny_rumour(evening: Evening) -> None:
    checker = evening.checker
    follow(checker, "À traiter", "Le barrage a cédé")
    press(checker, "Je vérifie")
    follow(checker, "C’est vrai")
    expect(checker.locator("[name=messages]")).to_have_count(2)
    for box in checker.locator("[name=messages]").all():
        box.check()
    press(checker, "C’est vrai")
    expect(checker.locator("main")).to_contain_text("Il manque une deuxième source")
    evening.look(checker)
    follow(checker, "Retour", "C’est faux")
    press(checker, "C’est faux", note="Le gestionnaire du barrage, par téléphone")
    press(checker, "Publier", said="Le barrage a cédé", title="Le barrage est intact", seen="Groupes de parents")
    follow(checker, "Le barrage est intact")
    evening.look(checker)
