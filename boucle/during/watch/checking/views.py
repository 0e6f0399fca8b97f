"""Moving a signal on the ladder: buttons of its page, and the page where it is said to be true or false."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.watch import rules as room_rules
from boucle.during.watch.checking import actions, queries, rules, telling
from boucle.during.watch.checking.forms import DecisionForm
from boucle.during.watch.checking.notices import actions as notices
from boucle.during.watch.checking.notices.forms import NoticeForm
from boucle.during.watch.enums import Rung
from boucle.during.watch.signals import queue
from boucle.during.watch.signals.views import find_signal
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.lifecycle.views import attempts


@require_POST
@for_members
def take_signal(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """`over`: from whoever checks it now."""
    inside = enter_room(request, number)
    found = find_signal(request, inside, signal)
    attempts.act(
        request,
        _("You check it: everybody in the room sees it."),
        lambda: actions.take_signal(
            signal=found, user=inside.user, role=inside.role, is_taking_over="over" in request.POST
        ),
    )
    return redirect("watch:signal", number, signal)


@require_POST
@for_members
def let_go(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    found = find_signal(request, inside, signal)
    attempts.act(request, "", lambda: actions.let_go(signal=found, user=inside.user, role=inside.role))
    return redirect("watch:signal", number, signal)


@require_POST
@for_members
def take_back(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    found, reason = find_signal(request, inside, signal), request.POST.get("reason", "")
    attempts.act(
        request,
        _("It is taken back. You check it now."),
        lambda: actions.take_back(signal=found, user=inside.user, role=inside.role, reason=reason),
    )
    return redirect("watch:signal", number, signal)


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def decide(request: HttpRequest, number: int, signal: int, rung: str) -> HttpResponseBase:
    """What it rests on, then it is true, or false."""
    inside = enter_room(request, number)
    found = find_signal(request, inside, signal)
    last_message = found.last_seen_message or queue.get_last_message_id(inside.room)
    said = queries.list_said(found)
    last = found.checks.order_by("-id").values_list("id", flat=True).first() or 0
    form = DecisionForm(
        attempts.typed(request), said=said, has_reporters=telling.has_reporters(found), initial={"seen": last}
    )
    act = actions.confirm_signal if rung == Rung.CONFIRMED else actions.deny_signal

    def save() -> None:
        typed = form.cleaned_data
        act(
            signal=found,
            user=inside.user,
            role=inside.role,
            evidence=form.read_evidence(),
            answer=typed.get("answer", ""),
            seen=typed["seen"],
        )

    if attempts.attempt(form, save):
        may_deny = rung == Rung.DENIED and room_rules.can_tell(inside.room, inside.user)
        return redirect("watch:write_notice" if may_deny else "watch:signal", number, signal)
    context: dict[str, Any] = {
        "signal": found,
        "form": form,
        "said": said,
        "last_message": last_message,
        "is_true": rung == Rung.CONFIRMED,
        "is_held": rules.is_held(found) and found.holder_id != inside.user.pk,
        "ticked": set(form["messages"].value() or ()),
    }
    return render_room(request, inside, "watch/checking/decide.html", context, status=attempts.status_of(form))


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def write_notice(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """What everybody will read of a signal that was confirmed or denied, or its correction."""
    inside = enter_room(request, number)
    room_rules.check_tell(inside.room, inside.user)
    found = find_signal(request, inside, signal)
    if found.rung not in rules.DECIDED:
        messages.error(request, rules.say_unchecked())
        return redirect("watch:signal", number, signal)
    notice = notices.find_current(found)
    form = NoticeForm(attempts.typed(request), signal=found, notice=notice)

    def save() -> None:
        notices.publish_notice(signal=found, user=inside.user, role=inside.role, content=form.content())

    if attempts.attempt(form, save):
        messages.success(request, _("Everybody can read it now."))
        return redirect("watch:signal", number, signal)
    context = {"signal": found, "form": form, "notice": notice}
    return render_room(request, inside, "watch/notices/form.html", context, status=attempts.status_of(form))


@require_POST
@for_members
def end_notice(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """The road is open again."""
    inside = enter_room(request, number)
    notice = notices.find_current(find_signal(request, inside, signal))
    if notice is None:
        raise Http404
    attempts.act(
        request,
        _("Everybody reads that it is over."),
        lambda: notices.end_notice(notice=notice, user=inside.user, role=inside.role),
    )
    return redirect("watch:signal", number, signal)
