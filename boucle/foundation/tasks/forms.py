"""Forms to finish, drop and assign a task."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import IdField, LineField, TextField
from boucle.foundation.core.forms import ButtonForm


class CommandForm(ButtonForm):
    """What any button of a task posts. A note is read here too, to look for danger in it even if it is refused."""

    do = LineField()
    task = IdField()
    seen = LineField()
    next = LineField()
    evidence = TextField()
    reason = TextField()


class EvidenceForm(forms.Form):
    evidence = forms.CharField(
        label=gettext_lazy("Completion report"),
        help_text=gettext_lazy("A few words, or a link: “tested at 15:40, it works”. No names or phone numbers."),
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 3}),
    )


class ReasonForm(forms.Form):
    reason = forms.CharField(
        label=gettext_lazy("Reason for dropping"),
        help_text=gettext_lazy("The reason is kept in the history."),
        max_length=500,
        widget=forms.Textarea(attrs={"rows": 3}),
    )


class AssignForm(forms.Form):
    """Assigns a task to a member who can see its territory or, if left blank, to its role."""

    to = forms.ModelChoiceField(
        label=gettext_lazy("Assigned to"),
        queryset=User.objects.none(),
        required=False,
        empty_label=gettext_lazy("Role holder"),
    )

    def __init__(self, *args: Any, people: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        field = self.fields["to"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = people
