"""Forms to propose a statement and to name an opinion group."""

from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.foundation.core.form_keys import FormKeyField
from boucle.together.consultations.engine.group_matching import Profile
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.models.group_names import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH
from boucle.together.consultations.opinions.actions import LENGTH_ERROR, MAX_STATEMENT_LENGTH


class StatementForm(forms.Form):
    """The action checks the length, so that a phone never cuts a sentence as it is typed."""

    key = FormKeyField()
    text = forms.CharField(
        label=gettext_lazy("Your statement"),
        help_text=format_lazy(
            gettext_lazy("{limit} characters at most. No personal names."), limit=MAX_STATEMENT_LENGTH
        ),
        error_messages={"required": LENGTH_ERROR},
        widget=forms.Textarea({"rows": 3}),
    )


class GroupNameForm(forms.Form):
    """Name an opinion group.

    The map may be recomputed before the form is submitted. The hidden field `seen` therefore identifies the group by a
    signed summary of its votes.
    """

    letter = forms.CharField(widget=forms.HiddenInput)
    seen = forms.CharField(widget=forms.HiddenInput)
    name = forms.CharField(
        label=pgettext_lazy("group", "Name"),
        help_text=gettext_lazy("How its members would describe themselves."),
        max_length=MAX_NAME_LENGTH,
    )
    sentence = forms.CharField(label=gettext_lazy("In one sentence"), max_length=MAX_SENTENCE_LENGTH, required=False)

    def __init__(self, *args: Any, consultation: Consultation, **options: Any) -> None:
        super().__init__(*args, **options)
        self.consultation = consultation

    def clean_seen(self) -> Profile:
        try:
            leans: Profile = signing.loads(self.cleaned_data["seen"], salt=_get_signing_salt(self.consultation))
        except signing.BadSignature as error:
            raise ValidationError(_("Open this page again: it no longer says which group you saw.")) from error
        return leans


def sign_profile(consultation: Consultation, leans: Profile) -> str:
    return signing.dumps(dict(leans), salt=_get_signing_salt(consultation), compress=True)


def _get_signing_salt(consultation: Consultation) -> str:
    return f"group-name:{consultation.pk}"
