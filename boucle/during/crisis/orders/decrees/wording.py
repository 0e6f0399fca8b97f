"""Write an order from its model. Orders are in the site's language, whatever that of the page."""

import string
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from boucle.before.plans.interview import model_text
from boucle.during.crisis.models import Decree
from boucle.during.crisis.orders.decrees import queries
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.territories.models import Territory

MODELS_PATH = Path(__file__).parents[2] / "data" / "decrees.toml"


def get_words() -> dict[str, str]:
    """Return the words that every order has, such as those beside its signature."""
    return dict(_load_models()["words"])


def format_name(decree: Decree) -> str:
    return get_words()["name"].format(reference=decree.reference)


def format_title(kind: str, repeals: Decree | None) -> str:
    return str(_load_models()["kinds"][kind]["title"].format(repealed=repeals.reference if repeals else ""))


def format_authority(territory: Territory) -> str:
    return get_words()["authority"].format(mayor=model_text.load(_get_country(territory))["terms"]["mayor"])


def build_text(territory: Territory, kind: str, data: Mapping[str, Any], repeals: Decree | None) -> str:
    """Return an order's paragraphs, one per line. `data` is the cleaned data of a `DecreeForm`."""
    model = _load_models()["kinds"][kind]
    country = _load_models()[_get_country(territory)]
    words = get_words()
    values = {name: value.rstrip(". ") for name, value in data.items() if isinstance(value, str)}
    values["repealed"] = repeals.reference if repeals else ""
    values["until"] = words["until_further_notice"]
    if ends_at := data.get("ends_at"):
        with site_language():
            values["until"] = words["until"].format(end=formatting.format_datetime(ends_at))
    articles = [each.format_map(values) for each in model["articles"] if _is_filled(each, values)]
    articles += [country["execution"], country["appeal"]]
    return "\n".join(
        [
            f"{format_authority(territory)} {model_text.format_of_commune(values['commune'])},",
            *(queries.list_plan_laws(territory, model["topic"]) or country["laws"][kind]),
            model["grounds"].format_map(values),
            words["orders"],
            *(f"Article {number}. {each}" for number, each in enumerate(articles, 1)),
        ]
    )


def _load_models() -> dict[str, Any]:
    return model_text.load_file(MODELS_PATH, model_text.get_language())


def _get_country(territory: Territory) -> str:
    return territory.country if territory.country in model_text.COUNTRIES else model_text.COUNTRIES[0]


def _is_filled(paragraph: str, values: Mapping[str, str]) -> bool:
    return all(values.get(name) for _text, name, _spec, _conversion in string.Formatter().parse(paragraph) if name)
