"""Open data columns and field labels of sections and notes."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("plan", _("plan that it belongs to"), attrgetter("section.plan_slug")),
    Column("phase", _("before, during or after; empty: all three"), attrgetter("section.phase")),
    Column("hazard", _("hazard concerned; empty: all hazards"), attrgetter("section.hazard")),
    Column("discipline", _("d1 to d5, command, or empty"), attrgetter("section.discipline")),
    Column("holder", _("responsible service"), attrgetter("section.holder")),
    Column("evidence", _("sources"), attrgetter("section.evidence")),
)
NOTE_COLUMNS = (
    Column("section", _("reference of the section"), attrgetter("note.section_reference")),
    Column("variety", _("remark or change"), attrgetter("note.type")),
    Column("passage", _("relevant passage of the section"), attrgetter("note.passage")),
    Column("speaker", _("resident, field, service, business or other"), attrgetter("note.speaker")),
    Column("fate", _("waiting, answered, taken or declined"), attrgetter("note.resolution")),
    Column("answer", _("response given"), attrgetter("note.answer")),
)
LOOKUPS = {"plan_slug": "SELECT p.slug FROM plans_plan p WHERE p.id = k.plan_id"}
NOTE_LOOKUPS = {
    "section_reference": "SELECT s.reference FROM lifecycle_contribution s WHERE s.id = k.section_id",
}
LABELS = {
    "title": _("Title"),
    "text": _("Text"),
    "territory": _("Territory"),
    "theme": _("Theme"),
    "language": _("Language"),
    "plan": pgettext_lazy("plan", "Plan"),
    "phase": _("Phase"),
    "hazard": _("Hazard"),
    "discipline": _("Role or discipline"),
    "content": _("Content"),
    "holder": _("Held by"),
    "evidence": _("Sources"),
    "review_months": _("Months until next review"),
    "section": _("Section"),
    "variety": _("Remark or change"),
    "passage": _("Passage"),
    "proposed": _("Text proposed"),
    "speaker": _("Speaker"),
    "revision": _("Revision read"),
}
