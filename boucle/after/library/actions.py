"""Copy a revision's content to its article, and link a session to its speakers' profiles."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any

from boucle.after.library import queries
from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article, Subject
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions

SINGLE_LINE_FIELDS = ("keywords", "part", "link", "archived_link")
TEXT_FIELDS = ("redo", "sources")
CLEANERS = dict.fromkeys(SINGLE_LINE_FIELDS, text.clean_line) | dict.fromkeys(TEXT_FIELDS, text.clean)
ARTICLE_RELATIONS = ("session", "reuse_of")


def sync_speakers(session: Article) -> None:
    _set_links(session.contribution, queries.SPEAKER_LINK, queries.map_profile_references(session).values())


def sync_masked(*, ids: Sequence[int], **kwargs: Any) -> None:
    """A link would give away the speaker whose name was just erased."""
    for session in Article.objects.filter(pk__in=ids).select_related("contribution"):
        sync_speakers(session)


def set_organiser(session: Contribution, reference: str) -> None:
    _set_links(session, queries.ORGANISER_LINK, [reference])


def _set_links(session: Contribution, link_type: LinkType, references: Iterable[str]) -> None:
    links = session.links_out.filter(type=link_type, target__kind="actor")
    linked = {link.target for link in links.select_related("target")}
    wanted = set(Contribution.objects.filter(kind="actor", reference__in=list(references)))
    if linked == wanted:
        return
    links.exclude(target__in=wanted).delete()
    for profile in wanted - linked:
        lifecycle_actions.create_link(source=session, target=profile, type=link_type, by=rules.SYSTEM)
    territories_actions.bump_revisions(territory_ids=[each.territory_id for each in (session, *linked, *wanted)])


def save_article_content(contribution: Contribution, content: dict[str, Any]) -> None:
    article = queries.get_article(contribution) or Article(contribution=contribution)
    if "byline" in content and "authors" not in content:
        content = {**content, "authors": _parse_byline(content["byline"])}
    article.type = content.get("variety", article.type)
    for name in queries.PLAIN_FIELDS:
        if name in content:
            setattr(article, name, CLEANERS[name](content[name]) if name in CLEANERS else content[name])
    article.topic = fit(Article, "topic", text.clean_line(content.get("topic", article.topic)))
    if "held_on" in content:
        article.held_on = date.fromisoformat(content["held_on"]) if content["held_on"] else None
    for name in ARTICLE_RELATIONS:
        if name in content:
            setattr(article, name, _find_by_reference(content[name]))
    article.save(force_insert=article._state.adding)
    if "themes" in content:
        _sync_subjects(article)
    if "speakers" in content and article.type == ArticleType.SESSION:
        sync_speakers(article)
    _sync_licence(contribution, article)


def _parse_byline(byline: str) -> list[dict[str, str]]:
    """Convert an older revision's one-line list of authors to names in Citation Style Language (CSL) format."""
    return [{"literal": name.strip()} for name in re.split(r"[,;]|\bet\b", byline) if name.strip()]


def _find_by_reference(reference: str) -> Article | None:
    return Article.objects.filter(contribution__reference=reference).first() if reference else None


def _sync_subjects(article: Article) -> None:
    """Make the article's Subject rows (one per secondary theme) match the slugs in `article.themes`."""
    wanted = (
        set(Theme.objects.filter(slug__in=article.themes).values_list("pk", flat=True)) if article.themes else set()
    )
    themes = set(article.subjects.values_list("theme", flat=True))
    if themes - wanted:
        article.subjects.filter(theme__in=themes - wanted).delete()
    Subject.objects.bulk_create(Subject(sheet=article, theme_id=pk) for pk in sorted(wanted - themes))


def _sync_licence(contribution: Contribution, article: Article) -> None:
    """Copy the licence to the contribution, where lists and exports read it."""
    if contribution.licence != article.licence:
        contribution.licence = article.licence
        contribution.save(update_fields=["licence"])
