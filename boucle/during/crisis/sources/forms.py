"""Forms for watched sources and message files."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.crisis.enums import SourceType
from boucle.foundation.core.fields import FlagField, IdField, LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.files.forms import SpreadsheetField
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

PASTED_TYPES = (SourceType.FEED, SourceType.MASTODON, SourceType.ALERTS)  # the others have fixed URLs


class SourceUrlForm(forms.Form):
    address = LineField(
        label=_("Address"),
        max_length=500,
        help_text=_(
            "A town or newspaper website, a feed, a Mastodon hashtag or account, official alerts. The source type is "
            "detected automatically."
        ),
        error_messages={"required": _("Paste the URL to follow.")},
        widget=forms.TextInput(attrs={"inputmode": "url", "autocomplete": "off", "spellcheck": "false"}),
    )


class SourceForm(forms.Form):
    name = LineField(
        label=pgettext_lazy("source", "Name"), max_length=120, error_messages={"required": _("Enter a name.")}
    )
    address = forms.URLField(max_length=500, assume_scheme="https", widget=forms.HiddenInput)
    variety = forms.TypedChoiceField(
        coerce=SourceType, choices=[(each.value, each.label) for each in PASTED_TYPES], widget=forms.HiddenInput
    )
    query = LineField(max_length=120, required=False, widget=forms.HiddenInput)


class MessageImportForm(forms.Form):
    file = SpreadsheetField(
        max_bytes=10 * 1024 * 1024,
        widget=forms.FileInput,
        label=_("File"),
        help_text=_(
            "CSV, a spreadsheet or JSON Lines, with a column for the messages. Importing a file twice creates no "
            "duplicates."
        ),
        error_messages={"required": _("Choose the file.")},
    )
    situation = forms.ModelChoiceField(
        queryset=Situation.objects.none(),
        label=_("Situation"),
        empty_label=None,
        error_messages={"required": _("Choose the situation that the messages are about.")},
    )

    def __init__(self, territory: Territory, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        field = self.fields["situation"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = situations_queries.list_own_situations(territory).filter(closed_at=None)


class CommandForm(ButtonForm):
    """The buttons of the pages of sources, gauges and triggers."""

    do = LineField()
    worsening = IdField()
    trigger = IdField()
    preset = LineField()
    api_key = LineField()
    search = FlagField()
