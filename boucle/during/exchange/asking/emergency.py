"""The rule that no form error holds up a possible emergency."""

from typing import Any

from django.core.exceptions import NON_FIELD_ERRORS
from django.utils.translation import gettext as _

from boucle.foundation.core import text as texts
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm

MAX_TEXT_LENGTH = 10_000
TRUNCATED = {"name": 80, "phone": 30, "address": 200}  # kept as far as their columns allow


class EmergencyForm(DangerForm):
    """List it first among the bases, so that it sees every error. Invalid input is kept for staff in `alarm`."""

    alarm = ""  # empty: no sign of danger

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        text = self._get_raw("text")
        # A text that staff have already read raises no second alarm when another field is corrected.
        is_new = text != self.initial.get("text")
        if self.declares_danger or (is_new and detector.may_be_in_danger(text)):
            lines = [_("The form says that somebody may be in danger.")] if self.declares_danger else []
            self.alarm = "\n".join(filter(None, [*lines, text, *self._drop_errors(data)]))
            data["text"] = text or self.initial.get("text", "")
        return data

    def _drop_errors(self, data: dict[str, Any]) -> list[str]:
        """Returns the rejected input, labelled. The hard limit on requests, which is no field's error, stays."""
        rejected = []
        for name in [each for each in self.errors if each != NON_FIELD_ERRORS]:
            del self.errors[name]
            field, raw = self.fields[name], self._get_raw(name)
            data[name] = texts.clean_line(raw)[: TRUNCATED[name]] if name in TRUNCATED else field.to_python(None)
            if raw and name != "text":
                rejected.append(f"{field.label or name} — {raw}")
        return rejected

    def _get_raw(self, name: str) -> str:
        return texts.clean(str(self.data.get(name) or ""))[:MAX_TEXT_LENGTH]
