"""The crisis form for staff: record a call, or turn a message into answers."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.actions import notes
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.enums import Origin, Urgency
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.orders.address_check import find_order
from boucle.during.crisis.people import senders
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.actions.intake import Saved, take_answers
from boucle.during.crisis.people.actions.staff_news import StaffDesk
from boucle.during.crisis.people.answers import What
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.forms import released
from boucle.during.crisis.people.forms.news import FIELD, OTHER, OWN, CallForm
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.views import RoomContext, build_page_context, room_view
from boucle.during.mutual_aid.enums import LIFT_THEME
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.needs.views import PAGES as NEED_PAGES
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages
from boucle.foundation.core.columns import fit
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.territories.models import Territory

NOT_AT_HOME = (What.SAFE, What.MISSING)


@room_view("GET", "POST")
def record_call(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Record a call or a team's report, with how its people are, then show an empty form for the next one."""
    if "sought" in request.POST:  # a search's words, posted so that no name is in a URL
        return _serve(request, ctx, None, {"what": What.MISSING, **_sort_sought(request.POST["sought"])})
    if request.method == "POST":
        return _serve(request, ctx, released.adapt(request.POST, released.read_call), {})
    return _serve(request, ctx, None, _prefill(request, ctx))


@room_view("GET", "POST")
def add_case(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Take the fields of the former form to add somebody to the list. Its page is now that of a call."""
    if "sought" in request.POST:
        return record_call(request, ctx.room.pk)
    if request.method == "POST":
        return _serve(request, ctx, released.adapt(request.POST, released.read_entry), {})
    what = What.MISSING if "missing" in request.GET else What.UNHEARD
    return redirect(reverse("crisis:call", args=[ctx.room.pk], query={"what": what}))


def replace_request_form(request: HttpRequest, place: Territory) -> HttpResponseBase | None:
    """A dispatcher of mutual aid who may not work in the crisis room keeps that board's form."""
    situation = situations_queries.get_current_situation(place) if request.method != "POST" else None
    user = current_user.get_member_or_none(request)
    if situation is None or user is None:
        return None
    if not accounts_rules.can(user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None):
        return None
    return redirect(reverse("crisis:call", args=[situation.pk], query={"what": What.NEED}))


def _serve(request: HttpRequest, ctx: RoomContext, data: QueryDict | None, initial: dict[str, Any]) -> HttpResponseBase:
    form = CallForm(data, territory=ctx.room.situation.territory, initial=initial)

    def find_next_url(saved: Saved) -> str:
        if saved.case and (form.cleaned_data["status"] or form.cleaned_data["message"]):
            return reverse("crisis:party", args=[ctx.room.pk, saved.case.root_id])
        is_asked = saved.case is not None and saved.case.updates.filter(is_unread=True).exists()
        is_from_overview = request.GET.get("back") == "overview" and not is_asked
        return reverse("crisis:board" if is_from_overview else "crisis:call", args=[ctx.room.pk])

    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save(request, ctx, form),
        next_url=find_next_url,
        template="crisis/news/call.html",
        is_blank=data is None and not initial,
        **build_page_context(ctx),
    )


def _save(request: HttpRequest, ctx: RoomContext, form: CallForm) -> Saved:
    data = form.cleaned_data
    answers = form.build_answers()
    order = None if is_exercise(ctx.room) else find_order(answers.location, answers.place)
    pick = form.build_pick()
    is_own_address = bool(answers.location.words or not pick.case_id)
    desk = StaffDesk(
        room=ctx.room,
        user=ctx.user,
        role=ctx.role,
        origin=Origin.FIELD if data["caller"] == FIELD else Origin.PHONE,
        caller_name=fit(Contact, "name", data["caller_name"]),
        pick=pick,
        answered=ctx.room.messages.filter(pk=data["message"]).first() if data["message"] else None,
        must_leave=order is not None and order.may_have_to_leave and is_own_address,
        is_logged=data["log"],
        follow_request=NEED_PAGES.build_private_path,
    )
    saved = take_answers(answers=answers, desk=desk)
    if note_id := data["answered_note"]:
        for case in queries.select_known(ctx.room.situation).filter(updates=note_id):
            notes.mark_read(case=case.merged_into or case, note_ids=[note_id])
    messages.success(request, _describe(saved, ctx))
    has_order = order is not None and bool(order.sure_order or order.possible_orders)
    if has_order and answers.location.words and answers.what not in NOT_AT_HOME:
        verdict = render_to_string("crisis/address_check/verdict.html", {"answer": order}).strip()
        messages.info(request, _("Order for this address: %(order)s.") % {"order": verdict})
    if form.has_doubtful_phone:
        messages.warning(request, _("The phone number seems incomplete: check it with the caller."))
    return saved


def _describe(saved: Saved, ctx: RoomContext) -> str:
    """It names nobody, because it travels in a cookie."""
    if saved.proposal:
        return _("The request is recorded.")
    if saved.message:
        return _describe_signal(Signal.objects.get(pk=saved.message.signal_id))
    assert saved.case is not None
    row = Row(queries.with_current(Case.objects.filter(pk=saved.case.root_id), ctx.room.situation).get())
    values = {"number": row.case.pk, "status": row.label}
    if row.rival:
        return _("Saved. Entry no. %(number)d is “%(status)s”, and its news disagree: open it to decide.") % values
    return _("Saved. Entry no. %(number)d is “%(status)s”.") % values


def _describe_signal(signal: Signal) -> str:
    if signal.is_guessed:
        return _("Saved as a possible danger, at the top of the queue. If a life is in danger, call 112 now.")
    if signal.urgency == Urgency.HIGH:
        return _("Saved as an emergency, at the top of the queue. If a life is in danger, call 112 now.")
    if signal.messages_count < 2:
        return _("The call is recorded as a new signal.")
    values = {"title": signal.title, "rung": signal.get_verification_level_display()}
    return _("The call is recorded and linked to “%(title)s” (%(rung)s).") % values


def _prefill(request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    """Return the form's first values.

    `?message=` opens a message, with `&about=` if it is known whom it is about. `?lift=` asks a volunteer to drive a
    case, `?note=` opens a note, and `?what=` preselects an answer.
    """
    chosen = {"what": request.GET["what"]} if "what" in request.GET else {}
    known = queries.select_known(ctx.room.situation)
    if "message" in request.GET:
        message = or_404(ctx.room.messages.filter(pk=parse_int(request.GET["message"], 0)).first())
        return chosen | _describe_message(message, ctx) | _describe_subject(message, request.GET.get("about", ""), ctx)
    if "lift" in request.GET:
        case = or_404(known.filter(pk=parse_int(request.GET["lift"], 0)).first())
        return {"theme": LIFT_THEME} | _describe_requester(case, ctx)
    if "note" in request.GET:
        notes = StatusUpdate.objects.filter(case__in=known.values("pk"))
        note = or_404(notes.filter(pk=parse_int(request.GET["note"], 0)).first())
        return {"text": note.note, "answered_note": note.pk} | _describe_note_subject(note, request, ctx)
    return chosen


def _describe_note_subject(note: StatusUpdate, request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    author = _describe_requester(note.case.merged_into or note.case, ctx)
    if request.GET.get("about") != OTHER:
        return author
    return {"caller": OTHER, "phone": author["phone"], "what": What.DANGER if note.is_flagged else ""}


def _describe_requester(case: Case, ctx: RoomContext) -> dict[str, Any]:
    return {"what": What.NEED, "caller": OWN, "phone": case.phones.partition("\n")[0]} | _describe_case(case, ctx)


def _describe_subject(message: Message, about: str, ctx: RoomContext) -> dict[str, Any]:
    """`about` is "other", or the id of one of the SMS's senders. The one who is only on file has the id 0."""
    if about == OTHER:
        return {"caller": OTHER}
    households = senders.list_senders(message) if about else []
    sender = next((each for each in households if str(each.pk or 0) == about), None)
    return {"caller": OWN} | _describe_case(sender, ctx) if sender else {}


def _describe_message(message: Message, ctx: RoomContext) -> dict[str, Any]:
    sender = find_author_contact(message.contribution) if message.contribution else message.contact
    initial: dict[str, Any] = {"message": message.pk, "text": message.text, "name": message.name, "size": message.size}
    initial["address"] = message.place or message.signal.place
    if sender:
        lifecycle_actions.log_contact_access(contacts=[sender], reader=ctx.user)
        initial["phone"] = sender.phone
    case = message.case and (message.case.merged_into or message.case)
    return initial | _describe_case(case, ctx) if case and case.name else initial


def _describe_case(case: Case, ctx: RoomContext) -> dict[str, Any]:
    if case.pk is None:
        return {"name": case.name, "address": case.address}
    access.log_access(situation=ctx.room.situation, cases=[case], user=ctx.user)
    size = "" if case.is_at_least else case.headcount
    return {"case": str(case.pk), "name": case.name, "address": case.address, "size": size}


def _sort_sought(words: str) -> dict[str, str]:
    """Put a search's words in the field that they seem to belong to."""
    if not any(map(str.isalpha, words)):
        return {"text": words}
    return {"address" if any(map(str.isdigit, words)) else "name": words}
