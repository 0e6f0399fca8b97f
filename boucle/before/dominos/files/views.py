"""Inventory import: upload files, preview the changes, then confirm."""

import io
import secrets
from dataclasses import dataclass
from itertools import islice
from typing import Any

from django.core.cache import cache
from django.http import HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.dominos import wording
from boucle.before.dominos.files import parser
from boucle.before.dominos.files.actions import import_files
from boucle.before.dominos.files.forms import UploadForm
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory import access
from boucle.before.dominos.models import Inventory
from boucle.commons.opendata.views.wizard import ImportWizard
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import formatting
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.files.cells import weekly_hours
from boucle.foundation.lifecycle.views import form_actions

UPLOAD_TTL_SECONDS = 60 * 60
FILE_FIELDS = ("services", "needs", "cuts")
FILE_LABELS = {
    "services": gettext_lazy("services"),
    "dependencies": gettext_lazy("dependencies"),
    "schedules": gettext_lazy("schedules"),
}
MAX_ROWS_SHOWN = 200  # in the preview


@dataclass
class InventoryImport(ImportWizard[ParsedFiles]):
    """The import wizard of an inventory. It caches the files under a `token` that only the uploader can use."""

    inventory: Inventory
    user: User
    token: str
    upload_template = "import"
    preview_template = "import_check"

    @property
    def cache_key(self) -> str:
        return f"dominos:import:{self.inventory.pk}:{self.user.pk}:{self.token}"

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> UploadForm:
        return UploadForm(data, uploads)

    def accept_upload(self, form: UploadForm) -> HttpResponse:
        uploads = {name: file for name in FILE_FIELDS if (file := form.cleaned_data[name])}
        source = ", ".join(file.name for file in uploads.values())[:300]
        contents = {name: file.read() for name, file in uploads.items()}
        cache.set(self.cache_key, {**contents, "source": source}, UPLOAD_TTL_SECONDS)
        return access.redirect_to("import_check", self.inventory, self.token)

    def parse_cached_files(self) -> ParsedFiles:
        cached = or_404(cache.get(self.cache_key))
        services, needs, cuts = (io.BytesIO(cached[name]) if cached.get(name) else None for name in FILE_FIELDS)
        return parser.parse_files(self.inventory, services, needs, cached["source"], cuts)

    def is_confirmed(self, upload: ParsedFiles) -> bool:
        return not upload.error

    def build_preview_context(self, upload: ParsedFiles, form: Any) -> dict[str, Any]:
        skipped = [(file, problem) for file, problem in upload.problems if not problem.is_kept]
        warnings = [(file, problem) for file, problem in upload.problems if problem.is_kept]
        return {
            "parsed": upload,
            "counts": _format_counts(upload),
            "values": _format_values(upload),
            "schedules": upload.schedules[:MAX_ROWS_SHOWN],
            "schedules_more": max(0, len(upload.schedules) - MAX_ROWS_SHOWN),
            "rejected": [_format_problem(file, problem) for file, problem in skipped[:MAX_ROWS_SHOWN]],
            "warnings": [_format_problem(file, problem) for file, problem in warnings[:MAX_ROWS_SHOWN]],
            "more": max(0, len(skipped) - MAX_ROWS_SHOWN),
            "rejected_count": len(skipped),
        }

    def save(self, upload: ParsedFiles, form: Any) -> HttpResponse:
        form_actions.run_with_message(
            self.request,
            _("Import complete. Importing the same files again changes nothing."),
            lambda: import_files(inventory=self.inventory, user=self.user, parsed=upload),
        )
        cache.delete(self.cache_key)
        return access.redirect_to("keep", self.inventory)

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        return access.render_manage_page(self.request, self.inventory, template, context, status=status)


@member_view("GET", "POST")
def upload_files(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Upload service, dependency and schedule files for preview."""
    inventory, user = access.get_managed_inventory(request, slug)
    return InventoryImport(request, inventory, user, secrets.token_urlsafe(16)).handle_upload()


@member_view("GET", "POST")
def preview_import(request: MemberRequest, slug: str, token: str) -> HttpResponseBase:
    """Preview what the uploaded files would change, and import them on POST. Uploads expire after an hour."""
    wizard = InventoryImport(request, *access.get_managed_inventory(request, slug), token)
    return wizard.handle_review(wizard.parse_cached_files(), form_actions.get_post_data(request))


def _format_counts(parsed: ParsedFiles) -> list[str]:
    new = sum(service.pk is None for service in parsed.services)
    changed = len(parsed.services) - new
    needs = len(parsed.needs)
    fresh = sum(new_schedule.pk is None for new_schedule in parsed.schedules)
    cuts = sum(len(new_schedule.cuts) for new_schedule in parsed.schedules)
    counts_by_message = {
        ngettext("%(count)s new service", "%(count)s new services", new): new,
        ngettext("%(count)s service changed", "%(count)s services changed", changed): changed,
        ngettext("%(count)s dependency read", "%(count)s dependencies read", needs): needs,
        ngettext("%(count)s new schedule", "%(count)s new schedules", fresh): fresh,
        ngettext("%(count)s new cut", "%(count)s new cuts", cuts): cuts,
    }
    return [message % {"count": count} for message, count in counts_by_message.items() if count]


def _format_values(parsed: ParsedFiles) -> list[str]:
    """Describe the first parsed services, dependencies and cuts, one line each, for the preview."""
    services = [
        _("%(name)s (%(kind)s): people served %(people)s, restart %(restart)s")
        % {
            "name": each.name,
            "kind": each.get_kind_display(),
            "people": each.people,
            "restart": formatting.format_duration(each.restart),
        }
        + (_(", tranche %(tranche)s") % {"tranche": each.tranche} if each.tranche else "")
        for each in parsed.services[:MAX_ROWS_SHOWN]
    ]
    needs = [
        _("%(service)s depends on %(supplier)s, autonomy: %(autonomy)s")
        % {
            "service": each.service,
            "supplier": each.supplier,
            "autonomy": wording.format_autonomy(*(each.fields[name] for name in ("low", "likely", "high"))),
        }
        for each in parsed.needs[:MAX_ROWS_SHOWN]
    ]
    cuts = (
        f"{schedule.name} · {cut.tranche or cut.service} · "
        + "–".join(map(weekly_hours.format_time, (cut.start, cut.end)))
        for schedule in parsed.schedules
        for cut in schedule.cuts
    )
    return [*services, *needs, *islice(cuts, MAX_ROWS_SHOWN)]


def _format_problem(file: str, item: Any) -> tuple[str, int, str]:
    return str(FILE_LABELS[file]), item.line, _(item.sentence) % item.values
