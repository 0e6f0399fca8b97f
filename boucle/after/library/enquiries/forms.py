"""A reader's request, and the coordinator's answer."""

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.fields import EmailField, LineField, TextField, textarea
from boucle.foundation.guard.forms import GuardedForm


class EnquiryForm(GuardedForm):
    needs_proof = False  # a coordinator reads it before anybody else is written to
    name = LineField(label=_("Your name or organisation"), max_length=80)
    email = EmailField(
        label=_("Email"), help_text=_("Given only to the site’s team and to the author."), max_length=254
    )
    message = TextField(label=_("What you would like to do"), max_length=2000, widget=textarea(4))


class AnswerForm(forms.Form):
    answer = forms.ChoiceField(
        label=_("What to do with it"),
        choices=[
            ("email", _("Email it to the author")),
            ("done", _("I have passed it on myself")),
            ("declined", _("Do not pass it on")),
        ],
        initial="email",
        widget=forms.RadioSelect,
    )
    email = EmailField(
        label=_("The author’s email"), help_text=_("The reader does not see it."), max_length=254, required=False
    )

    def clean_email(self) -> str:
        if self.cleaned_data.get("answer") != "email":
            return ""
        if not self.cleaned_data["email"]:
            raise forms.ValidationError(_("Enter the author’s email."))
        return str(self.cleaned_data["email"])
