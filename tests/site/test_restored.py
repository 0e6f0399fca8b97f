"""A restored site says what it may have forgotten, and a lost link opens nobody else's record."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html
from playwright.sync_api import expect

from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers.queries import build_manage_path
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import AlertSubscriber, Signal, Team
from boucle.during.crisis.teams.actions import teams
from boucle.during.mutual_aid.policy.actions import set_help_phone
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.restores import get_lost_period
from boucle.foundation.server.actions import restores
from boucle.foundation.server.backups import dump, restore
from boucle.foundation.server.queries import stored_settings
from tests import scenes
from tests.during.crisis.orders.public_orders import ask, end, give, post, read
from tests.during.crisis.people import town
from tests.factories import rooms, territories
from tests.foundation.personal_data import canary
from tests.html_forms import Form, submit

COURT, GRIMAUD, TILLEULS = "Chemin de la Court", "Route de Grimaud", "Rue des Tilleuls"
MAY_BE_LOST = "peut-être perdue"


@scenes.scene
def crew():
    return town.build()


def mark_restored():
    made_at = clock.now() - timedelta(hours=5)
    restores.mark_restored(made_at=made_at)
    stored_settings.refresh()
    return made_at


def test_an_address_is_told_to_leave_or_that_the_site_cannot_tell(crew):
    place = crew.room.situation.territory
    give(crew.room, COURT)
    give(crew.room, GRIMAUD, kind=ZoneKind.CONFINED)
    end(give(crew.room, TILLEULS))
    homes = (f"3 {COURT}", f"2 {GRIMAUD}", f"2 {TILLEULS}", "1 place Haute")
    mark_restored()
    assert [ask(place, each) for each in homes] == ["leave", "unknown", "unknown", "unknown"]
    assert "Une consigne peut manquer" in read(post(place, homes[-1]))
    restores.confirm_restore()
    assert [ask(place, each) for each in homes] == ["leave", "stay", "return", "none"]


@pytest.mark.parametrize("route", ["site:territory", "crisis:public_alerts", "catalogue:embed_alerts"])
def test_public_pages_give_the_backups_time_and_a_number_and_no_all_clear(crew, client, route):
    place = crew.room.situation.territory
    set_help_phone(territory=place, phone="04 65 71 00 00")
    end(give(crew.room, TILLEULS))
    made_at = mark_restored()
    page = client.get(reverse(route, args=[place.slug]))
    [notice] = html.fromstring(page.text).xpath("//*[@id='restored']")
    assert formatting.format_long_datetime(made_at) in notice.text_content()
    assert len(notice.xpath(".//a[starts-with(@href, 'tel:')]")) == 2
    assert "Aucune alerte" not in page.text and "notice is-success" not in page.text


def test_each_staff_page_has_one_notice_whose_button_ends_the_doubt(crew):
    client = Client(enforce_csrf_checks=True)
    client.force_login(crew.mayor)
    mark_restored()
    board = reverse("crisis:board", args=[crew.room.pk])
    for url in ("/account/", "/rooms/", board, f"{board}?part=1"):
        [form] = html.fromstring(client.get(url, follow=True).text).xpath("//*[@id='restored']//form")
    assert submit(client, Form(form, url)).url == board
    assert 'id="restored"' not in client.get(board).text


def test_one_communes_coordinator_cannot_confirm_for_the_others(crew, client):
    territories.open_belgian("BE-62122")
    client.force_login(crew.mayor)
    mark_restored()
    assert "restore_checked" not in client.get("/rooms/", follow=True).text
    assert client.post("/state/", {"restore_checked": 1}).status_code == 403


def test_an_unknown_link_may_be_lost_even_once_the_restore_is_confirmed(crew, client):
    url = reverse("crisis:follow", args=["x" * 22])
    mark_restored()
    page = client.get(url)
    assert page.status_code == 503 and "tel:112" in page.text
    restores.confirm_restore()
    page = client.get(url)
    assert page.status_code == 410 and MAY_BE_LOST in page.text
    with clock.freeze(clock.now() + timedelta(days=91)):
        assert MAY_BE_LOST not in client.get(url).text


def test_a_members_link_to_a_lost_signal_gives_the_times_and_opens_no_newer_one(transactional_db, client, tmp_path):
    crew = rooms.crew()
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    canary.report(crew)
    url = reverse("crisis:signal", args=[crew.room.pk, Signal.objects.get().pk])
    restore.restore_backup(source=tmp_path / "copy.tar.gz")
    restores.confirm_restore()
    canary.report(crew)
    assert "restauré" not in client.get("/no/such/page/").text
    client.force_login(crew.mayor)
    page = client.get(url)
    assert page.status_code == 404 and "restauré" in page.text and "par son auteur" not in page.text
    assert all(formatting.format_long_datetime(each) in page.text for each in get_lost_period())


def test_a_members_form_for_a_lost_crisis_waits(crew, client):
    client.force_login(crew.mayor)
    mark_restored()
    url = reverse("crisis:log", args=[crew.room.pk + 1])
    assert client.post(url, {"text": "Pont fermé"}, headers={"Outbox-Key": str(uuid4())}).status_code == 503


def test_a_lost_subscribers_link_opens_nobody_elses_even_after_a_second_restore(
    transactional_db, client, tmp_path, monkeypatch
):
    monkeypatch.setattr("boucle.foundation.server.actions.sequences.RESTORE_GAPS", [200_000])
    crew = rooms.crew()
    place = crew.room.situation.territory
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    canary.subscribe(place, crew.mayor, "Anne", "+33639980001")
    lost = AlertSubscriber.objects.get()
    for name in ("Paul", "Zoé"):
        restore.restore_backup(source=tmp_path / "copy.tar.gz")
        stored_settings.refresh()
        canary.subscribe(place, crew.mayor, name, "+33639980002")
        new = AlertSubscriber.objects.get()
        assert new.pk - lost.pk > 200_000
        assert MAY_BE_LOST in client.get(build_manage_path(lost.pk)).text
        lost = new


@pytest.mark.browser
def test_a_teams_rescue_waits_on_the_phone_then_is_to_phone_in_then_arrives(page_with_worker):
    page = page_with_worker
    crew = town.build()
    town.evacuate(crew, TILLEULS)
    team = teams.assign_streets(room=crew.room, user=crew.mayor, name="Équipe A", streets=[TILLEULS])
    page.goto(team.path)
    Team.objects.update(link_key="lost")
    mark_restored()
    door = page.locator("form[data-outbox]").first
    door.locator("summary").last.click()
    door.locator("button[value=help]").click()
    banner = page.locator("#outbox")
    expect(banner.get_by_text("transmettez-le par téléphone")).to_be_visible()
    expect(banner).to_contain_text("En attente")
    restores.confirm_restore()
    banner.get_by_role("button", name="Envoyer maintenant").click()
    for words in ("Non enregistré", "Tilleuls", "secourir", "transmettez-le par téléphone"):
        expect(banner).to_contain_text(words)
    Team.objects.update(link_key=team.link_key)
    page.reload()
    expect(banner).to_contain_text("Tout a été envoyé")
    assert Case.objects.filter(status="help").exists()


def test_the_alerts_feed_says_what_it_may_lack(crew, client):
    made_at = mark_restored()
    feed = client.get(reverse("crisis:alerts_feed", args=[crew.room.situation.territory.slug]))
    assert formatting.format_long_datetime(made_at) in feed.text
