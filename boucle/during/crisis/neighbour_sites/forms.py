"""Forms to set up a neighbouring site, and to validate the steps of a request."""

from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import RequestStepKind
from boucle.during.crisis.models import NeighbourSite
from boucle.during.crisis.models.neighbour_sites import REQUEST_TYPES
from boucle.during.crisis.neighbour_sites import engine
from boucle.during.crisis.teams.forms import MAX_QUANTITY
from boucle.foundation.core import http_client
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import IdField, LineField, PhoneField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.forms import ButtonForm


class SiteForm(forms.Form):
    name = LineField(label=_("Name of the town or authority"), max_length=120)
    url = LineField(
        label=_("URL of its territory's home page"), help_text="https://entraide.example/t/trooz/", max_length=400
    )
    phone = PhoneField(label=_("Phone number of its crisis team"))
    key = forms.RegexField(
        r"^[A-Za-z0-9_-]{20,100}\Z",
        label=_("Shared key"),
        help_text=_("Paste the key that the other site gave you. Leave empty to create one, then give it to them."),
        error_messages={"invalid": _("Paste the whole key.")},
        required=False,
        strip=True,
    )
    is_on = forms.BooleanField(label=_("Follow this site and exchange requests with it"), required=False, initial=True)

    def clean_url(self) -> str:
        url = engine.find_home_url(fit(NeighbourSite, "url", http_client.normalize_url(self.cleaned_data["url"])))
        # Each request carries the shared key, so a site served over HTTPS must not send requests over plain HTTP.
        if not url or (url.startswith("http:") and settings.ORIGIN.startswith("https:")):
            raise forms.ValidationError(_("Enter a URL like the example, with https and /t/."))
        return url


class RequestForm(forms.Form):
    form_key = FormKeyField()
    quantity = forms.IntegerField(label=_("Units or people"), min_value=1, max_value=MAX_QUANTITY, initial=1)
    note = LineField(
        label=_("Where, when and for how long"),
        help_text=_("This goes into both logs: do not name any resident."),
        max_length=500,
        required=False,
    )


class GroupRequestForm(RequestForm):
    variety = forms.ChoiceField(label=_("Kind of need"), choices=[("", "—"), *REQUEST_TYPES])
    name = LineField(label=_("What you need"), help_text=_("Such as: a motor pump."), max_length=160)

    field_order = ["variety", "name"]


class AskForm(RequestForm):
    neighbour = forms.ModelChoiceField(NeighbourSite.objects.none(), label=_("Neighbouring site"), empty_label=None)
    name = LineField(label=_("Equipment or team"), max_length=160)

    def __init__(self, *args: Any, territory_id: int, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["neighbour"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = NeighbourSite.objects.filter(territory=territory_id, is_on=True).only("name")


class AnswerForm(ButtonForm):
    request = IdField()
    is_read = forms.BooleanField(required=False)


class StepForm(forms.Form):
    kind = forms.ChoiceField(choices=RequestStepKind.choices)
    quantity = forms.IntegerField(min_value=1, max_value=MAX_QUANTITY, required=False)
    note = LineField(max_length=500, required=False)


class MessageForm(StepForm):
    uid = forms.UUIDField()
    name = LineField(max_length=160)
    is_exercise = forms.BooleanField(required=False)
