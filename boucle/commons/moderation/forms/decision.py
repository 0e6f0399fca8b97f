"""Single and bulk decision forms."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.commons.moderation.enums import Tab
from boucle.foundation.lifecycle.enums import Reason, Verb

SINGLE_ITEM_VERBS = (Verb.PUBLISH, Verb.RETURN, Verb.REJECT, Verb.VERIFY, Verb.ARCHIVE, Verb.RESTORE)
NO_REASON = ("", _("Choose a reason"))


class DecisionForm(forms.Form):
    """A moderation decision on one contribution.

    `seen` is the contribution's version on the page, to detect a stale form. `vue` is the queue tab to return to.
    """

    verb = forms.ChoiceField(choices=[(verb.value, verb.label) for verb in SINGLE_ITEM_VERBS], widget=forms.HiddenInput)
    seen = forms.IntegerField(min_value=0, widget=forms.HiddenInput)
    vue = forms.ChoiceField(choices=Tab.choices, required=False, widget=forms.HiddenInput)
    question = forms.CharField(
        label=_("Your question to the author"),
        required=False,
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 4}),
        error_messages={"max_length": _("The question must be 1,000 characters or fewer.")},
    )
    reason = forms.ChoiceField(
        label=_("Reason, shown to the author"),
        choices=[NO_REASON, *Reason.choices],
        required=False,
        error_messages={"invalid_choice": _("Choose one of the reasons of the charter.")},
    )
    note = forms.CharField(
        label=_("Explanation"),
        required=False,
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 2}),
        error_messages={"max_length": _("The explanation must be 1,000 characters or fewer.")},
    )

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        if cleaned.get("verb") == Verb.RETURN and not cleaned.get("question") and "question" not in self.errors:
            self.add_error("question", _("Enter your question to the author."))
        if cleaned.get("verb") == Verb.REJECT and not cleaned.get("reason") and "reason" not in self.errors:
            self.add_error("reason", _("Select a reason from the charter: the author will read it."))
        return cleaned


class BulkForm(forms.Form):
    HOLD = "hold"
    verb = forms.ChoiceField(
        choices=[(HOLD, _("Claim")), *((verb.value, verb.label) for verb in (Verb.PUBLISH, Verb.REJECT, Verb.ARCHIVE))],
        error_messages={"required": _("Choose what to do with them."), "invalid_choice": _("Choose what to do.")},
    )
    reason = forms.ChoiceField(
        label=_("Reason, shown to the authors"), choices=[NO_REASON, *Reason.choices], required=False
    )
    reason.is_conditional = True  # type: ignore[attr-defined]  # hides “optional”: a rejection needs it
    vue = forms.ChoiceField(choices=Tab.choices, required=False)

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        if cleaned.get("verb") == Verb.REJECT and not cleaned.get("reason"):
            self.add_error("reason", _("Select a reason from the charter: the authors will read it."))
        return cleaned
