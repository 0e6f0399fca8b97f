"""Form to close a situation and choose which fiches stay in use."""

from collections.abc import Sequence
from typing import Any

from django import forms

from boucle.commons.moderation.queries.situation import HandOver, ThemeGroup


class IdSetField(forms.MultipleChoiceField):
    """Checkboxes that return the submitted ids as a set. Unknown ids, such as those of deleted rows, are ignored."""

    widget = forms.CheckboxSelectMultiple

    def clean(self, value: Any) -> Any:
        return frozenset(int(number) for number in value or () if self.valid_value(number))


class CloseForm(forms.Form):
    themes = IdSetField(required=False)
    fiches = IdSetField(required=False)

    def __init__(self, *args: Any, theme_groups: Sequence[ThemeGroup], **options: Any) -> None:
        super().__init__(*args, **options)
        themes = self.fields["themes"]
        fiches = self.fields["fiches"]
        assert isinstance(themes, IdSetField)
        assert isinstance(fiches, IdSetField)
        themes.choices = [(group.key, str(group.theme or "")) for group in theme_groups]
        fiches.choices = [
            (contribution.pk, contribution.title) for group in theme_groups for contribution in group.rows
        ]

    def get_hand_over(self) -> HandOver:
        return HandOver(self.cleaned_data["themes"], self.cleaned_data["fiches"])
