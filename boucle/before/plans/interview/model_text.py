"""Load the model plans of `data/model_plan`, and fill in their placeholders."""

import tomllib
from functools import lru_cache
from pathlib import Path
from typing import Any

from boucle.foundation.core.text import fold

DATA_DIR = Path(__file__).resolve().parents[1] / "data" / "model_plan"
COUNTRIES = ("FR", "BE")


@lru_cache
def load(name: str) -> dict[str, Any]:
    return tomllib.loads((DATA_DIR / f"{name.lower()}.toml").read_text(encoding="utf-8"))


def list_hazard_codes() -> list[str]:
    """Return the hazards for which a town can ask for model text. Every plan has that of "other"."""
    return [code for code in load("hazards") if code != "other"]


def fill(value: Any, terms: dict[str, str]) -> Any:
    """Return a copy of nested lists and dicts, in which each `{placeholder}` is replaced by its value in `terms`."""
    if isinstance(value, dict):
        return {key: fill(each, terms) for key, each in value.items()}
    if isinstance(value, list):
        return [fill(each, terms) for each in value]
    return value.format_map(terms).strip() if isinstance(value, str) else value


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
