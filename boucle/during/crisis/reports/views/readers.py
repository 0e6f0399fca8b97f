"""The pages that readers (a situation report's recipients) open from their email, and the staff page to manage them."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.crisis.models import Reader
from boucle.during.crisis.reports import queries
from boucle.during.crisis.reports.actions import readers
from boucle.during.crisis.reports.forms import ReaderForm
from boucle.during.crisis.reports.views import reports
from boucle.during.crisis.views import get_managed_territory, staff_view
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.params import get_post_int
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


@require_safe
@never_cache
def reader_report_detail(request: HttpRequest, token: str) -> HttpResponseBase:
    """Show a report to a reader through a signed link, with a link to any newer report."""
    link = readers.resolve_token(token)
    if link is None:
        return _render_invalid_link(request)
    report = link.report
    room = report.room
    layout.set_page_context(request, room.situation.territory, room.situation)
    latest = queries.find_last_signed(room)
    context = {
        **reports.build_report_context(report),
        "situation": room.situation,
        "place": room.situation.territory,
        "reader": link.reader,
        "token": token,
        "newer": latest if latest and latest.pk != report.pk else None,
        "newer_address": readers.build_report_url(link.reader, latest) if latest else "",
    }
    return page_cache.mark_private(layout.render_page(request, "crisis/reports/read.html", context))


def _render_invalid_link(request: HttpRequest) -> HttpResponse:
    return page_cache.mark_private(layout.render_page(request, "tasks/unknown.html", {}, status=404))


@require_safe
@never_cache
def download_reader_report(request: HttpRequest, token: str, form: str) -> HttpResponseBase:
    """Download a report through a reader's signed link."""
    link = readers.resolve_token(token)
    return reports.build_file_response(link.report, form) if link else _render_invalid_link(request)


@csrf_exempt  # RFC 8058: the mail client posts here without a cookie; the signed URL is the proof
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def unsubscribe(request: HttpRequest, token: str) -> HttpResponseBase:
    """Unsubscribe a reader, from the page or the mail client's one-click button. Idempotent."""
    link = readers.resolve_token(token)
    if link is not None and request.method == "POST":
        readers.delete_reader(reader=link.reader)
        link = None
    context = {"reader": link.reader if link else None}
    return page_cache.mark_private(layout.render_page(request, "crisis/reports/leave.html", context))


@staff_view("GET", "POST")
def reader_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List and manage a territory's report readers. Email addresses are shown on request, and that access is logged."""
    territory, user = get_managed_territory(request, slug)
    form = ReaderForm(request.POST if request.POST.get("do") == "add" else None, country=territory.country)
    if request.method == "POST" and not form.is_bound:
        _keep_or_remove_readers(request, territory, user)
        return redirect("crisis:readers", slug)

    def get_context() -> dict[str, Any]:
        found = list(readers.select_readers(territory))
        shows_contacts = "who" in request.GET
        if shows_contacts:
            lifecycle_actions.log_contact_access(contacts=[reader.contact for reader in found], reader=user)
        return {"place": territory, "readers": found, "shows_contacts": shows_contacts}

    return form_pages.form_page(
        request,
        form,
        save=lambda data: readers.add_reader(territory=territory, user=user, **data),
        next_url=reverse("crisis:readers", args=[slug]),
        template="crisis/reports/readers.html",
        renderer=layout.render_page,
        get_context=get_context,
    )


def _keep_or_remove_readers(request: HttpRequest, territory: Territory, user: User) -> None:
    if request.POST.get("do") == "keep":
        count = readers.confirm_readers(territory=territory, user=user)
        message = ngettext(
            "One address is kept for a year more.", "%(count)d addresses are kept for a year more.", count
        )
        messages.success(request, message % {"count": count})
        return
    found = Reader.objects.filter(territory=territory, pk=get_post_int(request, "reader")).first()
    if found is not None:
        form_pages.run_with_message(
            request,
            _("Removed from the list, and the address deleted."),
            lambda: readers.remove_reader(reader=found, user=user),
        )
