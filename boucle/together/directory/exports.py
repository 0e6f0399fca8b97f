"""Open data columns of the actors who consented to sharing."""

from operator import attrgetter

from django.db import connection
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("is_person", _("a person, rather than an organisation"), attrgetter("actor.is_person")),
    Column("role", _("type of actor: researcher, authority, association…"), attrgetter("actor.role")),
    Column("knows", _("skills, as free text"), attrgetter("actor.knows")),
    Column(
        "knows_themes",
        _("skill themes, see /api/v1/themes, separated by commas"),
        attrgetter("actor.knows_themes"),
    ),
    Column("seeks", _("needs, as free text"), attrgetter("actor.seeks")),
    Column("seeks_themes", _("need themes, separated by commas"), attrgetter("actor.seeks_themes")),
    Column("offers", _("offers, as free text"), attrgetter("actor.offers")),
    Column("offers_themes", _("offer themes, separated by commas"), attrgetter("actor.offers_themes")),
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
    "text": _("About this actor"),
    "theme": _("Theme"),
    "territory": _("Territory"),
    "language": _("Language"),
    "address": _("Address"),
    "lat": _("Latitude"),
    "lon": _("Longitude"),
    "is_person": _("A person"),
    "role": _("Role"),
    "knows": _("Skills"),
    "seeks": _("Needs"),
    "offers": _("Offers"),
    "knows_themes": _("Skill themes"),
    "seeks_themes": _("Need themes"),
    "offers_themes": _("Offer themes"),
    "link": _("Link"),
}
