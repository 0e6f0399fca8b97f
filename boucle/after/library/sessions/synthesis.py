"""Gather the notes of several sessions by research theme.

A note's theme is its own, or else its session's, or else its session's title.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from django.conf import settings
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.library import queries as library_queries
from boucle.after.library.articles import detail
from boucle.after.library.engine import booklet
from boucle.after.library.enums import ArticleType, Licence
from boucle.after.library.models import Article
from boucle.after.library.publications import booklets
from boucle.after.library.sessions import queries
from boucle.foundation.core import formatting, text
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

MAX_SESSIONS = 30
# The themes of the Connecteur Recherche of 2020 (Fing and CNFPT), offered until a territory has its own.
FIRST_TOPICS = (
    gettext_lazy("Crisis management"),
    gettext_lazy("Places and local services"),
    gettext_lazy("Organisations and uncertainty"),
    gettext_lazy("Inequality and inclusion"),
    gettext_lazy("Local democracy"),
    gettext_lazy("Management and staff"),
    gettext_lazy("Learning from a crisis"),
)


@dataclass
class Note:
    article: Article
    sessions: list[Article]  # each one in which it was said


@dataclass
class Topic:
    name: str
    notes: dict[tuple[str, str], Note] = field(default_factory=dict)  # by type and folded text

    @property
    def groups(self) -> list[tuple[str, list[Note]]]:
        by_type = {
            each: [note for (kind, _text), note in self.notes.items() if kind == each] for each in booklets.TYPE_ORDER
        }
        return [(str(detail.GROUP_LABELS[kind]), notes) for kind, notes in by_type.items() if notes]

    @property
    def session_count(self) -> int:
        return len({session.pk for note in self.notes.values() for session in note.sessions})


@dataclass(frozen=True)
class Synthesis:
    place: Territory
    offered: list[Article]  # the latest sessions
    sessions: list[Article]  # those gathered
    topics: list[Topic]  # those of the most sessions first


def build_synthesis(place: Territory, references: Sequence[str] = ()) -> Synthesis:
    """Gather the sessions that have these references, or by default the latest and the questions of no session."""
    offered = list(queries.select_published_sessions(place)[:MAX_SESSIONS])
    chosen = [each for each in offered if each.contribution.reference in references]
    sessions = {each.pk: each for each in reversed(chosen or offered)}
    is_gathered = Q(session__in=list(sessions))
    if not chosen:
        is_gathered |= Q(match_within([place.pk], "contribution__territory"), session=None, type=ArticleType.QUESTION)
    articles = library_queries.select_public_articles().filter(is_gathered, type__in=booklets.TYPE_ORDER)
    topics: dict[str, Topic] = {}
    for article in articles.order_by("session__held_on", "session_id", "position", "pk"):
        session = sessions.get(article.session_id or 0)
        name = get_topic(article, session) or _("No theme yet")
        notes = topics.setdefault(text.fold(name), Topic(name)).notes
        note = notes.setdefault((article.type, text.fold(article.contribution.text)), Note(article, []))
        note.sessions += [session] if session and session not in note.sessions else []
    ranked = sorted(topics.values(), key=lambda each: -each.session_count)
    return Synthesis(place, offered, list(sessions.values()), ranked)


def get_topic(article: Article, session: Article | None) -> str:
    if article.topic or session is None:
        return article.topic
    return session.topic or session.contribution.title


def list_topics(place: Territory) -> list[str]:
    """Return the themes to suggest: those in use, then the usual ones."""
    here = library_queries.select_public_articles().filter(match_within([place.pk], "contribution__territory"))
    used = here.exclude(topic="").order_by("topic").values_list("topic", flat=True).distinct()
    planned = (queries.get_session(draft).get("topic", "") for draft, _day in queries.list_live_sessions(place))
    return list(dict.fromkeys(filter(None, [*used, *planned, *map(str, FIRST_TOPICS)])))


def build_booklet(synthesis: Synthesis) -> booklet.Booklet:
    listed = "\n".join(booklet.as_list_item(escape_markdown(_format_session(each))) for each in synthesis.sessions)
    chapters = [booklet.Chapter(_("Sessions gathered"), listed)]
    chapters += [booklet.Chapter(topic.name, _render_topic(topic)) for topic in synthesis.topics]
    licences = {str(Licence(each.licence).standalone_label) for each in synthesis.sessions}
    return booklet.Booklet(
        title=_("Synthesis of the research sessions"),
        subtitle=f"{synthesis.place.name}, {booklets.format_today()}",
        address=settings.ORIGIN + reverse("library:synthesis", args=[synthesis.place.slug]),
        licence=" ; ".join(sorted(licences)),
        language=get_language_code(),
        chapters=[each for each in chapters if each.text],
    )


def _render_topic(topic: Topic) -> str:
    blocks = []
    for label, notes in topic.groups:
        items = (booklet.as_list_item(booklets.render_piece(note.article, {}) + _format_origin(note)) for note in notes)
        blocks += [booklet.format_heading(label), "\n".join(items)]
    return booklet.join_blocks(blocks)


def _format_origin(note: Note) -> str:
    titles = " ; ".join(escape_markdown(each.contribution.title) for each in note.sessions)
    return f" *({titles})*" if titles else ""


def _format_session(session: Article) -> str:
    day = formatting.format_date(session.held_on) if session.held_on else ""
    return ", ".join(filter(None, (session.contribution.title, day)))
