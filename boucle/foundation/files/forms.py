"""Form parts shared by the imports: the uploaded file, and the mapping of its columns."""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

SPREADSHEET_EXTENSIONS = ".xlsx,.xls,.ods,.csv,.tsv,.txt"


class SpreadsheetField(forms.FileField):
    widget = forms.FileInput(attrs={"accept": SPREADSHEET_EXTENSIONS})
    default_error_messages = {"too_large": gettext_lazy("The file weighs more than %(most)s MB: cut it in several.")}

    def __init__(self, *, max_bytes: int, **options: Any) -> None:
        super().__init__(**options)
        self.max_bytes = max_bytes

    def validate(self, value: Any) -> None:
        super().validate(value)
        if value and value.size > self.max_bytes:
            params = {"most": self.max_bytes // 1_000_000}
            raise forms.ValidationError(self.error_messages["too_large"], "too_large", params)


class ColumnMappingForm(forms.Form):
    """A form with one choice among `targets` per column. `mapping` gives the initial choices ("" to ignore)."""

    def __init__(self, *args: Any, mapping: Mapping[str, str], targets: Mapping[str, Any], **options: Any) -> None:
        super().__init__(*args, **options)
        self.columns = {f"column_{index}": column for index, column in enumerate(mapping)}
        for name, column in self.columns.items():
            # Without an option for the initial value, a browser would post the first option instead.
            initial = mapping[column]
            choices = {**targets, initial: targets.get(initial, initial)} if initial else targets
            self.fields[name] = forms.ChoiceField(
                label=column, choices=list(choices.items()), required=False, initial=initial
            )

    def list_columns(self, samples: Mapping[str, Sequence[str]]) -> list[tuple[forms.BoundField, Sequence[str]]]:
        return [(self[name], samples.get(column, [])) for name, column in self.columns.items()]

    def get_mapping(self) -> dict[str, str]:
        return {column: self.cleaned_data.get(name, "") for name, column in self.columns.items()}
