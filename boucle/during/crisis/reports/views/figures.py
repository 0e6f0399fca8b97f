"""Pages that list the tasks and the fiches (contributions) behind a number in a situation report."""

from datetime import datetime

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.dateparse import parse_datetime
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.crisis.reports import figures
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks import queries as tasks_queries

PAGE_SIZE = 100
TASK_FILTERS = {
    "open": _("To do, or under way"),
    "late": pgettext_lazy("tasks", "Late"),
    "unowned": _("Not started, given only to a role"),
    "done": pgettext_lazy("tasks", "Done"),
}
FICHE_FILTERS = {
    State.PUBLISHED.value: pgettext_lazy("column", "Published"),
    State.PROPOSED.value: _("Waiting for a decision"),
}


@room_view("GET")
def task_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the situation's tasks behind a report figure."""
    chosen = request.GET.get("show", "")
    chosen = chosen if chosen in TASK_FILTERS else "open"
    conditions = figures.build_task_filters(_parse_since(request, ctx.room.situation.activated_at), clock.now())
    found = tasks_queries.list_situation_tasks(ctx.room.situation).filter(conditions[chosen])
    page = Paginator(found, PAGE_SIZE).get_page(request.GET.get("page"))
    context = {"tasks": page, "filters": TASK_FILTERS, "chosen": chosen, "now": clock.now()}
    return render_room(request, ctx, "crisis/reports/tasks.html", context)


def _parse_since(request: HttpRequest, default: datetime) -> datetime:
    try:
        found = parse_datetime(request.GET.get("since", ""))
    except ValueError:  # e.g. 31 April
        found = None
    return found if found and found.tzinfo else default


@room_view("GET")
def fiche_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List the situation's published or pending fiches behind a report figure."""
    chosen = request.GET.get("show", "")
    chosen = chosen if chosen in FICHE_FILTERS else State.PUBLISHED.value
    rows = figures.select_fiches(ctx.room).filter(state=chosen).select_related("territory", "theme")
    page = Paginator(rows.order_by("-created_at", "-pk"), PAGE_SIZE).get_page(request.GET.get("page"))
    fiches = [(row, _get_fiche_url(row)) for row in page]
    context = {"page": page, "fiches": fiches, "filters": FICHE_FILTERS, "chosen": chosen}
    return render_room(request, ctx, "crisis/reports/fiches.html", context)


def _get_fiche_url(row: Contribution) -> str:
    if row.state != State.PUBLISHED:
        return reverse("moderation:item", args=[row.reference])
    name = registry.get_kind(row.kind).url_name
    return reverse(name, args=[row.reference]) if name else ""
