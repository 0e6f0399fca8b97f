"""Every staff page shows a new emergency from its poll, until somebody who can act has opened it."""

import json
import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html
from playwright.sync_api import expect

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.open_items import alarms
from boucle.during.crisis.signals.actions import ingest
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import clock
from boucle.foundation.live import snapshots
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items.models import Item, Opening
from tests import tiers
from tests.factories import accounts, library, news, rooms
from tests.journeys.links_helpers import sign_in
from tests.site import axe

pytestmark = pytest.mark.django_db
URL = "/open-items/alarms/"
COUNT_BEEPS = "OscillatorNode.prototype.stop = () => { sessionStorage.beeps++; }"
PHONE_WIDTHS = (320, 375, 640)
MEASURE_BAR = """() => {
  const bar = document.querySelector('#alarms'), top = () => document.querySelector('main').getBoundingClientRect().top;
  const shown = top(), covers = bar.getBoundingClientRect().bottom > shown;
  bar.hidden = true;
  const moved = Math.round(shown - top());
  bar.hidden = false;
  return {moved, covers};
}"""


@pytest.fixture(autouse=True)
def unbuffered(monkeypatch):
    monkeypatch.setattr(snapshots, "REFRESH_SECONDS", 0)
    monkeypatch.setattr(alarms, "MIN_TIME_ON_SCREEN", timedelta())


def enter(user):
    client = Client()
    client.force_login(user)
    return client


def read_bar(user, **query):
    answer = Client().get(enter(user).get(URL, query).json()["poll"]).text
    return json.loads(re.search("data: (.*)", answer)[1])["html"]


def list_links(user, **query):
    bar = read_bar(user, **query)
    return html.fromstring(bar).xpath("//li/a/@href") if bar else []


def report_danger(crew, place="", **options):
    options = {"text": "Mon père est bloqué à l’étage", "is_urgent": True} | options
    signal = news.record_call(crew.room, crew.phone, place=place, **options).signal
    return reverse("crisis:signal", args=[crew.room.pk, signal.pk])


def open_page(user, path):
    """Post as alarms.js does. No page has a form for it, and the browser test below runs the script itself."""
    return enter(user).post(f"{URL}?page={path}").status_code


def test_a_new_emergency_comes_first_however_many_older_ones_wait():
    crew = rooms.crew()
    paths = [report_danger(crew, f"{number} rue Haute") for number in range(1, 8)]
    assert list_links(crew.mayor) == paths[::-1][: alarms.MAX_ROWS - 1]
    assert "4 autres" in read_bar(crew.mayor) and "7 rue Haute" in read_bar(crew.mayor)


def test_in_a_burst_each_danger_stays_long_enough_to_be_read(monkeypatch):
    monkeypatch.setattr(alarms, "MIN_TIME_ON_SCREEN", timedelta(hours=1))
    crew = rooms.crew()
    paths = [report_danger(crew, f"{number} rue Haute") for number in range(1, 8)]
    assert list_links(crew.mayor) == paths[::-1]


def test_older_ones_that_are_stored_again_do_not_push_a_new_one_off_the_screen():
    crew = rooms.crew()
    paths = [report_danger(crew, f"{number} rue Haute") for number in range(1, 5)]
    assert list_links(crew.mayor)[0] == paths[-1]
    for item in Item.objects.order_by("pk")[:3]:  # as any change does
        Item.objects.filter(pk=item.pk).update(id=item.pk + 1000)
    assert list_links(crew.mayor) == paths[:0:-1]


def test_dangers_do_not_hide_a_guess_nor_guesses_a_danger():
    crew = rooms.crew()
    dangers = [report_danger(crew, f"{number} rue Haute") for number in range(1, 5)]
    texts = ["Au secours, un enfant se noie", "Ma voisine est inconsciente, vite", "Personne coincée dans sa voiture"]
    ingest.ingest_messages(room=crew.room, drafts=[ingest.MessageDraft(text, Origin.RESIDENT) for text in texts])
    assert list_links(crew.mayor)[:3] == dangers[:0:-1] and "Danger possible" in read_bar(crew.mayor)


def test_a_routine_report_is_no_alarm():
    crew = rooms.crew()
    report_danger(crew, text="Une branche est tombée sur le trottoir", is_urgent=False)
    assert read_bar(crew.mayor) == ""


def test_it_holds_no_name_number_or_message_and_so_nothing_to_log():
    crew = rooms.crew()
    report_danger(crew, "3 rue Haute", text="Je suis sous dialyse", name="Odile Roux", phone="0612345678", case="new")
    bar = read_bar(crew.mayor)
    assert "3 rue Haute" in bar and not re.search("Roux|dialyse|56.?78", bar)


def test_opening_its_page_takes_it_off_every_screen_but_not_off_the_list():
    crew = rooms.crew()
    first, second = report_danger(crew, "1 rue Haute"), report_danger(crew, "9 rue Basse")
    assert not enter(crew.phone).get(URL, {"page": f"/room/{crew.room.pk}/"}).json()["token"]
    assert enter(crew.phone).get(URL, {"page": first}).json()["token"]
    assert list_links(crew.mayor) == [second, first]
    assert open_page(crew.phone, first) == 204
    assert list_links(crew.mayor) == [second] and len(rooms.list_waiting_signals(crew.room)) == 2


def test_an_observer_sees_it_and_cannot_take_it_off():
    crew = rooms.crew()
    path = report_danger(crew)
    observer = accounts.observer(crew.room.situation.territory)
    assert not enter(observer).get(URL, {"page": path}).json()["token"]
    open_page(observer, path)
    assert list_links(observer) == list_links(crew.mayor) == [path]


def test_a_household_that_was_opened_comes_back_when_it_gets_worse():
    crew = rooms.crew()
    first = news.record_call(crew.room, crew.phone, text="", name="Odile Roux", what="transport", case="new")
    for path in list_links(crew.mayor):
        open_page(crew.mayor, path)
    assert read_bar(crew.mayor) == ""
    report_danger(crew, case=first.case_id if first else None)
    assert len(list_links(crew.mayor)) == 1


def test_another_town_and_a_former_member_get_nothing(monkeypatch):
    crew = rooms.crew()
    report_danger(crew)
    assert read_bar(accounts.coordinator(library.place("Oullins"))) == ""
    client = enter(crew.phone)
    poll = client.get(URL).json()["poll"]
    Scope.objects.filter(user=crew.phone).delete()
    assert client.get(URL).status_code == 403 and Client().get(URL).status_code == 302
    later = clock.now() + timedelta(minutes=1)
    monkeypatch.setattr(clock, "now", lambda: later)
    assert Client().get(poll).text.startswith("event: expired")


def test_an_exercise_rings_only_on_its_own_pages_where_a_real_emergency_shows_too():
    played = rooms.crew(is_exercise=True)
    real = rooms.crew(place=played.room.situation.territory)
    played_path, real_path = report_danger(played), report_danger(real)
    assert list_links(real.mayor) == [real_path]
    assert list_links(real.mayor, exercise=played.room.pk) == [real_path, played_path]
    assert read_bar(real.mayor, exercise=played.room.pk).count("[Exercice]") == 1
    assert f"?exercise={played.room.pk}" in enter(played.mayor).get(f"/room/{played.room.pk}/log/").text


def test_a_page_that_has_the_state_is_not_sent_it_again():
    crew = rooms.crew()
    report_danger(crew)
    poll = enter(crew.mayor).get(URL).json()["poll"]
    version = re.search(r"id: (\d+)", Client().get(poll).text)[1]
    assert Client().get(poll, {"after": version}).content == snapshots.RETRY


def test_an_opening_is_forgotten_with_its_item():
    crew = rooms.crew()
    open_page(crew.mayor, report_danger(crew))
    assert open_items_actions.purge_openings() == 0 and Opening.objects.exists()
    Item.objects.all().delete()
    assert open_items_actions.purge_openings() == 1


@pytest.mark.django_db(transaction=True)
def test_a_page_that_never_reloads_shows_it_rings_once_and_leads_to_it(page, live_server):
    crew = rooms.crew()
    page.add_init_script(COUNT_BEEPS)
    sign_in(page, live_server, crew.mayor)
    page.goto("/account/people/")
    page.get_by_label("Son pour les urgences").check()
    page.evaluate("sessionStorage.beeps = 0")
    path = report_danger(crew, "7 rue Haute")
    bar = page.get_by_role("complementary", name="Urgences que personne")
    expect(bar).to_contain_text("7 rue Haute")
    axe.assert_accessible_and_fits_a_phone(page)
    page.goto(f"/room/{crew.room.pk}/log/")
    bar.get_by_role("link").click()
    page.wait_for_url(f"**{path}")
    page.wait_for_function("() => !document.querySelector('#alarm-sound').hidden")
    expect(bar).to_be_hidden()
    assert page.evaluate("sessionStorage.beeps") == "3" and read_bar(crew.phone) == ""


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("case", tiers.sample([(False, 2), (False, None), (True, None)], [(False, 2)]))
def test_on_a_phone_the_bar_moves_no_page_of_the_menu_and_covers_nothing(page, live_server, case):
    is_exercise, pages = case
    crew = rooms.crew(is_exercise=is_exercise)
    for number in range(alarms.MAX_ROWS + 1):
        report_danger(crew, f"{number + 1} avenue du Maréchal-de-Lattre-de-Tassigny")
    sign_in(page, live_server, crew.mayor)
    page.goto(reverse("crisis:board", args=[crew.room.pk]))
    urls = page.locator(".sidebar nav:not(.sidebar__footer) a").evaluate_all(
        "links => links.map(each => each.pathname)"
    )
    assert len(urls) > 5
    for url in urls[:pages]:
        page.goto(url)
        expect(page.locator("#alarms li").first).to_be_visible()
        for width in PHONE_WIDTHS:
            page.set_viewport_size({"width": width, "height": 700})
            assert page.evaluate(MEASURE_BAR) == {"moved": 0, "covers": False}, (url, width)
