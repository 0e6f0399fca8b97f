"""The upload form, and the choices offered with the preview."""

import hashlib
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.imports import columns
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.sheets import Sheet
from boucle.foundation.files.forms import ColumnMappingForm


class UploadForm(forms.Form):
    file = forms.FileField(label=gettext_lazy("File"), error_messages={"required": gettext_lazy("Choose a file.")})


class ChoicesForm(ColumnMappingForm):
    """The worksheet, its columns, and whether to keep its hidden rows.

    Posted choices apply only to the worksheet for which they were made. Otherwise the form holds the guesses.
    """

    def __init__(self, posted: QueryDict, importer: Importer[Any], sheet: Sheet) -> None:
        table, guessed = sheet.table, importer.guess_mapping(sheet)
        self.layout = hashlib.sha256(repr((table.worksheet, table.columns)).encode()).hexdigest()[:16]
        is_answered = posted.get("layout") == self.layout
        guesses: dict[str, Any] = {f"column_{index}": name for index, name in enumerate(guessed.values())}
        data = posted.dict() if is_answered else guesses | {"keeps_withdrawn": importer.keeps_withdrawn}
        targets = {"": _("left out")} | {column.name: column.label for column in importer.columns}
        super().__init__({**data, "sheet": table.worksheet}, mapping=guessed, targets=targets)
        if len(table.worksheets) > 1:
            names = [(name, name) for name in table.worksheets]
            self.fields["sheet"] = forms.ChoiceField(label=_("Worksheet"), choices=names)
        if any(row.is_withdrawn for row in sheet.rows):
            label = _("Also import hidden and struck-through rows")
            self.fields["keeps_withdrawn"] = forms.BooleanField(label=label, required=False)
        question = _("Which column holds “%(name)s”: %(headers)s?")
        self.questions = [
            question % {"name": column.label, "headers": ", ".join(rivals)}
            for column in importer.columns
            if not is_answered and (rivals := columns.find_rivals(column, guessed, sheet.rows))
        ]
        self.needs_review = bool(self.questions) or ("layout" in posted and not is_answered)

    def list_options(self) -> list[forms.BoundField]:
        return [each for each in self if each.name not in self.columns]
