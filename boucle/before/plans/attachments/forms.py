"""The form that attaches a file to a plan."""

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.fields import DocumentField


class AttachmentForm(forms.Form):
    file = DocumentField(label=_("File to attach"), help_text=_("A map, an agreement, an order… up to 30 MB."))
