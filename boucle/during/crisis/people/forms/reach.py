"""The form that shares an order's unreached streets between teams."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

DEFAULT_NEW_TEAMS, MAX_NEW_TEAMS = 2, 20


class ShareStreetsForm(forms.Form):
    names = forms.MultipleChoiceField(label=gettext_lazy("Teams"), widget=forms.CheckboxSelectMultiple, required=False)
    new_teams = forms.IntegerField(
        label=gettext_lazy("New teams to create"), min_value=0, max_value=MAX_NEW_TEAMS, required=False
    )

    def __init__(self, *args: Any, teams: Sequence[str], **options: Any) -> None:
        super().__init__(*args, **options)
        self.initial = {"names": teams, "new_teams": 0 if teams else DEFAULT_NEW_TEAMS}
        field = self.fields["names"]
        assert isinstance(field, forms.MultipleChoiceField)
        field.choices = [(each, each) for each in teams]
        if not teams:
            del self.fields["names"]

    def clean(self) -> dict[str, Any]:
        data = {"names": self.cleaned_data.get("names", []), "new_teams": self.cleaned_data.get("new_teams") or 0}
        if not (self.errors or any(data.values())):
            self.add_error("new_teams", _("Choose or create at least one team."))
        return data
