"""An actor's public fields: as JSON for revisions, as text for the search index, and formatted for moderators."""

from typing import Any

from boucle.foundation.actors import engine
from boucle.foundation.actors.enums import Role, Side
from boucle.foundation.actors.models import Actor
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme

SCALAR_FIELDS = ("is_person", "role", "knows", "seeks", "offers", "link")
THEME_FIELDS = {side: f"{side.value}_themes" for side in Side}


def get_actor(contribution: Contribution) -> Actor | None:
    try:
        return contribution.actor
    except Actor.DoesNotExist:
        return None


def get_actor_content(contribution: Contribution) -> dict[str, Any]:
    """Return the actor's public fields, or {} if the actor was erased.

    Consent is left out, because changing it needs no moderation.
    """
    row = get_actor(contribution)
    if row is None:
        return {}
    return {**{name: getattr(row, name) for name in SCALAR_FIELDS}, **_get_themes_by_side(row)}


def _get_themes_by_side(row: Actor) -> dict[str, list[str]]:
    theme_sides: dict[str, list[str]] = {name: [] for name in THEME_FIELDS.values()}
    for side, slug in row.subjects.order_by("theme__slug").values_list("side", "theme__slug"):
        theme_sides[THEME_FIELDS[Side(side)]].append(slug)
    return theme_sides


def build_search_text(contribution: Contribution) -> str:
    row = get_actor(contribution)
    if row is None:
        return ""
    names = row.subjects.select_related("theme").order_by("pk")
    own = f"{row.knows} {row.seeks} {row.offers}"
    synonyms = engine.list_synonyms(f"{contribution.title} {contribution.text} {own}")
    return " ".join([str(row.get_role_display()), own, *(subject.theme.name for subject in names), *synonyms])


def format_actor_field(name: str, value: Any) -> Any:
    if name == "role" and value in Role.values:
        return Role(value).label
    if name in THEME_FIELDS.values() and isinstance(value, list):
        named = Theme.objects.filter(slug__in=value).order_by("rank", "slug") if value else ()
        return ", ".join(theme.name for theme in named)
    return None
