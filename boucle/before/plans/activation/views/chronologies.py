"""Import the chronology of a past crisis as injects, the fictional events of an exercise."""

import re
from collections.abc import Sequence
from typing import Any, BinaryIO

from django import forms
from django.contrib import messages
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.plans.activation import engine, queries
from boucle.before.plans.activation.actions.injects import build_injects, create_injects
from boucle.before.plans.activation.forms import MAX_EXERCISE_MINUTES
from boucle.before.plans.activation.views import activations
from boucle.before.plans.models import Scenario
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import text
from boucle.foundation.core.fields import DateTimeField
from boucle.foundation.files import forms as files_forms
from boucle.foundation.files.cells import dates
from boucle.foundation.files.engine.headers import normalize_header
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions

MAX_LISTED_LINES = 30
TIME_IN_DATE = re.compile(r"(?<=[ T])\d{1,2} ?[h:] ?(?:\d\d)?")
HEADER_ALIASES = {
    "day": ("date", "jour", "day"),
    "hour": ("heure", "hour", "time", "moment", "horaire"),
    "what": ("fait", "evenement", "quoi", "description", "event", "fact", "what", "texte", "message"),
    "where": ("lieu", "ou", "commune", "where", "place"),
    "source": ("source", "selon", "origine", "lien", "url"),
}
DEFAULT_MINUTES = 120
MAX_UPLOAD_BYTES = 5_000_000


class ChronologyForm(forms.Form):
    file = files_forms.SpreadsheetField(
        max_bytes=MAX_UPLOAD_BYTES,
        label=gettext_lazy("File"),
        help_text=gettext_lazy("One row per event: date, time, event, place and source."),
        error_messages={"required": gettext_lazy("Choose a file.")},
    )
    minutes = forms.IntegerField(
        label=gettext_lazy("Playing time (minutes)"),
        min_value=10,
        max_value=MAX_EXERCISE_MINUTES,
        initial=DEFAULT_MINUTES,
    )
    begins_at = DateTimeField(
        label=gettext_lazy("From"),
        help_text=gettext_lazy("Empty: the two days with the most events."),
        required=False,
    )
    ends_at = DateTimeField(label=gettext_lazy("Until"), required=False)


@member_view("GET", "POST")
def upload_chronology(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Import a file of events as injects, compressed to the exercise's length."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    scenario, user = activations.get_scenario_or_404(plan, number), request.user
    url = reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects"

    def save(data: dict[str, Any]) -> None:
        notes: list[str] = []
        count = _import_chronology(scenario, user, data, notes)
        message = ngettext("%(number)d inject was added.", "%(number)d injects were added.", count)
        messages.success(request, message % {"number": count})
        if notes:
            messages.warning(request, " ".join(notes))

    return form_actions.form_page(
        request,
        ChronologyForm,
        title=_("Replay a past crisis"),
        lede=_("Events from a timeline are replayed at speed, with their sources, even where they conflict."),
        submit_label=_("Add the injects"),
        cancel_url=url,
        save=save,
        next_url=url,
    )


def _import_chronology(scenario: Scenario, user: User, cleaned: dict[str, Any], notes: list[str]) -> int:
    events = parse_events(cleaned["file"], cleaned["file"].name, notes)
    if not any(event.at for event in events):
        raise NotAllowedError(_("No row has a valid date: use the format 14/07/2021."))
    start, end = engine.find_busiest_window(events)
    if cleaned["begins_at"]:
        start = cleaned["begins_at"].replace(tzinfo=None)
        end = max(event.at for event in events if event.at)
    if cleaned["ends_at"]:
        end = cleaned["ends_at"].replace(tzinfo=None)
    undated = [event.line for event in events if event.at is None]
    outside = [event.line for event in events if event.at and not start <= event.at <= end]
    notes += _format_lines(_("Lines not imported, because they have no valid date: %(lines)s."), undated)
    notes += _format_lines(_("Lines not imported, because they are outside the period played: %(lines)s."), outside)
    timed_events = engine.rescale_times(events, start, end, cleaned["minutes"])
    notes += _warn_about_earlier_injects(scenario, timed_events)
    return create_injects(scenario=scenario, user=user, timed_events=timed_events)


def _warn_about_earlier_injects(scenario: Scenario, timed_events: list[tuple[int, engine.Event]]) -> list[str]:
    """Return a warning that lists the scenario's existing injects (fictional events) missing from the file.

    The import keeps those injects, although the user may have meant to replace them.
    """
    in_file = {(each.minutes, each.title, each.text) for each in build_injects(scenario, timed_events)}
    titles = [
        _("“%(words)s”") % {"words": each.title}
        for each in queries.list_injects(scenario)
        if (each.minutes, each.title, each.text) not in in_file
    ]
    message = _("Earlier injects that differ from this file are kept. Edit or remove those it corrects: %(lines)s.")
    return _format_lines(message, titles)


def _format_lines(message: str, lines: Sequence[int | str]) -> list[str]:
    listed = [*map(str, lines[:MAX_LISTED_LINES]), *["…"] * (len(lines) > MAX_LISTED_LINES)]
    return [message % {"lines": ", ".join(listed)}] if lines else []


def parse_events(file: BinaryIO, name: str, notes: list[str]) -> list[engine.Event]:
    """Return the file's events. Append to `notes` the parser's warnings and the lines that were not imported."""
    names = {alias: field for field, aliases in HEADER_ALIASES.items() for alias in aliases}
    try:
        table = files.read_table(file, name=name, known=list(names))
        rows = list(table.rows)
    except files.UnreadableFileError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    fields = {
        names[normalize_header(column)]: column
        for column in reversed(table.columns)
        if normalize_header(column) in names
    }
    if not {"day", "what"} <= set(fields):
        raise NotAllowedError(_("Two columns are needed: “date” and “event”. Rename them and import the file again."))
    order = dates.detect_date_order(row.cells.get(fields["day"], "") for row in rows)
    lines, unread = [], []
    for row in rows:
        cells = {field: text.clean_line(row.cells.get(column, "")) for field, column in fields.items()}
        if row.problem or not cells["what"]:
            unread.append(row.line)
            continue
        day = dates.parse_date(cells["day"], order).value if cells["day"] else None
        hour = text.fold(cells.get("hour") or "".join(TIME_IN_DATE.findall(cells["day"])[:1]))
        lines.append((row.line, day, hour, cells["what"], _format_origin(cells)))
    notes += [_(note.message) % note.values for note in table.notes]
    notes += _format_lines(_("Lines not imported, because they are malformed or have no event: %(lines)s."), unread)
    return engine.build_events(lines)


def _format_origin(cells: dict[str, str]) -> str:
    """Format a row's place, time and source, which are shown below the event because sources may disagree."""
    when = " ".join(filter(None, (cells["day"], cells.get("hour", ""))))
    description = ", ".join(filter(None, (cells.get("where", ""), when)))
    source = cells.get("source", "")
    return "\n\n".join(
        filter(None, (description, _("According to: %(source)s") % {"source": source} if source else ""))
    )
