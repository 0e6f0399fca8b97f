"""Base forms for editing a contribution, with optimistic locking."""

from django import forms
from django.utils.translation import gettext_lazy

from boucle.foundation.core.fields import LineField
from boucle.foundation.guard.forms import copy_with_value


class VersionedForm(forms.Form):
    """A form that includes the last transition number that the user saw, to detect concurrent changes."""

    seen = forms.IntegerField(widget=forms.HiddenInput, required=False)

    def set_seen_version(self, seen: int | None) -> None:
        """Set the hidden transition number to `seen`. Call this after a conflict, so that the form can be resent."""
        self.data = copy_with_value(self.data, "seen", str(seen or ""))


class RevisionForm(VersionedForm):
    note = LineField(
        label=gettext_lazy("Message to the referents"),
        help_text=gettext_lazy(
            "Your answer to their question, or the reason for the correction. It stays in the history: do not "
            "name anyone."
        ),
        required=False,
        max_length=1000,
    )
