"""The upload form, and the choices offered with the preview."""

import hashlib
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.imports import columns
from boucle.commons.imports.importer import ListReader
from boucle.commons.imports.sheets import Sheet
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.forms import ColumnMappingForm

SAMPLE_ROWS = 50


class UploadForm(forms.Form):
    file = forms.FileField(label=gettext_lazy("File"), error_messages={"required": gettext_lazy("Choose a file.")})


class ChoicesForm(ColumnMappingForm):
    """The worksheet, its columns, whether to keep its hidden rows, and the importer's own fields.

    Posted choices apply only to the worksheet for which they were made. Otherwise the form holds the guesses.
    """

    def __init__(self, post: QueryDict, uploads: Any, importer: ListReader, sheet: Sheet, prefix: str = "") -> None:
        self.prefix = prefix
        self.rows = sheet.rows
        start = self.add_prefix("")
        posted = {name.removeprefix(start): value for name, value in post.dict().items() if name.startswith(start)}
        table = sheet.table
        guessed = importer.guess_mapping(sheet)
        worksheet = table.worksheet if len(table.worksheets) > 1 else ""
        self.layout = hashlib.sha256(repr((worksheet, list(guessed))).encode()).hexdigest()[:16]
        data: dict[str, Any] = {**posted, "sheet": worksheet}
        is_current = posted.get("layout") == self.layout
        is_answered = is_current or ("layout" not in posted and any(name.startswith("column_") for name in posted))
        if not is_current:
            data["keeps_withdrawn"] = importer.keeps_withdrawn
        if not is_answered:
            data |= {f"column_{index}": name for index, name in enumerate(guessed.values())}
        super().__init__(data, uploads, mapping=guessed, targets={})
        for name, header in self.columns.items():
            targets = list(importer.list_targets(header).items())
            self.fields[name] = forms.ChoiceField(label=header, choices=targets, required=False)
        if len(table.worksheets) > 1:
            names = [("", _("All worksheets"))] * importer.reads_every_sheet + [
                (each, each) for each in table.worksheets
            ]
            self.fields["sheet"] = forms.ChoiceField(label=_("Worksheet"), choices=names, required=bool(names[0][0]))
        if any(row.is_withdrawn for row in sheet.rows):
            label = _("Also import hidden and struck-through rows")
            self.fields["keeps_withdrawn"] = forms.BooleanField(label=label, required=False)
        own = importer.build_fields({header: data.get(name, "") for name, header in self.columns.items()})
        self.fields.update(own)
        data = {name: each.initial for name, each in own.items() if each.initial} | data
        self.data = {start + name: value for name, value in data.items()}
        question = _("Which column holds “%(name)s”: %(headers)s?")
        self.questions = [
            question % {"name": importer.list_targets(rivals[0])[name], "headers": ", ".join(rivals)}
            for name, headers in ({} if is_answered else importer.find_rivals(sheet, guessed)).items()
            if len(rivals := columns.drop_copies(headers, sheet.rows)) > 1
        ]
        self.needs_review = bool(self.questions) or ("layout" in posted and not is_answered)

    def list_sampled_columns(self) -> list[Any]:
        cells = [row.cells for row in self.rows[:SAMPLE_ROWS]]
        return self.list_columns(files_queries.collect_samples(cells, self.columns.values()))

    def list_options(self) -> list[forms.BoundField]:
        return [each for each in self if each.name not in (*self.columns, "sheet")]
