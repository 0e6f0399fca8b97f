"""The form that requests a panel draw."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.together.consultations.panel.views import ACCEPTED_EXTENSIONS, MAX_FILE_BYTES

MAX_SEED = 2**31 - 1  # limit of the database column


def _validate_file_size(file: Any) -> None:
    if file.size > MAX_FILE_BYTES:
        raise ValidationError(_("This file is larger than 2 MB: split it."))


class DrawForm(forms.Form):
    pool = forms.FileField(
        label=gettext_lazy("Pool for the draw (pool.csv)"),
        help_text=gettext_lazy("Columns: id, then one for each category; name and email to invite."),
        widget=forms.FileInput(attrs={"accept": ACCEPTED_EXTENSIONS}),
        validators=[_validate_file_size],
    )
    quotas = forms.FileField(
        label=gettext_lazy("The quotas (quotas.csv)"),
        help_text=gettext_lazy("Columns: category, value, min, max."),
        widget=forms.FileInput(attrs={"accept": ACCEPTED_EXTENSIONS}),
        validators=[_validate_file_size],
    )
    seed = forms.IntegerField(
        label=gettext_lazy("Public seed"),
        help_text=gettext_lazy("A number that nobody here chose: a lottery result, a date announced beforehand."),
        min_value=0,
        max_value=MAX_SEED,
    )
    size = forms.IntegerField(
        label=gettext_lazy("People to draw"),
        help_text=gettext_lazy("Leave blank for the midpoint of what the quotas allow."),
        min_value=1,
        max_value=2000,
        required=False,
    )
