"""The theme field of a fiche."""

from typing import Any

from django import forms


class ThemeField(forms.ChoiceField):
    """A field that offers only root themes, but accepts any slug in `known`, because imports may use subthemes."""

    known: frozenset[str] = frozenset()

    def valid_value(self, value: Any) -> bool:
        return str(value) in self.known
