"""Form mixin that accepts a possible emergency even if the form is invalid."""

from typing import Any

from django.core.exceptions import NON_FIELD_ERRORS
from django.utils.translation import gettext as _

from boucle.foundation.core import text as core_text
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm

MAX_TEXT_LENGTH = 10_000
TRUNCATED_FIELDS = {"name": 80, "phone": 30, "address": 200}  # these fields are truncated to their column lengths


class EmergencyForm(DangerForm):
    """Accept a possible emergency despite validation errors, saving the invalid input in `alarm` for staff.

    List this mixin first among the bases, so that it sees every error.
    """

    alarm = ""  # empty: no sign of danger

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        text = self._get_raw("text")
        # Staff have already read an unchanged text, so correcting another field raises no new alarm.
        is_new = text != self.initial.get("text")
        if self.declares_danger or (is_new and detector.may_be_in_danger(text)):
            lines = [_("The form says that somebody may be in danger.")] if self.declares_danger else []
            self.alarm = "\n".join(filter(None, [*lines, text, *self._drop_errors(data)]))
            data["text"] = text or self.initial.get("text", "")
        return data

    def _drop_errors(self, data: dict[str, Any]) -> list[str]:
        """Clear the field errors and return the rejected values with their labels.

        Non-field errors, such as the rate limit, are kept.
        """
        rejected = []
        for name in [key for key in self.errors if key != NON_FIELD_ERRORS]:
            del self.errors[name]
            field = self.fields[name]
            raw = self._get_raw(name)
            data[name] = (
                core_text.clean_line(raw)[: TRUNCATED_FIELDS[name]]
                if name in TRUNCATED_FIELDS
                else field.to_python(None)
            )
            if raw and name != "text":
                rejected.append(f"{field.label or name} — {raw}")
        return rejected

    def _get_raw(self, name: str) -> str:
        return core_text.clean(str(self.data.get(name) or ""))[:MAX_TEXT_LENGTH]
