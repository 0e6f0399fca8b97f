"""The import wizard as a consultation uses it, for projects, paper ballots and panels."""

import base64
import io
from abc import abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, BinaryIO, ClassVar

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.http import HttpResponse, QueryDict

from boucle.commons.imports.views import ask_worksheet
from boucle.commons.opendata.views.wizard import ImportWizard
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.forms import ColumnMappingForm
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.views.facilitate import layout


@dataclass
class ConsultationImport(ImportWizard[bytes]):
    """Base class of a consultation's imports.

    The file may hold names or access codes, so the server does not store it. Each step's form posts it again.
    """

    consultation: Consultation
    user: User
    columns: list[str] = field(default_factory=list)
    rows: list[files.Row] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    title: ClassVar[Any]  # lazy translation
    review_form: ClassVar[type[ColumnMappingForm]]
    upload_template = "facilitate/import"

    @property
    def worksheet(self) -> str:
        return self.request.POST.get("sheet", "")

    def handle(self) -> HttpResponse:
        try:
            content = base64.b64decode(self.request.POST.get("content", ""))
        except ValueError:
            content = b""
        return self.review(content, self.request.POST) if content else self.handle_upload()

    def accept_upload(self, form: Any) -> HttpResponse:
        file = form.cleaned_data["file"]
        if question := ask_worksheet(self.request, file):
            return question
        return self.review(file.read() if file else form.cleaned_data["text"].encode(), None)

    def review(self, upload: bytes, data: QueryDict | None) -> HttpResponse:
        try:
            self.columns, self.rows = self.read_rows(io.BytesIO(upload))
        except ValidationError as error:
            form = self.build_upload_form(self.request.POST, self.request.FILES)
            form.errors["file" if self.request.FILES else NON_FIELD_ERRORS] = form.error_class(error.messages)
            return self.render_step(self.upload_template, {"form": form})
        return self.handle_review(upload, data)

    def build_mapping_form(self, upload: bytes, data: QueryDict | None) -> ColumnMappingForm:
        """Return the review form. At the first preview, it takes the upload form's options and the guessed columns."""
        mapping = self.guess_mapping()
        guessed = {f"column_{index}": name for index, name in enumerate(mapping.values())}
        values = self.request.POST.dict() | guessed if data is None else data
        return self.review_form(values, self.request.FILES, mapping=mapping, targets=self.list_targets())

    def build_preview_context(self, upload: bytes, form: ColumnMappingForm) -> dict[str, Any]:
        result = {} if form.errors else self.try_import(form)
        return {
            **result,
            "content": base64.b64encode(upload).decode(),
            "worksheet": self.worksheet,
            "columns": form.list_columns(files_queries.collect_samples([row.cells for row in self.rows], self.columns)),
            "options": [each for each in form if each.name not in form.columns],
            "warnings": self.notes + result.get("warnings", []),
            "is_ready": bool(result.get("rows")),
        }

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        response = layout.render_page(self.request, self.consultation, template, {**context, "title": self.title})
        response.status_code = status  # the layout takes any bound form for an invalid one
        return response

    @abstractmethod
    def read_rows(self, file: BinaryIO) -> tuple[list[str], list[files.Row]]:
        """Return the file's columns and rows, or raise ValidationError."""

    @abstractmethod
    def list_targets(self) -> Mapping[str, Any]: ...

    @abstractmethod
    def guess_mapping(self) -> dict[str, str]: ...

    @abstractmethod
    def try_import(self, form: Any) -> dict[str, Any]:
        """Run the import without saving, and return the "rows" and "warnings" that the preview shows."""
