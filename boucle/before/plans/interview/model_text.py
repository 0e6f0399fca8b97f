"""Load the model plans of `data/model_plan`, and fill in their placeholders."""

import re
import tomllib
from functools import lru_cache
from pathlib import Path
from typing import Any

from django.conf import settings

from boucle.foundation.core.text import fold
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

DATA_DIR = Path(__file__).resolve().parents[1] / "data" / "model_plan"
PLACEHOLDER = re.compile(r"\{(\w+)\}")
COUNTRIES = ("FR", "BE")


@lru_cache
def load(name: str) -> dict[str, Any]:
    return tomllib.loads((DATA_DIR / f"{name.lower()}.toml").read_text(encoding="utf-8"))


def load_country(territory: Territory) -> dict[str, Any]:
    return load(territory.country if territory.country in COUNTRIES else COUNTRIES[0])


def writes_pics(territory: Territory) -> bool:
    return territory.country == "FR" and territory.level == Level.EPCI


def load_model(territory: Territory) -> dict[str, Any]:
    """Return the model of the territory's plan: its country's, or the PICS for a French group of communes."""
    return _load_pics(settings.LANGUAGE_CODE[:2]) if writes_pics(territory) else load(territory.country)


@lru_cache
def _load_pics(language: str) -> dict[str, Any]:
    country = load("fr")
    own: dict[str, Any] = _localize(load("pics"), language)
    return own | {"service_patterns": country["service_patterns"], "terms": country["terms"] | own["terms"]}


def _localize(value: Any, language: str) -> Any:
    if isinstance(value, list):
        return [_localize(each, language) for each in value]
    if not isinstance(value, dict):
        return value
    if "fr" in value:
        return value.get(language, value["fr"])
    return {key: _localize(each, language) for key, each in value.items()}


def list_roles(model: dict[str, Any]) -> dict[str, Any]:
    """Return, by key, the town's own roles and those that other services hold."""
    return {**model["roles"], **model.get("members", {}), **model.get("field_roles", {})}


def build_names(territory: Territory) -> dict[str, str]:
    return {"of_commune": prefix_with_de(territory.name), "group": territory.name}


def list_hazard_codes() -> list[str]:
    """Return the hazards for which a town can ask for model text. Every plan has that of "other"."""
    return [code for code in load("hazards") if code != "other"]


def find_hazard(name: str) -> str:
    """Return the hazard that the model calls by this name, or ""."""
    return next((code for code, each in load("hazards").items() if fold(each["name"]) == fold(name)), "")


def fill(value: Any, terms: dict[str, str]) -> Any:
    """Return a copy of nested lists and dicts, in which each `{placeholder}` is replaced by its value in `terms`."""
    if isinstance(value, dict):
        return {key: fill(each, terms) for key, each in value.items()}
    if isinstance(value, list):
        return [fill(each, terms) for each in value]
    return _fill_text(value, terms) if isinstance(value, str) else value


def _fill_text(text: str, terms: dict[str, str]) -> str:
    """A line that lacks one of its answers is dropped."""
    lines = [line for line in text.split("\n") if all(terms[name] for name in PLACEHOLDER.findall(line))]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).format_map(terms).strip()


def translate_alert(text: str) -> dict[str, str]:
    """Return the translations of an alert from the model plan, by language code. Return {} if its text was edited."""
    sender, _colon, body = text.strip().partition(" : ")
    return {language: f"{sender}: {each}" for language, each in load("alert_translations").get(body, {}).items()}


def prefix_with_de(name: str) -> str:
    """Return “de Bron”, “d’Albi”, “du Havre” or “des Lilas”."""
    for article, contracted in (("Le ", "du "), ("Les ", "des ")):
        if name.startswith(article):
            return contracted + name.removeprefix(article)
    return f"d’{name}" if fold(name).startswith(tuple("aeiou")) else f"de {name}"
