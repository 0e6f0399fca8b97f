"""Forms to add and commit a resource."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.models import Room
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.tasks.models import Task

MAX_QUANTITY = 1_000_000


class ResourceForm(forms.Form):
    form_key = FormKeyField()
    name = LineField(label=_("Equipment or team"), max_length=160)
    quantity = forms.IntegerField(
        label=_("Units or people"), min_value=1, max_value=MAX_QUANTITY, required=False, initial=1
    )
    is_team = forms.BooleanField(label=_("It is a team"), required=False)


class CommitmentForm(forms.Form):
    form_key = FormKeyField()
    quantity = forms.IntegerField(label=_("Units or people"), min_value=1, max_value=MAX_QUANTITY, initial=1)
    task = forms.ModelChoiceField(
        Task.objects.none(),
        label=_("For which task"),
        required=False,
        empty_label="—",
        error_messages={"invalid_choice": _("This task has ended: choose another one.")},
    )
    place = LineField(label=_("Where"), help_text=_("Empty: the place of the task."), max_length=200, required=False)

    def __init__(self, *args: Any, room: Room, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["task"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = room.situation.tasks.open().order_by("-id")
