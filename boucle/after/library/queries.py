"""Look up articles, their fields and their speakers."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import ngettext

from boucle.after.library.models import Article
from boucle.foundation.actors import engine as actors_engine
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups as actors_lookups
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

PLAIN_FIELDS = (
    "phase",
    "hazard",
    "keywords",
    "themes",
    "authors",
    "redo",
    "sources",
    "link",
    "archived_link",
    "licence",
    "review_months",
    "item",
    "pictures",
    "speakers",
    "part",
    "position",
)

SPEAKER_LINK, ORGANISER_LINK = LinkType.LEARNT_FROM, LinkType.SUPPORTS  # from the session to a profile


def get_article(contribution: Contribution) -> Article | None:
    try:
        return contribution.sheet
    except Article.DoesNotExist:
        return None


def get_article_content(contribution: Contribution) -> dict[str, Any]:
    article = get_article(contribution)
    if article is None:
        return {}
    return {
        **{name: getattr(article, name) for name in PLAIN_FIELDS},
        "variety": article.type,
        "held_on": article.held_on.isoformat() if article.held_on else None,
        "session": article.session.contribution.reference if article.session else "",
        "reuse_of": article.reuse_of.contribution.reference if article.reuse_of else "",
    }


def get_search_text(contribution: Contribution) -> str:
    article = get_article(contribution)
    if article is None:
        return ""
    part = [str(article.get_type_display()), str(article.get_hazard_display() if article.hazard else "")]
    people = [str(speaker.get(name, "")) for speaker in article.speakers for name in ("name", "role")]
    part += actors_engine.list_synonyms(f"{contribution.title} {contribution.text} {article.keywords}")
    theme_names = _list_theme_names(article.themes)
    return " ".join(
        [*part, *theme_names, article.keywords, article.byline, article.part, article.redo, article.sources, *people]
    )


def list_themes(slugs: Sequence[str]) -> list[tuple[str, str]]:
    names = {theme.slug: theme.name for theme in Theme.objects.filter(slug__in=slugs)} if slugs else {}
    return [(slug, names[slug]) for slug in slugs if slug in names]


def _list_theme_names(slugs: Sequence[str]) -> list[str]:
    return [name for _slug, name in list_themes(slugs)]


def get_review_months(contribution: Contribution) -> int:
    return Article.objects.values_list("review_months", flat=True).get(pk=contribution.pk)


def format_field(name: str, value: Any) -> Any:
    if name == "speakers" and isinstance(value, list):
        return ", ".join(" ".join(filter(None, (each.get("name"), f"({each.get('role')})"))) for each in value)
    if name == "authors" and isinstance(value, list):
        return Article(authors=value).byline
    if name == "themes" and isinstance(value, list):
        return ", ".join(_list_theme_names(value))
    if name == "pictures" and isinstance(value, list):
        return ngettext("%(count)d image", "%(count)d images", len(value)) % {"count": len(value)} if value else ""
    if name == "item" and isinstance(value, dict):
        return ", ".join(f"{key} : {part}" for key, part in sorted(value.items()) if isinstance(part, str))
    return None


def _select_articles() -> KindQuerySet[Article]:
    return Article.objects.select_related(
        "contribution__territory",
        "contribution__theme",
        "contribution__situation",
        "contribution__merged_into",
        "session__contribution",
        "reuse_of__contribution",
    )


def select_public_articles() -> QuerySet[Article]:
    return _select_articles().published()


def find_article(reference: str) -> Article | None:
    return find_contribution_article(lifecycle_queries.find_by_reference(reference))


def find_contribution_article(contribution: Contribution | None) -> Article | None:
    if contribution is None or contribution.kind != "sheet":
        return None
    return _select_articles().filter(pk=contribution.pk).first()


def get_home_territory(contribution: Contribution) -> Territory:
    """Return the contribution's territory if it has public pages, or else the nearest enclosing one that does."""
    return territories_queries.find_group(contribution.territory)


@dataclass(frozen=True)
class Speaker:
    name: str
    role: str
    profile: Actor | None


def list_speakers(article: Article) -> list[Speaker]:
    """Only a session stores profiles: its parts find them there, by name."""
    if not article.speakers:
        return []
    references = (map_profile_references(article.session) if article.session else {}) | map_profile_references(article)
    profiles = actors_lookups.map_public_actors(references.values())
    return [
        Speaker(each.get("name", ""), each.get("role", ""), profiles.get(references.get(each.get("name"), "")))
        for each in article.speakers
    ]


def map_profile_references(session: Article) -> dict[str, str]:
    linked = [each for each in session.speakers if each.get("profile") and each.get("name")]
    return {each["name"]: each["profile"] for each in linked if MASK not in each["name"]}


def find_organiser(session: Article) -> Actor | None:
    actors = actors_lookups.list_public_actors()
    return actors.filter(contribution__links_in__source=session.pk, contribution__links_in__type=ORGANISER_LINK).first()
