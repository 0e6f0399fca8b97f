"""Print a change of phase as a form to sign and send."""

from django.utils.translation import gettext as _

from boucle.during.crisis.models import LogEntry
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents import pdf
from boucle.foundation.documents.blocks import Document, Part, Table

WRITING_HEIGHT_MM = 14


@site_language()
def render_form(entry: LogEntry) -> bytes:
    """Who was informed is left blank, because Boucle tells none of them."""
    situation = entry.room.situation
    facts = [
        (_("Crisis"), situation.name),
        (_("Day and time"), formatting.format_datetime(entry.happened_at)),
        (_("Decided by"), entry.sender),
        (_("Reason"), entry.reason),
        (_("Log"), _("entry %(number)s") % {"number": entry.number}),
    ]
    informed = [(each, "") for each in (_("The governor"), _("The 112 centre"), _("The five disciplines"))]
    signature = [(_("Name and signature"), "")]
    blocks = [
        Table("", ("", ""), facts, widths=(1, 3)),
        Table(
            "",
            (_("To inform at once"), _("When, and by whom")),
            informed,
            is_ticked=True,
            row_height_mm=WRITING_HEIGHT_MM,
        ),
        Table("", ("", ""), signature, widths=(1, 3), row_height_mm=2 * WRITING_HEIGHT_MM),
    ]
    document = Document(
        entry.text.removesuffix("."),
        [Part("", blocks=blocks)],
        place=situation.territory.name,
        logo=situation.territory.logo,
        audience=_("THIS IS AN EXERCISE. None of it is real.") if is_exercise(entry.room) else "",
    )
    return pdf.render_pdf(document)
