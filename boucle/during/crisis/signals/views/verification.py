"""Staff views to verify a signal (a group of messages about one event), and to publish the verdict as a notice."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import rules as crisis_rules
from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals import notifications, queue, rules
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.forms import ClaimForm, DecisionForm, RetractionForm
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.signals.notices import contradictions
from boucle.during.crisis.signals.notices.forms import NoticeForm
from boucle.during.crisis.signals.views.pages import get_signal_or_404
from boucle.during.crisis.views import RoomContext, build_page_context, room_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404


@room_view("POST")
def claim_signal(request: HttpRequest, ctx: RoomContext, signal: int) -> HttpResponseBase:
    """Claim a signal, to show that the user is verifying it. The POST field `over` takes over a colleague's claim."""
    found = get_signal_or_404(request, ctx, signal)
    data = ClaimForm.parse(request)
    form_pages.run_with_message(
        request,
        _("You are checking it: the whole room can see this."),
        lambda: verification.claim_signal(signal=found, user=ctx.user, role=ctx.role, is_taking_over=data["over"]),
    )
    return redirect("crisis:signal", ctx.room.pk, signal)


@room_view("POST")
def release_signal(request: HttpRequest, ctx: RoomContext, signal: int) -> HttpResponseBase:
    """Release one's claim on a signal."""
    found = get_signal_or_404(request, ctx, signal)
    form_pages.run_with_message(
        request, "", lambda: verification.release_signal(signal=found, user=ctx.user, role=ctx.role)
    )
    return redirect("crisis:signal", ctx.room.pk, signal)


@room_view("POST")
def retract_decision(request: HttpRequest, ctx: RoomContext, signal: int) -> HttpResponseBase:
    """Retract the decision on a signal, giving a reason."""
    found = get_signal_or_404(request, ctx, signal)
    reason = RetractionForm.parse(request)["reason"]
    form_pages.run_with_message(
        request,
        _("Decision reversed. The check is assigned to you."),
        lambda: verification.retract_decision(signal=found, user=ctx.user, role=ctx.role, reason=reason),
    )
    return redirect("crisis:signal", ctx.room.pk, signal)


@room_view("GET", "POST")
def decide_signal(request: HttpRequest, ctx: RoomContext, signal: int, level: str) -> HttpResponseBase:
    """Confirm or deny a signal, giving the evidence."""
    found = get_signal_or_404(request, ctx, signal)
    last_message = found.last_seen_message or queue.get_last_message_id(ctx.room)
    message_options = signals_queries.list_message_options(found)
    last = found.checks.order_by("-id").values_list("id", flat=True).first() or 0
    form = DecisionForm(
        form_pages.get_post_data(request),
        message_options=message_options,
        is_denial=level == VerificationLevel.DENIED,
        is_rumour=independence.is_hearsay(found.title) or found.checks.filter(target=VerificationLevel.DENIED).exists(),
        has_reporters=notifications.has_reporters(found),
        denials=contradictions.list_denials_to_ask_about(found) if level == VerificationLevel.CONFIRMED else [],
        initial={"seen": last},
    )
    action = verification.confirm_signal if level == VerificationLevel.CONFIRMED else verification.deny_signal

    def save(data: dict[str, Any]) -> None:
        evidence = form.build_evidence()
        answer = data.get("answer", "")
        action(signal=found, user=ctx.user, role=ctx.role, evidence=evidence, answer=answer, seen=data["seen"])

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=lambda _saved: _build_url_after_decision(ctx, found, level),
        template="crisis/checking/decide.html",
        signal=found,
        message_options=message_options,
        last_message=last_message,
        is_true=level == VerificationLevel.CONFIRMED,
        is_held=signals_queries.is_claimed(found) and found.holder_id != ctx.user.pk,
        ticked=set(form["messages"].value() or ()),
        **build_page_context(ctx),
    )


def _build_url_after_decision(ctx: RoomContext, signal: Signal, level: str) -> str:
    """Return the URL of the form for a public notice if one is needed and the user may publish, else the signal's.

    A notice is needed if the signal is or was denied, or if an existing notice says the opposite.
    """
    signal.refresh_from_db(fields=["verification_level"])
    needs_notice = level == VerificationLevel.DENIED or signal.notices.filter(is_denial=True).exists()
    opposite = contradictions.list_opposite_notices(signal, ctx.user)
    needs_notice = needs_notice or any(
        opposite[each] or contradictions.was_suspended_by(each, signal) for each in opposite
    )
    can_publish = needs_notice and crisis_rules.can_publish(ctx.room, ctx.user)
    return reverse("crisis:write_notice" if can_publish else "crisis:signal", args=[ctx.room.pk, signal.pk])


@room_view("GET", "POST")
def publish_notice(request: HttpRequest, ctx: RoomContext, signal: int) -> HttpResponseBase:
    """Publish or correct the public notice of a confirmed or denied signal."""
    crisis_rules.check_publish(ctx.room, ctx.user)
    found = get_signal_or_404(request, ctx, signal)
    if found.verification_level not in signals_queries.DECIDED_LEVELS:
        messages.error(request, rules.get_unverified_error())
        return redirect("crisis:signal", ctx.room.pk, signal)
    notice = notices_actions.find_correctable_notice(found)
    if notice is None and ctx.room.situation.is_closed:
        messages.error(request, _("This situation is closed: reopen it to publish a new notice."))
        return redirect("crisis:signal", ctx.room.pk, signal)
    opposite = contradictions.list_opposite_notices(found, ctx.user)
    form = NoticeForm(form_pages.get_post_data(request), signal=found, notice=notice, opposite=opposite)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: verification.publish_replacing_notices(
            signal=found, user=ctx.user, role=ctx.role, content=form.content(), replaced=form.list_replaced()
        ),
        success=_("The information has been published."),
        next_url=reverse("crisis:signal", args=[ctx.room.pk, signal]),
        template="crisis/notices/form.html",
        signal=found,
        notice=notice,
        **build_page_context(ctx),
    )


@room_view("POST")
def end_notice(request: HttpRequest, ctx: RoomContext, signal: int) -> HttpResponseBase:
    """End a signal's public notice, for instance when a road reopens."""
    notice = or_404(notices_actions.find_correctable_notice(get_signal_or_404(request, ctx, signal)))
    form_pages.run_with_message(
        request,
        _("The end has been published."),
        lambda: notices_actions.end_notice(notice=notice, user=ctx.user, role=ctx.role),
    )
    return redirect("crisis:signal", ctx.room.pk, signal)
