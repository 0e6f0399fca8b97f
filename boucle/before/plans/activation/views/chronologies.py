"""Import the chronology of a past crisis as injects, the fictional events of an exercise."""

import re
from dataclasses import dataclass
from typing import Any

from django import forms
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.plans.activation import engine, queries
from boucle.before.plans.activation.actions import injects
from boucle.before.plans.activation.forms import MAX_EXERCISE_MINUTES
from boucle.before.plans.activation.views import activations
from boucle.before.plans.models import Inject, Scenario
from boucle.commons.imports.columns import DAY, EVENT, HOUR, LINK, PLACE, TEXT, Column
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display, Row
from boucle.commons.imports.views import Undo, import_page
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import text
from boucle.foundation.core.fields import DateTimeField
from boucle.foundation.files import forms as files_forms
from boucle.foundation.files.cells import dates
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_LISTED_TITLES = 30
TIME_IN_DATE = re.compile(r"(?<=[ T])\d{1,2} ?[h:] ?(?:\d\d)?")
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
    scenario = activations.get_scenario_or_404(plan, number)
    user = request.user
    lede = _("Events from a timeline are replayed at speed, with their sources, even where they conflict.")
    return import_page(
        request,
        ChronologyImporter(scenario, user),
        form=ChronologyForm,
        undo=Undo(Inject, lambda ids: injects.remove_injects(scenario=scenario, user=user, ids=ids)),
        back_url=reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects",
        context={"title": _("Replay a past crisis"), "lede": lede},
    )


@dataclass
class ChronologyImporter(Importer[Inject]):
    scenario: Scenario
    user: User
    has_headings = True
    max_rows = 50_000
    columns = (
        Column("day", gettext_lazy("Date"), DAY, required=True),
        Column("hour", gettext_lazy("Time"), f"{HOUR}|moment|horaire"),
        Column("what", gettext_lazy("Event"), f"{EVENT}|event|fact|description|{TEXT}", required=True),
        Column("where", gettext_lazy("Location"), f"{PLACE}|ou|where"),
        Column("source", gettext_lazy("Source"), f"source|selon|origine|{LINK}"),
    )

    def prepare(self, rows: list[Row[Inject]]) -> None:
        events = _build_events([row for row in rows if text.clean_line(row["what"])])
        self.dates = {event.line: event.at for event in events if event.at}
        if not self.dates:
            raise NotAllowedError(_("No row has a valid date: use the format 14/07/2021."))
        start, end = engine.find_busiest_window(events)
        if begins_at := self.options.get("begins_at"):
            start = begins_at.replace(tzinfo=None)
            end = max(self.dates.values())
        if ends_at := self.options.get("ends_at"):
            end = ends_at.replace(tzinfo=None)
        self.by_line = injects.build_injects(
            self.scenario, engine.rescale_times(events, start, end, self.options["minutes"])
        )
        in_file = set(map(self.get_key, self.by_line.values()))
        earlier = [each for each in queries.list_injects(self.scenario) if self.get_key(each) not in in_file]
        if titles := [_("“%(words)s”") % {"words": each.title} for each in earlier[:MAX_LISTED_TITLES]]:
            note = _(
                "Earlier injects that differ from this file are kept. Edit or remove those it corrects: %(lines)s."
            )
            self.report.notes.append(note % {"lines": ", ".join(titles) + "…" * (len(earlier) > len(titles))})

    def parse(self, row: Row[Inject]) -> Inject:
        if not text.clean_line(row["what"]):
            raise NotAllowedError(_("This row has no event."))
        if row.line not in self.dates:
            raise NotAllowedError(_("This row has no valid date."))
        if row.line not in self.by_line:
            raise NotAllowedError(_("This row is outside the period played."))
        return self.by_line[row.line]

    def describe(self, record: Inject) -> Display:
        return Display(record.title, [f"+{record.minutes} min", *record.text.splitlines()])

    def get_key(self, record: Inject) -> tuple[int, str, str]:
        return record.minutes, record.title, record.text

    def find_known(self, keys: list[Any]) -> dict[Any, Inject]:
        stored = {(each.minutes, each.title): each for each in queries.list_injects(self.scenario)}
        return {key: stored[key[:2]] for key in keys if key[:2] in stored}

    def save(self, rows: list[Row[Inject]]) -> list[int]:
        new = [row.record for row in sorted(rows, key=lambda row: self.dates[row.line])]
        return injects.create_injects(scenario=self.scenario, user=self.user, injects=new)

    def summarize(self, count: int) -> str:
        return ngettext("%(number)d inject was added.", "%(number)d injects were added.", count) % {"number": count}


def _build_events(rows: list[Row[Inject]]) -> list[engine.Event]:
    order = dates.detect_date_order(row["day"] for row in rows)
    lines = []
    for row in rows:
        day, hour, what, where, source = (text.clean_line(row[each.name]) for each in ChronologyImporter.columns)
        # The place, time and source are shown below the event, because sources may disagree.
        origin = ", ".join(filter(None, (where, f"{day} {hour}".strip())))
        origin += "\n\n" + _("According to: %(source)s") % {"source": source} if source else ""
        hour = text.fold(hour or "".join(TIME_IN_DATE.findall(day)[:1]))
        lines.append((row.line, dates.parse_date(day, order).value if day else None, hour, what, origin))
    return engine.build_events(lines)
