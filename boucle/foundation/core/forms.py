"""The base class of model forms."""

from typing import Any

from django import forms
from django.db import models

from boucle.foundation.core.fields import DateField, LineField, TextField

FIELD_CLASSES = {models.CharField: LineField, models.TextField: TextField, models.DateField: DateField}


def _build_field(field: "models.Field[Any, Any]", **options: Any) -> forms.Field | None:
    if field.choices:
        options["choices"] = field.get_choices(include_blank=field.blank)
    elif type(field) in FIELD_CLASSES:
        options["form_class"] = FIELD_CLASSES[type(field)]
    return field.formfield(**options)


class ModelForm(forms.ModelForm):  # type: ignore[type-arg]  # generic only in the stubs
    """A ModelForm that never modifies its instance. Pass its `cleaned_data` to an action, which does the saving."""

    class Meta:
        formfield_callback = _build_field

    def _post_clean(self) -> None:
        """Leave the instance unchanged: the action checks permissions, then validates and saves the row."""
