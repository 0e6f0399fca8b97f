"""The reports of a room: their list, one of them, its writing, its signature, its files."""

from typing import Any
from uuid import UUID

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.commons.moderation import engine as diffs
from boucle.during.watch import rules
from boucle.during.watch.alerts import approvers
from boucle.during.watch.enums import CapCertainty, CapSeverity
from boucle.during.watch.models import SituationReport
from boucle.during.watch.reports import figures, finding, formats, letters, paper, sections, signing, writing
from boucle.during.watch.reports.forms import CONFIDENCES, SEVERITIES, ReportForm
from boucle.during.watch.views import Inside, enter_room, for_members, render_room
from boucle.foundation.core import downloads, ready
from boucle.foundation.lifecycle.actions import contact as contacts
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.messages.enums import DeliveryState

FILES = {
    "pdf": (paper.print_report, "application/pdf"),
    "json": (formats.write_json, "application/json"),
    "xml": (formats.write_xml, "application/xml"),
}


def find_report_or_404(inside: Inside, uid: UUID) -> SituationReport:
    report = finding.find_report(inside.room, uid)
    if report is None:
        raise Http404
    report.room = inside.room
    return report


@require_safe
@for_members
def show_reports(request: HttpRequest, number: int) -> HttpResponseBase:
    """What is being written and who is awaited, then those that are signed."""
    inside = enter_room(request, number)
    draft = finding.find_draft(inside.room)
    reports = list(finding.select_reports(inside.room).exclude(signed_at=None).order_by("-number"))
    context = {
        "draft": draft,
        "awaited": finding.find_awaited(draft) if draft else None,
        "reports": reports,
        "rows": list(zip(reports, letters.count_delivery_states(reports), strict=True)),
    }
    return render_room(request, inside, "watch/reports/list.html", context)


@require_POST
@for_members
def begin_report(request: HttpRequest, number: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    made: list[SituationReport] = []
    attempts.act(request, "", lambda: made.append(writing.begin_report(room=inside.room, user=inside.user)))
    return redirect("watch:write_report", number, made[0].uid) if made else redirect("watch:reports", number)


@require_safe
@for_members
def show_report(request: HttpRequest, number: int, uid: UUID) -> HttpResponseBase:
    """As its readers get it, and what changed since the one before."""
    inside = enter_room(request, number)
    report = find_report_or_404(inside, uid)
    is_signed = report.signed_at is not None
    context = {
        **describe_content(report),
        "awaited": None if is_signed else finding.find_awaited(report),
        "can_sign": not is_signed and rules.can_tell(inside.room, inside.user),
        "is_mine": report.written_by_id == inside.user.pk,
        "recipients": len(letters.select_unsent(report)),
        "has_taken": any(each.is_taken for each in sections.read_sentences(report).values()),
    }
    if is_signed:
        context["deliveries"] = deliveries = letters.list_deliveries(report)
        to_call = [each.reader.contact for each in deliveries if each.email.delivery_state == DeliveryState.FAILED]
        contacts.note_reading(contacts=[contact for contact in to_call if contact.phone], reader=inside.user)
    elif report.ready_at:
        context["approvers"] = approvers.list_approvers(inside.room, uid=report.uid, writer_id=report.written_by_id)
    return render_room(request, inside, "watch/reports/report.html", context)


def describe_content(report: SituationReport) -> dict[str, Any]:
    """What a page shows of a report, to a member of the room or to one of its readers."""
    last = finding.find_last(report.room, report)
    before = sections.read_sentences(last) if last else {}
    sentences = sections.read_sentences(report)
    rows = figures.compare_figures(report, last)
    shown = [
        {
            "section": section,
            "said": sentences[section.name],
            "pieces": compare_sentences(before[section.name].text, sentences[section.name].text) if last else (),
        }
        for section in sections.SECTIONS
        if sentences[section.name].text or (last and before[section.name].text and not section.begins_empty)
    ]
    signer = (
        report.signed_by and report.signed_at and finding.name_member(report.room, report.signed_by, report.signed_at)
    )
    return {
        "report": report,
        "last": last,
        "shown": shown,
        "moved": figures.list_moved(rows),
        "groups": figures.group_rows(rows),
        "writer": finding.name_member(report.room, report.written_by, report.written_at),
        "signer": signer,
        "severity": dict(SEVERITIES).get(CapSeverity(report.severity))
        if report.severity != CapSeverity.UNKNOWN
        else "",
        "confidence": dict(CONFIDENCES).get(CapCertainty(report.confidence))
        if report.confidence != CapCertainty.UNKNOWN
        else "",
        "formats": FILES,
    }


def compare_sentences(before: str, after: str) -> list[diffs.Piece]:
    """Nothing to show where nothing changed, or where all of it is new."""
    return diffs.compare_texts(before, after) if before and before != after else []


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def write_report(request: HttpRequest, number: int, uid: UUID) -> HttpResponseBase:
    """Every button of the page keeps what was typed; some do one thing more."""
    inside = enter_room(request, number)
    report = find_report_or_404(inside, uid)
    if report.signed_at is not None and request.method != "POST":
        return redirect("watch:report", number, uid)
    form = ReportForm(attempts.typed(request), report=report, last=finding.find_last(inside.room, report))
    joined: list[str] = []

    def write() -> None:
        joined.extend(writing.write_report(report=report, user=inside.user, draft=form.read_draft(request.POST)))
        if request.POST.get("do") == "figures":
            writing.take_figures(report=report, user=inside.user)

    if attempts.attempt(form, write):
        for name in joined:
            title = sections.BY_NAME[name].title
            said = _("Somebody wrote in “%(title)s” at the same moment. Both texts are there: keep what is right.")
            messages.warning(request, said % {"title": title})
        is_over = request.POST.get("do") == "ready" and not joined
        page = reverse("watch:report" if is_over else "watch:write_report", args=[number, uid])
        return redirect(f"{page}?kept" if request.POST.get("kept") else page)  # the browser forgets its own copy
    context = {
        "report": report,
        "form": form,
        "parts": list(form.list_parts(finding.list_offered_lines(report))),
        "groups": figures.group_rows(figures.compare_figures(report, form.last_report)),
        "has_taken": any(each.is_taken for each in form.there.values()),
    }
    return render_room(request, inside, "watch/reports/write.html", context, status=attempts.status_of(form))


@require_POST
@for_members
def sign_report(request: HttpRequest, number: int, uid: UUID) -> HttpResponseBase:
    """And sends it, unless somebody unticked that."""
    inside = enter_room(request, number)
    report, typed = find_report_or_404(inside, uid), request.POST.get("version", "")
    version = int(typed) if typed.isdecimal() and len(typed) < 9 else 0
    signed: list[SituationReport] = []

    def sign() -> None:
        reason = request.POST.get("override_reason", "")
        signed.append(
            signing.sign_report(
                report=report, user=inside.user, version=version, role=inside.role, override_reason=reason
            )
        )

    if attempts.act(request, _("The report is signed."), sign) and "send" in request.POST:
        say_sent(request, letters.send_report(report=signed[0], user=inside.user))
    return redirect("watch:report", number, uid)


@require_POST
@for_members
def send_report(request: HttpRequest, number: int, uid: UUID) -> HttpResponseBase:
    """To those who came to the list since it left."""
    inside = enter_room(request, number)
    say_sent(request, letters.send_report(report=find_report_or_404(inside, uid), user=inside.user))
    return redirect("watch:report", number, uid)


def say_sent(request: HttpRequest, count: int) -> None:
    said = ngettext("One email is queued.", "%(count)d emails are queued.", count) % {"count": count}
    messages.success(request, said if count else _("No new reader to email."))


@require_safe
@for_members
def give_report(request: HttpRequest, number: int, uid: UUID, form: str) -> HttpResponseBase:
    return answer_file(find_report_or_404(enter_room(request, number), uid), form)


def answer_file(report: SituationReport, form: str) -> HttpResponse:
    """On paper also what is not signed yet; as data only what is."""
    if form not in FILES or (report.signed_at is None and form != "pdf"):
        raise Http404
    write, kind = FILES[form]
    response = HttpResponse(write(report), content_type=kind)
    name = f"{report.room.situation.slug}-{report.number or 'draft'}.{form}"
    return ready.private(downloads.as_file(response, name))
