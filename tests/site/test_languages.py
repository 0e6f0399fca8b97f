"""A commune's language, a visitor's, and the pages and messages that exist in only some."""

import re

import polib
import pytest
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import translation

from boucle.during.cases.engine.sms_answers import read_sms_answer
from boucle.during.crisis.alerts.subscribers.forms import SignUpForm
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core import countries, languages, page_cache, stock_phrases
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.queries import build_default_name
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from boucle.foundation.sms.models import OptOut, OutgoingSms
from boucle.foundation.territories import actions, data
from boucle.foundation.territories.models import Territory
from config import translations
from tests import scenes
from tests.factories import accounts, orders, situations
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
        ("left", ["Partis", "Vertrokken", "Weggefahren, danke", "left"]),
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
    assert "tel:101" in (tmp_path / "saved-call" / "index.html").read_text(encoding="utf-8")


def test_a_belgian_site_keeps_its_words_where_no_page_names_a_commune(eupen, settings):
    actions.open_territory(territory=eupen)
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
