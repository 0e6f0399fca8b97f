"""Open data columns and field labels for testimonies and lessons."""

from collections.abc import Callable
from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.registry import Column


def _build_quotable_getter(name: str) -> Callable[[Any], str]:
    """Return a column getter that hides the field unless the witness agreed to be quoted."""

    def get_value(row: Any) -> str:
        return str(getattr(row.testimony, name)) if row.testimony.may_quote else ""

    return get_value


COLUMNS = (
    Column("stage", _("observed, analysed, decided, under_way, done, verified or refused"), attrgetter("lesson.stage")),
    Column("expected", _("what was expected"), attrgetter("lesson.expected")),
    Column("happened", _("what happened"), attrgetter("lesson.happened")),
    Column("why", _("why"), attrgetter("lesson.why")),
    Column("next", _("what will be done from now on"), attrgetter("lesson.next")),
    Column("novelty", _("novelty, 1 to 3; 0: not specified"), attrgetter("lesson.novelty"), type="integer"),
    Column("severity", _("severity, 1 to 3; 0: not specified"), attrgetter("lesson.severity"), type="integer"),
    Column("loop", _("single, double, learning, or empty"), attrgetter("lesson.loop")),
    Column("is_positive", _("whether it went well"), attrgetter("lesson.is_positive"), type="boolean"),
    Column("verdict", _("last decision: accepted, amended or refused"), attrgetter("lesson.verdict")),
    Column("reason", _("its reason"), attrgetter("lesson.reason")),
)
TESTIMONY_COLUMNS = (
    Column(
        "speaker", _("resident, field or volunteer; empty when not to be quoted"), _build_quotable_getter("speaker")
    ),
    Column("channel", _("form, phone or paper; empty when not to be quoted"), _build_quotable_getter("channel")),
    Column("may_quote", _("whether its author agrees to be quoted"), attrgetter("testimony.may_quote")),
)
LAST_DECISION_SQL = "FROM lessons_decision d WHERE d.lesson_id = k.contribution_id ORDER BY d.id DESC LIMIT 1"
LOOKUPS = {
    "verdict": f"COALESCE((SELECT d.verdict {LAST_DECISION_SQL}), '')",
    "reason": f"COALESCE((SELECT d.reason {LAST_DECISION_SQL}), '')",
}
LABELS = {
    "title": _("Title"),
    "text": _("Text"),
    "territory": _("Territory"),
    "theme": _("Theme"),
    "language": _("Language"),
    "event": _("Event"),
    "speaker": _("Speaker"),
    "channel": _("Collection method"),
    "pseudonym": _("Pseudonym"),
    "seen_on": _("Date observed"),
    "may_quote": _("May be quoted"),
    "expected": _("What was expected"),
    "happened": _("What happened"),
    "why": _("Why"),
    "next": _("From now on"),
    "novelty": _("Novelty"),
    "severity": _("Severity"),
    "loop": _("Loop"),
    "is_positive": _("Went well"),
    "is_error": _("In the error register"),
    "error_words": _("Register text"),
}
