"""Show a run's stored rows in the report that all imports share."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.commons.imports import report, views
from boucle.commons.opendata.actions.fiches import RowResult
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun

MAX_REMARKS = 100  # the CSV report has them all
OUTCOMES: dict[str, report.Outcome] = {
    Outcome.IMPORTED: report.Outcome.NEW,
    Outcome.REVISED: report.Outcome.UPDATED,
    Outcome.SKIPPED: report.Outcome.LEFT_OUT,
}
SHOWN_FIELDS = ("theme", "address", "place", "hours", "public_phone", "public_email", "access", "text")


def build_context(run: ImportRun, previews: Sequence[tuple[ImportRow, RowResult]]) -> dict[str, Any]:
    """List the previewed fiches, then the other rows that have a remark."""
    remarks = run.rows.exclude(sentence="").exclude(pk__in=[row.pk for row, _result in previews])
    remarks = remarks.alias(is_fine=Q(doubt="") & ~Q(outcome=Outcome.SKIPPED))
    first = remarks.order_by("-has_personal_data", "is_fine", "number")[:MAX_REMARKS]
    stored = [(row, RowResult(Outcome(row.outcome), row.sentence, row.title)) for row in first]
    rows = [_build_row(row, result) for row, result in (*previews, *stored)]
    context = views.describe_report(report.Report(rows), run.territory)
    return context | {"unseen": 0 if run.stage == Stage.READ else remarks.count() - len(stored)}


def _build_row(row: ImportRow, result: RowResult) -> report.Row[None]:
    fields = result.fields or {}
    details = [str(fields.get(name) or "").removeprefix("- ") for name in SHOWN_FIELDS]
    details = [
        _("Full at the moment") if fields.get("is_full") else "",
        *(each for each in details if each != result.title),
    ]
    display = report.Display(result.title or "–", details, fields.get("lat"), fields.get("lon"))
    is_held = not fields or row.problem or row.has_personal_data
    remark = row.sentence or (result.message if is_held else row.doubt)
    outcome = OUTCOMES.get(row.outcome or result.outcome, report.Outcome.KNOWN)
    return report.Row(row.number, {}, display, outcome, [remark] if remark else [])
