"""The "Is anyone in danger?" question, shared by every report and request form."""

from django import forms
from django.utils.translation import gettext_lazy as _


class DangerForm(forms.Form):
    """Adds the optional danger question, which never fails validation. `site/danger_question.html` renders it."""

    in_danger = forms.CharField(
        label=_("Is anyone in danger?"),
        required=False,
        widget=forms.RadioSelect(choices=[("yes", _("Yes, or maybe")), ("no", _("No, nobody"))]),
    )

    @property
    def declares_danger(self) -> bool:
        """Whether the user answered yes. A "no" is no proof of the opposite, because people understate danger."""
        return self.cleaned_data.get("in_danger") == "yes"
