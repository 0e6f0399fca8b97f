"""Inventory import: upload files, preview the changes, then confirm."""

import io
import secrets
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from operator import attrgetter
from typing import Any, BinaryIO

from django.core.cache import cache
from django.http import HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.dominos.engine import table_reader
from boucle.before.dominos.files import actions, parsed_rows, parser, schedule_parser
from boucle.before.dominos.files.forms import UploadForm
from boucle.before.dominos.files.report import build_report
from boucle.before.dominos.inventory import access
from boucle.before.dominos.models import Inventory, Provenance
from boucle.commons.imports import sheets
from boucle.commons.imports import views as imports_views
from boucle.commons.imports.forms import SAMPLE_ROWS, ChoicesForm
from boucle.commons.imports.importer import ListReader
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.columns import fit
from boucle.foundation.core.errors import NotAllowedError, gettext_noop
from boucle.foundation.core.shortcuts import or_404

UPLOAD_TTL_SECONDS = 60 * 60
MAX_DOUBTS_SHOWN = 400
# The columns as the upload page lists them. Their translations are accepted headers too.
SERVICE_COLUMNS = gettext_noop(
    "id, name, kind, network, place, address, people, vulnerability, restart, tranche, vital, lat, lon, confidential,"
    " source, date, confidence"
)
NEED_COLUMNS = gettext_noop("service, supplier, gate, k, group, autonomy_min, autonomy, autonomy_max, failure, refill")
CUT_COLUMNS = gettext_noop("event, day, season, tranche, service, from, to")


@dataclass
class InventoryReader(ListReader):
    """Reads only a file's first rows, to offer choices. The engine then reads it whole."""

    aliases: Mapping[str, str]
    columns: str

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        known = table_reader.build_matcher(self.aliases)
        table = files.read_table(file, known=known, sheet=worksheet, max_rows=SAMPLE_ROWS)
        return sheets.Sheet(table, list(table.rows), [])

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        headers = sheet.table.columns
        names = table_reader.resolve_header(headers, table_reader.build_matcher(self.aliases), {})
        return {header: "" if name.startswith("#") else name for header, name in zip(headers, names, strict=True)}

    def list_targets(self, header: str) -> Mapping[str, Any]:
        labels = dict(zip(self.columns.split(", "), _(self.columns).split(", "), strict=True))
        return {"": _("left out")} | {name: labels.get(name, name) for name in self.aliases.values()}


READERS = {
    "services": InventoryReader(parser.SERVICE_ALIASES, SERVICE_COLUMNS),
    "needs": InventoryReader(parsed_rows.DEPENDENCY_ALIASES, NEED_COLUMNS),
    "cuts": InventoryReader(schedule_parser.HEADER_ALIASES, CUT_COLUMNS),
}


def _get_cache_key(inventory: Inventory, user: User, token: str) -> str:
    return f"dominos:import:{inventory.pk}:{user.pk}:{token}"


@member_view("GET", "POST")
def upload_files(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Upload service, dependency and schedule files for preview."""
    inventory, user = access.get_managed_inventory(request, slug)

    def store(data: dict[str, Any]) -> str:
        uploads = {name: file for name, file in data.items() if file}
        token = secrets.token_urlsafe(16)
        cached = {name: file.read() for name, file in uploads.items()}
        cached["source"] = fit(Provenance, "source", ", ".join(file.name for file in uploads.values()))
        cache.set(_get_cache_key(inventory, user, token), cached, UPLOAD_TTL_SECONDS)  # too large to be posted again
        return token

    return form_pages.form_page(
        request,
        UploadForm,
        save=store,
        next_url=partial(access.redirect_to, "import_check", inventory),
        template="import",
        renderer=access.build_manage_renderer(inventory),
    )


@member_view("GET", "POST")
def preview_import(request: MemberRequest, slug: str, token: str) -> HttpResponseBase:
    """Preview what the uploaded files would change, and import them on POST. Uploads expire after an hour."""
    inventory, user = access.get_managed_inventory(request, slug)
    if "undo" in request.POST:
        undo = partial(actions.remove_created, inventory=inventory, user=user)
        return imports_views.run_undo(request, undo, reverse("dominos:dashboard", args=[slug]), attrgetter("name"))
    cached = or_404(cache.get(key := _get_cache_key(inventory, user, token)))
    choices = {
        name: form for name in READERS if name in cached and (form := _build_choices(request, name, cached[name]))
    }
    services, needs, cuts = (_open(cached[name], choices.get(name)) if name in cached else None for name in READERS)
    parsed = parser.parse_files(inventory, services, needs, cached["source"], cuts)
    report = build_report(inventory, parsed)
    error = parsed.error
    if any(form.errors for form in choices.values()):
        error = _("Choose what each column becomes.")
    page = {"report": report, **imports_views.describe_report(report, inventory.territory)}
    page["more"] += len(page["doubtful"][MAX_DOUBTS_SHOWN:])
    del page["doubtful"][MAX_DOUBTS_SHOWN:]
    is_ready = not error and not any(form.needs_review for form in choices.values())
    if is_ready and request.method == "POST" and "preview" not in request.POST:
        try:
            created = actions.import_files(inventory=inventory, user=user, parsed=parsed).created
        except NotAllowedError as refusal:
            error = str(refusal)
        else:
            cache.delete(key)
            page |= {
                "title": _("Import report"),
                "summary": _("Import complete. Importing the same files again changes nothing."),
                "back_url": reverse("dominos:dashboard", args=[slug]),
                "undo_token": created and imports_views.sign_undo(request, created),
            }
            return render(request, "imports/page.html", page)
    page |= {"error": error, "files": [(UploadForm.base_fields[name].label, form) for name, form in choices.items()]}
    return access.render_manage_page(request, inventory, "import_check", page)


def _build_choices(request: MemberRequest, name: str, content: bytes) -> ChoicesForm | None:
    """Return None for an unreadable file, which the parser reports."""
    for worksheet in dict.fromkeys((request.POST.get(f"{name}-sheet", ""), "")):
        with suppress(files.UnreadableFileError):
            sheet = READERS[name].read(io.BytesIO(content), worksheet=worksheet)
            form = ChoicesForm(request.POST, None, READERS[name], sheet, name)
            form.needs_review |= worksheet != request.POST.get(f"{name}-sheet", "")
            return form
    return None


def _open(content: bytes, choices: ChoicesForm | None) -> BinaryIO:
    if choices is None or not choices.is_valid():
        return io.BytesIO(content)
    return table_reader.ChosenFile(content, choices.cleaned_data.get("sheet", ""), choices.get_mapping())
