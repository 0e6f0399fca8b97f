"""Forms with which a visitor reports a problem with a fiche, writes to its author, or claims to own it."""

from functools import cached_property

from django import forms
from django.utils.translation import gettext_lazy

from boucle.foundation.core.fields import EmailField, LineField, PhoneField, TextField
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions as lifecycle_actions


class FreeTextForm(DangerForm, GuardedForm):
    """Base for visitors' text forms. It detects danger, since somebody in an emergency may use the wrong form."""

    @cached_property
    def is_urgent(self) -> bool:
        """Whether referents are alarmed.

        The detector is not trained on listings, and flags a fifth of the calm ones. So its author's word outranks it,
        unless the words leave little doubt.
        """
        if self.is_said_to_be_calm():
            return detector.is_plain_danger(self._words)
        return self.is_help_request()

    def is_said_to_be_calm(self) -> bool:
        return self.cleaned_data.get("in_danger") == "no"

    def is_help_request(self) -> bool:
        return self.declares_danger or detector.may_be_in_danger(self._words)

    @property
    def _words(self) -> str:
        return "\n".join(filter(None, map(self.cleaned_data.get, ("title", "text"))))


class ReportForm(FreeTextForm):
    needs_proof = False  # no proof of work: blocking a real report is worse than letting spam through
    text = TextField(
        label=gettext_lazy("Problem found"),
        help_text=gettext_lazy("For example: the door is closed on Mondays. Write no name: referents read this."),
        max_length=1000,
        error_messages={"required": gettext_lazy("Briefly describe the problem.")},
    )
    is_closed_today = forms.BooleanField(label=gettext_lazy("It is closed today"), required=False)


class MessageForm(FreeTextForm):
    text = TextField(
        label=gettext_lazy("Your message"),
        help_text=gettext_lazy(
            "If somebody may be in danger, the referents read it too: say where, and how to reach you."
        ),
        max_length=2000,
        error_messages={"required": gettext_lazy("Enter your message.")},
    )
    email = EmailField(
        label=gettext_lazy("Your email, for a reply"),
        help_text=gettext_lazy("Passed on with your message so that they can answer; deleted within a week."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )


class ClaimForm(GuardedForm):
    phone_country = ""
    organisation = LineField(
        label=gettext_lazy("Organisation"),
        max_length=120,
        widget=forms.TextInput(attrs={"autocomplete": "organization"}),
        error_messages={"required": gettext_lazy("Enter your organisation’s name.")},
    )
    email = EmailField(
        label=gettext_lazy("Work email"),
        help_text=gettext_lazy("Never shown. The private link of the listing is sent there once a referent agrees."),
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
        error_messages={"required": gettext_lazy("Enter the email address to send the private link to.")},
    )
    phone = PhoneField(label=gettext_lazy("Telephone, kept private"), required=False)
    reason = TextField(
        label=gettext_lazy("Why this listing is yours"),
        max_length=1000,
        error_messages={"required": gettext_lazy("Briefly explain why this listing is yours.")},
    )

    def contact(self) -> lifecycle_actions.ContactDetails:
        return lifecycle_actions.ContactDetails(email=self.cleaned_data["email"], phone=self.cleaned_data["phone"])
