"""Import wizard: upload, mapping, dry run, import and report."""

import uuid
from collections.abc import Iterator
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, StreamingHttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.commons.opendata import actions, queries, rules
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.forms import MappingForm, UploadForm
from boucle.commons.opendata.models import ImportRun
from boucle.foundation.accounts.models import User
from boucle.foundation.core import csv_writer, downloads
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

METHODS = ["GET", "HEAD", "POST"]
RUNNING_STAGES = (Stage.DRY_RUNNING, Stage.WAITING)
MAX_ROWS_SHOWN = 100  # the CSV report has them all
MAX_RECENT_RUNS = 10


@login_required
@require_http_methods(METHODS)
def upload_file(request: HttpRequest, slug: str) -> HttpResponse:
    """Upload a file and parse it into an import run. No fiche is created yet."""
    territory = require_import_territory(request, slug)
    form = UploadForm(request.POST if request.method == "POST" else None, request.FILES or None, territory=territory)
    if request.method == "POST" and form.is_valid():
        try:
            run = _create_run_from_form(form, territory, request)
            return redirect("opendata:import_run", slug=slug, uid=run.uid)
        except rules.ImportRefusedError as error:
            form.add_error("file", str(error))
    runs = ImportRun.objects.filter(territory=territory)[:MAX_RECENT_RUNS]
    status = 422 if form.errors else 200
    return render(request, "opendata/import.html", {"form": form, "runs": runs}, status=status)


def _create_run_from_form(form: UploadForm, territory: Territory, request: HttpRequest) -> ImportRun:
    cleaned = form.cleaned_data
    assert isinstance(request.user, User), "login_required lets nobody else in"
    return actions.create_run(
        file=cleaned["file"].file,
        name=cleaned["file"].name or "",
        territory=territory,
        situation=cleaned["situation"],
        kind=cleaned["kind"],
        user=request.user,
        sheet=cleaned["sheet"],
    )


@login_required
@require_http_methods(METHODS)
def run_detail(request: HttpRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Show an import's mapping form, progress or report, depending on its stage."""
    run = _get_run_or_404(request, slug, uid)
    if run.stage in RUNNING_STAGES:
        return render(request, "opendata/import_progress.html", _build_progress_context(run))
    if run.stage in (Stage.DONE, Stage.STOPPED):
        return render(request, "opendata/import_report.html", _build_report_context(run))
    form = MappingForm(request.POST if request.method == "POST" else None, run=run)
    if request.method == "POST" and form.is_valid():
        try:
            return _save_and_start(request, run, form)
        except rules.ImportRefusedError as error:
            form.add_error(None, str(error))
    context = {**_build_report_context(run), "form": form, "columns": form.list_columns(_list_samples(run))}
    return render(request, "opendata/import_columns.html", context, status=422 if form.errors else 200)


def _save_and_start(request: HttpRequest, run: ImportRun, form: MappingForm) -> HttpResponse:
    actions.save_choices(run=run, choices=form.choices())
    (actions.start_import if "go" in request.POST else actions.start_dry_run)(run=run)
    return redirect("opendata:import_run", slug=run.territory.slug, uid=run.uid)


def _list_samples(run: ImportRun) -> dict[str, list[str]]:
    rows = queries.list_sample_rows(run)
    return {name: [row.cells[name][:60] for row in rows if row.cells.get(name)][:3] for name in run.columns}


@login_required
@require_safe
def run_progress(request: HttpRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Render the progress bar fragment, redirecting to the report when the run ends."""
    run = _get_run_or_404(request, slug, uid)
    response = render(request, "opendata/import_bar.html", _build_progress_context(run))
    if run.stage not in RUNNING_STAGES:
        response["HX-Redirect"] = reverse("opendata:import_run", args=[slug, uid])
    return response


def _build_progress_context(run: ImportRun) -> dict[str, Any]:
    counts = queries.count_outcomes(run)
    return {"run": run, "counts": counts, "done": run.total - counts["waiting"]}


def _build_report_context(run: ImportRun) -> dict[str, Any]:
    counts = queries.count_outcomes(run)
    rows = run.rows.exclude(sentence="").order_by("-has_personal_data", "number")
    return {
        "run": run,
        "outcomes": [(outcome, counts[outcome.value]) for outcome in Outcome],
        "is_tried": run.stage == Stage.DRY_RUN_DONE,
        "rows": [(row.number, row.title, row.get_outcome_display(), row.sentence) for row in rows[:MAX_ROWS_SHOWN]],
        "row_count": rows.count(),
        "notes": queries.format_run_notes(run),
    }


@login_required
@require_safe
def download_report(request: HttpRequest, slug: str, uid: uuid.UUID) -> StreamingHttpResponse:
    """Download every row's outcome as CSV."""
    run = _get_run_or_404(request, slug, uid)
    response = StreamingHttpResponse(
        csv_writer.stream_rows(_iter_report_lines(run)), content_type=csv_writer.CONTENT_TYPE
    )
    return downloads.as_file(response, f"import-{run.pk}.csv")


def _iter_report_lines(run: ImportRun) -> Iterator[list[object]]:
    yield ["row", "outcome", "title", "sentence", "reference"]
    for row in queries.iter_report_rows(run):
        yield [row.number, row.outcome, row.title, row.sentence, row.contribution.reference if row.contribution else ""]


@login_required
@require_POST
def stop_or_delete_run(request: HttpRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Stop a running import, or delete one that is not running. Imported fiches stay."""
    run = _get_run_or_404(request, slug, uid)
    if run.stage in RUNNING_STAGES:
        actions.stop_run(run=run)
        return redirect("opendata:import_run", slug=slug, uid=uid)
    actions.delete_run(run=run)
    return redirect("opendata:import", slug=slug)


def require_import_territory(request: HttpRequest, slug: str) -> Territory:
    territory = territories_queries.find_by_slug(slug)
    if territory is None:
        raise Http404
    rules.check_import(request.user, territory)
    layout.set_page_context(request, territory, situations_queries.get_current_situation(territory))
    return territory


def _get_run_or_404(request: HttpRequest, slug: str, uid: uuid.UUID) -> ImportRun:
    territory = require_import_territory(request, slug)
    run = ImportRun.objects.select_related("territory", "situation").filter(territory=territory, uid=uid).first()
    if run is None:
        raise Http404
    return run
