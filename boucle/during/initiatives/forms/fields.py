"""The theme field of a fiche."""

from typing import Any

from django import forms


class ThemeField(forms.ChoiceField):
    """Display the broadest themes but accept any in `known`: an import or a referent may be more precise."""

    widget = forms.RadioSelect
    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known
