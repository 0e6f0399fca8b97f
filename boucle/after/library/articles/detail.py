"""Gather the data for an article's page."""

import re
from dataclasses import dataclass, field
from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import gettext_lazy

from boucle.after.library import queries
from boucle.after.library.articles import images as articles_images
from boucle.after.library.engine import citations
from boucle.after.library.enums import ArticleType, LinkState
from boucle.after.library.models import Article, Check
from boucle.after.library.queries import Speaker
from boucle.after.library.references.items import build_item
from boucle.commons.search.fulltext import related
from boucle.commons.search.lists import projection
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet, Link

COINS_REFERRER = "boucle"
MAX_REUSES = 50
MAX_RELATED = 4
EMPTY_ALT_PATTERN = re.compile(r"!\[\s*\]\((image:\d+)\)")
GROUP_LABELS = {
    ArticleType.SESSION: gettext_lazy("Sessions"),
    ArticleType.QUESTION: gettext_lazy("Questions for researchers"),
    ArticleType.LEAD: gettext_lazy("Leads"),
    ArticleType.FIELDWORK: gettext_lazy("Fieldwork"),
    ArticleType.REFERENCE: gettext_lazy("References"),
}


@dataclass(frozen=True)
class LinkedContribution:
    kind: Any  # lazy translation
    title: str
    url: str


@dataclass(frozen=True)
class SubTheme:
    name: str
    articles: list[Article] = field(default_factory=list)


@dataclass(frozen=True)
class ArticleGroup:
    type: str
    label: Any  # lazy translation
    parts: list[SubTheme]
    count: int


@dataclass(frozen=True)
class ArticleDetail:
    text: SafeString
    redo: SafeString  # how to replicate the practice
    sources: SafeString
    unreferenced_images: list[articles_images.NamedImage]
    citation: SafeString
    coins: str  # COinS metadata, which reference managers read
    tags: list[tuple[str, str]]  # (name, content) of the citation <meta> tags
    address: str
    speakers: list[Speaker]
    reuses: list[Article]
    groups: list[ArticleGroup]
    links: list[LinkedContribution]
    themes: list[tuple[str, str]]  # (slug, name), main theme first
    related: list[projection.ListRow]
    check: Check | None

    @property
    def is_dead(self) -> bool:
        return self.check is not None and self.check.state == LinkState.GONE


def build_article_detail(article: Article) -> ArticleDetail:
    stored = articles_images.list_named_images(article.contribution, article.pictures)
    images = articles_images.index_images_by_name(stored)
    descriptions = {image.name: image.image.description for image in stored}
    item = build_item(article)
    people = queries.list_speakers(article)
    return ArticleDetail(
        text=_render_text(_fill_alt_text(article.contribution.text, descriptions), images, "texte"),
        redo=_render_text(_fill_alt_text(article.redo, descriptions), images, "refaire"),
        sources=_render_text(_fill_alt_text(article.sources, descriptions), images, "sources"),
        unreferenced_images=articles_images.list_unreferenced_images(article, stored),
        citation=mark_safe(citations.format_citations([item], get_language_code())[0]),
        coins=citations.build_coins(item, COINS_REFERRER),
        tags=citations.build_meta_tags(item),
        address=get_article_url(article),
        speakers=people,
        reuses=list(_select_public(article.reuses.all())[:MAX_REUSES]),
        groups=_group_session_articles(article) if article.type == ArticleType.SESSION else [],
        links=_list_linked_contributions(article.contribution, {each.profile.pk for each in people if each.profile}),
        themes=_list_article_themes(article),
        related=_list_related(article),
        check=Check.objects.filter(address=article.link).first() if article.link else None,
    )


def _list_related(article: Article) -> list[projection.ListRow]:
    contribution = article.contribution
    search_territory = contribution.territory.parent or contribution.territory
    text = " ".join((contribution.title, contribution.text, article.keywords, article.redo))
    rows = related.list_related(text, search_territory, "sheet", exclude=contribution.pk, limit=MAX_RELATED * 3)
    other_sessions = [row for row in rows if not article.session_id or row.own.session_id != article.session_id]
    return [row for row in other_sessions if row.id != article.session_id and row.own.session_id != article.pk][
        :MAX_RELATED
    ]


def _list_article_themes(article: Article) -> list[tuple[str, str]]:
    main_theme = article.contribution.theme
    return [*([(main_theme.slug, main_theme.name)] if main_theme else []), *queries.list_themes(article.themes)]


def _fill_alt_text(text: str, descriptions: dict[str, str]) -> str:
    return EMPTY_ALT_PATTERN.sub(
        lambda match: f"![{escape_markdown(descriptions.get(match[1], ''))}]({match[1]})", text
    )


def _render_text(text: str, images: dict[str, documents_engine.Image], key: str) -> SafeString:
    return mark_safe(documents_engine.render_markdown(text, images, key) if text else "")


def get_article_url(article: Article) -> str:
    return settings.ORIGIN + reverse("library:sheet", args=[article.contribution.reference])


def _select_public(articles: KindQuerySet[Article]) -> QuerySet[Article]:
    return articles.published().select_related("contribution__territory")


def _group_session_articles(session: Article) -> list[ArticleGroup]:
    by_type: dict[str, dict[str, SubTheme]] = {}
    for article in _select_public(session.parts.all()).order_by("position", "pk"):
        parts = by_type.setdefault(article.type, {})
        parts.setdefault(article.part, SubTheme(article.part)).articles.append(article)
    return [
        ArticleGroup(
            value,
            label,
            list(by_type[value].values()),
            sum(len(part.articles) for part in by_type[value].values()),
        )
        for value, label in GROUP_LABELS.items()
        if value in by_type
    ]


def _list_linked_contributions(contribution: Contribution, shown: set[int]) -> list[LinkedContribution]:
    target_ids = Link.objects.filter(source=contribution).values_list("target", flat=True)
    source_ids = Link.objects.filter(target=contribution).values_list("source", flat=True)
    others = Contribution.objects.filter(pk__in=[*target_ids, *source_ids], state=State.PUBLISHED).exclude(kind="sheet")
    return [
        _build_linked_contribution(other)
        for other in others.order_by("title", "pk")
        if registry.get_kind(other.kind).url_name and other.pk not in shown
    ]


def _build_linked_contribution(contribution: Contribution) -> LinkedContribution:
    kind = registry.get_kind(contribution.kind)
    return LinkedContribution(kind.label, contribution.title, reverse(kind.url_name, args=[contribution.reference]))


def list_session_references(session: Article) -> list[Article]:
    articles = queries.select_public_articles().filter(session=session, type=ArticleType.REFERENCE)
    return list(articles.order_by("position", "pk"))
