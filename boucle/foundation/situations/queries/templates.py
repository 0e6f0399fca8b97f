"""Situation templates and their default values."""

from datetime import timedelta
from typing import Any, TypedDict, cast

from boucle.foundation.core import clock, formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.situations.models import Template, Theme
from boucle.foundation.situations.queries import situations
from boucle.foundation.territories.models import Territory


class SituationFields(TypedDict, total=False):
    name: str
    nature: str
    phase: str
    themes: list[Theme]
    introduction: str  # Markdown
    banner: str
    instructions: list[str]  # one sentence of Markdown each
    translations: dict[str, dict[str, list[str]]]  # see `Situation.translations`
    common_searches: list[str]
    asked_fields: list[str]
    decision_hours: int
    review_days: int
    end_review_on: Any  # date


DEFAULT_FIELDS: SituationFields = {"nature": "real", "decision_hours": 48, "review_days": 30}
MAX_NAME_LENGTH = 120
MAX_PLACE_LENGTH = 60
DEFAULT_END_REVIEW_DAYS = 30
# The templates use French emergency numbers. Longer phrases are listed first, so they are replaced first.
EMERGENCY_NUMBER_REPLACEMENTS = {
    "BE": {
        "le **15** ou le **112**": "le **112**",
        "le **18** ou le **112**": "le **112**",
        "le **15**": "le **112**",
        "appelez le **115**": "appelez le CPAS de la commune",
        "le **3919**, jour et nuit, ou envoyez un SMS au **114**": "le **0800 30 030**, jour et nuit",
        # Templates stored by earlier releases hold these two.
        "Appelez le **115**": "Appelez le CPAS de la commune",
        "Le **3919** répond jour et nuit ; par SMS, le **114**": "Le **0800 30 030** répond jour et nuit",
    }
}
COPIED_FIELDS = ("nature", "phase", "introduction", "banner", "instructions", "common_searches", "asked_fields")


def list_templates() -> list[Template]:
    return list(Template.objects.order_by("slug"))


def find_template(slug: str) -> Template | None:
    return Template.objects.filter(slug=slug).first()


def build_template_fields(chosen: Template | None, territory: Territory) -> SituationFields:
    content = chosen.content if chosen else {}
    fields: dict[str, Any] = {**DEFAULT_FIELDS, **{name: content[name] for name in COPIED_FIELDS if name in content}}
    fields |= {name: content[name] for name in ("decision_hours", "review_days") if name in content}
    fields["end_review_on"] = clock.today() + timedelta(days=content.get("end_review_days", DEFAULT_END_REVIEW_DAYS))
    fields["instructions"] = [
        _localize_instruction(each, territory.country) for each in content.get("instructions", ())
    ]
    fields["themes"] = situations.list_themes_by_slug(content.get("themes", ()))
    if chosen:
        fields["name"] = build_default_name(chosen, territory)
    return cast(SituationFields, fields)


@site_language()
def build_default_name(event: object, territory: Territory) -> str:
    """Name a crisis so that it cannot be taken for a neighbour's, or for last year's: its event, place and day."""
    end = f", {territory.name[:MAX_PLACE_LENGTH]}, {formatting.format_short_date(clock.today())}"
    return str(event)[: MAX_NAME_LENGTH - len(end)] + end


def _localize_instruction(text: str, country: str) -> str:
    for french, local in EMERGENCY_NUMBER_REPLACEMENTS.get(country, {}).items():
        text = text.replace(french, local)
    return text
