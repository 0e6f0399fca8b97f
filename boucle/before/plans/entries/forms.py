"""The forms of the entries that a plan owns."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.plans.entries import types
from boucle.before.plans.models import Card, Message, Return
from boucle.before.town.enums import Content
from boucle.before.town.models import Entry
from boucle.before.town.records.base_form import EntryForm
from boucle.foundation.core import languages, sms, text

MAX_STEPS, MAX_STEP_LENGTH, MAX_MESSAGE_LENGTH = 40, 300, 2000
MESSAGE_PARTS: dict[str, tuple[Any, Any]] = {
    "danger": (gettext_lazy("The danger"), gettext_lazy("“FLOOD”: the word first, before any explanation.")),
    "authority": (
        pgettext_lazy("message", "Sender"),
        gettext_lazy("“Town of Trooz”: people obey somebody they know."),
    ),
    "place": (gettext_lazy("Where"), gettext_lazy("Streets and villages by the names that people use.")),
    "action": (gettext_lazy("What to do"), gettext_lazy("One or two instructions, the most urgent first.")),
    "link": (gettext_lazy("Where to read more"), gettext_lazy("A short URL, a telephone number.")),
}


class CardForm(EntryForm):
    required_errors = {
        "title": gettext_lazy("Enter the action card title."),
        "role": gettext_lazy("Enter the role this card is for."),
    }
    help_texts = {"trigger": gettext_lazy("“As soon as the power cut is announced.”")}
    steps = forms.CharField(
        widget=forms.Textarea(attrs={"rows": 10}),
        help_text=gettext_lazy(
            "Scenarios can use these steps as tasks. Begin with a verb,"
            " and end with the deadline if there is one: “Open the hall (30 min)”."
            " A step that ends with “(ongoing)” is a standing duty."
        ),
        error_messages={"required": gettext_lazy("Enter at least one step.")},
    )

    class Meta:
        model = Card
        fields = types.BY_CONTENT[Content.CARDS].form_fields

    def build_initial(self, entry: Entry | None) -> dict[str, Any]:
        initial = {"steps": "\n".join(map(str, entry.steps))} if isinstance(entry, Card) else {}
        return {**super().build_initial(entry), **initial}

    def clean_steps(self) -> list[str]:
        steps = [line for line in map(text.clean_line, self.cleaned_data["steps"].splitlines()) if line]
        if len(steps) > MAX_STEPS:
            raise forms.ValidationError(_("At most %(count)d steps: make two cards.") % {"count": MAX_STEPS})
        too_long = next((line for line in steps if len(line) > MAX_STEP_LENGTH), None)
        if too_long:
            raise forms.ValidationError(
                _("“%(line)s…” is too long: %(limit)d characters at most.")
                % {"line": too_long[:40], "limit": MAX_STEP_LENGTH}
            )
        return steps


class MessageForm(EntryForm):
    """Form for a preset public message. Its five helper fields guide the writing, and only the text is saved."""

    required_errors = {
        "title": gettext_lazy("Enter the message title."),
        "channel": gettext_lazy("Select the distribution channel."),
    }
    size_template = "plans/entries/size.html"
    language = forms.ChoiceField(choices=languages.NAMES)

    class Meta:
        model = Message
        fields = types.BY_CONTENT[Content.MESSAGES].form_fields

    def customize_fields(self) -> None:
        for name, (label, hint) in MESSAGE_PARTS.items():
            self.fields[name] = forms.CharField(label=label, help_text=hint, max_length=300, required=False)
        self.fields["text"] = forms.CharField(
            label=self.fields["text"].label,
            help_text=_("Left empty, it is made from the five parts."),
            max_length=MAX_MESSAGE_LENGTH,
            required=False,
            widget=forms.Textarea(attrs={"rows": 6, "data-count": "nombre"}),
        )
        self.fields["language"].initial = self.instance.language

    def parts(self) -> list[forms.BoundField]:
        return [self[name] for name in MESSAGE_PARTS]

    def compose_text(self) -> str:
        return sms.compose_message([text.clean_line(str(self.data.get(name, ""))) for name in MESSAGE_PARTS])

    def build_preview(self) -> dict[str, Any] | None:
        if "compose" not in self.data:
            return None
        typed = {name: self.data.get(name, "") for name in self.fields}
        return typed | {"text": self.compose_text() or typed["text"], "is_open": "is_open" in self.data}

    def size(self) -> sms.MessageSize | None:
        message = str(self["text"].value() or "")
        return sms.measure_message(message) if message else None

    def clean_text(self) -> str:
        message: str = text.clean(self.cleaned_data["text"]) or self.compose_text()
        if not message:
            raise forms.ValidationError(_("Write the message, or fill in its five parts."))
        return message[:MAX_MESSAGE_LENGTH]


class ReturnForm(EntryForm):
    required_errors = {"title": gettext_lazy("Enter the action to take.")}
    help_texts = {"delay": gettext_lazy("For example: “within two days”.")}
    rows = {"detail": 3}

    class Meta:
        model = Return
        fields = types.BY_CONTENT[Content.RETURN].form_fields
