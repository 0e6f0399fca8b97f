"""The page of the log, the same lines as files, and the door by which browsers send the lines that they kept."""

from typing import Any

import orjson
from django.contrib.messages import get_messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse, StreamingHttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.watch.log import exports, files, listing, showing
from boucle.during.watch.log.entry import submit_entry
from boucle.during.watch.log.filters import LogFilter
from boucle.during.watch.log.forms import LineForm
from boucle.during.watch.views import Inside, enter_room, for_members, render_room
from boucle.foundation.core import clock, csv_writer, downloads, ids
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts

MOST_SENT = 500  # lines at once
PRINTED = 1000  # lines on a page
FILES = {"csv": (exports.stream_csv, csv_writer.CONTENT_TYPE), "json": (exports.stream_json, "application/json")}


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def show_log(request: HttpRequest, number: int) -> HttpResponseBase:
    """The latest lines, and the form that writes one; `format`: the same lines as a file, or to print."""
    inside = enter_room(request, number)
    wanted = request.GET.get("format", "")
    if wanted in FILES and (asked := LogFilter(request.GET)).is_valid():
        return give_file(inside, asked, wanted)
    if wanted == "print":
        return render_paper(request, inside, LogFilter(request.GET))
    if request.method != "POST":
        return give_own_page(request, inside)
    form = LineForm(request.POST, room=inside.room)

    def write() -> None:
        draft = form.read_draft(files.read_attachments(request.FILES.getlist("files")))
        submit_entry(room=inside.room, draft=draft, user=inside.user, role=inside.role)

    return redirect("watch:log", inside.room.pk) if attempts.attempt(form, write) else render_log(request, inside, form)


def give_own_page(request: HttpRequest, inside: Inside) -> HttpResponse:
    """Made anew unless this browser just got the same; rights were checked all the same."""
    wanted, initial = listing.describe_wanted(inside, request.GET), propose_line(request)
    own = listing.find_own_page(wanted, request.headers.get("Cookie", ""), tuple(inside.room.roles))
    uid, can_keep = str(initial["uid"]).encode(), "CSRF_COOKIE" in request.META and not get_messages(request)
    if can_keep and own.around_uid:
        return HttpResponse(uid.join(own.around_uid))
    response = render_log(request, inside, LineForm(initial=initial, room=inside.room))
    if can_keep and response.status_code == 200:
        own.around_uid = response.content.split(uid)
    return response


def render_log(request: HttpRequest, inside: Inside, form: LineForm) -> HttpResponse:
    listed = listing.render_listing(listing.describe_wanted(inside, request.GET))
    context = {"listing": listed, **describe_form(inside, form)}
    status = attempts.status_of(form) if listed.is_valid else 400
    return render_room(request, inside, "watch/log/log.html", context, status=status)


def propose_line(request: HttpRequest) -> dict[str, Any]:
    """`settles` and `signal` in the address: what the new line answers."""
    return {"uid": ids.uuid7(), **{name: request.GET.get(name, "") for name in ("settles", "signal")}}


def describe_form(inside: Inside, form: LineForm) -> dict[str, Any]:
    """The room's own roles first, then those that were typed."""
    return {
        "form": form,
        "roles": list(dict.fromkeys([*inside.room.roles, *filter(None, form["asked_roles"].value() or [])])),
        **listing.CHOICES,
    }


def render_paper(request: HttpRequest, inside: Inside, asked: LogFilter) -> HttpResponse:
    """In the order of the day, as paper is read."""
    entries = list(showing.with_marks(asked.select_lines(inside.room))[: PRINTED + 1])
    context = {
        "now": clock.now(),
        "lines": showing.show_lines(reversed(entries[:PRINTED])),
        "most": PRINTED,
        "older": asked.write_query(before=entries[PRINTED - 1].number, format="print")
        if len(entries) > PRINTED
        else "",
        "back": asked.write_query(),
    }
    return render_room(request, inside, "watch/log/paper.html", context, status=400 if asked.errors else 200)


def give_file(inside: Inside, asked: LogFilter, wanted: str) -> HttpResponseBase:
    write, kind = FILES[wanted]
    response = StreamingHttpResponse(write(inside.room, asked.select_lines(inside.room)), content_type=kind)
    name = exports.name_file(inside.room, wanted)
    return downloads.as_file(response, name)


@require_POST
@never_cache
def send_lines(request: HttpRequest, number: int) -> HttpResponseBase:
    """Each line on its own: one that is refused never loses the others, and one sent twice keeps its number.

    401 for whoever is signed in no more: the browser keeps its lines, and says so."""
    if not request.user.is_authenticated:
        return refuse_lines(401, _("Sign in again: your lines are kept on this device."))
    inside = enter_room(request, number)
    try:
        sent = orjson.loads(request.body)["lines"]
    except (orjson.JSONDecodeError, KeyError, TypeError):
        return refuse_lines(400, _("These are no lines of a log."))
    if not isinstance(sent, list):
        return refuse_lines(400, _("These are no lines of a log."))
    if len(sent) > MOST_SENT:
        return refuse_lines(413, _("Send %(most)d lines at once, at most.") % {"most": MOST_SENT})
    return JsonResponse({"lines": [take_line(inside, each) for each in sent]})


def take_line(inside: Inside, data: Any) -> dict[str, Any]:
    """Its number, or why it was refused."""
    known = data if isinstance(data, dict) else {}
    answer = {"uid": known.get("uid"), "number": None, "refusal": ""}
    form = LineForm(known, room=inside.room)
    if not known.get("uid"):
        return answer | {"refusal": _("This line has no identifier.")}
    if not form.is_valid():
        return answer | {"refusal": form.say_refusal()}
    try:
        entry = submit_entry(room=inside.room, draft=form.read_draft(), user=inside.user, role=inside.role)
    except NotPossible as refusal:
        return answer | {"refusal": str(refusal)}
    return answer | {"number": entry.number}


def refuse_lines(status: int, said: str) -> JsonResponse:
    """A problem, as RFC 9457 writes it."""
    return JsonResponse({"title": said, "status": status}, status=status, content_type="application/problem+json")
