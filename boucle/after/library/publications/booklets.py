"""Assemble the articles of a conference session, or of a whole conference report, as a booklet for export.

A session's "pieces" are the articles that belong to it.
"""

from collections.abc import Iterable, Sequence

from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.after.library import queries
from boucle.after.library.articles import detail, images
from boucle.after.library.engine import booklet
from boucle.after.library.engine.booklet import Booklet, Chapter, Figure
from boucle.after.library.enums import ArticleType, Licence
from boucle.after.library.models import Article
from boucle.foundation.core import formatting
from boucle.foundation.documents.engine import escape_markdown

Figures = dict[int, list[Figure]]  # by article id
Groups = dict[str, dict[str, list[Article]]]  # by article type, then by sub-theme
TYPE_ORDER = (ArticleType.QUESTION, ArticleType.LEAD, ArticleType.FIELDWORK, ArticleType.REFERENCE)


def build_session_booklet(article: Article) -> Booklet:
    children = list(queries.select_public_articles().filter(session=article).order_by("position", "pk"))
    sessions = [each for each in children if each.type == ArticleType.SESSION]
    if not sessions:
        figures = images.get_figures_by_article([article, *children])
        return _build_booklet(
            article,
            [_build_introduction(article, figures), *_build_chapters(_group_pieces(children), figures)],
            figures,
        )
    pieces = list(queries.select_public_articles().filter(session__in=sessions).order_by("position", "pk"))
    by_session: dict[int, list[Article]] = {session.pk: [] for session in sessions}
    for piece in pieces:
        by_session[piece.session_id or 0].append(piece)
    figures = images.get_figures_by_article([article, *sessions, *pieces])
    session_chapters = [
        Chapter(_format_session_title(session), render_session(session, by_session[session.pk], figures))
        for session in sessions
    ]
    return _build_booklet(article, [_build_introduction(article, figures), *session_chapters], figures)


def _build_booklet(article: Article, chapters: Iterable[Chapter], figures: Figures) -> Booklet:
    contribution = article.contribution
    return Booklet(
        title=contribution.title,
        subtitle=", ".join(filter(None, (contribution.territory.name, _format_session_date(article)))),
        address=detail.get_article_url(article),
        licence=str(Licence(article.licence).standalone_label),
        language=contribution.language,
        chapters=[chapter for chapter in chapters if chapter.text.strip()],
        figures=[figure for group in figures.values() for figure in group],
    )


def _format_session_date(article: Article) -> str:
    return formatting.format_date(article.held_on) if article.held_on else ""


def _format_session_title(article: Article) -> str:
    return ", ".join(filter(None, (article.contribution.title, _format_session_date(article))))


def _build_introduction(article: Article, figures: Figures) -> Chapter:
    return Chapter(
        _("Session topic"),
        booklet.join_blocks([_render_article_text(article, figures), *_render_speakers(article)]),
    )


def _render_article_text(article: Article, figures: Figures) -> str:
    article_figures = figures.get(article.pk, [])
    text = article.contribution.text
    return booklet.join_blocks(
        [
            _prefix_images_and_footnotes(article, text, "a", article_figures),
            *booklet.list_unreferenced_images([text, article.redo, article.sources], article_figures),
        ]
    )


def _prefix_images_and_footnotes(
    article: Article, markdown: str, suffix: str, article_figures: Sequence[Figure]
) -> str:
    """Make a text's image references and footnote labels unique in the booklet.

    `suffix` is a letter that distinguishes the article's several texts from each other.
    """
    return booklet.namespace_footnotes(
        booklet.rewrite_image_refs(markdown, article_figures), f"{article.contribution.reference}{suffix}"
    )


def render_full_article(article: Article, figures: Figures) -> list[str]:
    article_figures = figures.get(article.pk, [])
    blocks = [escape_markdown(article.byline), _render_article_text(article, figures)]
    for key, name, markdown in (("b", _("How to replicate it"), article.redo), ("c", _("Sources"), article.sources)):
        blocks += (
            [booklet.format_heading(name, 4), _prefix_images_and_footnotes(article, markdown, key, article_figures)]
            if markdown
            else []
        )
    return blocks


def render_session(session: Article, pieces: list[Article], figures: Figures, level: int = 3) -> str:
    """Render a session and its articles as Markdown, with top headings at `level`."""
    blocks = [_render_article_text(session, figures), *_render_speakers(session, level)]
    for chapter in _build_chapters(_group_pieces(pieces), figures, level + 1):
        blocks += [booklet.format_heading(chapter.title, level), chapter.text]
    return booklet.join_blocks(blocks)


def _render_speakers(article: Article, level: int = 3) -> list[str]:
    if not article.speakers:
        return []
    lines = [
        ", ".join(filter(None, (_format_speaker_name(speaker), escape_markdown(speaker["role"]))))
        for speaker in article.speakers
    ]
    return [booklet.format_heading(_("Speakers"), level), "\n".join(booklet.as_list_item(line) for line in lines)]


def _format_speaker_name(speaker: dict[str, str]) -> str:
    return f"**{escape_markdown(speaker['name'])}**" if speaker["name"] else ""


def _group_pieces(pieces: Iterable[Article]) -> Groups:
    articles: Groups = {}
    for piece in pieces:
        articles.setdefault(piece.type, {}).setdefault(piece.part, []).append(piece)
    return articles


def _build_chapters(groups: Groups, figures: Figures, level: int = 3) -> list[Chapter]:
    """Build one chapter per article type, with sub-theme headings at `level`."""
    return [
        Chapter(str(detail.GROUP_LABELS[type_]), _render_sub_themes(groups[type_], figures, level))
        for type_ in TYPE_ORDER
        if type_ in groups
    ]


def _render_sub_themes(parts: dict[str, list[Article]], figures: Figures, level: int) -> str:
    blocks: list[str] = []
    for name, articles in parts.items():
        blocks += [booklet.format_heading(name, level)] if name else []
        blocks.append("\n".join(booklet.as_list_item(render_piece(article, figures)) for article in articles))
    return booklet.join_blocks(blocks)


def render_piece(article: Article, figures: Figures) -> str:
    redo = _prefix_images_and_footnotes(article, article.redo, "b", figures.get(article.pk, []))
    return booklet.join_blocks(
        [_render_article_text(article, figures), *([f"**{_('How to replicate it')}**", redo] if redo else [])]
    )


def format_today() -> str:
    return formatting.format_date(timezone.localdate())
