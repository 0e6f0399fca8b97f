"""Forms to upload a document and to confirm its import."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.forms import PlanForm
from boucle.before.plans.importing.engine import tables
from boucle.before.plans.importing.preview import Preview
from boucle.foundation.core.fields import DocumentField

SAMPLE_ROWS = 3
CONTENTS = (
    ("", _("A table in the text")),
    ("directory", _("List: directory")),
    ("means", _("List: equipment")),
    ("refuges", _("List: shelters")),
    ("stakes", _("List: sensitive sites")),
)


class UploadForm(forms.Form):
    file = DocumentField(
        label=_("Document"),
        help_text=_("Word (.docx), OpenDocument (.odt) or PDF with text, up to 30 MB. Prefer the original to its PDF."),
        widget=forms.FileInput(attrs={"accept": ".docx,.odt,.pdf"}),
    )


class ConfirmForm(forms.Form):
    name = PlanForm.base_fields["name"]
    prepares_public_text = forms.BooleanField(
        label=_("Prepare the text for publication"),
        help_text=_(
            "Sections where no name, phone number or table is detected become drafts that you can publish. Detection"
            " can miss a name: reread each one. Otherwise, all the text is for the crisis staff only."
        ),
        required=False,
    )

    def __init__(self, *args: Any, preview: Preview, **options: Any) -> None:
        super().__init__(*args, **options)
        self.preview = preview
        for index, (chapter, table) in enumerate(preview.tables):
            self.fields[f"table_{index}"] = forms.TypedChoiceField(
                label=_("Import table %(number)s as") % {"number": index + 1},
                choices=CONTENTS,
                required=False,
                initial=tables.guess_content(table, chapter.title),
            )
            self.fields[f"table_{index}"].is_conditional = True  # type: ignore[attr-defined]  # hides “optional”

    def list_tables(self) -> Iterator[dict[str, Any]]:
        for index, (chapter, table) in enumerate(self.preview.tables):
            head, *rows = table.rows
            sample = [list(zip(head, row, strict=False)) for row in rows[:SAMPLE_ROWS]]
            field = self[f"table_{index}"]
            columns = tables.map_columns(list(head), field.initial) if field.initial else {}
            yield {
                "title": chapter.title,
                "head": head,
                "rows": sample,
                "count": len(rows),
                "field": field,
                "is_register": tables.is_register(table, chapter.title),
                "unused": [column for column, name in columns.items() if column and not name],
            }

    def clean(self) -> dict[str, Any]:
        return self.cleaned_data if self.errors else {**self.cleaned_data, "contents": self.get_table_types()}

    def get_table_types(self) -> list[str]:
        return [self.cleaned_data[f"table_{index}"] for index in range(len(self.preview.tables))]
