"""Staff views of a room's situation reports: list, edit, sign, send and download."""

from typing import Any
from uuid import UUID

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.moderation import engine as moderation_engine
from boucle.during.crisis import rules
from boucle.during.crisis.alerts import approvers
from boucle.during.crisis.enums import CapCertainty, CapSeverity
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.reports import citations, communes, comparison, queries, sections
from boucle.during.crisis.reports.actions import drafts, emails, signatures
from boucle.during.crisis.reports.exports import edxl, pdf
from boucle.during.crisis.reports.forms import CONFIDENCES, SEVERITIES, ReportForm
from boucle.during.crisis.signals import privacy
from boucle.during.crisis.views import RoomContext, build_room_renderer, render_room, room_view
from boucle.foundation.core import downloads, form_pages, page_cache
from boucle.foundation.core.params import get_post_int
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.messages.enums import DeliveryState

EXPORTERS = {
    "pdf": (pdf.export_pdf, "application/pdf"),
    "json": (edxl.export_json, "application/json"),
    "xml": (edxl.export_xml, "application/xml"),
}


def _get_report_or_404(ctx: RoomContext, uid: UUID) -> SituationReport:
    report = get_object_or_404(queries.select_reports(ctx.room), uid=uid)
    report.room = ctx.room
    return report


@room_view("GET")
def report_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the room's situation reports: the draft and who must act on it, then the signed ones."""
    draft = queries.find_draft(ctx.room)
    reports = list(queries.select_reports(ctx.room).exclude(signed_at=None).order_by("-number"))
    context = {
        "draft": draft,
        "pending_step": queries.get_pending_step(draft) if draft else None,
        "reports": reports,
        "rows": list(zip(reports, emails.count_delivery_states(reports), strict=True)),
    }
    return render_room(request, ctx, "crisis/reports/list.html", context)


@room_view("POST")
def create_report(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Start a draft situation report, or open the existing one."""
    if saved := form_pages.run_with_message(
        request, "", lambda: drafts.get_or_create_draft(room=ctx.room, user=ctx.user)
    ):
        return redirect("crisis:write_report", ctx.room.pk, saved.result.uid)
    return redirect("crisis:reports", ctx.room.pk)


@room_view("GET")
def report_detail(request: HttpRequest, ctx: RoomContext, uid: UUID) -> HttpResponseBase:
    """Show a situation report as its readers get it, with the changes since the previous one."""
    report = _get_report_or_404(ctx, uid)
    is_signed = report.signed_at is not None
    if not is_signed and not ctx.room.situation.is_closed:
        drafts.recount(report, ctx.user)  # signing recomputes the figures, so show the signer the current ones
    context = {
        **build_report_context(report),
        "pending_step": None if is_signed else queries.get_pending_step(report),
        "can_sign": not is_signed and not ctx.room.situation.is_closed and rules.can_publish(ctx.room, ctx.user),
        "private_details": privacy.find_private_details(
            "\n".join(each.text for each in sections.load_texts(report).values())
        ),
        "is_mine": report.written_by_id == ctx.user.pk,
        "recipients": len(emails.list_unsent_readers(report)),
        "has_unreviewed_text": any(each.is_taken for each in sections.load_texts(report).values()),
    }
    if is_signed:
        context["deliveries"] = deliveries = emails.list_deliveries(report)
        to_call = [each.reader.contact for each in deliveries if each.email.delivery_state == DeliveryState.FAILED]
        contact.log_contact_access(contacts=[contact for contact in to_call if contact.phone], reader=ctx.user)
    elif report.ready_at:
        context["approvers"] = approvers.list_approvers(ctx.room, uid=report.uid, writer_id=report.written_by_id)
        context["is_approver"] = any(each.user == ctx.user for each in context["approvers"])
    return render_room(request, ctx, "crisis/reports/report.html", context)


def build_report_context(report: SituationReport) -> dict[str, Any]:
    last = queries.find_last_signed(report.room, report)
    before = sections.load_texts(last) if last else {}
    section_texts = citations.load_marked_texts(report)
    rows = comparison.compare_figures(report, last)
    shown = [
        {
            "section": section,
            "content": section_texts[section.name],
            "pieces": _diff_texts(before[section.name].text, section_texts[section.name].text) if last else (),
        }
        for section in sections.SECTIONS
        if section_texts[section.name].text or (last and before[section.name].text and not section.starts_empty)
    ]
    signer = (
        report.signed_by and report.signed_at and queries.format_member(report.room, report.signed_by, report.signed_at)
    )
    return {
        "report": report,
        "last": last,
        "shown": shown,
        "people": comparison.list_people_figures(rows),
        "communes": communes.build_tables(rows),
        "highlights": comparison.list_highlights(rows),
        "groups": comparison.group_figures(rows),
        "writer": queries.format_member(report.room, report.written_by, report.written_at),
        "signer": signer,
        "severity": dict(SEVERITIES).get(CapSeverity(report.severity))
        if report.severity != CapSeverity.UNKNOWN
        else "",
        "confidence": dict(CONFIDENCES).get(CapCertainty(report.confidence))
        if report.confidence != CapCertainty.UNKNOWN
        else "",
    }


def _diff_texts(before: str, after: str) -> list[moderation_engine.DiffChunk]:
    return moderation_engine.diff_texts(before, after) if before and before != after else []


@room_view("GET", "POST")
def edit_report(request: HttpRequest, ctx: RoomContext, uid: UUID) -> HttpResponseBase:
    """Edit the draft situation report. The text is saved whichever button is pressed."""
    report = _get_report_or_404(ctx, uid)
    if report.signed_at is not None and request.method != "POST":
        return redirect("crisis:report", ctx.room.pk, uid)
    form = ReportForm(form_pages.get_post_data(request), report=report, last=queries.find_last_signed(ctx.room, report))

    def write(_data: dict[str, Any]) -> list[str]:
        conflicts = list(drafts.update_draft(report=report, user=ctx.user, draft=form.build_draft(request.POST)))
        if request.POST.get("do") == "figures":
            drafts.refresh_figures(report=report, user=ctx.user)
        return conflicts

    def finish(conflicts: list[str]) -> HttpResponse:
        for name in conflicts:
            title = sections.BY_NAME[name].title
            message = _("Someone else edited “%(title)s” at the same time. Both texts are shown: keep what is correct.")
            messages.warning(request, message % {"title": title})
        is_submitted = request.POST.get("do") == "ready" and not conflicts
        page = reverse("crisis:report" if is_submitted else "crisis:write_report", args=[ctx.room.pk, uid])
        # Tells the browser to drop its local copy.
        return redirect(f"{page}?kept" if request.POST.get("kept") else page)

    return form_pages.form_page(
        request,
        form,
        save=write,
        next_url=finish,
        template="crisis/reports/write.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: _build_editor_context(report, form),
    )


def _build_editor_context(report: SituationReport, form: ReportForm) -> dict[str, Any]:
    rows = comparison.compare_figures(report, form.last_report)
    return {
        "report": report,
        "parts": list(form.list_editors(queries.list_suggested_entries(report))),
        "people": comparison.list_people_figures(rows),
        "communes": communes.build_tables(rows),
        "groups": comparison.group_figures(rows),
        "has_unreviewed_text": any(each.is_taken for each in form.current.values()),
    }


@room_view("POST")
def sign_report(request: HttpRequest, ctx: RoomContext, uid: UUID) -> HttpResponseBase:
    """Sign a situation report. It is then emailed to its readers, unless the user unticked that option."""
    report = _get_report_or_404(ctx, uid)
    version = get_post_int(request, "version")

    def sign() -> SituationReport:
        reason = request.POST.get("override_reason", "")
        return signatures.sign_report(
            report=report, user=ctx.user, version=version, role=ctx.role, override_reason=reason
        )

    signed = form_pages.run_with_message(request, _("The report is signed."), sign)
    if signed and "send" in request.POST:
        _flash_queued_count(request, emails.send_report(report=signed.result, user=ctx.user))
    return redirect("crisis:report", ctx.room.pk, uid)


@room_view("POST")
def send_report(request: HttpRequest, ctx: RoomContext, uid: UUID) -> HttpResponseBase:
    """Email a signed report to the readers who have not had it yet."""
    _flash_queued_count(request, emails.send_report(report=_get_report_or_404(ctx, uid), user=ctx.user))
    return redirect("crisis:report", ctx.room.pk, uid)


def _flash_queued_count(request: HttpRequest, count: int) -> None:
    message = ngettext("One email is queued.", "%(count)d emails are queued.", count) % {"count": count}
    messages.success(request, message if count else _("No new recipients."))


@room_view("GET")
def download_report(request: HttpRequest, ctx: RoomContext, uid: UUID, form: str) -> HttpResponseBase:
    """Download a situation report as PDF, JSON or XML."""
    return build_file_response(_get_report_or_404(ctx, uid), form)


def build_file_response(report: SituationReport, extension: str) -> HttpResponse:
    """Serve a report as a download; a draft is available as PDF only."""
    if extension not in EXPORTERS or (report.signed_at is None and extension != "pdf"):
        raise Http404
    export, content_type = EXPORTERS[extension]
    response = HttpResponse(export(report), content_type=content_type)
    name = f"{report.room.situation.slug}-{report.number or 'draft'}.{extension}"
    return page_cache.mark_private(downloads.as_file(response, name))
