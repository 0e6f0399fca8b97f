"""The figures of a report, each with the page that shows its rows; counted once, then never again."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict, dataclass, field
from datetime import datetime
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.db.models import Count, Q, QuerySet
from django.urls import reverse
from django.utils import formats, timezone, translation
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.during.watch import queries
from boucle.during.watch.enums import EntryKind, Priority, Reading, Rung, Topic
from boucle.during.watch.log.handover import queries as handover
from boucle.during.watch.models import Room, SituationReport
from boucle.during.watch.open_items.queries import list_open_items
from boucle.during.watch.reports import engine
from boucle.during.watch.signals import queue
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks import queries as tasks
from boucle.foundation.tasks.enums import OPEN, Standing

GROUPS = {
    "open": _("Open items"),
    "log": _("Log"),
    "tasks": _("Tasks"),
    "fiches": _("Fiches"),
    "needs": _("Needs of neighbours"),
    "signals": _("Signals"),
    "topics": _("Signals, by subject"),
    "more": _("In more detail"),
}
RUNGS = {
    Rung.REPORTED: _("Signals that are not checked yet"),
    Rung.CHECKING: _("Signals that are being checked"),
    Rung.CONFIRMED: _("Confirmed signals"),
    Rung.DENIED: _("Denied signals"),
}
MOVED = 5  # figures that a letter names

Words = dict[str, str]  # by language


@dataclass(frozen=True)
class Figure:
    name: str  # the same from one report to the next
    group: str  # a name of GROUPS
    label: Words
    value: float
    address: str  # path of the page that shows its rows
    unit: Words = field(default_factory=dict)


@dataclass(frozen=True)
class Row:
    """A figure beside what it was in the last report; `difference`: None when it was not there."""

    figure: Figure
    difference: float | None

    @property
    def label(self) -> str:
        return choose_words(self.figure.label)

    @property
    def full_label(self) -> str:
        """Where the title of its group is not above it."""
        if self.figure.group != "topics":
            return self.label
        return gettext("Signals: %(subject)s") % {"subject": self.label}

    @property
    def value(self) -> str:
        unit = choose_words(self.figure.unit)
        return f"{write_number(self.figure.value)} {unit}".strip()

    @property
    def change(self) -> str:
        """With its sign; empty when there is none."""
        if not self.difference:
            return ""
        return f"{'+' if self.difference > 0 else '−'}{write_number(abs(self.difference))}"


def say_words(words: Any) -> Words:
    """Lazy words in every language of the site: a report reads the same years later."""
    said: Words = {}
    for code, _name in settings.LANGUAGES:
        with translation.override(code):
            said[code] = str(words)
    return said


def choose_words(words: Words) -> str:
    """In the language of the page."""
    return words.get((translation.get_language() or "")[:2], words.get(settings.LANGUAGE_CODE[:2], ""))


def write_number(value: float) -> str:
    return formats.number_format(value, 0 if value == int(value) else 1, force_grouping=True)


def count_figures(room: Room, user: User, since: datetime, now: datetime) -> list[Figure]:
    """As they are at this moment, for somebody who sees everything there."""
    counts: list[Callable[[], Iterable[Figure]]] = [
        lambda: count_open_items(room),
        lambda: count_log(room, since, now),
        lambda: count_tasks(room, since, now),
        lambda: count_fiches(room),
        lambda: count_needs(room, user),
        lambda: count_signals(room),
        lambda: list_facts(room),
    ]
    return [figure for count in counts for figure in count()]


def make_figure(name: str, label: Any, value: float | None, address: str, unit: Any = "") -> Figure:
    """`name`: begins with its group."""
    return Figure(
        name=name,
        group=name.partition(".")[0],
        label=say_words(label),
        value=value or 0,
        address=address,
        unit=say_words(unit) if unit else {},
    )


def count_open_items(room: Room) -> Iterator[Figure]:
    """The people still waiting, as the wall counts them."""
    groups = {group.kind: group for group in list_open_items(situation=room.situation, limit=0)}
    page = f"{reverse('watch:open_items')}?situation={room.pk}"
    # Tasks, log entries and alerts answer an emergency: counting them would count it twice.
    urgent = sum(group.urgent_count for kind, group in groups.items() if kind not in ("task", "log_entry", "alert"))
    yield make_figure("open.urgent", _("Open emergencies"), urgent, page)
    asking = room.signals.filter(queue.OPEN, reading=Reading.REQUEST).count()
    signals = f"{reverse('watch:signals', args=[room.pk])}?reading={Reading.REQUEST.value}"
    yield make_figure("open.request", _("Open signals that ask for help"), asking, signals)
    for kind, label in (("need", _("Open mutual aid requests")), ("welfare_call", _("Vulnerable people to reach"))):
        yield make_figure(f"open.{kind}", label, groups[kind].count if kind in groups else 0, f"{page}&kind={kind}")


def count_log(room: Room, since: datetime, now: datetime) -> Iterator[Figure]:
    counts = room.entries.filter(happened_at__range=(since, now)).aggregate(
        lines=Count("pk"),
        urgent=Count("pk", filter=Q(priority=Priority.URGENT)),
        decisions=Count("pk", filter=Q(kind=EntryKind.DECISION)),
    )
    waiting = handover.select_open_lines(room).count()
    page = reverse("watch:log", args=[room.pk])
    hours = {"since": write_bound(since), "until": write_bound(now)}
    urgent, decisions = {**hours, "urgent": "on"}, {**hours, "kind": EntryKind.DECISION.value}
    yield make_figure("log.lines", _("New lines in the log"), counts["lines"], f"{page}?{urlencode(hours)}")
    yield make_figure("log.urgent", _("Urgent lines"), counts["urgent"], f"{page}?{urlencode(urgent)}")
    yield make_figure("log.decisions", _("Decisions taken"), counts["decisions"], f"{page}?{urlencode(decisions)}")
    yield make_figure(
        "log.open", _("Decisions, promises and questions that are still open"), waiting, f"{page}?open=on"
    )


def write_bound(at: datetime) -> str:
    """As the fields of the log's page take it; with its offset in the hour that comes twice, one night of autumn."""
    here = timezone.localtime(at)
    is_twice = here.utcoffset() != here.replace(fold=1 - here.fold).utcoffset()
    return here.isoformat() if is_twice else here.replace(tzinfo=None).isoformat()


def count_tasks(room: Room, since: datetime, now: datetime) -> Iterator[Figure]:
    is_open = Q(standing__in=OPEN)
    counts = tasks.of_situation(room.situation).aggregate(
        open=Count("pk", filter=is_open),
        late=Count("pk", filter=Q(pk__in=tasks.late(now).values("pk"))),
        unowned=Count("pk", filter=Q(standing=Standing.TO_DO, owner=None)),
        done=Count("pk", filter=Q(standing=Standing.DONE, ended_at__gt=since)),
    )
    page = reverse("watch:report_tasks", args=[room.pk])
    done = urlencode({"show": "done", "since": since.isoformat()})
    yield make_figure("tasks.open", _("Tasks to do, or under way"), counts["open"], f"{page}?show=open")
    yield make_figure("tasks.late", _("Late tasks"), counts["late"], f"{page}?show=late")
    yield make_figure("tasks.unowned", _("Tasks in nobody’s hands"), counts["unowned"], f"{page}?show=unowned")
    yield make_figure("tasks.done", _("Tasks newly done"), counts["done"], f"{page}?{done}")


def select_fiches(room: Room) -> QuerySet[Contribution]:
    """Without what is never public: reports of residents count as signals, needs as needs."""
    return room.situation.contributions.exclude(registry.withheld())


def count_fiches(room: Room) -> Iterator[Figure]:
    counts = select_fiches(room).aggregate(
        published=Count("pk", filter=Q(state=State.PUBLISHED)),
        waiting=Count("pk", filter=Q(state=State.PROPOSED)),
    )
    page = reverse("watch:report_fiches", args=[room.pk])
    yield make_figure("fiches.published", _("Published fiches"), counts["published"], f"{page}?show=published")
    yield make_figure(
        "fiches.waiting", _("Fiches that wait for a decision"), counts["waiting"], f"{page}?show=proposed"
    )


def count_needs(room: Room, user: User) -> Iterator[Figure]:
    gaps = queries.list_unmet_needs(room, user)
    if gaps:
        alone = sum(gap.needs for gap in gaps if not gap.offers)
        yield make_figure("needs.alone", _("Needs where no help is offered"), alone, gaps[0].address)


def count_signals(room: Room) -> Iterator[Figure]:
    """Those about which something is left to do, as the queue shows them."""
    found = room.signals.filter(merged_into=None, ended_at=None).order_by().values_list("rung", "topic")
    counts = list(found.annotate(Count("pk"), unheld=Count("pk", filter=queue.match_unheld())))
    page = reverse("watch:signals", args=[room.pk])
    for rung, label in RUNGS.items():
        number = sum(row[2] for row in counts if row[0] == rung)
        yield make_figure(f"signals.{rung.value}", label, number, f"{page}?rung={rung.value}")
    unheld = sum(row[3] for row in counts)
    yield make_figure("signals.unheld", _("Signals that nobody checks"), unheld, f"{page}?held=nobody")
    for topic, label in Topic.choices:
        number = sum(row[2] for row in counts if row[1] == topic)
        yield make_figure(f"topics.{topic}", label, number, f"{page}?topic={topic}")


def list_facts(room: Room) -> Iterator[Figure]:
    """What the other rooms count of the situation."""
    for fact in registry.facts(room.situation):
        if fact.figure is not None:
            label = say_words(fact.what)
            yield make_figure(f"more.{label['en']}"[:120], fact.what, fact.figure, fact.address, fact.unit)


def read_figures(report: SituationReport) -> list[Figure]:
    return [Figure(**each) for each in report.figures]


def store_figures(figures: Iterable[Figure]) -> list[dict[str, Any]]:
    return [asdict(figure) for figure in figures]


def compare_figures(report: SituationReport, last: SituationReport | None) -> list[Row]:
    """One that the last report had and this one has not was counted as nothing."""
    before = {figure.name: figure.value for figure in read_figures(last)} if last else {}
    rows = [Row(figure, figure.value - before.get(figure.name, 0) if last else None) for figure in read_figures(report)]
    return [row for row in rows if row.figure.value or row.difference or row.figure.group != "topics"]


def list_moved(rows: Iterable[Row], most: int = MOVED) -> list[Row]:
    """Those that moved most, else the first ones: whoever reads no more than these knows what matters."""
    known = {row.figure.name: row for row in rows if row.figure.group not in ("more", "topics")}
    if (new := known.get("signals.reported")) and new.value == known["signals.unheld"].value:
        del known["signals.unheld"]  # it would say the same thing twice
    before = {name: row.figure.value - row.difference for name, row in known.items() if row.difference is not None}
    moved = engine.rank_moves(before, {name: row.figure.value for name, row in known.items()})
    return [known[name] for name in moved[:most]] or [row for row in known.values() if row.figure.value][:most]


@dataclass(frozen=True)
class Group:
    title: Any  # lazy
    rows: list[Row]
    is_detail: bool  # for whoever looks for it


def group_rows(rows: Iterable[Row]) -> list[Group]:
    """In the order of GROUPS."""
    found = list(rows)
    groups = (
        Group(title, [row for row in found if row.figure.group == name], name == "more")
        for name, title in GROUPS.items()
    )
    return [group for group in groups if group.rows]
