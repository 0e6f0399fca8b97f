"""Form for a photo and its alt text."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core.fields import ImageField, LineField


class PhotoForm(forms.Form):
    photo = ImageField(
        label=gettext_lazy("A photo"),
        help_text=gettext_lazy("Of the place, without a recognisable face. Its hidden data (place, date) is removed."),
        required=False,
    )
    photo_description = LineField(
        label=gettext_lazy("Photo description"),
        help_text=gettext_lazy("For people who cannot see it: a green door, three steps."),
        required=False,
        max_length=200,
    )

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if data.get("photo") and not data.get("photo_description") and "photo_description" not in self.errors:
            self.add_error("photo_description", _("Briefly describe the photo."))
        return data
