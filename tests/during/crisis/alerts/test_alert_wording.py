"""Alerts are whole sentences, and are read in the language of the page where that text exists."""

import re
from dataclasses import replace

import pytest
from django.conf import settings
from django.test import Client
from django.urls import reverse
from django.utils import translation

from boucle.before.plans.interview import model_text
from boucle.during.crisis.alerts import display, initial_data
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.core import sms
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import LOUD, draft
from tests.factories import rooms
from tests.factories.rooms import Crew

MODEL_ALERTS = [
    *(each["alert"] for each in model_text.load("hazards").values() if "alert" in each),
    *(text for _title, text in model_text.load("shared")["alerts"]),
]
FRENCH_VERB = re.compile(r"\w{2}ez\b|\b(?:est|sont)\b")
LONG_SENDER = "Saint-Germain-de-la-Grange-Haute"
ENGLISH = {"language": "en", "event": "Flood", "headline": "The stream is overflowing", "description": ""}


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def split(text: str) -> list[str]:
    return initial_data.SENTENCE_BREAK.split(text)


def is_whole_sentence(text: str) -> bool:
    return text[0].isupper() and text.endswith(".") and bool(FRENCH_VERB.search(text))


def test_standard_instructions_are_whole_sentences() -> None:
    sentences = [each for _code, text in phrases.list_presets("steps", "fr") for each in split(text)]
    assert [each for each in sentences if not is_whole_sentence(each)] == []


@pytest.mark.parametrize("text", MODEL_ALERTS)
def test_a_model_alert_names_the_danger_then_gives_whole_sentences_in_one_sms(text: str) -> None:
    _danger, *instructions = split(text)
    assert instructions and all(map(is_whole_sentence, instructions))
    assert sms.measure_message(f"{LONG_SENDER} : {text}").texts == 1
    for translated in model_text.load("alert_translations")[text].values():
        assert len(split(translated)) == len(split(text))
        assert ": 112" not in translated


def test_texts_stored_by_earlier_releases_are_still_recognised() -> None:
    stored = "Bron : cyclone. Gagnez un abri en dur. N'en sortez pas avant la fin de l'alerte. Danger : 112."
    assert set(model_text.translate_alert(stored)) == {"nl", "de", "en"}
    assert phrases.find_event_code("Eau à ne pas boire") == "water"


@pytest.mark.parametrize(
    ("translations", "headline"),
    [
        ([{**ENGLISH, "steps": ["Go upstairs."]}], ENGLISH["headline"]),
        ([{**ENGLISH, "steps": []}], ENGLISH["headline"]),
        ([], LOUD),
    ],
)
def test_english_pages_show_a_complete_english_text_and_always_an_english_expiry(
    crew: Crew, translations: list[dict[str, object]], headline: str
) -> None:
    french = draft(hours=30)
    both = replace(french, texts=[*french.texts, *translations])
    alert = publication.create_alert(room=crew.room, user=crew.press, draft=both)
    publication.approve_alert(alert=alert, user=crew.mayor)
    slug = crew.room.situation.territory.slug
    client = Client()
    client.cookies[settings.LANGUAGE_COOKIE_NAME] = "en"
    for url in (f"/t/{slug}/", reverse("crisis:public_alerts", args=[slug]), f"/t/{slug}/propose/"):
        page = client.get(url).text
        unfolded = re.sub(r"<details lang.*?</details>", "", page, flags=re.DOTALL)
        assert headline in unfolded and "Until " in unfolded and "Jusqu" not in unfolded, url
    shown = client.get(reverse("crisis:public_alerts", args=[slug])).context["alerts"][0].first
    assert len(shown.steps) == len(french.texts[0]["steps"]), "a reader must not miss an instruction"


def test_staff_read_the_headline_in_their_language_unless_it_was_not_translated(crew: Crew) -> None:
    alert = publication.create_alert(room=crew.room, user=crew.press, draft=draft())
    alert.texts = [*alert.texts, {**ENGLISH, "steps": ["Go upstairs."]}]
    with translation.override("en"):
        assert alert.headline == ENGLISH["headline"] == display.LocalizedAlert(alert).first.headline
        alert.texts[1]["lacks_headline"] = True
        assert alert.headline == LOUD
