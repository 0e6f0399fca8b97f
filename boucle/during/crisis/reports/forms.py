"""Forms for situation reports and their readers."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.forms import BoundField
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import CapCertainty, CapSeverity
from boucle.during.crisis.forms import CountryPhoneForm
from boucle.during.crisis.models import LogEntry, SituationReport
from boucle.during.crisis.reports import citations, engine, sections
from boucle.during.crisis.reports.actions.drafts import ReportDraft, SectionEdit
from boucle.during.crisis.reports.sections import Section, SectionText
from boucle.foundation.core.fields import (
    DateTimeField,
    EmailField,
    LineField,
    PhoneField,
    TextField,
    textarea,
)

TOO_LONG = _("This is too long: %(limit_value)d characters at most.")
SEVERITIES = [
    (CapSeverity.UNKNOWN, _("not specified")),
    (CapSeverity.MINOR, _("minor: life goes on")),
    (CapSeverity.MODERATE, _("moderate: people or goods may suffer")),
    (CapSeverity.SEVERE, _("severe: people or goods are in danger")),
    (CapSeverity.EXTREME, _("extreme: many lives are in danger")),
]
CONFIDENCES = [
    (CapCertainty.UNKNOWN, _("not specified")),
    (CapCertainty.OBSERVED, _("sure: seen or checked")),
    (CapCertainty.LIKELY, _("fairly sure")),
    (CapCertainty.POSSIBLE, _("not sure: much is still to check")),
]


@dataclass(frozen=True)
class SectionEditor:
    """Template data for editing one section.

    `last` is the section's text in the previous report, if that text was not carried over. `lines` are the log entries
    suggested for the section, each with the text that would be quoted.
    """

    section: Section
    field: BoundField
    current: SectionText
    base: str
    last: str
    lines: dict[LogEntry, str]


class ReportForm(forms.Form):
    severity = forms.ChoiceField(label=_("Severity of the situation"), choices=SEVERITIES, required=False)
    confidence = forms.ChoiceField(label=_("Reliability of the information"), choices=CONFIDENCES, required=False)
    evacuated = forms.IntegerField(
        label=_("Total people evacuated"),
        help_text=_("Empty: the report counts those who are known to have left."),
        min_value=0,
        max_value=10_000_000,
        required=False,
    )
    next_at = DateTimeField(
        label=_("Next situation report"),
        required=False,
        error_messages={"invalid": _("Enter a date and time, such as 2026-07-15T22:40.")},
    )

    def __init__(
        self, data: Mapping[str, Any] | None, *, report: SituationReport, last: SituationReport | None
    ) -> None:
        initial = {name: getattr(report, name) for name in ("severity", "confidence", "next_at", "evacuated")}
        super().__init__(data, initial=initial)
        self.last_report = last
        self.current = sections.load_texts(report)
        self.last = sections.load_texts(last) if last else {}
        for section in sections.SECTIONS:
            self.fields[section.name] = TextField(
                label=section.title,
                initial=self.current[section.name].text,
                required=False,
                max_length=sections.MAX_TEXT_LENGTH,
                error_messages={"max_length": TOO_LONG},
                widget=textarea(3),
            )

    def list_editors(self, offered: Sequence[LogEntry]) -> Iterator[SectionEditor]:
        for section in sections.SECTIONS:
            if section.name == "mended" and not self.last:
                continue
            current = self.current[section.name]
            submitted_base = self.data.get(f"base-{section.name}") if self.is_bound else None
            last = self.last[section.name].text if section.starts_empty and self.last else ""
            base = submitted_base or engine.hash_text(current.text)
            entries = [entry for entry in offered if sections.choose_section(entry) == section.name]
            lines = {entry: citations.get_quotable_text(entry) for entry in entries}
            yield SectionEditor(section, self[section.name], current, base, last, lines)

    def build_draft(self, post: Mapping[str, Any]) -> ReportDraft:
        """Build the draft from a valid form. `post` holds the submitted buttons and checkboxes."""
        data = self.cleaned_data
        is_all_read = post.get("do") == "read"
        edits = {
            section.name: SectionEdit(
                text=data[section.name],
                base=str(post.get(f"base-{section.name}", "")),
                is_read=is_all_read or f"read-{section.name}" in post,
            )
            for section in sections.SECTIONS
            if section.name in post
        }
        lines = str(post.get("line", "")).split()
        return ReportDraft(
            texts=edits,
            severity=CapSeverity(data["severity"] or CapSeverity.UNKNOWN),
            confidence=CapCertainty(data["confidence"] or CapCertainty.UNKNOWN),
            next_at=data["next_at"],
            evacuated=data["evacuated"],
            lines=[int(line) for line in lines if line.isdecimal() and len(line) < 9],
            is_ready=post.get("do") == "ready",
        )


class ReaderForm(CountryPhoneForm):
    function = LineField(
        label=_("Function"),
        max_length=120,
        help_text=_("Rather than a name: “duty officer of the fire service”."),
        error_messages={"required": _("Enter the recipient’s role."), "max_length": TOO_LONG},
    )
    email = EmailField(
        label=_("Address"),
        error_messages={
            "required": _("Enter the recipient’s email address."),
            "invalid": _("Invalid email address. Example: name@example.org."),
        },
    )
    phone = PhoneField(
        label=_("Phone"),
        required=False,
        allows_short=True,
        help_text=_("Shown to staff when the email cannot be sent."),
    )
    is_for_exercises = forms.BooleanField(
        label=_("Takes part in exercises, and gets their reports too"), required=False
    )
