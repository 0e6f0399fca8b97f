"""Forms for schedules, rotations and cuts."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.dominos.inventory import queries
from boucle.before.dominos.inventory.forms import HoursField
from boucle.before.dominos.models import Inventory
from boucle.foundation.core.fields import DateField


class ScheduleForm(forms.Form):
    name = forms.CharField(label=pgettext_lazy("dominoes", "Name"), max_length=120)
    day = DateField(label=gettext_lazy("Day"))
    season = forms.CharField(
        label=gettext_lazy("Season"),
        help_text=gettext_lazy("A season’s schedules form one rotation, whose fairness is assessed as a whole."),
        required=False,
        max_length=60,
    )


class RotationForm(forms.Form):
    country = forms.ChoiceField(choices=(("BE", "BE"), ("FR", "FR")))
    first = DateField()
    days = forms.IntegerField()
    season = forms.CharField(max_length=60)


class CutForm(forms.Form):
    what = forms.ChoiceField(label=gettext_lazy("Item cut off"))
    start = HoursField(label=gettext_lazy("From"), required=True, help_text=gettext_lazy("Such as 17:00"))
    end = HoursField(label=gettext_lazy("Until"), required=True, help_text=gettext_lazy("After midnight: 25:30"))

    def __init__(self, *args: Any, inventory: Inventory, **options: Any) -> None:
        super().__init__(*args, **options)
        tranches = [(f"t:{name}", _("tranche %(name)s") % {"name": name}) for name in queries.list_tranches(inventory)]
        services = [(f"s:{service.code}", service.name) for service in inventory.services.order_by("name", "code")]
        field = self.fields["what"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [(str(_("Tranches")), tranches), (str(_("Services")), services)]

    def clean(self) -> dict[str, Any]:
        form_data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and form_data["end"] <= form_data["start"]:
            self.add_error("end", _("A cut ends after it begins."))
        return form_data


class ComputeForm(forms.Form):
    draws = forms.IntegerField(min_value=100, max_value=10_000)
    seed = forms.IntegerField(min_value=0, max_value=2**31 - 1)
