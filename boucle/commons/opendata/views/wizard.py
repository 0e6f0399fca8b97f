"""The steps of the imports that have their own preview: upload, map the columns, preview, confirm."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any, ClassVar, Generic, TypeVar

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict

from boucle.commons.imports import sheets
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions

Upload = TypeVar("Upload")
MAX_ROWS_SHOWN = 100


@dataclass
class ImportWizard(ABC, Generic[Upload]):
    """Base class that handles one request of a file import.

    A subclass decides where the upload is stored between steps and what is created from its rows. Any step may raise
    NotAllowedError, whose message is shown on the form.
    """

    request: HttpRequest
    upload_template: ClassVar[str]
    preview_template: ClassVar[str]

    def handle_upload(self) -> HttpResponse:
        """Show the upload form, or accept its file."""
        form = self.build_upload_form(
            form_actions.get_post_data(self.request), sheets.get_uploads(self.request) or None
        )
        if form.is_valid():
            try:
                return self.accept_upload(form)
            except NotAllowedError as error:
                is_about_file = "file" in form.fields and not form.cleaned_data.get("url")
                form.add_error("file" if is_about_file else None, str(error))
        return self.render_step(self.upload_template, {"form": form})

    def handle_review(self, upload: Upload, data: QueryDict | None) -> HttpResponse:
        """Preview the import with the column mapping in `data`, or save it once the user confirms."""
        form = self.build_mapping_form(upload, data)
        try:
            if form.is_valid() and self.is_confirmed(upload):
                return self.save(upload, form)
            return self.preview(upload, form)
        except NotAllowedError as error:
            form.add_error(None, str(error))
            return self.render_error(upload, form)

    def is_confirmed(self, upload: Upload) -> bool:
        return "go" in self.request.POST

    def preview(self, upload: Upload, form: Any) -> HttpResponse:
        return self.render_step(self.preview_template, {"form": form, **self.build_preview_context(upload, form)})

    def render_error(self, upload: Upload, form: Any) -> HttpResponse:
        return self.preview(upload, form)

    def render_step(self, template: str, context: dict[str, Any]) -> HttpResponse:
        return self.render_page(template, context, form_actions.STATUS_INVALID if context["form"].errors else 200)

    def build_mapping_form(self, upload: Upload, data: QueryDict | None) -> forms.Form:
        """Return the column mapping form. The default has no fields, because columns are recognised by name."""
        return forms.Form(data)

    @abstractmethod
    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> forms.Form: ...

    @abstractmethod
    def accept_upload(self, form: Any) -> HttpResponse:
        """Store the file of a valid upload form, and continue to the review step."""

    @abstractmethod
    def build_preview_context(self, upload: Upload, form: Any) -> dict[str, Any]: ...

    @abstractmethod
    def save(self, upload: Upload, form: Any) -> HttpResponse: ...

    @abstractmethod
    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse: ...
