"""The demo, in English."""

import csv
import json
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.demo import roles, seed, story, tour
from boucle.foundation.core import languages, stock_phrases
from boucle.foundation.core.languages import use_language
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.sms import jobs as sms_jobs
from tests.html_forms import submit
from tests.site import demo_pages, french_words
from tests.sweeps import routes

STOPS = {
    "1": "Load shedding",
    "2": "Crisis directory",
    "3": "Parc care home",
    "4": "Tilleuls sports hall",
    "5": "lost power",
    "6": "key safe",
    "7": "Brignais",
    "8": "Childcare for health workers",
    "9": "How should we plan for the next power cut?",
    "10": "Warnings and instructions",
}
# The crawl must get this far.
REACHED_ROUTES = {"crisis:order", "crisis:tasks", "messages:mailbox_mail", "plans:plan_pdf", "plans:staff_role_pdf"}
# What stays French, by reason.
KEPT = {
    "people's names": "Brouillon; Essai; Exemple; Fictif; Fictive; Modèle",
    "places": """
        Bassin Ourthe-Vesdre; Vallée du Garon; Deux-Rives; Passerelle; Résidence du Parc; Tour du Fort; Grand-Rue;
        Queue-du-Bois; Écluse du Canal; Barre-Rouge; Port-Neuf; Pont-Suspendu; Passerelle de l’Écluse
    """,
    "organisations and their services": """
        Atelier Eaux basses; Atelier Ville et orages; Haute école des Deux Rivières; Infirmières du Plateau;
        Infirmières des Buers; Coopérative Fil de l’Ourthe; Atelier du Fil;
        Pharmacie du Vieux Gué; Régie des réservoirs du Thier; Connecteur Recherche; La Poste; Hub’Eau;
        Vigilance Météo-France; Annuaire de l’administration; Annuaire de l’éducation; API Découpage administratif;
        Base Adresse Nationale; Code officiel géographique; Géoportail de l’urbanisme; Défenseur des droits
    """,
    "a postal address": "Libre réponse",
    "Latin": "et al",
    "titles of laws and licences": """
        Code des assurances; Code de la sécurité intérieure; Code de l’action sociale et des familles; Licence Ouverte;
        loi du 15 mai 2007; arrêté royal du 22 mai 2019; loi 2021-1520
    """,
    "the name of the language, to choose it": "Français",
    "what a file, a URL or a command must contain, letter for letter": """
        “risques”; fr-en-annuaire-education; q, ou, theme, public, cote, genre, distance, ouvert, depuis;
        recompute dominos
    """,
}
# The guides also describe real sites, and quote the French words that these have.
GUIDE_TERMS = re.compile(
    "^arrêté$|“Modèle d’arrêté d’évacuation”|“Vu”|en continu|plan communal de sauvegarde|“QUESTIONS DES PRATICIENS”"
)
STREET = re.compile(
    r"\b(?:(?i:rue|avenue|boulevard|chemin|cours?|impasse|allée|montée|parvis|place|quai|route)|r\.)"
    r"(?: (?:(?:de|du|des|la|le) |[dl]['’])*[A-ZÉ\d][\w'’-]*)+"
)
# As in "Le Thier" or "Vaux-sous-Chèvremont". The capitalised word is still checked.
PARTICLES = re.compile(r"\b(?:(?:[dD][eu]|des|[lL][ae]|[lL]es|sous|sur)[ -])+(?=[A-ZÉ])")
# An alert is written in both languages. These pages mark its French half as such, which a poster cannot.
ALERT_ROUTES = {"crisis:alert", "crisis:write_alert", "crisis:change_alert", "crisis:give_order", "crisis:change_order"}
ALERT_POSTER = "crisis:alert_poster"
KEPT_FIELDS = {"fr"}  # in the data, the French half of each alert


@cache
def compile_kept() -> re.Pattern[str]:
    """Match what is in `KEPT`, and the untranslated names of the organisations that publish listings."""
    names = {name.strip() for names in KEPT.values() for name in names.split(";")}
    header, *rows = read_data(seed.DATA_DIR / "villeurbanne" / "fiches.csv")
    names |= {row[header.index("organisation")] for row in rows} - seed.load_english().keys() - {""}
    return re.compile("|".join(rf"(?<!\w){re.escape(name)}(?!\w)" for name in sorted(names, key=len, reverse=True)))


@cache  # every page repeats the menus
def list_french(text: str) -> list[str]:
    """Return a text's French words, apart from names."""
    rest = " ".join(text.split())
    for names in (compile_kept(), STREET, PARTICLES):
        rest = names.sub("Name ", rest)
    return french_words.list_french_words(rest)


def strip_page_exceptions(text: demo_pages.Text) -> str:
    """Return a text without the French that only its page may have: an alert's, or a guide's terms."""
    route = routes.find_route(text.url)[0]
    if route == ALERT_POSTER or (route in ALERT_ROUTES and text.language == "fr"):
        return ""
    return GUIDE_TERMS.sub("", text.words) if text.url.startswith("/guide/") else text.words


def find_french(texts: Iterable[demo_pages.Text]) -> list[str]:
    """Return a line for each French text: its first page, its first French words and how it starts."""
    lines: dict[str, str] = {}
    for text in texts:
        if words := list_french(strip_page_exceptions(text)):
            lines.setdefault(text.words, f"{text.url} {words[:8]} {' '.join(text.words.split())[:100]}")
    return list(lines.values())


def iter_texts(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        yield from iter_texts([each for name, each in value.items() if name not in KEPT_FIELDS])
    elif isinstance(value, list):
        for each in value:
            yield from iter_texts(each)


def read_data(path: Path) -> Any:
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".json":
        return json.loads(text)
    if path.suffix == ".csv":
        return list(csv.reader(text.splitlines(), delimiter=";" if path.name == "fiches.csv" else ","))
    return text.splitlines()


def seed_english_demo(settings: Any) -> None:
    """Seed the demo, and send what it has queued to its mailbox."""
    settings.LANGUAGE_CODE = "en"
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    settings.MAILERS = {**settings.MAILERS, "worker": {"BACKEND": settings.MAILBOX}}
    for part in story.PARTS:
        if part is not story.ALL_COMMUNES:
            story.seed_part(part)
    with use_language("en"):  # as the worker is
        story.run_queued_jobs()
        assert messages_jobs.send_all_due() and sms_jobs.send_all_due()


def list_tour_texts() -> list[demo_pages.Text]:
    """Take the tour, and check that each stop shows its subject."""
    client = Client(headers={"accept-language": "en"})
    home = Client(headers={"accept-language": "en"}).get("/", follow=True)
    texts = []
    for number in tour.STOPS:
        response = submit(client, home, stop=str(number), follow=True)
        page = html.fromstring(response.text)
        assert page.get("lang").startswith("en") and STOPS[number] in response.text, number
        texts += demo_pages.list_page_texts(response.wsgi_request.path, page)
    return texts


@pytest.mark.slow
@pytest.mark.exhaustive  # it seeds a second demo; CI checks the data and the models that it is made from
def test_the_tour_the_pages_and_the_mailbox_are_in_english(db: None, settings: Any) -> None:
    seed_english_demo(settings)
    texts = [*list_tour_texts(), *demo_pages.iter_texts()]
    french = find_french(texts)
    assert not french, "\n".join(french)
    assert {routes.find_route(text.url)[0] for text in texts} >= REACHED_ROUTES
    flood = roles.find_flood()
    assert flood is not None
    with use_language("fr"):  # a visitor's language is not the site's
        assert tour.list_ready_numbers(flood) == list(tour.STOPS)


@pytest.mark.parametrize(
    "text", ["Maire", "Logistique", "Colis alimentaires", "Le Secrétariat", "Task done: Fermer la rue des Bienvenus."]
)
def test_french_is_found_even_in_one_word(text: str) -> None:
    assert list_french(text)


@pytest.mark.parametrize("text", ["Information", "Atelier Ville et orages", "Close rue du Pont, in Le Thier"])
def test_names_and_words_of_both_languages_are_not_french(text: str) -> None:
    assert list_french(text) == []


def test_marking_a_text_as_french_excuses_only_an_alert() -> None:
    page = html.fromstring('<html lang="en"><body><p lang="fr">Inondation</p></body></html>')
    assert find_french(demo_pages.list_page_texts(reverse("crisis:alert", args=[1, 1]), page)) == []
    assert find_french(demo_pages.list_page_texts(reverse("crisis:order", args=[1, 1]), page))


def test_the_english_model_plans_and_orders_have_no_french_left() -> None:
    assert [english for _french, english in french_words.iter_model_pairs() if list_french(english)] == []


def test_every_sentence_of_the_data_has_its_english() -> None:
    paths = [path for suffix in ("json", "csv", "txt") for path in seed.DATA_DIR.rglob(f"*.{suffix}")]
    texts = {text for path in paths if path.name != "english.json" for text in iter_texts(read_data(path))}
    sentences = {text for text in texts - seed.load_english().keys() if " " in text}  # one word may be a code
    assert sorted(filter(list_french, sentences)) == []


def test_every_text_of_the_delphi_has_its_english():
    survey = seed.load_json(seed.DATA_DIR / "consultations" / "delphi.json")
    texts = {each["text"] for name in ("answers", "scale", "born") for each in survey[name]}
    assert texts - seed.load_english().keys() == set()


def test_an_english_site_translates_the_banner_of_a_model_situation(settings):
    settings.LANGUAGE_CODE = "en"
    with languages.use_language("en"):
        assert stock_phrases.translate("Sorties limitées : l’entraide continue.").startswith("Outings are limited")
