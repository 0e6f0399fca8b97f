"""The question that every form for a report or a request asks."""

from django import forms
from django.utils.translation import gettext_lazy as _


class DangerForm(forms.Form):
    """Rendered by `site/danger_question.html`. No answer, or any answer, is accepted."""

    in_danger = forms.CharField(
        label=_("Is anyone in danger?"),
        required=False,
        widget=forms.RadioSelect(choices=[("yes", _("Yes, or maybe")), ("no", _("No, nobody"))]),
    )

    @property
    def declares_danger(self) -> bool:
        """Return whether the user reports a danger. A "no" never overrules the detector, since people understate."""
        return self.cleaned_data.get("in_danger") == "yes"
