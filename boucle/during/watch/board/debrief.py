"""The next morning: where the time went, in two pictures, and the same as facts for whoever draws lessons."""

from datetime import datetime
from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from boucle.during.watch.board import delays
from boucle.during.watch.enums import Rung
from boucle.during.watch.log.handover import queries as handover
from boucle.during.watch.models import Room
from boucle.during.watch.reports.figures import write_number
from boucle.during.watch.signals import queue
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.figures.engine.bars import Bars, Series
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.figures.engine.ranges import Range, Ranges
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.models import Situation


@require_safe
@for_members
def show_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """Delays, silences, and what stayed open."""
    inside = enter_room(request, number)
    room = inside.room
    measured = delays.measure_delays(room)
    moments = list(room.entries.values_list("happened_at", flat=True))
    context = {
        "delays": draw_delays(measured) if measured else None,
        "lines": draw_lines(moments) if len(moments) > 1 else None,
        "silence": delays.find_silence(moments),
        "can_debrief": accounts.can_coordinate(inside.user, room.situation.territory_id),
        "left": list_left(room),
    }
    return render_room(request, inside, "watch/board/debrief.html", context)


def draw_delays(measured: list[delays.Delay]) -> Figure:
    slowest = max(measured, key=lambda delay: delay.typical)
    return Figure(
        key="delays",
        headline=_("The longest step: %(step)s, %(minutes)s minutes half of the time")
        % {"step": slowest.name, "minutes": write_number(slowest.typical)},
        reading=_("Half of the time it took less than the disc says; the diamond is the slowest case."),
        title=_("How long each step took"),
        description=". ".join(f"{delay.name}: {delay.typical:g}, {delay.longest:g}" for delay in measured) + ".",
        picture=Ranges(
            [
                Range(str(each.name), each.typical, each.longest, f"{write_number(each.longest)} min")
                for each in measured
            ],
            _("half of the time, less than this"),
            _("the slowest"),
            "min",
        ),
        table=Table(
            caption=_("How long each step took, in minutes"),
            head=[_("Step"), _("Half below"), _("Slowest"), _("Number of times"), _("Still waiting")],
            rows=[[str(each.name), each.typical, each.longest, each.count, each.left] for each in measured],
        ),
    )


def draw_lines(moments: list[datetime]) -> Figure:
    minutes, bars = delays.count_by_time(moments)
    form = "%H:%M" if minutes < 720 else "%d/%m"
    labels = [timezone.localtime(at).strftime(form) for at, _count in bars]
    counts = [count for _at, count in bars]
    return Figure(
        key="lines",
        headline=_("%(count)s lines in the log, by periods of %(minutes)s minutes")
        % {"count": len(moments), "minutes": minutes},
        reading=_("By the hour at which things happened. A gap may be calm, or nobody writing."),
        title=_("Lines of the log over time"),
        description=", ".join(f"{label}: {count}" for label, count in zip(labels, counts, strict=True)) + ".",
        picture=Bars(labels, [Series(_("lines"), counts)]),
        table=Table(
            caption=_("Lines of the log over time"),
            head=[_("From"), _("Lines")],
            rows=[[label, count] for label, count in zip(labels, counts, strict=True)],
        ),
    )


def list_left(room: Room) -> list[tuple[int, Any, str]]:
    """What nobody finished: how many, what, where to read it."""
    lines = handover.select_open_lines(room).count()
    waiting = Q(rung__in=(Rung.REPORTED, Rung.CHECKING)) & queue.OPEN
    signals = room.signals.filter(waiting).count()
    left = [
        (
            signals,
            ngettext(
                "signal that nobody knows to be true or false", "signals that nobody knows to be true or false", signals
            ),
            reverse("watch:signals", args=[room.pk]),
        ),
        (
            lines,
            ngettext("decision, promise or question still open", "decisions, promises or questions still open", lines),
            reverse("watch:handover", args=[room.pk]),
        ),
    ]
    return [each for each in left if each[0]]


def list_facts(situation: Situation) -> list[Fact]:
    """Registered with the lifecycle: none where nobody wrote a line."""
    room = Room.objects.filter(situation=situation).first()
    if room is None or not (room.last_line or room.signals.exists()):
        return []
    page = reverse("watch:debrief", args=[room.pk])
    heard = room.signals.filter(merged_into=None)
    facts = [
        Fact(_("Signals heard of in the crisis room"), heard.count(), "", page),
        Fact(_("Signals confirmed"), heard.filter(rung=Rung.CONFIRMED).count(), "", page),
        Fact(_("Signals denied"), heard.filter(rung=Rung.DENIED).count(), "", page),
        Fact(_("Lines of the log"), room.last_line, "", page),
    ]
    facts += [
        Fact(_("Half of the time, %(step)s") % {"step": delay.name}, delay.typical, _("minutes"), page)
        for delay in delays.measure_delays(room)
    ]
    silence = delays.find_silence(room.entries.values_list("happened_at", flat=True))
    if silence is not None:
        facts.append(Fact(_("Longest silence of the log"), silence.minutes, _("minutes"), page))
    return facts
