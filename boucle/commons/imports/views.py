"""The page of an import: upload, preview, report, undo."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.core import signing
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.db.models import Model
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.translation import gettext as _

from boucle.commons.imports import actions, sheets
from boucle.commons.imports.forms import ChoicesForm, UploadForm
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Outcome, Report
from boucle.commons.maps.queries import static_map
from boucle.foundation.core import form_pages
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.territories.models import Territory

MAX_PLAIN_ROWS = 50  # rows with a doubt are all shown
MAX_PINS = 500
MAX_KEPT_NAMES = 200


@dataclass(frozen=True)
class Undo:
    """How to take back an import. `remove` gets those of the report's `saved_ids` that nobody has touched since."""

    model: type[Model]
    remove: Callable[[list[int]], object]
    describe: Callable[[Any], str] = str  # names a record that is kept

    def run(self, ids: list[int]) -> list[Any]:
        untouched, kept = actions.split_additions(self.model, ids)
        self.remove(untouched)
        return kept


def import_page(
    request: HttpRequest,
    importer: FileImporter,
    *,
    back_url: str,
    form: Callable[..., forms.Form] = UploadForm,
    undo: Undo | None = None,
    map_territory: Territory | None = None,
    template: str = "imports/page.html",
    upload_page: Callable[[Any], HttpResponse] | None = None,
    context: Mapping[str, Any],
) -> HttpResponse:
    """Serve every step of an import at one URL. `context` gives the `title` and the `lede`.

    `form` has the file's field; the others become `importer.options`.
    `upload_page` renders the first step, if its form is part of another page.
    A file posted without `preview` is saved at once, unless there is a question about its columns.
    """
    if undo and "undo" in request.POST:
        return run_undo(request, undo.run, back_url, undo.describe)
    uploads = sheets.get_uploads(request, importer.file_field)
    bound = form(data=request.POST, files=uploads) if request.method == "POST" else form()
    page = {**context, "form": bound, "back_url": back_url, "importer": importer}
    if file := _get_file(bound, importer):
        try:
            _process_upload(request, importer, file, page)
        except (NotAllowedError, forms.ValidationError) as error:
            bound.add_error(importer.file_field if uploads and "choices" not in page else None, _describe_error(error))
        page |= _describe_form(bound, importer, importer.shorten(file))
    if upload_page and "choices" not in page:
        return upload_page(bound)
    if "report" in page:
        page |= describe_report(page["report"], map_territory)
    if undo and "summary" in page and page["report"].saved_ids:
        actions.record_additions(undo.model, page["report"].saved_ids)
        page["undo_token"] = sign_undo(request, page["report"].saved_ids)
    response = render(request, template, page, status=form_pages.STATUS_INVALID if bound.errors else 200)
    if bound.is_bound:
        add_never_cache_headers(response)
    return response


def _describe_error(error: Exception) -> str:
    return " ".join(error.messages) if isinstance(error, forms.ValidationError) else str(error)


def _get_file(form: forms.Form, importer: FileImporter) -> Any:
    if not form.is_bound or importer.file_field in form.errors:
        return None
    text = form.cleaned_data.get(importer.text_field, "")
    return form.cleaned_data[importer.file_field] or (text.strip() and SimpleUploadedFile("list.csv", text.encode()))


def _describe_form(form: forms.Form, importer: FileImporter, file: Any) -> dict[str, Any]:
    """Return what the preview posts again: the file, unless it is too large, and the upload form's other fields."""
    carried = sheets.carry_upload(file) if file.size <= sheets.MAX_CARRIED_BYTES else {}
    dropped = (*importer.upload_only, importer.text_field, importer.file_field if carried else "")
    return {"carried": carried, "repeated": [each for each in form.visible_fields() if each.name not in dropped]}


def _process_upload(request: HttpRequest, importer: FileImporter, file: Any, page: dict[str, Any]) -> None:
    """Go as far as the request allows. Each step adds to `page`, so that an error loses neither file nor choices."""
    form = page["form"]
    worksheet = request.POST.get("sheet", "")
    try:
        sheet = importer.read(file, file.name, worksheet)
    except NotAllowedError as error:
        if not worksheet:
            raise
        sheet = importer.read(file, file.name)
        form.add_error(None, f"{worksheet} — {error}")
    page["choices"] = choices = ChoicesForm(request.POST, request.FILES, importer, sheet)
    page["columns"] = choices.list_sampled_columns()
    if not choices.is_valid():
        errors = [str(error) for each in choices.list_options() for error in each.errors]
        raise NotAllowedError(" ".join(errors) or _("Choose what each column becomes."))
    if form.errors:
        return
    importer.mapping = choices.get_mapping()
    importer.options = form.cleaned_data | choices.cleaned_data
    is_confirmed = "go" in request.POST or not (importer.needs_go or "preview" in request.POST)
    if is_confirmed and (obstacle := importer.find_obstacle()):
        form.add_error(None, obstacle)
    is_dry_run = not is_confirmed or choices.needs_review or bool(form.errors)
    page["report"] = report = importer.run(sheet, is_dry_run=is_dry_run)
    if not is_dry_run:
        page["summary"] = importer.summarize(report.saved_count)


def describe_report(report: Report[Any], territory: Territory | None) -> dict[str, Any]:
    kept = [row for each in (Outcome.UPDATED, Outcome.NEW, Outcome.KNOWN) for row in report.select(each)]
    plain = [row for row in kept if not row.doubts]
    places = [
        (row.line, row.display.title, row.display.lat, row.display.lon)
        for row in kept
        if row.display.lat is not None and row.display.lon is not None
    ]
    return {
        # As dictionaries, or a template would take `row.line` for the cell `row["line"]`.
        "doubtful": [vars(row) for row in report.rows if row.doubts],
        "plain": [vars(row) for row in plain[:MAX_PLAIN_ROWS]],
        "more": max(0, len(plain) - MAX_PLAIN_ROWS),
        "map": static_map.build_places_map(territory, places[:MAX_PINS]) if territory and places else None,
        "map_subject": {"territory": territory},
    }


def _get_salt(request: HttpRequest) -> str:
    return f"imports:{request.path}:{request.user.pk}"


def sign_undo(request: HttpRequest, ids: object) -> str:
    return signing.dumps(ids, salt=_get_salt(request), compress=True)


def run_undo(
    request: HttpRequest, undo: Callable[[Any], Sequence[Any]], back_url: str, describe: Callable[[Any], str] = str
) -> HttpResponse:
    """Call `undo` with the posted ids, and name the records that it returns as kept."""
    try:
        with transaction.atomic():
            kept = undo(signing.loads(request.POST["undo"], salt=_get_salt(request), max_age=actions.UNDO_PERIOD))
    except signing.BadSignature:
        messages.error(request, _("This import can no longer be undone."))
    except NotAllowedError as error:
        messages.error(request, str(error))
    else:
        if kept:
            return _render_kept(request, kept, describe, back_url)
        partly = _("What this import added is removed. Its other changes are kept.")
        messages.success(request, partly if "partly" in request.POST else _("The import is undone."))
    return HttpResponseRedirect(back_url)


def _render_kept(
    request: HttpRequest, kept: Sequence[Any], describe: Callable[[Any], str], back_url: str
) -> HttpResponse:
    """Names go in the page, since a message would put them in a cookie."""
    names = [describe(each) for each in kept[:MAX_KEPT_NAMES]]
    page = {"names": names, "more": len(kept) - len(names), "back_url": back_url}
    response = render(request, "imports/undone.html", page)
    add_never_cache_headers(response)
    return response
