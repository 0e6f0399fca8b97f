"""Import fiches from a file, and show each import's progress and report."""

import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.db.models import Q
from django.http import HttpRequest, HttpResponse, QueryDict, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions import batches, follow, undo
from boucle.commons.opendata.actions import runs as opendata_runs
from boucle.commons.opendata.enums import RUNNING_STAGES, Outcome, Stage
from boucle.commons.opendata.forms import MappingForm, UploadForm
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries import followed as followed_queries
from boucle.commons.opendata.queries import imports
from boucle.commons.opendata.views.wizard import MAX_ROWS_SHOWN, ImportWizard
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import csv_writer, downloads
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.files import queries as files_queries
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_RECENT_RUNS = 10


@dataclass
class FicheImport(ImportWizard[ImportRun]):
    """The import wizard for fiches. It stores the rows in an ImportRun, which the worker then processes."""

    territory: Territory
    upload_template = "opendata/import.html"
    preview_template = "opendata/import_columns.html"

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> UploadForm:
        return UploadForm(data, uploads, territory=self.territory)

    def accept_upload(self, form: UploadForm) -> HttpResponse:
        upload, user = form.cleaned_data["file"], current_user.get_member(self.request)
        options = {name: form.cleaned_data[name] for name in ("situation", "kind", "sheet")}
        options |= {"territory": self.territory, "user": user}
        if upload:
            run = opendata_runs.create_run(file=upload.file, name=upload.name, **options)
        else:
            run = follow.create_run_from_url(url=form.cleaned_data["url"], **options)
        return redirect("opendata:import_run", self.territory.slug, run.uid)

    def build_mapping_form(self, upload: ImportRun, data: QueryDict | None) -> MappingForm:
        self.previews = batches.preview_rows(run=upload)
        return MappingForm(data, run=upload, is_disputed=any(row.doubt for row, _result in self.previews))

    def preview(self, upload: ImportRun, form: MappingForm) -> HttpResponse:
        return self.save(upload, form, is_dry_run=True) if form.is_valid() else super().preview(upload, form)

    def build_preview_context(self, upload: ImportRun, form: MappingForm) -> dict[str, Any]:
        samples = files_queries.collect_samples([row.cells for row in imports.list_sample_rows(upload)], upload.columns)
        return {**_build_report_context(upload), "columns": form.list_columns(samples), "previews": self.previews}

    def save(self, upload: ImportRun, form: MappingForm, *, is_dry_run: bool = False) -> HttpResponse:
        opendata_runs.save_choices(run=upload, choices=form.get_import_choices())
        if upload.followed is not None:
            follow.set_interval(followed=upload.followed, hours=form.cleaned_data["hours"])
        (batches.start_dry_run if is_dry_run else batches.start_import)(run=upload)
        return redirect("opendata:import_run", self.territory.slug, upload.uid)

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        runs = ImportRun.objects.filter(territory=self.territory)[:MAX_RECENT_RUNS]
        followed = followed_queries.select_followed().filter(last_run__territory=self.territory)
        return render(self.request, template, {"runs": runs, "followed_files": followed, **context}, status=status)


@member_view("GET", "POST")
def upload_file(request: MemberRequest, slug: str) -> HttpResponse:
    """Upload a file and parse it into an import run. No fiche is created yet."""
    return FicheImport(request, require_import_territory(request, slug)).handle_upload()


@member_view("GET", "POST")
def run_detail(request: MemberRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Show an import's mapping form, progress or report, depending on its stage."""
    run = _get_run_or_404(request, slug, uid)
    if run.stage in RUNNING_STAGES:
        return render(request, "opendata/import_progress.html", _build_progress_context(run))
    if run.stage in (Stage.DONE, Stage.STOPPED, Stage.UNDONE):
        if action := {"resume": batches.resume_import, "undo": undo.start_undo}.get(request.POST.get("action", "")):
            try:
                action(run=run)
            except rules.ImportRefusedError as error:
                messages.error(request, str(error))
            return redirect("opendata:import_run", slug, uid)
        return render(request, "opendata/import_report.html", _build_report_context(run))
    return FicheImport(request, run.territory).handle_review(run, form_actions.get_post_data(request))


@member_view("GET")
def run_progress(request: MemberRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Render the progress bar fragment, redirecting to the report when the run ends."""
    run = _get_run_or_404(request, slug, uid)
    response = render(request, "opendata/import_bar.html", _build_progress_context(run))
    if run.stage not in RUNNING_STAGES:
        response["HX-Redirect"] = reverse("opendata:import_run", args=[slug, uid])
    return response


def _build_progress_context(run: ImportRun) -> dict[str, Any]:
    counts = imports.count_outcomes(run)
    outcomes = [(outcome, counts[outcome.value]) for outcome in Outcome]
    return {"run": run, "outcomes": outcomes, "done": imports.count_done(run), "waiting": counts["waiting"]}


def _build_report_context(run: ImportRun) -> dict[str, Any]:
    rows = run.rows.exclude(sentence="").alias(is_sure=Q(doubt="")).order_by("-has_personal_data", "is_sure", "number")
    return {
        **_build_progress_context(run),
        "is_dry_run_done": run.stage == Stage.DRY_RUN_DONE,
        "rows": [(row.number, row.title, row.get_outcome_display(), row.sentence) for row in rows[:MAX_ROWS_SHOWN]],
        "can_resume": imports.can_resume(run),
        "row_count": rows.count(),
        "notes": imports.format_run_notes(run),
    }


@member_view("GET")
def download_report(request: MemberRequest, slug: str, uid: uuid.UUID) -> StreamingHttpResponse:
    """Download every row's outcome as CSV."""
    run = _get_run_or_404(request, slug, uid)
    response = StreamingHttpResponse(
        csv_writer.stream_rows(_iter_report_lines(run)), content_type=csv_writer.CONTENT_TYPE
    )
    return downloads.as_file(response, f"import-{run.pk}.csv")


def _iter_report_lines(run: ImportRun) -> Iterator[list[object]]:
    yield ["row", "outcome", "title", "sentence", "reference"]
    for row in imports.iter_report_rows(run):
        yield [row.number, row.outcome, row.title, row.sentence, row.contribution.reference if row.contribution else ""]


@member_view("POST")
def stop_or_delete_run(request: MemberRequest, slug: str, uid: uuid.UUID) -> HttpResponse:
    """Stop the import if it is running, and otherwise delete it. The imported fiches are kept.

    Deleting a followed file's last import also stops the scheduled downloads.
    """
    run = _get_run_or_404(request, slug, uid)
    if run.stage in RUNNING_STAGES:
        opendata_runs.stop_run(run=run)
        return redirect("opendata:import_run", slug=slug, uid=uid)
    opendata_runs.delete_run(run=run)
    return redirect("opendata:import", slug=slug)


def require_import_territory(request: HttpRequest, slug: str) -> Territory:
    territory = or_404(territories_queries.find_by_slug(slug))
    rules.check_import(request.user, territory)
    layout.set_page_context(request, territory, situations_queries.get_current_situation(territory))
    return territory


def _get_run_or_404(request: HttpRequest, slug: str, uid: uuid.UUID) -> ImportRun:
    territory = require_import_territory(request, slug)
    return get_object_or_404(ImportRun.objects.select_related("territory", "situation"), territory=territory, uid=uid)
