"""One form per entry type, used both by pages and to validate imported rows."""

from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.plans import queries
from boucle.before.plans.entries import on_call
from boucle.before.plans.entries.base_form import EntryForm, list_model_fields
from boucle.before.plans.enums import NEVER_OPEN_STAKES, Content, Ownership, StakeType
from boucle.before.plans.models import Card, Entry, Means, Message, Person, Refuge, Reserve, Return, Risk, Stake
from boucle.foundation.core import sms, text
from boucle.foundation.core.fields import PhoneField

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


class PersonForm(EntryForm):
    required_errors = {
        "function": gettext_lazy("Enter the function: “chief executive”, “water services duty officer”.")
    }
    help_texts = {
        "function": gettext_lazy("The function, not the name: people change, functions stay."),
        "rank": gettext_lazy(
            "Rank 1 is called first. If the rank is taken, its holder moves down one. Empty: not in the call order."
        ),
        "public_phone": gettext_lazy("A switchboard or a duty number. A private number goes below."),
        "on_call": gettext_lazy(
            "One on each line: 04/01/2027 18:00 - 11/01/2027 08:00, or every week: Friday 18:00 - Monday 08:00. "
            "Empty: always on call."
        ),
    }
    rows = {"on_call": 2}

    public_phone = PhoneField(required=False, allows_short=True)

    class Meta:
        model = Person
        fields = list_model_fields(Content.DIRECTORY)

    def customize_fields(self) -> None:
        field = self.fields["stands_in_for"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = Person.objects.filter(section=self.section).exclude(pk=self.instance.pk)
        field.empty_label = _("Nobody")

    def clean_rank(self) -> int | None:
        rank: int | None = self.cleaned_data["rank"]
        if rank == 0:
            raise forms.ValidationError(_("The call order starts at 1."))
        return rank

    def clean_on_call(self) -> str:
        periods: str = self.cleaned_data["on_call"]
        try:
            on_call.parse_periods(periods)
        except ValueError as error:
            message = _("“%(line)s” is not a period. Write 04/01/2027 - 11/01/2027, or Friday 18:00 - Monday 08:00.")
            raise forms.ValidationError(message % {"line": error.args[0][:80]}) from error
        return periods

    def clean_stands_in_for(self) -> Person | None:
        chosen: Person | None = self.cleaned_data["stands_in_for"]
        current = chosen
        seen: set[Any] = set()
        while current is not None and current.pk not in seen:
            seen.add(current.pk)
            if current.pk == self.instance.pk:
                message = _("%(name)s already stands in for this line: choose somebody else.")
                raise forms.ValidationError(message % {"name": chosen})
            current = current.stands_in_for
        return chosen


class ReserveForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter the group name.")}
    rows = {"skills": 2}

    class Meta:
        model = Reserve
        fields = list_model_fields(Content.RESERVE)


class RiskForm(EntryForm):
    required_errors = {"label": gettext_lazy("Enter the risk.")}
    help_texts = {
        "label": gettext_lazy("For example: “the stream overflows into rue du Thier”."),
        "code": gettext_lazy("In France the GASPAR code; leave it empty if you do not know it."),
        "territory": gettext_lazy("Leave it empty for the whole plan."),
    }
    rows = {"consequence": 3}

    class Meta:
        model = Risk
        fields = list_model_fields(Content.RISKS)

    def customize_fields(self) -> None:
        field = self.fields["territory"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = queries.list_communes(self.section.plan)
        field.empty_label = _("All of them")


class StakeForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter a name."), "variety": gettext_lazy("Select a type.")}
    help_texts = {
        "name": gettext_lazy(
            "For vulnerable people, do not enter names here: “three homes with a device, rue du Thier”. Enter their "
            "contact details below."
        ),
        "need": gettext_lazy("Power, water, transport, somebody at the door, and within how long."),
    }
    rows = {"need": 3}

    class Meta:
        model = Stake
        fields = list_model_fields(Content.STAKES)

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        variety = data.get("variety")
        if data.get("is_open") and variety in NEVER_OPEN_STAKES:
            message = _("“%(kind)s” is never public: the law forbids it. Untick the box.")
            self.add_error("is_open", message % {"kind": StakeType(variety).label})
        return data


class MeansForm(EntryForm):
    required_errors = {
        "name": gettext_lazy("Enter a description of the resource: “15 kVA generator on a trailer”."),
        "variety": gettext_lazy("Select a type."),
    }
    help_texts = {
        "quantity": gettext_lazy("Empty: not known."),
        "ownership": gettext_lazy("Shared items are also visible to the crisis teams of neighbouring plans."),
    }

    class Meta:
        model = Means
        fields = list_model_fields(Content.MEANS)

    def customize_fields(self) -> None:
        quantity = self.fields["quantity"]
        assert isinstance(quantity, forms.IntegerField)
        quantity.widget.attrs["min"] = 1

    def clean_quantity(self) -> int | None:
        quantity: int | None = self.cleaned_data["quantity"]
        if quantity == 0:
            raise forms.ValidationError(_("The quantity must be at least 1."))
        return quantity

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if data.get("is_open") and data.get("ownership") == Ownership.PRIVATE:
            self.add_error("is_open", _("Private resources are never shown to the public: untick the box."))
        return data


class RefugeForm(EntryForm):
    required_errors = {"name": gettext_lazy("Enter the name of the place.")}
    help_texts = {"hours_without_power": gettext_lazy("With its own generator or stove; 0 if it depends on the grid.")}
    rows = {"access": 2}

    class Meta:
        model = Refuge
        fields = list_model_fields(Content.REFUGES)

    def clean_hours_without_power(self) -> float | None:
        hours: float | None = self.cleaned_data["hours_without_power"]
        if hours is not None and not 0 <= hours <= 24 * 60:
            raise forms.ValidationError(_("Hours go from 0 to 1440, which is sixty days."))
        return hours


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
        ),
        error_messages={"required": gettext_lazy("Enter at least one step.")},
    )

    class Meta:
        model = Card
        fields = list_model_fields(Content.CARDS)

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
    language = forms.ChoiceField(choices=settings.LANGUAGES)

    class Meta:
        model = Message
        fields = list_model_fields(Content.MESSAGES)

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
        fields = list_model_fields(Content.RETURN)
