"""The closing form: every box is unticked at first, and an unticked box ends nothing."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.db.models import Model

from boucle.commons.moderation.forms.situation_close import CloseForm, KnownNumbers
from boucle.during.watch.closing.actions import Choices
from boucle.during.watch.closing.queries import Inventory


class ClosingForm(CloseForm):
    end_activation = forms.BooleanField(required=False)

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        offered: dict[str, Sequence[Model]] = {
            "end_alerts": inventory.alerts,
            "end_notices": inventory.notices,
            "cancel_tasks": inventory.tasks,
        }
        for name, rows in offered.items():
            self.fields[name] = KnownNumbers(required=False, choices=[(row.pk, "") for row in rows])

    def get_choices(self) -> Choices:
        if not self.is_valid():
            return Choices()
        return Choices(
            alert_ids=self.cleaned_data["end_alerts"],
            notice_ids=self.cleaned_data["end_notices"],
            task_ids=self.cleaned_data["cancel_tasks"],
            ends_activation=self.cleaned_data["end_activation"],
            hand_over=self.hand_over(),
        )

    def list_answers(self) -> list[tuple[str, str]]:
        """For the hidden fields of the preview."""
        answers = dict(self.cleaned_data)
        ticked = [("end_activation", "on")] if answers.pop("end_activation") else []
        return ticked + [(name, str(pk)) for name, ids in answers.items() for pk in sorted(ids)]
