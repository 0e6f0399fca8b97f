"""Views of one log entry: detail, correction, acknowledgement and attachments."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import rules
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.log import display, views
from boucle.during.crisis.log.actions import annotations, redaction, submission
from boucle.during.crisis.log.forms import AcknowledgeForm, EntryForm, RedactionForm, StrikeForm
from boucle.during.crisis.models import LogEntry, LogFile
from boucle.during.crisis.views import RoomContext, build_page_context, render_room, room_view
from boucle.foundation.core import attachments as core_attachments
from boucle.foundation.core import form_pages, ids
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle.rules import NotAllowedError

CORRECTION_FIELDS = (
    "text",
    "kind",
    "direction",
    "channel",
    "sender",
    "recipient",
    "priority",
    "reason",
    "rests_on",
    "due_at",
)


def _get_entry_or_404(ctx: RoomContext, line: int) -> LogEntry:
    entry = get_object_or_404(display.prefetch_annotations(ctx.room.entries.all()), number=line)
    entry.room = ctx.room
    return entry


@room_view("GET", "POST")
def entry_detail(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponseBase:
    """Show a log entry, or strike it out on POST. If `corrected` is posted, a new entry replaces it."""
    entry = _get_entry_or_404(ctx, line)
    form = EntryForm(form_pages.get_post_data(request), initial=_build_correction_initial(entry), room=ctx.room)
    error_message = ""
    status = 200
    if request.method == "POST":
        try:
            _strike_and_correct(request, ctx, entry, form)
        except annotations.AlreadyStruckError as stale:
            error_message = str(stale)
            status = form_pages.STATUS_CONFLICT
            entry = stale.strike.correction or entry  # resubmitting the form will correct the latest version
        except NotAllowedError as error:
            error_message = str(error)
            status = form_pages.STATUS_INVALID
        else:
            return redirect("crisis:line", ctx.room.pk, line)
    return _render_entry(request, ctx, _get_entry_or_404(ctx, entry.number), form, error_message, status)


def _strike_and_correct(request: HttpRequest, ctx: RoomContext, entry: LogEntry, form: EntryForm) -> None:
    data = StrikeForm.parse(request)
    correction = None
    if data["corrected"]:
        if not form.is_valid():
            raise NotAllowedError(form.format_errors())
        correction = form.build_draft()
    annotations.strike_entry(entry=entry, user=ctx.user, role=ctx.role, reason=data["why"], correction=correction)


def _build_correction_initial(entry: LogEntry) -> dict[str, Any]:
    copied = {name: getattr(entry, name) for name in CORRECTION_FIELDS}
    settles = entry.settles.number if entry.settles else ""
    return {
        **copied,
        "uid": ids.uuid7(),
        "happened_at": entry.happened_at,
        "asked_roles": entry.asked_roles,
        "settles": settles,
        "signal": entry.signal_id or "",
    }


def _render_entry(
    request: HttpRequest, ctx: RoomContext, entry: LogEntry, form: EntryForm, error_message: str, status: int
) -> HttpResponse:
    shown = display.build_display_entry(entry, ctx.role)
    context = {
        **views.build_form_context(ctx, form),
        "line": shown,
        "can_redact": rules.can_publish(ctx.room, ctx.user),
        "lines": [shown],
        "followed": ctx.room.messages.filter(origin=Origin.LOG, external_id=str(entry.uid))
        .values_list("signal", flat=True)
        .first(),
        "error_message": error_message,
        "why": StrikeForm.parse(request)["why"],
    }
    return render_room(request, ctx, "crisis/log/entry.html", context, status=status)


@room_view("POST")
def acknowledge_entry(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Acknowledge the log entry numbered `line`, then redirect to it in the filtered log."""
    data = AcknowledgeForm.parse(request)
    if not data["line"]:
        return redirect("crisis:log", ctx.room.pk)
    entry = _get_entry_or_404(ctx, parse_int(data["line"], 0))
    form_pages.run_with_message(
        request, "", lambda: annotations.acknowledge_entry(entry=entry, user=ctx.user, role=ctx.role)
    )
    query = data["query"]
    return redirect(
        reverse("crisis:log", args=[ctx.room.pk]) + (f"?{query}" if query else "") + f"#ligne-{entry.number}"
    )


@room_view("POST")
def follow_entry(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponseBase:
    """Follow a log entry as an emergency, and open its signal."""
    signal = submission.follow_as_emergency(entry=_get_entry_or_404(ctx, line), user=ctx.user)
    messages.warning(request, _("This entry is followed as an emergency. If a life is in danger, call 112."))
    return redirect("crisis:signal", ctx.room.pk, signal.pk)


@room_view("POST")
def rule_out_danger(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponseBase:
    """Answer that an alarming log entry reports nobody in danger."""
    entry = _get_entry_or_404(ctx, line)
    form_pages.run_with_message(
        request, _("Saved in the log."), lambda: submission.rule_out_danger(entry=entry, user=ctx.user, role=ctx.role)
    )
    return redirect("crisis:board", ctx.room.pk)


@room_view("POST")
def add_attachments(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponseBase:
    """Attach files to a log entry."""
    entry = _get_entry_or_404(ctx, line)

    def add() -> None:
        attachments = core_attachments.clean_uploads(request.FILES.getlist("files"))
        annotations.attach_files(entry=entry, user=ctx.user, attachments=attachments)

    form_pages.run_with_message(request, _("The files are attached to the entry."), add)
    return redirect("crisis:line", ctx.room.pk, line)


@room_view("GET")
def download_attachment(request: HttpRequest, ctx: RoomContext, line: int, file: int) -> HttpResponseBase:
    """Serve a log entry's attachment: a re-encoded image inline, anything else as a download."""
    attachment = get_object_or_404(LogFile, pk=file, entry__room=ctx.room, entry__number=line)
    return core_attachments.build_file_response(
        core_attachments.Attachment(attachment.name, attachment.type, bytes(attachment.content))
    )


@room_view("GET", "POST")
def redact_entry(request: HttpRequest, ctx: RoomContext, line: int) -> HttpResponseBase:
    """Remove personal data from a log entry for good, leaving a trace."""
    rules.check_publish(ctx.room, ctx.user)
    entry = _get_entry_or_404(ctx, line)
    url = reverse("crisis:line", args=[ctx.room.pk, line])
    return form_page(
        request,
        RedactionForm,
        form_options={"entry": entry},
        title=_("Redact personal data"),
        lede=" · ".join(filter(None, [entry.text, entry.reason, entry.rests_on, entry.sender, entry.recipient])),
        submit_label=_("Redact"),
        success=_("Saved in the log."),
        save=lambda data: redaction.redact_entry(entry=entry, user=ctx.user, role=ctx.role, **data),
        next_url=url,
        cancel_url=url,
        get_context=lambda: build_page_context(ctx),
    )
