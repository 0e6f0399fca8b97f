"""Inventory import: upload files, preview the changes, then confirm."""

import io
import secrets
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.cache import cache
from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.before.dominos import rules
from boucle.before.dominos.files import parser
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory import access
from boucle.before.dominos.inventory.actions import bump_revision, record_provenance
from boucle.before.dominos.inventory.schedules import create_schedule
from boucle.before.dominos.models import Cut, Dependency, Inventory, Service
from boucle.before.dominos.queries import figures
from boucle.before.dominos.queries.figures import FigureSource
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.views import form_actions

ACCEPTED_EXTENSIONS = ".xlsx,.xls,.ods,.csv,.tsv,.txt"
MAX_UPLOAD_BYTES = 20 * 1024 * 1024
SERVICE_FIELDS = (
    "name", "kind", "network", "place", "lat", "lon", "tile", "people", "vulnerability", "tranche", "restart",
    "is_vital", "is_open", "by_rule",
)  # fmt: skip
DEPENDENCY_FIELDS = ("gate", "need", "low", "likely", "high", "failure", "refill", "by_rule")
BATCH_SIZE = 500
UPLOAD_TTL_SECONDS = 60 * 60
FILE_FIELDS = ("services", "needs", "cuts")
FILE_LABELS = {
    "services": gettext_lazy("services"),
    "dependencies": gettext_lazy("dependencies"),
    "schedules": gettext_lazy("schedules"),
}
MAX_ROWS_SHOWN = 200  # in the preview


class UploadForm(forms.Form):
    services = forms.FileField(
        label=gettext_lazy("Services: spreadsheet, CSV or GeoJSON"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": f"{ACCEPTED_EXTENSIONS},.json,.geojson"}),
    )
    needs = forms.FileField(
        label=gettext_lazy("Dependencies: spreadsheet or CSV"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": ACCEPTED_EXTENSIONS}),
    )
    cuts = forms.FileField(
        label=gettext_lazy("Schedules of cuts: spreadsheet or CSV"),
        required=False,
        widget=forms.ClearableFileInput(attrs={"accept": ACCEPTED_EXTENSIONS}),
    )

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        files = [file for name in ("services", "needs", "cuts") if (file := cleaned.get(name))]
        if not files and not self.errors:
            raise forms.ValidationError(_("Choose at least one file."))
        if sum(item.size for item in files) > MAX_UPLOAD_BYTES:
            raise forms.ValidationError(_("These files weigh more than 20 MB: cut them in several."))
        return cleaned


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def upload_files(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Upload service, dependency and schedule files for preview."""
    inventory, user = access.get_managed_inventory(request, slug)
    form = UploadForm(form_actions.get_post_data(request), request.FILES if request.method == "POST" else None)
    if form.is_bound and form.is_valid():
        token = secrets.token_urlsafe(16)
        cache.set(_build_cache_key(inventory, user, token), _read_uploads(form.cleaned_data), UPLOAD_TTL_SECONDS)
        return access.redirect_to("import_check", inventory, token)
    return access.render_manage_page(
        request, inventory, "import", {"form": form}, status=form_actions.get_form_status(form)
    )


def _read_uploads(cleaned: dict[str, Any]) -> dict[str, Any]:
    files = {name: cleaned[name].read() if cleaned[name] else None for name in FILE_FIELDS}
    return {**files, "source": ", ".join(cleaned[name].name for name in FILE_FIELDS if cleaned[name])[:300]}


def _build_cache_key(inventory: Inventory, user: User, token: str) -> str:
    return f"dominos:import:{inventory.pk}:{user.pk}:{token}"


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def preview_import(request: HttpRequest, slug: str, token: str) -> HttpResponseBase:
    """Preview what the uploaded files would change, and import them on POST. Uploads expire after an hour."""
    inventory, user = access.get_managed_inventory(request, slug)
    upload = cache.get(_build_cache_key(inventory, user, token))
    if upload is None:
        raise Http404
    services, needs, cuts = (_open_upload(upload[name]) for name in FILE_FIELDS)
    parsed = parser.parse_files(inventory, services, needs, upload["source"], cuts)
    if request.method == "POST" and not parsed.refusal:
        form_actions.run_with_message(
            request,
            _("It is taken. The same files again change nothing."),
            lambda: _run_import(inventory, user, parsed),
        )
        cache.delete(_build_cache_key(inventory, user, token))
        return access.redirect_to("keep", inventory)
    return access.render_manage_page(
        request, inventory, "import_check", {"read": parsed, **_build_preview_context(parsed)}
    )


def _open_upload(upload: bytes | None) -> io.BytesIO | None:
    return None if upload is None else io.BytesIO(upload)


def _build_preview_context(parsed: ParsedFiles) -> dict[str, Any]:
    skipped = [(file, problem) for file, problem in parsed.problems if not problem.is_kept]
    warnings = [(file, problem) for file, problem in parsed.problems if problem.is_kept]
    return {
        "counts": _format_counts(parsed),
        "schedules": parsed.schedules[:MAX_ROWS_SHOWN],
        "schedules_more": max(0, len(parsed.schedules) - MAX_ROWS_SHOWN),
        "aside": [_format_problem(file, problem) for file, problem in skipped[:MAX_ROWS_SHOWN]],
        "noted": [_format_problem(file, problem) for file, problem in warnings[:MAX_ROWS_SHOWN]],
        "more": max(0, len(skipped) - MAX_ROWS_SHOWN),
        "aside_count": len(skipped),
    }


def _format_counts(parsed: ParsedFiles) -> list[str]:
    """Return one message per non-zero count."""
    new = sum(service.pk is None for service in parsed.services)
    changed = len(parsed.services) - new
    needs = len(parsed.needs)
    fresh = sum(new_schedule.pk is None for new_schedule in parsed.schedules)
    cuts = sum(len(new_schedule.cuts) for new_schedule in parsed.schedules)
    counts_by_message = {
        ngettext("%(count)s new service", "%(count)s new services", new): new,
        ngettext("%(count)s service changes", "%(count)s services change", changed): changed,
        ngettext("%(count)s dependency read", "%(count)s dependencies read", needs): needs,
        ngettext("%(count)s new schedule", "%(count)s new schedules", fresh): fresh,
        ngettext("%(count)s new cut", "%(count)s new cuts", cuts): cuts,
    }
    return [message % {"count": count} for message, count in counts_by_message.items() if count]


def _format_problem(file: str, item: Any) -> tuple[str, int, str]:
    return str(FILE_LABELS[file]), item.line, _(item.sentence) % item.values


def _run_import(inventory: Inventory, user: User, parsed: ParsedFiles) -> None:
    import_files(inventory=inventory, user=user, parsed=parsed)


@dataclass
class ImportCounts:
    new_services: int = 0
    changed_services: int = 0
    new_needs: int = 0
    changed_needs: int = 0
    new_cuts: int = 0


@transaction.atomic
def import_files(*, inventory: Inventory, user: User, parsed: ParsedFiles) -> ImportCounts:
    """Save the parsed rows; importing the same files again changes nothing."""
    rules.check_manage(inventory, user)
    counts = ImportCounts()
    _import_services(parsed, user, counts)
    _import_dependencies(inventory, parsed, user, counts)
    _import_cuts(inventory, parsed, user, counts)
    if any(vars(counts).values()):
        bump_revision(inventory)
    return counts


def _import_services(parsed: ParsedFiles, user: User, counts: ImportCounts) -> None:
    new = [service for service in parsed.services if service.pk is None]
    changed = [service for service in parsed.services if service.pk is not None and service.code in parsed.former]
    Service.objects.bulk_create(new, batch_size=BATCH_SIZE)
    Service.objects.bulk_update(changed, SERVICE_FIELDS, batch_size=BATCH_SIZE)
    counts.new_services, counts.changed_services = len(new), len(changed)
    for service in [*new, *changed]:
        record_provenance(service, parsed.former.get(service.code), _get_service_source(parsed, service.code), user)


def _import_dependencies(inventory: Inventory, parsed: ParsedFiles, user: User, counts: ImportCounts) -> None:
    ids = dict(inventory.services.values_list("code", "pk"))
    existing = {
        _get_dependency_key(dependency): dependency
        for dependency in Dependency.objects.filter(service__inventory=inventory)
    }
    new: list[tuple[Dependency, FigureSource]] = []
    changed: list[tuple[Dependency, FigureSource, dict[str, str]]] = []
    for new_dependency in parsed.needs:
        dependency = Dependency(
            service_id=ids[new_dependency.service], supplier_id=ids[new_dependency.supplier], **new_dependency.fields
        )
        former = existing.get(_get_dependency_key(dependency))
        if former is None:
            new.append((dependency, new_dependency.source))
        elif any(getattr(former, name) != getattr(dependency, name) for name in DEPENDENCY_FIELDS):
            changed.append((former, new_dependency.source, figures.serialize_figures(former)))
            for name in DEPENDENCY_FIELDS:
                setattr(former, name, getattr(dependency, name))
    Dependency.objects.bulk_create([dependency for dependency, _source in new], batch_size=BATCH_SIZE)
    Dependency.objects.bulk_update(
        [dependency for dependency, _source, _previous in changed], DEPENDENCY_FIELDS, batch_size=BATCH_SIZE
    )
    counts.new_needs, counts.changed_needs = len(new), len(changed)
    for dependency, source in new:
        record_provenance(dependency, None, source, user)
    for dependency, source, previous in changed:
        record_provenance(dependency, previous, source, user)


def _import_cuts(inventory: Inventory, parsed: ParsedFiles, user: User, counts: ImportCounts) -> None:
    ids = dict(inventory.services.values_list("code", "pk"))
    for new_schedule in parsed.schedules:
        named = (
            Q(pk=new_schedule.pk) if new_schedule.pk else Q(name=new_schedule.name, day=new_schedule.day)
        )  # a concurrent import may have created it
        schedule = inventory.schedules.filter(named).first() or create_schedule(
            inventory=inventory, user=user, name=new_schedule.name, day=new_schedule.day, season=new_schedule.season
        )
        existing = set(schedule.cuts.values_list("tranche", "service__code", "start", "end"))
        new = [
            cut for cut in new_schedule.cuts if (cut.tranche, cut.service or None, cut.start, cut.end) not in existing
        ]
        Cut.objects.bulk_create(
            (Cut(schedule=schedule, tranche=cut.tranche, service_id=ids.get(cut.service), start=cut.start, end=cut.end)
             for cut in new),
            batch_size=BATCH_SIZE,
        )  # fmt: skip
        counts.new_cuts += len(new)


def _get_dependency_key(dependency: Dependency) -> tuple[Any, ...]:
    return (dependency.service_id, dependency.supplier_id, dependency.group)


def _get_service_source(parsed: ParsedFiles, code: str) -> FigureSource:
    return parsed.sources.get(code) or FigureSource(parsed.source)
