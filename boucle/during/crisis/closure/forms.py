"""Forms to close a situation, which by default ends nothing, and to merge it."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.db.models import Model
from django.utils.translation import gettext as _

from boucle.commons.moderation.forms.situation_close import CloseForm, IdSetField
from boucle.during.crisis.closure.actions.situation import ClosingChoices
from boucle.during.crisis.closure.queries import Inventory
from boucle.during.crisis.open_items.duplicate_crises import select_mergeable
from boucle.foundation.core import formatting
from boucle.foundation.situations.models import Situation


class ClosingForm(CloseForm):
    step = forms.CharField(required=False)

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        offered: dict[str, Sequence[Model]] = {
            "end_alerts": inventory.alerts,
            "end_notices": inventory.notices,
            "close_shelters": inventory.shelters,
            "cancel_tasks": inventory.tasks,
        }
        for name, rows in offered.items():
            self.fields[name] = IdSetField(required=False, choices=[(row.pk, "") for row in rows])

    def get_choices(self) -> ClosingChoices:
        if not self.is_valid():
            return ClosingChoices()
        return ClosingChoices(
            alert_ids=self.cleaned_data["end_alerts"],
            notice_ids=self.cleaned_data["end_notices"],
            shelter_ids=self.cleaned_data["close_shelters"],
            task_ids=self.cleaned_data["cancel_tasks"],
            hand_over=self.get_hand_over(),
        )

    def list_hidden_fields(self) -> list[tuple[str, str]]:
        return [(name, str(pk)) for name, ids in self.cleaned_data.items() if name != "step" for pk in sorted(ids)]


class MergeForm(forms.Form):
    def __init__(self, *args: Any, situation: Situation, **options: Any) -> None:
        super().__init__(*args, **options)
        others = {str(each.pk): each for each in select_mergeable(situation)}
        self.fields["into"] = forms.TypedChoiceField(
            label=_("Crisis to keep, with its name and public instructions"),
            choices=[
                (pk, f"{it.name} · {formatting.format_numeric_datetime(it.activated_at)}") for pk, it in others.items()
            ],
            coerce=others.__getitem__,
            widget=forms.RadioSelect,
        )
