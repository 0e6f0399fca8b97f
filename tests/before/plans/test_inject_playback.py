"""Automatic playback of an exercise: injects arrive on schedule, including those of a past crisis."""

import io
from datetime import date, datetime, time, timedelta
from pathlib import Path

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.activation import engine
from boucle.before.plans.activation.actions import injects
from boucle.before.plans.activation.views import chronologies
from boucle.before.plans.models import Scenario
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from tests import scenes
from tests.factories import accounts, plans
from tests.factories import plan_active as plan_active_factories
from tests.roles import read_main

CHRONOLOGIES = Path(__file__).resolve().parents[4] / "shared" / "data" / "chronologies"
pytestmark = pytest.mark.django_db


@scenes.scene
def scenario() -> Scenario:
    return plan_active_factories.scenario()


def test_each_inject_arrives_once_at_its_minute_in_the_crisis_room(scenario: Scenario) -> None:
    early, _late = (
        plan_active_factories.inject(scenario, minutes=5, text="Trois étages sans eau."),
        plan_active_factories.inject(scenario, minutes=40),
    )
    activation = plan_active_factories.activation(scenario, plays_alone=True)
    assert injects.play_due_injects() == 0
    with clock.freeze(activation.started_at + timedelta(minutes=6)):
        assert [injects.play_due_injects(), injects.play_due_injects()] == [1, 0]
    message = Message.objects.get()
    assert (message.origin, message.room.situation) == (Origin.INJECT, activation.situation)
    assert message.text == f"{early.title}\n\nTrois étages sans eau."
    with clock.freeze(activation.started_at + timedelta(hours=1)):
        plan_active_factories.ended(activation)
        assert injects.play_due_injects() == 0


def test_no_inject_is_played_during_a_real_crisis(scenario: Scenario) -> None:
    plan_active_factories.inject(scenario, minutes=0)
    assert not plan_active_factories.activation(scenario, nature=Nature.REAL, plays_alone=True).plays_alone
    assert injects.play_due_injects() == 0


def test_the_exercise_leader_turns_automatic_playback_on_and_off(client: Client, scenario: Scenario) -> None:
    plan_active_factories.inject(scenario, minutes=0)
    activation = plan_active_factories.activation(scenario)
    client.force_login(plans.manager(scenario.plan))
    address = f"/activations/{activation.pk}/injects/"
    assert "Jouer automatiquement" in client.get(address).content.decode()
    page = client.post(f"{address}alone/", {"alone": "1"}, follow=True).content.decode()
    assert "Jouer manuellement" in page and injects.play_due_injects() == 1
    client.force_login(accounts.stranger())
    assert client.post(f"{address}alone/", {"alone": "0"}).status_code in {403, 404}


@pytest.mark.parametrize(
    ("written", "hour"),
    [
        ("13:47", time(13, 47)),
        ("vers 17 h", time(17)),
        ("02:30 a 03:30", time(2, 30)),
        ("debut d’apres-midi", time(13, 30)),
        ("nuit", time(2)),
        ("", None),
        ("on ne sait pas", None),
    ],
)
def test_hours_are_read_as_people_write_them(written: str, hour: time | None) -> None:
    assert engine.parse_time(written) == hour


def test_a_line_without_an_hour_follows_the_one_before_it() -> None:
    day = date(2021, 7, 14)
    lines = [(2, day, "10:00", "Plan déclenché", ""), (3, day, "", "Trains arrêtés", ""), (4, None, "", "Bilan", "")]
    assert [event.at for event in engine.build_events(lines)] == [datetime.combine(day, time(10))] * 2 + [None]


def test_a_chronology_becomes_injects_once(client: Client, scenario: Scenario) -> None:
    client.force_login(plans.manager(scenario.plan))
    address = f"/plans/{scenario.plan.slug}/scenarios/{scenario.pk}/injects/file/"
    assert client.get(address).status_code == 200

    def send(text: str) -> str:
        file = io.BytesIO(text.encode())
        file.name = "crue.csv"
        return client.post(address, {"file": file, "minutes": 60}, follow=True).content.decode()

    lines = (
        "Date;Heure;Lieu;Fait;Source\n14/07/2021;10:00;Trooz;L’eau monte;RTBF\n14/07/2021;12 h;Trooz;Le pont cède;\n"
    )
    assert "2 événements ont été ajoutés" in send(lines)
    assert "0 événement" in send(lines)
    first, last = scenario.injects.order_by("minutes")
    assert (first.minutes, first.title, last.minutes) == (0, "L’eau monte", 60)
    assert first.text.endswith("RTBF")
    warning = send(lines.replace("RTBF", "RTL")).partition("ceux qu’il corrige")[2].partition(".")[0]
    assert "L’eau monte" in warning and "Le pont cède" not in warning
    page = send("Date;Fait\n15/07/2021 08:00;Alerte\n15/07/2021 09:00;Repli\nplus tard;Décrue\n01/01/2020;Ancien\n")
    assert scenario.injects.get(title="Repli").minutes == 60
    assert "4 · Cette ligne n’a pas de date valide" in page and "5 · Cette ligne est hors de la période jouée" in page
    assert "Choisissez la colonne" in send("Nom;Rue\nA;B\n")
    assert "Aucune ligne n’a de date valide" in send("Date;Fait\nun jour;Il pleut\n")


@pytest.mark.shared
def test_the_flood_of_the_vesdre_is_played_in_two_hours(scenario: Scenario) -> None:
    importer = chronologies.ChronologyImporter(scenario, plans.manager(scenario.plan))
    with (CHRONOLOGIES / "vesdre-2021.csv").open("rb") as file:
        sheet = importer.read(file)
    importer.review(sheet, importer.guess_mapping(sheet), {"minutes": 120})
    days = [importer.dates[line].date() for line in importer.by_line]
    assert (min(days), max(days)) == (date(2021, 7, 13), date(2021, 7, 15))
    assert len(importer.commit()) == len(days) > 25
    assert {0, 120} <= set(scenario.injects.values_list("minutes", flat=True))


@pytest.mark.parametrize("route", ["crisis:board", "crisis:tasks"])
def test_the_next_inject_is_in_view_and_can_be_played_from_there(client, scenario, route):
    inject = plan_active_factories.inject(scenario, title="Le pont cède")
    activation = plan_active_factories.activation(scenario)
    url = reverse(route, args=[activation.situation_id])
    client.force_login(plans.manager(scenario.plan))
    assert "Le pont cède" in client.get(url).text
    page = client.post(reverse("plans:play", args=[activation.pk, inject.pk]), {"next": url}, follow=True)
    assert client.get(read_main(page).get("link", "Terminer l’exercice")["href"]).status_code == 200


def test_a_player_learns_when_the_next_inject_comes_but_not_what_it_is(client):
    scenario, player = plan_active_factories.scenario(), accounts.user()
    plan_active_factories.inject(scenario, title="Le pont cède")
    activation = plan_active_factories.activation(scenario)
    activation.situation.tasks.update(owner=player)
    client.force_login(player)
    page = client.get(reverse("plans:board", args=[activation.pk]), follow=True).text
    assert "Événement 1 sur 1" in page and "Le pont cède" not in page


def test_the_debrief_opens_with_what_was_late_or_missed(client, scenario):
    plan_active_factories.inject(scenario, minutes=0, title="Le pont cède")
    activation = plan_active_factories.activation(scenario, plays_alone=True)
    injects.play_due_injects()
    tasks, due_at = activation.situation.tasks, clock.now() + timedelta(hours=1)
    on_time, late, *missed = plan_active_factories.tasks(activation)
    tasks.update(due_at=due_at)
    for task, minutes in ((on_time, -5), (late, 20)):
        tasks.filter(pk=task.pk).update(status="done", ended_at=due_at + timedelta(minutes=minutes))
    client.force_login(plans.manager(scenario.plan))
    with clock.freeze(due_at + timedelta(hours=1)):
        page = client.get(reverse("crisis:debrief", args=[activation.situation_id]))
    titles = read_main(page).get("region", "Retards et oublis").names("link")
    expected = ["Le pont cède", *(each.title for each in missed), late.title]
    assert all(shown.startswith(title) for shown, title in zip(titles, expected, strict=True))
    assert on_time.title not in page.context["form"]["expected"].value()
