"""Forms to submit, correct, enter and embargo a testimony."""

from collections.abc import Collection, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.lessons.enums import Channel, Speaker
from boucle.after.lessons.forms import EventChoiceForm, build_event_field, validate_not_future
from boucle.after.lessons.models import Testimony
from boucle.foundation.core.fields import DateField, EmailField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.forms import RevisionForm
from boucle.foundation.privacy import detector
from boucle.foundation.situations.models import Situation

MASK, KEEP = "mask", "keep"


class TestimonyForm(EventChoiceForm):
    """The base testimony form. It detects probable personal names and asks the author to mask or keep them."""

    words = TextField(
        label=gettext_lazy("What you saw"),
        help_text=gettext_lazy("Where, when, what worked, what was missing. No names: say “my neighbour”."),
        max_length=8000,
        widget=textarea(8),
        error_messages={"required": gettext_lazy("Briefly describe what you saw, where and when.")},
    )
    names = forms.ChoiceField(
        label=gettext_lazy("Names detected"),
        choices=[
            (MASK, gettext_lazy("Replace them with “[…]”")),
            (KEEP, gettext_lazy("Keep them: they are not people, or they have agreed")),
        ],
        widget=forms.RadioSelect,
        required=False,
    )
    event = build_event_field(gettext_lazy("Related event"))
    seen_on = DateField(label=gettext_lazy("Date"), required=False, validators=[validate_not_future])
    speaker = forms.ChoiceField(
        label=gettext_lazy("You are taking part as"),
        choices=Speaker.choices,
        initial=Speaker.RESIDENT,
        widget=forms.RadioSelect,
    )
    pseudonym = LineField(
        label=gettext_lazy("A name of your choice"),
        help_text=gettext_lazy("Optional, shown beside your testimony: “a nurse in Prayon”."),
        max_length=60,
        required=False,
    )
    may_quote = forms.BooleanField(
        label=gettext_lazy("My testimony may be published."),
        help_text=gettext_lazy("Otherwise only the lessons team reads it."),
        required=False,
    )

    def __init__(self, *args: Any, events: Sequence[Situation], places: Collection[str] = (), **options: Any) -> None:
        super().__init__(*args, events=events, **options)
        if not events:
            del self.fields["event"]
        self.places = places
        self.found: list[str] = []

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        words = data.get("words") or ""
        spans = detector.find(words, detector.Detail, places=self.places)
        self.found = [span.text for span in spans]
        if self.found and data.get("names") == MASK:
            data["words"] = detector.mask(words, spans)
        elif self.found and data.get("names") != KEEP:
            self.add_error(
                "names",
                _("Possible names or personal numbers were detected: %(names)s. Choose what to do with them.")
                % {"names": ", ".join(f"“{name}”" for name in dict.fromkeys(self.found))},
            )
        return data

    def get_testimony_fields(self) -> dict[str, Any]:
        return {
            name: self.cleaned_data.get(name)
            for name in ("words", "speaker", "may_quote", "event", "pseudonym", "seen_on")
        }


class SubmitTestimonyForm(TestimonyForm, GuardedForm):
    email = EmailField(
        label=gettext_lazy("Email, kept private"),
        help_text=gettext_lazy("To receive your private link and hear the outcome. Never shown."),
        required=False,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    consent = forms.BooleanField(
        label=gettext_lazy("I agree to my testimony being used to draw lessons. I can withdraw it at any time."),
        error_messages={"required": gettext_lazy("Tick this box: nothing is sent without your consent.")},
    )

    def contact(self) -> lifecycle_actions.ContactDetails:
        return lifecycle_actions.ContactDetails(email=self.cleaned_data["email"])


class CorrectTestimonyForm(RevisionForm, TestimonyForm):
    """Let the author correct a testimony, starting from its latest revision.

    If the text is already public, the `may_quote` box is removed: to revoke consent, the author must withdraw the
    testimony.
    """

    def __init__(self, *args: Any, testimony: Testimony, seen: int, **options: Any) -> None:
        names = ("seen_on", "speaker", "pseudonym", "may_quote")
        last = queries.get_latest_content(testimony.contribution)
        initial = {**{name: last[name] for name in names}, "words": testimony.words, "seen": seen}
        super().__init__(*args, events=(), initial=initial, **options)
        self.is_shown = testimony.may_quote and testimony.contribution.is_public
        if self.is_shown:
            del self.fields["may_quote"]

    def get_correction_fields(self) -> dict[str, Any]:
        data = self.cleaned_data
        values = {name: data[name] for name in ("words", "pseudonym", "seen_on", "note", "seen")}
        return {**values, "speaker": Speaker(data["speaker"]), "may_quote": self.is_shown or data["may_quote"]}


class StaffTestimonyForm(TestimonyForm):
    channel = forms.ChoiceField(
        label=gettext_lazy("Collection method"),
        choices=[(channel.value, channel.label) for channel in (Channel.PHONE, Channel.PAPER)],
        initial=Channel.PHONE,
        widget=forms.RadioSelect,
    )
    key = FormKeyField()


class EmbargoForm(forms.Form):
    is_inquired = forms.BooleanField(
        label=gettext_lazy("Judicial inquiry under way: publish nothing while this box is ticked."), required=False
    )
    embargo_until = DateField(label=gettext_lazy("Or do not publish before"), required=False)
