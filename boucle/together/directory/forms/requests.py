"""Forms with which a member of the directory asks another to meet, or to confirm that they work together (a tie)."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.guard.forms import GuardedForm
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Theme


class MeetingRequestForm(GuardedForm):
    words = TextField(
        label=gettext_lazy("Your message"),
        help_text=gettext_lazy(
            "Who you are, what you would like to talk about. It is deleted once they have answered."
        ),
        max_length=1000,
        widget=textarea(6),
        error_messages={"required": gettext_lazy("Enter a short introduction.")},
    )


class TieRequestForm(GuardedForm):
    theme = forms.ChoiceField(label=gettext_lazy("On what?"), required=False)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.themes = {each.slug: each for each in situations_queries.list_root_themes()}
        field = self.fields["theme"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [("", _("in general")), *((slug, theme.name) for slug, theme in self.themes.items())]

    @property
    def selected_theme(self) -> Theme | None:
        return self.themes.get(self.cleaned_data["theme"])


class PrivateLinkForm(forms.Form):
    link = LineField(
        label=gettext_lazy("Your private link"),
        help_text=gettext_lazy("It was shown when you registered, and sent to your email address."),
        max_length=300,
        error_messages={"required": gettext_lazy("Paste your private link here.")},
    )

    @property
    def secret(self) -> str:
        return next((part for part in reversed(self.cleaned_data["link"].split("/")) if part), "")
