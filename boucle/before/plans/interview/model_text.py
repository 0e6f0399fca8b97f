"""Load the model plans of `data/model_plan` in the site's language, and fill in their placeholders."""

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
FRENCH = "fr"


def get_language() -> str:
    """Return the language of model texts. It is the site's, not the reader's, because they are stored."""
    return settings.LANGUAGE_CODE[:2]


def load(name: str) -> dict[str, Any]:
    return load_file(DATA_DIR / f"{name.lower()}.toml", get_language())


@lru_cache
def load_file(path: Path, language: str) -> dict[str, Any]:
    """Parse a TOML file, and replace each table that has `fr` and `en` by its value in this language."""
    return dict(_localize(tomllib.loads(path.read_text(encoding="utf-8")), language))


def load_country(territory: Territory) -> dict[str, Any]:
    return load(territory.country if territory.country in COUNTRIES else COUNTRIES[0])


def writes_pics(territory: Territory) -> bool:
    return territory.country == "FR" and territory.level == Level.EPCI


def load_model(territory: Territory) -> dict[str, Any]:
    """Return the model of the territory's plan: its country's, or the PICS for a French group of communes."""
    return _load_pics() if writes_pics(territory) else load(territory.country)


def _load_pics() -> dict[str, Any]:
    country = load("fr")
    own = load("pics")
    return own | {"service_patterns": country["service_patterns"], "terms": country["terms"] | own["terms"]}


def _localize(value: Any, language: str) -> Any:
    if isinstance(value, list):
        return [_localize(each, language) for each in value]
    if not isinstance(value, dict):
        return value
    if FRENCH in value:
        return value.get(language, value[FRENCH])
    return {key: _localize(each, language) for key, each in value.items()}


def list_roles(model: dict[str, Any]) -> dict[str, Any]:
    """Return, by key, the town's own roles and those that other services hold."""
    return {**model["roles"], **model.get("members", {}), **model.get("field_roles", {})}


def build_names(territory: Territory) -> dict[str, str]:
    return {"of_commune": format_of_commune(territory.name), "group": territory.name}


def format_of_commune(name: str) -> str:
    return prefix_with_de(name) if get_language() == FRENCH else f"of {name}"


def get_colon() -> str:
    """Return a colon with its spaces, as it follows an alert's sender or a title's first words."""
    return _format_colon(get_language())


def _format_colon(language: str) -> str:
    return " : " if language == FRENCH else ": "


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


def localize_alert(french: str) -> str:
    """Return a model alert, without its sender, in the site's language."""
    return str(load("alert_translations").get(french, {}).get(get_language(), french))


def translate_alert(text: str) -> dict[str, str]:
    """Return the translations of an alert from the model plan, by language code. Return {} if its text was edited."""
    sender, _colon, body = text.strip().partition(get_colon())
    for french, translations in load("alert_translations").items():
        versions = {FRENCH: french, **translations}
        if versions.pop(get_language(), None) == body:
            return {language: f"{sender}{_format_colon(language)}{each}" for language, each in versions.items()}
    return {}


def prefix_with_de(name: str) -> str:
    """Return “de Bron”, “d’Albi”, “du Havre” or “des Lilas”."""
    for article, contracted in (("Le ", "du "), ("Les ", "des ")):
        if name.startswith(article):
            return contracted + name.removeprefix(article)
    return f"d’{name}" if fold(name).startswith(tuple("aeiou")) else f"de {name}"
