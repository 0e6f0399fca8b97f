"""The page on which an administrator creates and revokes API keys."""

from contextlib import suppress

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods

from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.models import ApiKey
from boucle.commons.opendata.rules import ImportRefusedError
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.administrator import administrator_required
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import LineField, TextField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.territories.models import Territory


class RevokeForm(ButtonForm):
    revoke = TextField()


class KeyForm(forms.Form):
    name = LineField(label=gettext_lazy("Partner or application"), max_length=80)
    territory = forms.ModelChoiceField(
        Territory.objects.open(),
        label=gettext_lazy("Territory where it can write"),
        empty_label=gettext_lazy("All territories"),
        required=False,
    )
    per_hour = forms.IntegerField(
        label=gettext_lazy("Maximum writes an hour"), initial=60, min_value=1, max_value=10**6
    )


@require_http_methods(["GET", "HEAD", "POST"])
@administrator_required
def key_list(request: HttpRequest) -> HttpResponse:
    """List the API keys, revoke one, or create one and show its secret once."""
    if name := RevokeForm.parse(request)["revoke"]:
        with suppress(ImportRefusedError):  # already revoked
            keys.revoke_key(name=name)
        return redirect("site:api_keys")
    template = "site/setup/api_keys.html"
    listed = ApiKey.objects.select_related("territory")

    return form_pages.form_page(
        request,
        KeyForm,
        save=lambda data: keys.create_key(by=current_user.get_member(request), **data),
        next_url=lambda secret: render(request, template, {"form": KeyForm(), "secret": secret, "keys": listed}),
        error_field="name",
        template=template,
        keys=listed,
    )
