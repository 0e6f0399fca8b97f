"""Forms to triage a signal."""

from typing import Any

from boucle.foundation.core.fields import IdField, LineField, TextField
from boucle.foundation.core.forms import ButtonForm


class TriageForm(ButtonForm):
    """Corrections to a signal, and `back`, the query string of the queue. Only posted fields are returned."""

    reading = LineField()
    topic = LineField()
    urgency = LineField()
    title = LineField()
    place = LineField()
    point = LineField()
    back = LineField()
    outcome = LineField()  # of a refused closing, to show again

    def clean(self) -> dict[str, Any]:
        return {name: value for name, value in self.cleaned_data.items() if name in self.data}


class CommandForm(ButtonForm):
    do = LineField()
    message = IdField()
    other = IdField()
    key = LineField()
    text = TextField()
    title = LineField()
    to = LineField()
    place = LineField()
    at = LineField()
    outcome = LineField()
