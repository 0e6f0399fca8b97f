"""Preset alert phrases in nine languages, so that no translator is needed (data/alert_words.json)."""

import json
import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from functools import cache
from pathlib import Path
from typing import Any

DATA_PATH = Path(__file__).resolve().parents[2] / "data" / "alert_words.json"
DEFAULT_LANGUAGE = "fr"
RTL_LANGUAGES = frozenset({"ar"})
OTHER_EVENT = "other"
ALL_CLEAR, GO_HOME = "back", "home"  # the steps used only by a cancellation
GET_READY = "ready"
FOR_LEAVING = ("bag", "pets")  # offered first to those who leave, or may have to
# The instructions that the form shows first, by event.
USUAL_STEPS = {
    "flood": "upstairs cellar car leave",
    "storm": "inside car charge",
    "snow": "car neighbours charge",
    "heat": "neighbours emergency",
    "shedding": "charge neighbours radio",
    "water": "tap neighbours",
    "drought": "neighbours radio",
    "quake": "aftershocks leave radio",
    "dam": "heights shore leave",
    "tsunami": "heights shore leave",
    "coast": "upstairs cellar shore leave",
    "cyclone": "eye charge radio",
    "volcano": "leave ash inside",
    "road": "avoid car",
    **dict.fromkeys(("smoke", "fire", "gas", "industry", "transport", "nuclear"), "inside windows leave"),
}
NBSP = "\u00a0"
SIDE = re.compile(r"\bcôté (?P<odd>im)?pair\b")
CLOSED_RANGE = re.compile(r"\bdu (\d+) au (\d+)\b")
OPEN_RANGE = re.compile(r"à partir du n°\s(\d+)")


@cache
def load_phrases() -> dict[str, Any]:
    phrases: dict[str, Any] = json.loads(DATA_PATH.read_text(encoding="utf-8"))
    return phrases


def list_languages(first: Sequence[str] = ()) -> list[tuple[str, str]]:
    names: dict[str, str] = load_phrases()["languages"]
    return [(code, names[code]) for code in (*first, *(code for code in names if code not in first))]


def get_language_name(code: str) -> str:
    return str(load_phrases()["languages"].get(code, code))


def list_presets(group: str, language: str) -> list[tuple[str, str]]:
    """Return (code, label) for each phrase of `group`, which is "events" or "steps" (instructions)."""
    return [(code, each.get(language) or each["en"]) for code, each in load_phrases()[group].items()]


def get_event_label(code: str, language: str) -> str:
    events = load_phrases()["events"]
    return str(events.get(code, events[OTHER_EVENT])[language])


def find_event_code(wording: str) -> str:
    """Return the event that a stored alert names. The `former_` keys hold the labels of earlier releases."""
    return next((code for code, each in load_phrases()["events"].items() if wording in each.values()), OTHER_EVENT)


def get_cap_category(code: str) -> str:
    return str(load_phrases()["events"][code]["category"])


def list_step_codes(wording: Iterable[str]) -> list[str]:
    known = set(wording)
    return [code for code, each in load_phrases()["steps"].items() if known & set(each.values())]


def list_usual_steps(event: str) -> list[str]:
    return USUAL_STEPS.get(event, "inside leave avoid").split()


def list_order_steps(event: str, response: str) -> list[str]:
    """Return the instructions that give an order for this event: people flee a wave uphill, and a flood upstairs."""
    steps = load_phrases()["steps"]
    if response == steps[GET_READY]["response"]:
        return [GET_READY]
    usual = [code for code in list_usual_steps(event) if steps[code]["response"] == response]
    return usual or [code for code in ("leave", "inside") if steps[code]["response"] == response]


def list_step_labels(codes: Sequence[str], language: str) -> list[str]:
    steps = load_phrases()["steps"]
    return [steps[code][language] for code in codes]


def list_response_types(codes: Iterable[str]) -> list[str]:
    steps = load_phrases()["steps"]
    return list(dict.fromkeys(steps[code]["response"] for code in codes))


def get_phrase(name: str, language: str) -> str:
    return str(load_phrases()["frame"][name][language])


def translate_extents(places: str, language: str) -> str:
    """Translate the sides and numbers of streets, which an area's rows hold in French. Ranges need no words."""
    if language == DEFAULT_LANGUAGE:
        return places
    sided = SIDE.sub(lambda found: get_phrase("odd" if found["odd"] else "even", language), places)
    return OPEN_RANGE.sub(r"\1-…", CLOSED_RANGE.sub(r"\1-\2", sided))


def join_with_colon(label: str, detail: str, language: str) -> str:
    """Join a label and a detail, as in "Inondation : Trooz". French has a space before the colon."""
    return f"{label}{NBSP if language == 'fr' else ''}: {detail}"


def format_shelter_step(place: str, language: str) -> str:
    return join_with_colon(get_phrase("shelter", language), place, language)


def format_assembly_step(place: str, language: str) -> str:
    return join_with_colon(get_phrase("assembly", language), place, language)


def format_circle(place: str, kilometres: float, language: str) -> str:
    radius = f"{kilometres:g}".replace(".", "." if language in ("en", "ar") else ",")
    return get_phrase("around", language).format(km=radius, place=place)


def format_expiry(end: datetime, today: date, language: str) -> str:
    """Return e.g. "Jusqu’à 22 h", with the date if it is not today. Both arguments are in local time."""
    hour = _format_french_time(end) if language == "fr" else f"{end:%H:%M}"
    if end.date() == today:
        return get_phrase("until", language).format(hour=hour)
    return get_phrase("until_day", language).format(day=f"{end:%d/%m}", hour=hour)


def _format_french_time(value: datetime) -> str:
    return NBSP.join([str(value.hour), "h", *([f"{value.minute:02}"] if value.minute else [])])
