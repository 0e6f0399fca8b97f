"""The theme field of a fiche."""

from typing import Any

from django import forms


class ThemeField(forms.ChoiceField):
    """A choice of theme that accepts any slug in `known`, even one that is not displayed. Imports may use subthemes."""

    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known
