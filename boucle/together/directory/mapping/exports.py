"""The map of actors as a document."""

from django.utils.translation import gettext as _

from boucle.foundation.documents.blocks import Document, Part, Table
from boucle.together.directory.mapping import queries


def build_document(found: queries.ActorMap) -> Document:
    actors = [
        (each.name, each.get_role_display(), each.phone, each.before, each.during, each.after)
        for each, _contact in found.rows
    ]
    links = [(each.source.name, each.get_type_display(), each.target.name) for each in found.relations]
    head = (_("Actor"), _("Type of actor"), _("Telephone"), *map(str, queries.PHASES.values()))
    tables = {
        _("Gaps"): Table("", ("", ""), [(gap.title, gap.detail) for gap in queries.list_gaps(found)], widths=(1, 1)),
        _("Actors"): Table("", head, actors, widths=(3, 2, 2, 3, 3, 3)),
        _("Links"): Table("", ("", "", ""), links, widths=(1, 1, 1)),
    }
    parts = [Part(title, blocks=[table]) for title, table in tables.items() if table.rows]
    return Document(
        _("Map of actors"), parts, "landscape", found.territory.name, lede=_("Internal document: do not publish.")
    )
