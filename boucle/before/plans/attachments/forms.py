"""The form that attaches a file to a plan."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

MAX_MEGABYTES = 30


class DocumentField(forms.FileField):
    def validate(self, value: Any) -> None:
        super().validate(value)
        if value and value.size > MAX_MEGABYTES * 1_000_000:
            message = _("This file is larger than %(limit)s MB. Compress its images, or split it.")
            raise forms.ValidationError(message, "too_large", {"limit": MAX_MEGABYTES})


class AttachmentForm(forms.Form):
    file = DocumentField(label=_("File to attach"), help_text=_("A map, an agreement, an order… up to 30 MB."))
