"""Convert articles to CSL-JSON items and bibliography files."""

from collections.abc import Iterable

from django.conf import settings
from django.urls import reverse

from boucle.after.library.engine import items
from boucle.after.library.engine.formats import FORMATS
from boucle.after.library.engine.items import Item
from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article

CSL_TYPES = {
    ArticleType.ARTICLE: "article",
    ArticleType.DATASET: "dataset",
    ArticleType.SESSION: "report",
}


def build_item(article: Article) -> Item:
    contribution = article.contribution
    item = dict(article.item)
    overrides = {
        # Keep the imported id, because documents cite the reference by it.
        "id": item.get("id") or contribution.reference,
        "title": _get_untruncated_title(contribution.title, str(item.get("title", ""))),
        "URL": article.link or item.get("URL", ""),
        "language": item.get("language") or contribution.language,
    }
    if article.type == ArticleType.REFERENCE:
        overrides["author"] = article.authors or item.get("author", [])
        return items.normalize_item({"type": "webpage" if overrides["URL"] else "document", **item, **overrides})
    held_on = article.held_on or (article.session.held_on if article.session else None)
    published = held_on or (contribution.published_at.date() if contribution.published_at else None)
    return items.normalize_item(
        {
            **overrides,
            "type": CSL_TYPES.get(ArticleType(article.type), "webpage"),
            "author": article.authors,
            "issued": published.isoformat() if published else "",
            "publisher": f"Boucle, {contribution.territory.name}",
            "URL": settings.ORIGIN + reverse("library:sheet", args=[contribution.reference]),
        }
    )


def _get_untruncated_title(short_title: str, full_title: str) -> str:
    is_cut = short_title.endswith("…") and full_title.startswith(short_title[:-1].rstrip())
    return full_title if is_cut else short_title


def serialize_references(articles: Iterable[Article], name: str) -> str:
    return FORMATS[name].serialize([build_item(article) for article in articles])
