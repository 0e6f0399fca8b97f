"""Forms with which a visitor reports a problem with a fiche, writes to its author, or claims to own it."""

from functools import cached_property
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.foundation.core import form_keys
from boucle.foundation.core.fields import EmailField, LineField, PhoneField, TextField
from boucle.foundation.danger import detector
from boucle.foundation.danger.forms import DangerForm
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions as lifecycle_actions


class FreeTextForm(DangerForm, GuardedForm):
    """Base for visitors' text forms. It detects danger, since somebody in an emergency may use the wrong form."""

    @cached_property
    def is_urgent(self) -> bool:
        """Whether referents are alarmed: by the author's word, or by words that leave little doubt.

        The detector is not trained on listings, and flags a fifth of the calm ones.
        """
        return self.declares_danger or detector.is_plain_danger(self._words)

    def is_help_request(self) -> bool:
        return self.declares_danger or detector.may_be_in_danger(self._words)

    @property
    def _words(self) -> str:
        return "\n".join(filter(None, map(self.cleaned_data.get, ("title", "text"))))


class AboutListingForm(FreeTextForm):
    """Base for a report and a message, whose receipt may ask about a danger and send them again with the answer."""

    @property
    def is_in_doubt(self) -> bool:
        """Whether only the detector fears a danger, and the author has not said. The receipt then asks them."""
        return not (self.is_urgent or self.cleaned_data.get("in_danger")) and self.is_help_request()

    def clean(self) -> dict[str, Any]:
        """Leave the answer out of the form's key, so that the second sending is the same report or message."""
        data = super().clean()
        content = (data.get(name) for name in ("text", "email", "is_closed_today"))
        data["key"] = form_keys.derive(form_keys.parse(self.data.get("key")), *content)
        return data


class ReportForm(AboutListingForm):
    needs_proof = False  # no proof of work: blocking a real report is worse than letting spam through
    text = TextField(
        label=gettext_lazy("Problem found"),
        help_text=gettext_lazy("For example: the door is closed on Mondays. Write no name: referents read this."),
        max_length=1000,
        error_messages={"required": gettext_lazy("Briefly describe the problem.")},
    )
    is_closed_today = forms.BooleanField(label=gettext_lazy("It is closed today"), required=False)


class MessageForm(AboutListingForm):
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
