"""Base form for text that is uploaded (plain, docx, odt) or pasted."""

from typing import Any, ClassVar

from django import forms
from django.utils.translation import gettext as _

from boucle.foundation.core import errors
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.files.engine.documents import plain_text


class TextFileForm(forms.Form):
    """A base form that puts uploaded or pasted text in `text`. Subclasses define the `file` and `text` fields."""

    max_bytes: ClassVar[int]
    too_large_message: ClassVar[Any]  # lazy translation
    empty_message: ClassVar[Any]  # lazy translation

    key = FormKeyField()

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        file = data.get("file")
        if file and file.size > self.max_bytes:
            self.add_error("file", self.too_large_message)
        elif file:
            self.extract_text(file)
        if not self.errors and not data.get("text", "").strip():
            self.add_error("text", self.empty_message)
        return data

    def extract_text(self, file: Any) -> None:
        try:
            self.cleaned_data["text"] = plain_text.read_text(file.file)
        except errors.TranslatableError as error:
            self.add_error("file", _(error.message) % error.values)
