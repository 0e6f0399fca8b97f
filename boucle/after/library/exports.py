"""The open data columns and field labels of articles."""

from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.after.library.engine import names
from boucle.foundation.lifecycle.registry import Column


def _get_themes(record: Any) -> list[str]:
    return [slug for slug in (record.theme, *record.sheet.themes) if slug]


def _get_authors(record: Any) -> list[str]:
    return [names.format_name(author) for author in record.sheet.authors]


COLUMNS = (
    Column(
        "variety",
        _("lead, fieldwork, question, reference, portrait, article, method, dataset, kit or session"),
        attrgetter("sheet.type"),
    ),
    Column("phase", _("before, during or after; empty: all three"), attrgetter("sheet.phase")),
    Column("hazard", _("its subject; empty: all hazards"), attrgetter("sheet.hazard")),
    Column("keywords", _("keywords, separated by commas"), attrgetter("sheet.keywords")),
    Column("themes", _("all the themes it covers, see /api/v1/themes"), _get_themes),
    Column("authors", _("its authors, with their agreement: Surname, First name, or an organisation"), _get_authors),
    Column("redo", _("how to replicate it, Markdown"), attrgetter("sheet.redo")),
    Column("sources", _("what it is based on, Markdown"), attrgetter("sheet.sources")),
    Column("link", _("link to the resource"), attrgetter("sheet.link")),
    Column("archived_link", _("a copy of that page"), attrgetter("sheet.archived_link")),
    Column("held_on", _("day of a session, or of fieldwork"), attrgetter("sheet.held_on"), type="date"),
    Column("part", _("sub-theme of its session"), attrgetter("sheet.part")),
    Column("session", _("reference of its session"), attrgetter("sheet.session_reference")),
    Column("reuse_of", _("reference of the article that it reuses"), attrgetter("sheet.reused_reference")),
    Column(
        "reuses",
        _("how many others also did it, as shown publicly"),
        attrgetter("sheet.reuses_count"),
        type="integer",
    ),
    Column("item", _("of a reference: CSL-JSON"), attrgetter("sheet.item")),
)
LOOKUPS = {
    "session_reference": "SELECT s.reference FROM lifecycle_contribution s WHERE s.id = k.session_id",
    "reuses_count": (
        "SELECT COUNT(*) FROM library_sheet r JOIN lifecycle_contribution s ON s.id = r.contribution_id"
        " WHERE r.reuse_of_id = k.contribution_id AND s.state = 'published'"
    ),
    "reused_reference": "SELECT s.reference FROM lifecycle_contribution s WHERE s.id = k.reuse_of_id",
}
LABELS = {
    "title": _("Title"),
    "text": _("Text"),
    "theme": _("Theme"),
    "territory": _("Territory"),
    "language": _("Language"),
    "address": _("Address"),
    "variety": _("Type of listing"),
    "phase": _("Phase"),
    "hazard": _("Hazard"),
    "keywords": _("Keywords"),
    "themes": _("Other themes"),
    "authors": _("Authors"),
    "redo": _("How to replicate it"),
    "sources": _("Sources"),
    "link": _("Link"),
    "archived_link": _("Archived copy"),
    "licence": _("Licence"),
    "review_months": _("Months until next review"),
    "item": _("Reference"),
    "pictures": _("Images"),
    "speakers": _("Speakers"),
    "part": _("Sub-theme"),
    "position": _("Place in the session"),
    "held_on": _("Day"),
    "session": _("Session"),
    "reuse_of": _("Reuse of"),
}
