"""Open data columns of the actors who consented to sharing."""

from operator import attrgetter

from django.db import connection
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("is_person", _("a person, rather than an organisation"), attrgetter("actor.is_person")),
    Column("role", _("from which place they speak: researcher, authority, association…"), attrgetter("actor.role")),
    Column("knows", _("what they know, in their words"), attrgetter("actor.knows")),
    Column(
        "knows_themes",
        _("themes of what they know, see /api/v1/themes, separated by commas"),
        attrgetter("actor.knows_themes"),
    ),
    Column("seeks", _("what they seek, in their words"), attrgetter("actor.seeks")),
    Column("seeks_themes", _("themes of what they seek, separated by commas"), attrgetter("actor.seeks_themes")),
    Column("offers", _("what they offer, in their words"), attrgetter("actor.offers")),
    Column("offers_themes", _("themes of what they offer, separated by commas"), attrgetter("actor.offers_themes")),
    Column("link", _("a public page of theirs"), attrgetter("actor.link")),
)


STRING_AGG_BY_VENDOR = {"sqlite": "group_concat", "postgresql": "string_agg"}


def _build_theme_slugs_sql(side: str) -> str:
    slugs = (
        "SELECT h.slug FROM actors_subject s JOIN situations_theme h ON h.id = s.theme_id"
        f" WHERE s.actor_id = k.contribution_id AND s.side = '{side}' ORDER BY h.slug"
    )
    return f"SELECT {STRING_AGG_BY_VENDOR[connection.vendor]}(x.slug, ',') FROM ({slugs}) x"


LOOKUPS = {f"{side}_themes": _build_theme_slugs_sql(side) for side in ("knows", "seeks", "offers")}
LABELS = {
    "title": _("Name shown"),
    "text": _("Who they are"),
    "theme": _("Theme"),
    "territory": _("Territory"),
    "language": _("Language"),
    "address": _("Address"),
    "lat": _("Latitude"),
    "lon": _("Longitude"),
    "is_person": _("A person"),
    "role": _("Role"),
    "knows": _("What they know"),
    "seeks": _("What they seek"),
    "offers": _("What they offer"),
    "knows_themes": _("Themes of what they know"),
    "seeks_themes": _("Themes of what they seek"),
    "offers_themes": _("Themes of what they offer"),
    "link": _("Link"),
}
