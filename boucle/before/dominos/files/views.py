"""Inventory import: upload files, preview the changes, then confirm."""

import io
import secrets
from typing import Any

from django.core.cache import cache
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.before.dominos.files import parser
from boucle.before.dominos.files.actions import import_files
from boucle.before.dominos.files.forms import UploadForm
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory import access
from boucle.before.dominos.models import Inventory
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.views import form_actions

UPLOAD_TTL_SECONDS = 60 * 60
FILE_FIELDS = ("services", "needs", "cuts")
FILE_LABELS = {
    "services": gettext_lazy("services"),
    "dependencies": gettext_lazy("dependencies"),
    "schedules": gettext_lazy("schedules"),
}
MAX_ROWS_SHOWN = 200  # in the preview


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
