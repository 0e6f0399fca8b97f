"""A commune's language, a visitor's, and the pages and messages that exist in only some."""

import re
from types import SimpleNamespace

import polib
import pytest
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import translation

from boucle.before.plans.interview import model_text
from boucle.during.cases import engine
from boucle.during.cases.engine.sms_answers import read_sms_answer
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers.forms import SignUpForm
from boucle.during.crisis.alerts.subscribers.queries import compute_code
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.models import AlertSubscriber, PublicAlert
from boucle.during.crisis.orders.address_check import check_address
from boucle.during.crisis.people.actions import comparisons
from boucle.during.crisis.shelters.head_counts import parse_head_count
from boucle.foundation.core import countries, languages, page_cache, stock_phrases
from boucle.foundation.danger import detector
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.queries import build_default_name
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from boucle.foundation.sms.models import OptOut, OutgoingSms
from boucle.foundation.territories import actions, data
from boucle.foundation.territories.addresses.actions import load_addresses
from boucle.foundation.territories.addresses.reader import read_address
from boucle.foundation.territories.models import Territory
from config import translations
from tests import scenes
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import accounts, addresses, orders, situations
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = [pytest.mark.django_db, pytest.mark.essential]
PLACEHOLDER = re.compile(r"%\(\w+\)[sd]|\{\w+\}|</?\w+|\bNN\b|\b112\b")


@scenes.scene
def eupen():
    actions.load_territories(places=data.list_places(countries=["BE"]))
    return actions.open_territory(territory=Territory.objects.get(name="Eupen"))


@pytest.fixture
def staff(eupen, client):
    client.force_login(accounts.coordinator(eupen))
    return client


@pytest.fixture
def room(eupen, staff):
    url = reverse("crisis:start", args=[eupen.slug])
    submit(staff, url, url, event="hazard-flood", nature="real")
    return Situation.objects.get().room


def read_language(url, browser="", client=None):
    page = (client or Client()).get(url, headers={"Accept-Language": browser})
    assert f'<html lang="{page["Content-Language"]}">' in page.text
    return page["Content-Language"]


@pytest.mark.parametrize(
    ("browser", "at_home", "elsewhere"),
    [
        ("", "de", "fr"),
        ("pl, *;q=0.5", "de", "fr"),
        ("de-BE", "de", "fr"),
        ("nl-BE, nl;q=0.9, en;q=0.8", "nl", "en"),
        ("pl, fr;q=0.4, en;q=0.2", "fr", "fr"),
        ("en;q=0, nl;q=0.1", "nl", "fr"),
        ("\x7f;;q=", "de", "fr"),
    ],
)
def test_the_browser_chooses_and_an_unknown_language_gets_the_communes(eupen, browser, at_home, elsewhere):
    assert read_language("/t/eupen/", browser) == at_home
    assert read_language(reverse("initiatives:list", args=["eupen"]), browser) == elsewhere


def test_a_chosen_language_outranks_the_browser_and_is_offered_only_where_it_exists(eupen, client):
    offered = re.findall(r'hreflang="(\w+)"', client.get("/t/eupen/", headers={"Accept-Language": "en"}).text)
    assert offered == ["de", "fr", "nl"]
    assert re.findall(r'hreflang="(\w+)"', client.get("/about/").text) == ["en"]
    client.get(reverse("site:language", args=["nl"]))
    assert read_language("/t/eupen/", "de", client) == "nl"
    assert read_language("/about/", "de", client) == "fr"


def test_visitors_share_a_cached_page_only_if_they_get_the_same_languages():
    def build_key(browser):
        return page_cache.keys.build_cache_key({"REQUEST_METHOD": "GET", "HTTP_ACCEPT_LANGUAGE": browser})

    assert build_key("de-DE,de;q=0.9") == build_key("de") and build_key("pl") == build_key("")
    assert len({build_key(each) for each in ("", "fr", "de", "de,en", "nl", "en")}) == 6


@pytest.mark.parametrize(("name", "language"), [("Saint-Vith", "de"), ("Louvain", "nl"), ("Waimes", ""), ("Uccle", "")])
def test_a_belgian_commune_starts_with_the_language_of_its_area(eupen, name, language):
    assert Territory.objects.get(name=name, level="commune").own_language == language


def test_a_commune_changes_its_language_and_an_alert_in_force_keeps_its_own(eupen, staff, room):
    alert = orders.approve(staff, orders.draft_order(staff, room, streets="Haasstraße", steps="Nehmen Sie die Brücke."))
    assert [each["language"] for each in alert.texts] == ["de", "fr", "nl", "en"]
    url = reverse("site:territory_settings", args=["eupen"])
    submit(staff, url, url, language="fr")
    assert read_language("/t/eupen/") == "fr"
    widened = orders.draft_order(staff, room, zone=alert.zone, streets="Malmedyer Straße")
    assert widened.texts[0]["language"] == "de" and "Nehmen Sie die Brücke." in widened.texts[0]["steps"]


def test_an_order_is_read_in_the_visitors_language_with_the_towns_own_words_marked(eupen, staff, room):
    orders.give_order(staff, room, streets="Haasstraße", steps="Nehmen Sie die Brücke.", languages=[])
    page = Client().get("/t/eupen/alerts/", headers={"Accept-Language": "nl"})
    assert "Verlaat meteen het gebied." in read_main(page).text
    assert '<span lang="de">Nehmen Sie die Brücke.</span>' in page.text
    assert len(PublicAlert.objects.get().texts) == 1


def test_a_crisis_is_named_in_the_communes_language_and_its_model_instructions_follow_the_visitor(eupen, room):
    assert re.fullmatch(r"Hochwasser, Eupen, \d+\. \w+", room.situation.name)
    assert "Gehen Sie nach oben" in Client().get("/t/eupen/").text
    assert "Ga naar boven" in Client().get("/t/eupen/", headers={"Accept-Language": "nl"}).text
    assert build_default_name("Carnaval", eupen).startswith("Carnaval, Eupen")


def test_the_model_situations_and_themes_have_their_words_in_german():
    situations.loaded()
    banners = [each.content["banner"] for each in situations.queries.list_templates()]
    themes = [each.name_fr for each in situations.queries.list_root_themes()]
    with languages.use_resident_language("de"):
        assert [each for each in (*banners, *themes) if stock_phrases.translate(each) == each] == []


@pytest.mark.parametrize(
    ("status", "words"),
    [
        ("left", ["Partis", "Vertrokken", "Weggefahren, danke", "left", "Wir sind weg", "Nous sommes partis."]),
        ("help", ["AIDE", "hulp aub", "Hilfe bitte!", "help?"]),
        ("transport", ["Transport", "vervoer"]),
        ("warned", ["reçu", "Oké", "Verstanden", "received"]),
        ("", ["Vertrokken?", "nicht gegangen", "Weg"]),
    ],
)
def test_one_word_answers_are_understood_in_four_languages(status, words):
    assert {read_sms_answer(each) for each in words} == {status}


@pytest.mark.parametrize(
    ("words", "reply"), [("Guten Abend", "Automatische Nachricht"), ("hulp", "Waar bent u?"), ("Reçu", "automatique")]
)
def test_an_automatic_reply_is_in_the_senders_language_or_else_the_communes(eupen, room, gateway, words, reply):
    receive.record_events([Incoming("+32470123456", words, gateway_id="1")])
    receive.dispatch_incoming()
    assert reply in OutgoingSms.objects.get(number="+32470123456").text


@pytest.mark.parametrize(("words", "stops"), [("Stopp", True), ("afmelden aub", True), ("Stopp, Wasser!", False)])
def test_stop_is_understood_in_dutch_and_german(eupen, words, stops):
    receive.record_events([Incoming("+32470123456", words, gateway_id="1")])
    receive.dispatch_incoming()
    assert OptOut.objects.exists() == stops


@pytest.mark.parametrize(
    ("sentence", "ordered"),
    [
        ("Verlassen Sie sofort Ihr Haus", {responses.EVACUATE}),
        ("Verlaat meteen uw woning", {responses.EVACUATE}),
        ("Bleiben Sie im Haus", {responses.SHELTER}),
        ("Verlassen Sie Ihr Haus nicht", set()),
        ("Evacueer alleen op bevel", set()),
    ],
)
def test_an_order_is_recognised_in_dutch_and_german(sentence, ordered):
    assert responses.detect_responses([sentence]) == ordered


@pytest.mark.parametrize(
    ("number", "is_accepted"),
    [("+44 7400 123456", True), ("+44 7624 123456", False), ("+44 70 1234 5678", False), ("+44 7797 123456", False)],
)
def test_a_british_mobile_gets_a_code_but_not_a_costly_number_of_the_same_calling_code(
    eupen, gateway, number, is_accepted
):
    form = SignUpForm({"destination": number, "language": "en"}, territory=eupen)
    assert ("destination" not in form.errors) == is_accepted


def test_the_static_copy_is_in_the_communes_language_with_its_countrys_numbers(eupen, room, tmp_path):
    call_command("export", "site", "eupen", str(tmp_path))
    home = (tmp_path / "index.html").read_text(encoding="utf-8")
    assert '<html lang="de">' in home and "Gespeicherte Fassung" in home and "AGPL 3.0. </p>" in home
    assert '<html lang="de">' in (tmp_path / "unavailable.html").read_text(encoding="utf-8")
    assert "tel:101" in (tmp_path / "saved-call" / "index.html").read_text(encoding="utf-8")


def test_a_belgian_site_keeps_its_words_where_no_page_names_a_commune(eupen, settings):
    stored_settings.refresh()
    assert settings.TIME_ZONE == "Europe/Brussels"
    with languages.site_language():
        assert translation.gettext("Tell the town hall") == "Prévenir la commune"
    with languages.use_language("fr", countries.FRANCE):
        assert translation.gettext("Tell the town hall") == "Prévenir la mairie"


@pytest.mark.parametrize("language", ["nl", "de", "fr_BE", "en_BE"])
def test_a_partial_catalogue_holds_only_messages_in_use_with_their_placeholders(language):
    used = translations.collect_used_ids()
    [path] = translations.list_catalogues(language)
    for entry in polib.pofile(str(path)):
        assert (entry.msgctxt or "", entry.msgid) in used
        text = entry.msgstr or entry.msgstr_plural[1]
        assert set(PLACEHOLDER.findall(text)) == set(PLACEHOLDER.findall(entry.msgid_plural or entry.msgid)), text


@pytest.mark.parametrize("has_base", [False, True])
def test_a_german_street_is_found_joined_apart_or_abbreviated(eupen, staff, room, tmp_path, has_base):
    names = ("Haasstraße", "Malmedyer Straße", "Klosterstraße")
    rows = [
        f"0,0,50.6{n},6.03,{n},,12,63023,Eupen,,,4700,,,{n},{name},,,BE-WAL,current" for n, name in enumerate(names, 1)
    ]
    (tmp_path / "best.csv").write_text("\n".join([addresses.BEST_HEADER, *rows, ""]), encoding="utf-8")
    if has_base:
        load_addresses(paths=[tmp_path / "best.csv"])
    orders.give_order(staff, room, streets="Haasstraße\nMalmedyer Str.")
    homes = ("Haasstr. 12", "Haas Straße 12", "haasstrasse 12", "Malmedyer Straße 12", "Malmedyerstraße 12")
    assert {check_address(eupen, each).verdict for each in homes} == {"leave"}
    assert check_address(eupen, "Klosterstr. 12").verdict == ("none" if has_base else "unknown")
    assert read_address("Haasstr. 12", eupen).is_same_home(read_address("Haasstraße 12", eupen))


def test_a_dutch_mobile_without_its_country_code_is_not_taken_for_a_french_one(eupen, room, gateway):
    visitor, url = Client(headers={"Accept-Language": "nl"}), reverse("crisis:sign_up", args=["eupen"])
    assert "+31" in submit(visitor, url, url, destination="06 12345678").text
    assert not OutgoingSms.objects.exists()
    url = reverse("crisis:declare", args=["eupen"])
    submit(visitor, url, url, what="danger", address="Haasstraße 12", phone="06 12345678")
    assert Case.objects.get().phones == "+31612345678"


@pytest.mark.parametrize("language", ["en", "de"])
def test_a_mobile_that_may_be_dutch_is_shown_as_in_doubt_on_other_pages(eupen, staff, room, gateway, language):
    visitor, url = Client(headers={"Accept-Language": language}), reverse("crisis:sign_up", args=["eupen"])
    assert "+31" in submit(visitor, url, url, destination="06 12345678").text
    assert not OutgoingSms.objects.exists()
    url = reverse("crisis:declare", args=["eupen"])
    assert "(+33)" in submit(visitor, url, url, what="danger", address="Haasstraße 12", phone="06 12345678").text
    assert "+31612345678" in staff.get(reverse("crisis:party", args=[room.pk, Case.objects.get().pk])).text


def test_a_subscriber_who_gave_no_name_and_says_that_they_are_safe_is_counted_once(eupen, staff, room, gateway):
    mobile = "+32470123456"
    url = reverse("crisis:sign_up", args=["eupen"])
    page = submit(Client(), url, url, destination=mobile, address="Haasstraße 12", follow=True)
    submit(page.client, page, page.wsgi_request.path, code=compute_code(AlertSubscriber.objects.get()))
    orders.give_order(staff, room, streets="Haasstraße")
    url = reverse("crisis:declare", args=["eupen"])
    submit(Client(), url, url, what="safe", address="Haasstr. 12", phone=mobile, name="Anna Keller")
    comparisons.compare_next_batch()
    assert Case.objects.filter(merged_into=None, phones=mobile).get().status in engine.SAFE


@pytest.mark.parametrize(
    "words",
    [
        "Wir sind in Sicherheit",
        "Wir sind weg!",
        "Wij zijn vertrokken",
        "Hilfe nicht mehr nötig",
        "Hulp niet meer nodig",
    ],
)
def test_plain_good_news_raises_no_doubt_of_danger(words):
    assert detector.grade_text(words) == detector.Grade.CALM


def test_the_model_plans_risks_have_their_names_in_german():
    names = [each["name"] for each in model_text.load("hazards").values()]
    with languages.use_resident_language("de"):
        assert [each for each in names if stock_phrases.find_translation(each) is None] == []


def test_a_page_that_lacks_the_visitors_language_says_so_in_it(eupen):
    url = reverse("initiatives:list", args=["eupen"])
    assert "nicht auf Deutsch" in Client().get(url, headers={"Accept-Language": "de"}).text
    assert 'class="notice" lang=' not in Client().get(url, headers={"Accept-Language": "en"}).text


def test_staff_preview_an_alert_as_its_readers_get_it(eupen, staff, room):
    alert = orders.draft_order(staff, room, streets="Haasstraße", headline="Raus aus der Unterstadt")
    preview = staff.get(reverse("crisis:alert", args=[room.pk, alert.pk])).text
    assert preview.count('<span lang="de">Raus aus der Unterstadt</span>') == len(alert.texts) - 1


@pytest.mark.parametrize(
    ("written", "count"),
    [("3 Personen", 3), ("vier", 4), ("twee", 2), ("2 Erwachsene und 3 Kinder", 5), ("2 volwassenen en een baby", 3)],
)
def test_a_head_count_is_read_in_dutch_and_german(written, count):
    assert parse_head_count(written) == count


def test_an_earlier_return_stops_excepting_streets_that_have_gone_home_too(eupen, staff, room):
    zone = orders.give_order(staff, room, streets="Haasstraße\nSchilsweg")
    orders.order_return(staff, zone, ["Schilsweg"])
    orders.order_return(staff, room.zones.get(ended_at=None))
    assert "Außer" not in Client().get("/t/eupen/alerts/").text


def test_the_reply_that_repeats_an_order_to_leave_says_which_word_to_answer(eupen, staff, room, gateway):
    subscribe(SimpleNamespace(room=room, mayor=accounts.coordinator(eupen)), "+32470123456", address="Haasstraße 4")
    AlertSubscriber.objects.update(language="de")
    orders.give_order(staff, room, streets="Haasstraße")
    receive.record_events([Incoming("+32470123456", "Wir sind in Sicherheit", gateway_id="1")])
    receive.dispatch_incoming()
    assert read_sms_answer(re.search(r"Antworten Sie (\w+)", OutgoingSms.objects.latest("pk").text)[1]) == "left"
