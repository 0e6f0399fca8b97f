"""Forms to triage and verify a signal."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import FirstHand
from boucle.during.crisis.models import Notice
from boucle.during.crisis.signals import notifications
from boucle.during.crisis.signals.actions.verification import MAX_NOTE_LENGTH, Evidence
from boucle.during.crisis.signals.queries import MessageOption
from boucle.foundation.core.fields import FlagField, IdField, LineField, TextField, textarea
from boucle.foundation.core.forms import ButtonForm


class TriageForm(ButtonForm):
    """Corrections to a signal, and `back`, the query string of the queue. Only posted fields are returned."""

    reading = LineField()
    topic = LineField()
    urgency = LineField()
    title = LineField()
    place = LineField()
    point = LineField()
    back = LineField()
    outcome = LineField()  # of a refused closing, to show again

    def clean(self) -> dict[str, Any]:
        return {name: value for name, value in self.cleaned_data.items() if name in self.data}


class CommandForm(ButtonForm):
    do = LineField()
    message = IdField()
    other = IdField()
    key = LineField()
    text = TextField()
    title = LineField()
    to = LineField()
    place = LineField()
    at = LineField()
    outcome = LineField()


class DecisionForm(forms.Form):
    messages = forms.MultipleChoiceField(required=False, label=_("Supporting messages"))
    first_hand = forms.ChoiceField(
        label=_("First-hand source"),
        choices=[("", _("No, only the messages above")), *FirstHand.choices],
        widget=forms.RadioSelect,
        required=False,
    )
    note = LineField(
        label=_("Verification details"),
        help_text=_(
            "Who saw it or says so, and when: “patrol 2, at the bridge, 18:05”. Kept in the log and the internal "
            "after-action report; never copied to a situation report or a public page."
        ),
        max_length=MAX_NOTE_LENGTH - 100,
        required=False,
    )
    fact = LineField(
        label=_("Established fact"),
        help_text=_(
            "If it is not quite what was reported. This sentence becomes the title, and is offered for the notice."
        ),
        max_length=160,
        required=False,
    )
    answer = TextField(
        label=_("Message to those who reported it"),
        help_text=_("This text is added to the message telling them the outcome of their report."),
        max_length=notifications.MAX_ANSWER_LENGTH,
        required=False,
        widget=textarea(2),
    )
    seen = forms.IntegerField(widget=forms.HiddenInput, required=False)  # the signal's last `Check` id

    def __init__(
        self,
        *args: Any,
        message_options: list[MessageOption],
        has_reporters: bool,
        is_denial: bool,
        is_rumour: bool,
        denials: list[Notice],
        **options: Any,
    ) -> None:
        super().__init__(*args, **options)
        self.fields["note"].is_conditional = True  # type: ignore[attr-defined]  # read by site/field.html
        messages = self.fields["messages"]
        assert isinstance(messages, forms.MultipleChoiceField)
        messages.choices = [(str(option.message.pk), "") for option in message_options]
        if not has_reporters:
            del self.fields["answer"]
        if is_denial or not is_rumour:
            del self.fields["fact"]
        self.denials = denials
        for denial in denials:
            self.fields[f"denial_{denial.pk}"] = forms.ChoiceField(
                label=_("The site says that this is false: “%(text)s”") % {"text": denial.said},
                choices=[
                    ("suspend", _("It may now be true: suspend this denial")),
                    ("keep", _("This still holds: keep it")),
                ],
                widget=forms.RadioSelect,
                error_messages={"required": _("Say whether this public denial still holds.")},
            )

    def list_denial_fields(self) -> list[forms.BoundField]:
        return [self[f"denial_{each.pk}"] for each in self.denials]

    def list_contradicted(self) -> list[Notice]:
        return [each for each in self.denials if self.cleaned_data[f"denial_{each.pk}"] == "suspend"]

    def build_evidence(self) -> Evidence:
        data = self.cleaned_data
        ids = [int(id_) for id_ in data["messages"]]
        return Evidence(ids, data["first_hand"], data["note"], data.get("fact", ""), self.list_contradicted())


class ClaimForm(ButtonForm):
    over = FlagField()


class RetractionForm(ButtonForm):
    reason = LineField()
