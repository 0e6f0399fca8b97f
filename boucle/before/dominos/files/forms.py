"""Upload form for an inventory's files."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.dominos.engine import table_reader
from boucle.before.dominos.files.parser import SERVICE_ALIASES
from boucle.foundation.files import UnreadableFileError, read_table
from boucle.foundation.files.forms import SPREADSHEET_EXTENSIONS

MAX_UPLOAD_BYTES = 20 * 1024 * 1024


class UploadForm(forms.Form):
    services = forms.FileField(
        label=gettext_lazy("Services: spreadsheet, CSV or GeoJSON"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": f"{SPREADSHEET_EXTENSIONS},.json,.geojson"}),
    )
    needs = forms.FileField(
        label=gettext_lazy("Dependencies: spreadsheet or CSV"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": SPREADSHEET_EXTENSIONS}),
    )
    cuts = forms.FileField(
        label=gettext_lazy("Outage schedules: spreadsheet or CSV"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": SPREADSHEET_EXTENSIONS}),
    )

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        files = [file for name in ("services", "needs", "cuts") if (file := cleaned.get(name))]
        if not files and not self.errors:
            raise forms.ValidationError(_("Choose at least one file."))
        if sum(item.size for item in files) > MAX_UPLOAD_BYTES:
            raise forms.ValidationError(_("These files are larger than 20 MB: split them."))
        for file in files:
            _check_rows_fit(file)
        return cleaned


def _check_rows_fit(file: Any) -> None:
    """The engine reads lists of any length, but the preview holds every row in memory. It reports the other errors."""
    try:
        read_table(file, known=table_reader.build_matcher(SERVICE_ALIASES))
    except UnreadableFileError as error:
        if error.is_about_limits:
            raise forms.ValidationError(f"{file.name}: {_(error.message)}") from error
    file.seek(0)
