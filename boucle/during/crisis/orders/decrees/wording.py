"""Write an order from its model. Orders are in French, whatever the language of the page."""

import string
import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from boucle.before.plans.interview import model_text
from boucle.during.crisis.models import Decree
from boucle.during.crisis.orders.decrees import queries
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import use_language
from boucle.foundation.territories.models import Territory

MODELS_PATH = Path(__file__).parents[2] / "data" / "decrees.toml"
LANGUAGE = "fr"


def format_title(kind: str, repeals: Decree | None) -> str:
    return str(_load_models()["kinds"][kind]["title"].format(repealed=repeals.reference if repeals else ""))


def format_authority(territory: Territory) -> str:
    return f"Le {model_text.load(_get_country(territory))['terms']['mayor']}"


def build_text(territory: Territory, kind: str, data: Mapping[str, Any], repeals: Decree | None) -> str:
    """Return an order's paragraphs, one per line. `data` is the cleaned data of a `DecreeForm`."""
    model = _load_models()["kinds"][kind]
    country = _load_models()[_get_country(territory)]
    values = {name: value.rstrip(". ") for name, value in data.items() if isinstance(value, str)}
    values["repealed"] = repeals.reference if repeals else ""
    values["until"] = "jusqu’à nouvel ordre"
    if ends_at := data.get("ends_at"):
        with use_language(LANGUAGE):
            values["until"] = "jusqu’au " + formatting.format_datetime(ends_at)
    articles = [each.format_map(values) for each in model["articles"] if _is_filled(each, values)]
    articles += [country["execution"], country["appeal"]]
    return "\n".join(
        [
            f"{format_authority(territory)} {model_text.prefix_with_de(values['commune'])},",
            *(queries.list_plan_laws(territory, model["topic"]) or country["laws"][kind]),
            model["grounds"].format_map(values),
            "Arrête :",
            *(f"Article {number}. {each}" for number, each in enumerate(articles, 1)),
        ]
    )


@cache
def _load_models() -> dict[str, Any]:
    return tomllib.loads(MODELS_PATH.read_text(encoding="utf-8"))


def _get_country(territory: Territory) -> str:
    return territory.country if territory.country in model_text.COUNTRIES else model_text.COUNTRIES[0]


def _is_filled(paragraph: str, values: Mapping[str, str]) -> bool:
    return all(values.get(name) for _text, name, _spec, _conversion in string.Formatter().parse(paragraph) if name)
