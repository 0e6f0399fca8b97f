"""Validate a log entry, whether it comes from the page's form or from a browser's offline queue."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import OPEN_ENTRY_KINDS, Channel, Direction, EntryKind, Priority
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import LogEntry, Room, Signal
from boucle.foundation.core import ids, text
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.core.fields import DateTimeField, FlagField, LineField, TextField
from boucle.foundation.core.forms import ButtonForm

MAX_ROLES = 20
MAX_LENGTH_ERROR = gettext_lazy("This is too long: %(limit_value)d characters at most.")
INVALID_DATETIME_ERROR = gettext_lazy("Enter a date and time, such as 2026-07-15T22:40.")


class RolesField(forms.Field):
    widget = forms.CheckboxSelectMultiple

    def clean(self, value: Any) -> list[str]:
        if value is None or value == "":
            return []
        if not isinstance(value, list) or len(value) > MAX_ROLES:
            raise forms.ValidationError(_("Choose the roles one by one, %(limit)d at most.") % {"limit": MAX_ROLES})
        return list(dict.fromkeys(name for each in value if (name := text.clean_line(str(each))[:60])))


class EntryForm(forms.Form):
    """Form for a log entry. `settles` is the number of the entry that it resolves, and `signal` is a signal's id."""

    uid = forms.UUIDField(
        required=False, error_messages={"invalid": gettext_lazy("This entry has no valid identifier.")}
    )
    text = TextField(max_length=4000, error_messages={"required": gettext_lazy("Describe what happened.")})
    kind = forms.ChoiceField(
        choices=EntryKind.choices,
        required=False,
        error_messages={"invalid_choice": gettext_lazy("Select an entry type from the list.")},
    )
    direction = forms.ChoiceField(choices=Direction.choices, required=False)
    channel = forms.ChoiceField(choices=[("", ""), *Channel.choices], required=False)
    sender = LineField(max_length=120, required=False)
    recipient = LineField(max_length=120, required=False)
    happened_at = DateTimeField(required=False, is_past=True, error_messages={"invalid": INVALID_DATETIME_ERROR})
    priority = forms.TypedChoiceField(choices=Priority.choices, coerce=int, empty_value="0", required=False)
    reason = LineField(max_length=1000, required=False)
    rests_on = LineField(max_length=500, required=False)
    due_at = DateTimeField(required=False, error_messages={"invalid": INVALID_DATETIME_ERROR})
    asked_roles = RolesField(required=False)
    settles = forms.IntegerField(required=False, min_value=1, max_value=10**9)
    signal = forms.IntegerField(required=False, min_value=1, max_value=10**15)

    def __init__(self, data: Mapping[str, Any] | None = None, *args: Any, room: Room, **options: Any) -> None:
        super().__init__(data, *args, **options)
        self.room = room
        for field in self.fields.values():
            field.error_messages.setdefault("max_length", MAX_LENGTH_ERROR)

    def clean_settles(self) -> LogEntry | None:
        number = self.cleaned_data["settles"]
        if number is None:
            return None
        entry = self.room.entries.filter(number=number).first()
        if entry is None:
            raise forms.ValidationError(_("This log has no entry %(number)d.") % {"number": number})
        if entry.kind not in OPEN_ENTRY_KINDS:
            raise forms.ValidationError(_("Entry %(number)d has nothing pending.") % {"number": number})
        return entry

    def clean_signal(self) -> Signal | None:
        number = self.cleaned_data["signal"]
        signal = self.room.signals.filter(pk=number).first() if number is not None else None
        if number is not None and signal is None:
            raise forms.ValidationError(_("This room has no signal %(number)d.") % {"number": number})
        return signal

    def build_draft(self, files: Sequence[Attachment] = ()) -> EntryDraft:
        data = self.cleaned_data
        return EntryDraft(
            text=data["text"],
            uid=data["uid"] or ids.uuid7(),
            happened_at=data["happened_at"],
            kind=EntryKind(data["kind"] or EntryKind.NOTE),
            direction=Direction(data["direction"] or Direction.INSIDE),
            channel=data["channel"],
            sender=data["sender"],
            recipient=data["recipient"],
            priority=Priority(int(data["priority"])),
            reason=data["reason"],
            rests_on=data["rests_on"],
            due_at=data["due_at"],
            asked_roles=data["asked_roles"],
            settles=data["settles"],
            signal=data["signal"],
            files=files,
        )

    def format_errors(self) -> str:
        errors: Iterable[Any] = self.errors.values()
        return " ".join(dict.fromkeys(str(message) for each in errors for message in each))


class StrikeForm(ButtonForm):
    why = LineField()
    corrected = FlagField()


class AcknowledgeForm(ButtonForm):
    line = LineField()
    query = LineField()  # the log's filters, to return to


class RedactionForm(forms.Form):
    passages = forms.CharField(
        label=gettext_lazy("Words to redact"),
        help_text=gettext_lazy("One passage per line. This cannot be undone."),
        max_length=6000,
        widget=forms.Textarea(attrs={"rows": 3}),
    )

    def __init__(self, *args: Any, entry: LogEntry, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if files := list(entry.files.filter(size__gt=0).values_list("pk", "name")):
            self.fields["passages"].required = False
            self.fields["files"] = forms.TypedMultipleChoiceField(
                label=_("Attachments to delete"),
                choices=files,
                coerce=int,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )

    def clean_passages(self) -> list[str]:
        return list(dict.fromkeys(filter(None, map(text.clean_line, self.cleaned_data["passages"].splitlines()))))
