"""Lifecycle hooks that serialize, index and format an article's fields."""

from collections.abc import Sequence
from typing import Any

from django.utils.translation import ngettext

from boucle.after.library.models import Article
from boucle.foundation.actors.engine import vocabulary
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme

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
    part += vocabulary.list_synonyms(f"{contribution.title} {contribution.text} {article.keywords}")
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
