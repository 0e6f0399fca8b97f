"""The list of what is to handle: in a crisis, for a member outside any, and on the staff home."""

from dataclasses import dataclass, replace
from typing import Any, NamedTuple
from urllib.parse import urlencode

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.commons.moderation import enums as moderation_enums
from boucle.commons.moderation.queries import queue as moderation_queue
from boucle.during.cases import queries as cases_queries
from boucle.during.crisis import queries as crisis_queries
from boucle.during.crisis.enums import MessageCategory, VerificationLevel
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Room, Signal
from boucle.during.crisis.open_items import records, worklist
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.open_items.worklist import Tab, TabCounts
from boucle.during.crisis.people import maps as people_maps
from boucle.during.crisis.people import timeline
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.views import pages as signals_pages
from boucle.during.crisis.views import RoomContext, get_room_context, render_room, room_view, staff_view
from boucle.during.mutual_aid.queries.open_items import list_followed
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import viewer
from boucle.foundation.core.navigation import NavLink
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.text import clean_line
from boucle.foundation.live import fragments
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess, Level

PAGE_SIZE = 25
MAX_BESIDE = 10  # rows beside a signal's own page
MAX_QUOTED = 4  # unread messages in a signal's row
MAX_QUERY_LENGTH = 100
INBOX_ITEMS, INBOX_FICHES = 5, 3
WAITING, ONGOING, TASKS, DONE = "waiting", "ongoing", "tasks", "done"
OPEN_TABS = {WAITING: Tab.WAITING, ONGOING: Tab.ONGOING, TASKS: Tab.TASKS}
# Filters of released URLs. Any other leads to the first tab.
RELEASED_FILTERS = {
    ("over", "1"): DONE,
    ("rung", VerificationLevel.DENIED.value): DONE,
    ("reading", MessageCategory.NOISE.value): DONE,
    ("rung", VerificationLevel.CHECKING.value): ONGOING,
    ("held", "me"): ONGOING,
    ("held", "somebody"): ONGOING,
}


@dataclass(frozen=True)
class _Selection:
    tab: str
    kind: str
    words: str = ""
    page: int = 1

    @property
    def lists_records(self) -> bool:
        return self.tab == DONE or bool(self.words)

    @property
    def query_string(self) -> str:
        chosen = {"tab": self.tab, "kind": self.kind, "q": self.words}
        return urlencode({name: value for name, value in chosen.items() if value})


class _Line(NamedTuple):
    row: RankedItem
    quotes: list[str]  # a signal's unread messages that its title does not show
    can_mark_read: bool


class _Listing(NamedTuple):
    """What a crisis's readers share."""

    context: dict[str, Any]
    rows: list[RankedItem]  # to log each reader of their names


@room_view("GET")
def work_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List what a crisis has to handle, by tab, or search its signals and requests. `?part` returns only the list."""
    selection = _parse_selection(request.GET)
    if selection.tab == TASKS:
        return redirect("crisis:tasks", ctx.room.pk)
    listing = fragments.share(
        request,
        ("work list", ctx.room.pk, selection),
        lambda: _load_listing(ctx, selection),
        on_reuse=lambda shared: readings.name_people(shared.rows, ctx.user),
    )
    first_url = listing.rows[0].item.url if listing.rows else ""
    if "part" in request.GET:  # the row beside the list stays open, even once another has come first
        marked = {"is_first_open": request.GET.get("open") == first_url}
        return render(request, "crisis/open_items/fragment.html", listing.context | marked)
    preview = _build_preview(ctx, listing.rows[0]) if listing.rows else {}
    preview |= {"first_url": first_url, "is_first_open": bool(first_url)}
    return render_room(request, ctx, "crisis/open_items/room.html", listing.context | preview)


@staff_view("GET")
def open_item_list(request: HttpRequest) -> HttpResponseBase:
    """List what the member has to handle in all their territories. With `?situation`, go to that crisis's list."""
    territories = crisis_queries.list_visible_territories(request.user)
    if not territories:
        raise PermissionDenied(DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, territories[0], None)
    if "part" in request.GET:
        return render(request, "crisis/open_items/summary.html", load_inbox(request.user))
    selection = _parse_selection(request.GET)
    if (number := parse_int(request.GET.get("situation"), None)) is not None:
        url = reverse("crisis:signals", args=[get_room_context(request, number).room.pk])
        return redirect(f"{url}?{selection.query_string}&page={selection.page}")
    if selection.tab == DONE:  # only a crisis has that tab
        return redirect("crisis:open_items")
    user = current_user.get_member(request)
    context = _load_page(worklist.select_items(user=user), None, selection, user)
    context["rows"] = readings.name_people(context["rows"], user)
    return render(request, "crisis/open_items/list.html", context)


def build_tabs(situation: Situation | None, counts: TabCounts, current: str, *, kind: str = "") -> list[NavLink]:
    url = reverse("crisis:signals", args=[situation.pk]) if situation else reverse("crisis:open_items")

    def build(tab: str, label: str, count: int = 0) -> NavLink:
        return NavLink(label, f"{url}?{_Selection(tab, kind).query_string}", tab == current, count)

    tabs = [build(WAITING, _("Waiting"), counts.waiting), build(ONGOING, _("Under way"), counts.ongoing)]
    tasks = build(TASKS, _("Plan tasks"), counts.tasks)
    if situation is None:
        return [*tabs, tasks]
    tasks = replace(tasks, url=reverse("crisis:tasks", args=[situation.pk]))
    return [*tabs, tasks, build(DONE, pgettext("open items", "Ended"))]


def list_first_rows(situation: Situation, user: User) -> list[RankedItem]:
    rows = worklist.list_rows(worklist.select_items(situation), situation, limit=MAX_BESIDE)
    return readings.name_people(rows, user)


def load_inbox(user: Any) -> dict[str, Any]:
    """Return the staff home's crises, its gravest open items and its first fiches to moderate."""
    items = worklist.select_items(user=user)
    waiting = moderation_queue.build_queue(user, moderation_enums.Tab.MINE).order
    context = _load_situations(user)
    return context | {
        "followed": [] if context["sees_everything"] else list_followed(user),
        "counts": worklist.count_tabs(items, None),
        "rows": readings.name_people(worklist.list_rows(items, None, limit=INBOX_ITEMS, user=user), user),
        "entries": moderation_queue.list_queue_entries(waiting[:INBOX_FICHES], user),
        "reader": user,
        "fiche_count": len(waiting),
    }


def build_real_crisis_warning(user: accounts_queries.AnyUser) -> dict[str, Any]:
    """Return the template context of the banner that tells an exercise's staff about real crises under way."""
    return {
        "situations": [each for each in _load_situations(user)["situations"] if each.nature == Nature.REAL],
        "urgent_count": worklist.count_tabs(worklist.select_items(user=user), None).emergencies.own,
    }


def _parse_selection(query: QueryDict) -> _Selection:
    kind = clean_line(query.get("kind", ""))[:MAX_QUERY_LENGTH]
    words = clean_line(query.get("q", ""))[:MAX_QUERY_LENGTH]
    return _Selection(_parse_tab(query), kind, words, max(1, signals_pages.parse_page_number(query)))


def _parse_tab(query: QueryDict) -> str:
    if (tab := query.get("tab", "")) in (*OPEN_TABS, DONE):
        return tab
    if query.get("kind") == "task":
        return TASKS
    return next((tab for (name, value), tab in RELEASED_FILTERS.items() if query.get(name) == value), WAITING)


def _load_listing(ctx: RoomContext, selection: _Selection) -> _Listing:
    room = ctx.room
    context: dict[str, Any] = {
        "room": room,
        "is_exercise": crisis_queries.is_exercise(room),
        "shown_event": ctx.last_event_id,
        "last_message": queue.get_last_message_id(room),
        "backlog": queue.measure_backlog(room),
    }
    if selection.lists_records:
        context |= _load_records(room, selection)
        context["counts"] = worklist.count_crisis_tabs(room.situation)
        is_search = selection.tab != DONE
        context["work_tabs"] = build_tabs(room.situation, context["counts"], "" if is_search else DONE)
    else:
        context |= _load_page(worklist.select_items(room.situation), room.situation, selection)
    rows = readings.name_people(context.pop("rows", []), ctx.user)
    lines = _build_lines(room, rows)
    context["has_buttons"] = any(line.can_mark_read for line in lines)
    context["listed"] = render_to_string("crisis/open_items/rows.html", context | {"lines": lines})
    return _Listing(context, rows)


def _load_records(room: Room, selection: _Selection) -> dict[str, Any]:
    keys = records.select_keys(room, words=selection.words, is_over=selection.tab == DONE)
    page = Paginator(keys, PAGE_SIZE).get_page(selection.page)
    return {"selection": selection, "page": page, "records": records.load_records(list(page))}


def _load_page(
    items: QuerySet[Any], situation: Situation | None, selection: _Selection, user: User | None = None
) -> dict[str, Any]:
    if selection.kind:
        items = items.filter(kind=selection.kind)
    counts = worklist.count_tabs(items, situation)
    sizes = {WAITING: counts.waiting, ONGOING: counts.ongoing, TASKS: counts.tasks}
    page = Paginator(range(sizes[selection.tab]), PAGE_SIZE).get_page(selection.page)
    offset = (page.number - 1) * PAGE_SIZE
    rows = worklist.list_rows(items, situation, tab=OPEN_TABS[selection.tab], limit=PAGE_SIZE, offset=offset, user=user)
    tabs = build_tabs(situation, counts, selection.tab, kind=selection.kind)
    return {"selection": selection, "counts": counts, "work_tabs": tabs, "page": page, "rows": rows}


def _build_lines(room: Room, rows: list[RankedItem]) -> list[_Line]:
    """A signal is marked as read from its row only if the row shows all that is unread, and it is no emergency."""
    if viewer.hides_notes():
        return [_Line(row, [], can_mark_read=False) for row in rows]
    unread = queue.list_unread_texts(room, [row.record_id for row in rows if row.kind == "signal"], MAX_QUOTED + 1)
    lines = []
    for row in rows:
        texts = unread.get(row.record_id, []) if row.kind == "signal" else []
        quotes = [text for text in texts[:MAX_QUOTED] if text not in row.title]
        lines.append(_Line(row, quotes, can_mark_read=0 < len(texts) <= MAX_QUOTED and not row.item.wakes))
    return lines


def _build_preview(ctx: RoomContext, first: RankedItem) -> dict[str, Any]:
    """A wide screen opens the gravest row beside the list. This crisis's signals come with their forms."""
    signal: Signal | None = ctx.room.signals.filter(pk=first.record_id).first() if first.kind == "signal" else None
    if signal is None:
        return {"first": first, **_describe_case(ctx, first.stored.case_id)}
    context = signals_pages.build_signal_context(ctx, signal, queue.list_message_rows(signal))
    return context | {"map": places.build_signal_map(signal)}


def _describe_case(ctx: RoomContext, case_id: int | None) -> dict[str, Any]:
    if case_id is None or viewer.hides_notes():
        return {}
    case = cases_queries.select_cases(ctx.room.situation).filter(pk=case_id).first()
    if case is None:  # on another crisis's list
        return {}
    access.log_access(situation=ctx.room.situation, cases=[case], user=ctx.user)
    return {"case": case, "events": timeline.list_events(case)[:MAX_QUOTED], "map": people_maps.build_home_map(case)}


def _load_situations(user: accounts_queries.AnyUser) -> dict[str, Any]:
    scopes = list(accounts_queries.list_scopes(user))
    own = {each.territory_id: each.territory.level for each in scopes}
    hosted = [each.territory_id for each in scopes if not each.territory.has_left]
    visible = worklist.list_visible_territory_ids(user)
    running = Situation.objects.running().select_related("territory")
    inside = running.filter(territories_queries.match_granting(own, GroupAccess.FIGURES))
    related = inside | running.filter(territory__inward__inside__in=hosted)
    situations = (
        related.annotate(can_enter=territories_queries.match_granting(visible, GroupAccess.NAMES))
        .distinct()
        .order_by("-activated_at", "-id")
    )
    return {
        "situations": sorted(situations, key=lambda situation: layout.is_exercise_or_test(situation.nature)),
        "sees_everything": bool(visible),
        "has_communes": any(level != Level.COMMUNE for level in own.values()),
    }
