"""The page of an import: upload, preview, report, undo."""

from collections.abc import Callable, Mapping
from typing import Any

from django import forms
from django.contrib import messages
from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.translation import gettext as _

from boucle.commons.imports import sheets
from boucle.commons.imports.forms import ChoicesForm, UploadForm
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Outcome, Report
from boucle.commons.maps.queries import static_map
from boucle.foundation import files
from boucle.foundation.core import form_pages
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.files import queries as files_queries
from boucle.foundation.territories.models import Territory

MAX_PLAIN_ROWS = 50  # rows with a doubt are all shown
MAX_PINS = 500
UNDO_SECONDS = 24 * 60 * 60


def import_page(
    request: HttpRequest,
    importer: Importer[Any],
    *,
    back_url: str,
    form: Callable[..., forms.Form] = UploadForm,
    undo: Callable[[list[int]], object] | None = None,
    map_territory: Territory | None = None,
    template: str = "imports/page.html",
    context: Mapping[str, Any],
) -> HttpResponse:
    """Serve every step of an import at one URL. `context` gives the `title` and the `lede`.

    `form` has a field `file`; its other fields become `importer.options`. `undo` takes the ids that `save` returned.
    A file posted without `preview` is saved at once, unless there is a question about its columns.
    """
    salt = f"imports:{request.path}:{request.user.pk}"
    if undo and "undo" in request.POST:
        _undo(request, undo, salt)
        return HttpResponseRedirect(back_url)
    bound = form(data=request.POST, files=sheets.get_uploads(request)) if request.method == "POST" else form()
    page = {**context, "form": bound, "back_url": back_url, "importer": importer}
    bound.is_valid()
    if bound.is_bound and "file" in bound.cleaned_data:
        try:
            _process_upload(request, importer, bound, page)
        except NotAllowedError as error:
            bound.add_error(None if "choices" in page else "file", str(error))
    if "report" in page:
        page |= describe_report(page["report"], map_territory)
    if undo and page.get("saved_ids"):
        page["undo_token"] = signing.dumps(page["saved_ids"], salt=salt, compress=True)
    response = render(request, template, page, status=form_pages.STATUS_INVALID if bound.errors else 200)
    if bound.is_bound:
        add_never_cache_headers(response)
    return response


def ask_worksheet(request: HttpRequest, file: Any) -> HttpResponse | None:
    """For an import with its own preview, ask which worksheet to read. The answer is the same post, with `sheet`."""
    if not file or "sheet" in request.POST or file.size > sheets.MAX_CARRIED_BYTES:
        return None
    try:
        table = files.read_table(file, max_rows=0)
    except files.UnreadableFileError:
        return None  # the import reports it
    finally:
        file.seek(0)
    if len(table.worksheets) < 2:
        return None
    form, names = forms.Form(), [(name, name) for name in table.worksheets]
    form.fields["sheet"] = forms.ChoiceField(
        label=_("Worksheet"), choices=names, initial=table.worksheet, widget=forms.RadioSelect
    )
    context = {"form": form, "title": file.name, "submit_label": _("See the preview"), "cancel_url": request.path}
    response = render(
        request, "imports/worksheet.html", {**context, "carried": {**request.POST.dict(), **sheets.carry_upload(file)}}
    )
    add_never_cache_headers(response)
    return response


def _process_upload(request: HttpRequest, importer: Importer[Any], form: forms.Form, page: dict[str, Any]) -> None:
    """Go as far as the request allows. Each step adds to `page`, so that an error loses neither file nor choices."""
    file, worksheet = form.cleaned_data["file"], request.POST.get("sheet", "")
    try:
        sheet = importer.read(file, file.name, worksheet)
    except NotAllowedError as error:
        if not worksheet:
            raise
        sheet = importer.read(file, file.name)
        form.add_error(None, f"{worksheet} — {error}")
    page["choices"] = choices = ChoicesForm(request.POST, importer, sheet)
    samples = files_queries.collect_samples([row.cells for row in sheet.rows[:MAX_PLAIN_ROWS]], sheet.table.columns)
    page["columns"] = choices.list_columns(samples)
    page["carried"] = sheets.carry_upload(file) if file.size <= sheets.MAX_CARRIED_BYTES else {}
    if not choices.is_valid():
        raise NotAllowedError(_("Choose what each column becomes."))
    if form.errors:
        return
    page["report"] = report = importer.review(sheet, choices.get_mapping(), form.cleaned_data | choices.cleaned_data)
    if "preview" not in request.POST and not choices.needs_review:
        page["saved_ids"] = list(importer.commit())
        page["summary"] = importer.summarize(len(report.select(Outcome.NEW)))


def describe_report(report: Report[Any], territory: Territory | None) -> dict[str, Any]:
    plain = [row for row in report.select(Outcome.NEW) + report.select(Outcome.KNOWN) if not row.doubts]
    places = [
        (row.line, row.display.title, row.display.lat, row.display.lon)
        for row in report.select(Outcome.NEW, Outcome.KNOWN)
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


def _undo(request: HttpRequest, undo: Callable[[list[int]], object], salt: str) -> None:
    try:
        undo(signing.loads(request.POST["undo"], salt=salt, max_age=UNDO_SECONDS))
    except signing.BadSignature:
        messages.error(request, _("This import can no longer be undone."))
    except NotAllowedError as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("The import is undone."))
