"""One case's page: everything to do, and everything known."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.db.models import Q
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import links, notes, reports
from boucle.during.cases.enums import MENTIONS, CaseInstruction, CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.orders.actions import releases
from boucle.during.crisis.people import channels, display, maps, timeline, work
from boucle.during.crisis.people.actions import access, calls, new_cases, splits
from boucle.during.crisis.people.forms.cases import CountsForm, StatusForm
from boucle.during.crisis.people.views.calls import redirect_to_next_call
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.crisis.signals.actions import outcomes
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.foundation.core import form_pages, phones
from boucle.foundation.core.params import get_post_int, get_seen, parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.rules import NotAllowedError


@room_view("GET", "POST")
def case_detail(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Show a person, household, site or address, and record news of it. Reading its name is logged."""
    case = get_case(ctx, pk)
    data = form_pages.get_post_data(request)
    has_counts = data is not None and "expected" in data and case.kind == CaseKind.SITE
    source = StatusSource.CALL if case.phones and case.status not in engine.AT_RISK else StatusSource.STAFF
    form = StatusForm(None if has_counts else data, initial={"source": source, "place": case.place})
    counts = CountsForm(data if has_counts else None, initial={"expected": case.headcount, **display.Row(case).counts})

    def save_status(_data: dict[str, Any]) -> Case:
        report = form.build_report(user=ctx.user)
        saved = outcomes.record_from_page(case=case, report=report, last_read=get_seen(request, "last_message") or 0)
        notes.mark_read(case=case, note_ids=[parse_int(each, 0) for each in request.POST.getlist("read")])
        return saved

    def save_counts(data: dict[str, Any]) -> Case:
        values = {name: data.pop(name) for name in ("left", "arrived", "missing")}
        return reports.record_counts(site=case, counts=values, user=ctx.user, **data)

    return form_pages.form_page(
        request,
        counts if has_counts else form,
        save=save_counts if has_counts else save_status,
        next_url=lambda saved: _redirect_after(request, ctx, saved, "" if has_counts else form.build_report().status),
        render_form=lambda: _render_case(request, ctx, case, form, counts),
    )


def _render_case(
    request: HttpRequest, ctx: RoomContext, case: Case, form: StatusForm, counts: CountsForm
) -> HttpResponse:
    is_calling = "calling" in request.GET
    context = {"form": form, "counts": counts, **_build_context(ctx, case)}
    context["is_from_queue"] = _is_from_queue(request, ctx)
    context["is_calling"] = is_calling
    context["shows_form"] = is_calling or request.method == "POST"
    context["save_label"] = _("Save, and go to the next call") if is_calling else ""
    status = form_pages.get_form_status(counts if counts.is_bound else form)
    return render_room(request, ctx, "crisis/people/case.html", context, status=status)


def get_case(ctx: RoomContext, pk: int) -> Case:
    """Return the case that this row is part of. A closed crisis still leads to those that it has passed on."""
    situation = ctx.room.situation
    row = or_404(
        queries.select_findable(situation).filter(pk=pk).first() or situation.held_cases.filter(continued_as=pk).first()
    )
    cases = queries.with_current(Case.objects.select_related("zone", "taken_by", "territory"), situation)
    case = cases.get(pk=row.continued_as_id or row.pk)
    return cases.get(pk=case.merged_into_id) if case.merged_into_id else case


def _redirect_after(request: HttpRequest, ctx: RoomContext, case: Case, asked: str) -> HttpResponse:
    url = reverse("crisis:party", args=[ctx.room.pk, case.pk])
    if case.status in engine.AT_RISK and asked and asked != case.status:
        message = _("Saved, but the graver status stays: %(status)s. Read its history, then decide.")
        messages.warning(request, message % {"status": CaseStatus(case.status).label})
        return redirect(url)
    messages.success(request, _("Saved: %(name)s.") % {"name": display.Row(case).title})
    if queries.select_unread_notes(case).filter(is_flagged=True).exists():
        return redirect(f"{url}?calling" if "calling" in request.GET else url)
    if case.status in engine.EMERGENCIES or case.kind == CaseKind.SITE:
        return redirect(url)
    if "calling" in request.GET:
        return redirect_to_next_call(request, ctx)
    return redirect("crisis:signals" if _is_from_queue(request, ctx) else "crisis:people", ctx.room.pk)


def _is_from_queue(request: HttpRequest, ctx: RoomContext) -> bool:
    """Whoever works down the open items goes back to them."""
    previous = request.headers.get("Referer", "").partition("?")[0]
    return "from_queue" in request.POST or previous.endswith(reverse("crisis:signals", args=[ctx.room.pk]))


def _says_who(row: Case) -> bool:
    """A message without a name is in the history, and is unlinked from its signal's page."""
    return bool(row.name) or row.origin not in MENTIONS


def _asks_counts(case: Case) -> bool:
    is_evacuable = case.headcount > 0 and case.instruction != CaseInstruction.RETURN
    return case.kind == CaseKind.SITE and (is_evacuable or case.status in engine.AT_RISK)


def _find_known_ids(ctx: RoomContext, cases: list[Case]) -> set[int]:
    """Return the ids of the cases that have a page in this room."""
    known = queries.select_known(ctx.room.situation).filter(pk__in=[each.pk for each in cases])
    return set(known.values_list("pk", flat=True))


def _build_context(ctx: RoomContext, case: Case) -> dict[str, Any]:
    cases = queries.select_linkable(ctx.room.situation, case)
    events = timeline.list_events_and_attempts(case)
    merged = list(queries.with_current(case.merged.all(), ctx.room.situation))
    similar = list(cases.filter(Q(similar_to=case) | Q(pk=case.similar_to_id or 0), merged_into=None))
    access.log_access(situation=ctx.room.situation, cases=[case, *merged, *similar], user=ctx.user)
    last_message = max((each.message_id for each in events), default=0)
    usual, rare = display.list_outcomes(case)
    return {
        "case": case,
        "row": display.Row(case, other_order=display.find_other_orders([case]).get(case)),
        "phones": [
            phones.format_for_display(each, ctx.room.situation.territory.country) for each in case.phones.splitlines()
        ],
        "remarks": list(dict.fromkeys(each.remarks for each in (case, *merged) if each.remarks)),
        "members": list(map(display.Row, [case, *(each for each in merged if _says_who(each))])),
        "similar": list(map(display.Row, similar)),
        "known_ids": _find_known_ids(ctx, similar),
        "requests": channels.list_similar_requests(case),
        "events": events,
        "notes": list(queries.select_unread_notes(case)),
        "site": cases.filter(pk=case.site_id).first() if case.site_id else None,
        "read": f"?read={last_message}",
        "last_message": last_message,
        "work": work.load_work(case),
        "map": maps.build_home_map(case),
        **channels.describe_calls(case),
        "shelters": list_available(ctx.room),
        "is_grave": case.status in engine.AT_RISK,
        "has_counts": _asks_counts(case),
        "usual": usual,
        "rare": rare,
    }


@room_view("POST")
def answer_note(request: HttpRequest, ctx: RoomContext, pk: int) -> HttpResponseBase:
    """Say whether a note that awaited reading describes a danger, then go back to the work in hand."""
    case = get_case(ctx, pk)
    is_danger = request.POST.get("answer") == "danger"
    author = reports.Report(source=StatusSource.STAFF, user=ctx.user)
    note_id = get_post_int(request, "other")
    answer = partial(notes.answer, case=case, note_id=note_id, is_danger=is_danger, author=author)
    form_pages.run_with_message(request, _("Your changes are saved."), answer)
    if is_danger:
        return redirect("crisis:party", ctx.room.pk, case.pk)
    if "calling" in request.POST:
        return redirect_to_next_call(request, ctx)
    if "is_call" in request.POST:
        return redirect("crisis:call", ctx.room.pk)
    return redirect("crisis:signals" if "from_queue" in request.POST else "crisis:people", ctx.room.pk)


@room_view("POST")
def act_on_case(request: HttpRequest, ctx: RoomContext, pk: int, verb: str) -> HttpResponseBase:
    """Take charge of a case, put it outside its zone, or confirm or reject its link to another entry or a request."""
    case = get_case(ctx, pk)
    other_id = get_post_int(request, "other")

    def get_other() -> Case:
        if (other := queries.select_linkable(ctx.room.situation, case).filter(pk=other_id).first()) is None:
            raise NotAllowedError(_("No entry of this list has that number."))
        return other

    def link_request() -> None:
        for need, _contact in channels.list_similar_requests(case):
            if need.pk == other_id:
                new_cases.link_request(case=case, need=need, user=ctx.user)

    commands: dict[str, Callable[[], object]] = {
        "claim": lambda: calls.claim(case=case, user=ctx.user),
        "outside": lambda: releases.remove_from_zone(case=case, user=ctx.user),
        "link": lambda: splits.join(case=case, other=get_other(), user=ctx.user),
        "unlink": lambda: links.separate(case=case, other=get_other()),
        "request": link_request,
    }
    form_pages.run_with_message(request, _("Your changes are saved."), commands[verb])
    return redirect("crisis:party", ctx.room.pk, case.pk)
