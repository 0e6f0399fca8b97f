"""The forms with which a commune is invited, presents itself and leaves."""

from django import forms
from django.utils.translation import gettext_lazy as _


class InviteCommuneForm(forms.Form):
    email = forms.EmailField(
        label=_("Email address of the town hall"),
        help_text=_("Whoever accepts becomes the commune's coordinator."),
        max_length=254,
        widget=forms.EmailInput(attrs={"autocomplete": "off"}),
    )
