"""The rows behind figures that no other page lists: tasks and fiches of the situation."""

from datetime import datetime

from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.dateparse import parse_datetime
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy
from django.views.decorators.http import require_safe

from boucle.during.watch.reports import figures
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks import queries as tasks
from boucle.foundation.tasks.enums import OPEN, Standing

MOST = 300
TASKS = {
    "open": _("To do, or under way"),
    "late": pgettext_lazy("tasks", "Late"),
    "unowned": _("In nobody’s hands"),
    "done": pgettext_lazy("tasks", "Done"),
}
FICHES = {
    State.PUBLISHED.value: pgettext_lazy("column", "Published"),
    State.PROPOSED.value: _("Waiting for a decision"),
}


@require_safe
@for_members
def show_tasks(request: HttpRequest, number: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    chosen = request.GET.get("show", "")
    chosen = chosen if chosen in TASKS else "open"
    wanted = {
        "open": Q(standing__in=OPEN),
        "late": Q(pk__in=tasks.late().values("pk")),
        "unowned": Q(standing=Standing.TO_DO, owner=None),
        "done": Q(standing=Standing.DONE, ended_at__gt=read_since(request, inside.room.situation.activated_at)),
    }
    found = tasks.of_situation(inside.room.situation).filter(wanted[chosen])[:MOST]
    context = {"tasks": found, "filters": TASKS, "chosen": chosen, "now": clock.now()}
    return render_room(request, inside, "watch/reports/tasks.html", context)


def read_since(request: HttpRequest, otherwise: datetime) -> datetime:
    """The moment of the address; the other one for an address that says none."""
    try:
        found = parse_datetime(request.GET.get("since", ""))
    except ValueError:  # the 31st of April
        found = None
    return found if found and found.tzinfo else otherwise


@require_safe
@for_members
def show_fiches(request: HttpRequest, number: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    chosen = request.GET.get("show", "")
    chosen = chosen if chosen in FICHES else State.PUBLISHED.value
    rows = figures.select_fiches(inside.room).filter(state=chosen).select_related("territory", "theme")
    fiches = [(row, find_page(row)) for row in rows.order_by("-created_at", "-pk")[:MOST]]
    context = {"fiches": fiches, "filters": FICHES, "chosen": chosen}
    return render_room(request, inside, "watch/reports/fiches.html", context)


def find_page(row: Contribution) -> str:
    """Where it is read, or decided about; empty for a kind without a page."""
    if row.state != State.PUBLISHED:
        return reverse("moderation:item", args=[row.reference])
    name = registry.kind(row.kind).url_name
    return reverse(name, args=[row.reference]) if name else ""
