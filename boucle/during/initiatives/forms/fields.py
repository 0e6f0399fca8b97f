"""The theme field of a fiche."""

from typing import Any

from django import forms


class ThemeField(forms.ChoiceField):
    """Shows only the broadest themes, but accepts any slug in `known`, since imports may use narrower ones."""

    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known
