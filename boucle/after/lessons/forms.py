"""Fields shared by the forms of the lessons app."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation


def validate_not_future(day: date) -> None:
    if day > clock.today():
        raise forms.ValidationError(_("This date is in the future: check it."))


class EventField(forms.ModelChoiceField):  # type: ignore[type-arg]  # generic only in the stubs
    def label_from_instance(self, obj: Situation) -> str:
        return obj.label


def build_event_field(label: Any) -> Any:
    return EventField(
        label=label, queryset=Situation.objects.none(), required=False, empty_label=gettext_lazy("None of these")
    )


class EventChoiceForm(forms.Form):
    def __init__(self, *args: Any, events: Sequence[Situation], **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["event"]
        assert isinstance(field, forms.ModelChoiceField)
        situations = Situation.objects.filter(pk__in=[situation.pk for situation in events])
        field.queryset = situations.order_by("-activated_at", "-id")
