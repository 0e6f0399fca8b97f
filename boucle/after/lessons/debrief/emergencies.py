"""Each emergency of a crisis: when it came, was read, passed on and ended.

Only dates, numbers and statuses are needed, so the list outlives the purge of names.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, NamedTuple

from django.db.models import Exists, Min, OuterRef, Q
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.engine.statuses import RESETS
from boucle.during.cases.enums import CaseOrigin, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.enums import EMERGENCY_SERVICES, Origin
from boucle.during.crisis.models import LogEntry, Message, Room, Signal
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.models import Need
from boucle.foundation.tasks.models import Task

TOLD_BY_SIGNAL = (StatusSource.SIGNAL, StatusSource.SMS)
# The message that "Send a team" writes for a case. Its signal is a step of the case's emergency, not another one.
IS_DISPATCH = Q(origin=Origin.LOG) & (Q(external_id="") | Q(external_id__startswith="case:"))


class Handoff(NamedTuple):
    at: datetime
    to: str  # the emergency services or a team


@dataclass(frozen=True, kw_only=True)
class Emergency:
    label: str  # it names nobody
    url: str
    came_at: datetime
    read_at: datetime | None = None
    is_unread: bool = False  # if False without `read_at`, the time was not recorded
    handoff: Handoff | None = None
    ended_at: datetime | None = None
    outcome: str = ""  # a status
    words: str = ""  # a resident's, which may name somebody
    case: Case | None = None


def list_emergencies(room: Room) -> list[Emergency]:
    """Return those that nobody took up, then the others still open, then the ended ones, each oldest first."""
    handoffs = _list_handoffs(room)
    found = [*_iter_signals(room, handoffs), *_iter_cases(room, handoffs)]
    return sorted(found, key=_build_sort_key)


def _build_sort_key(emergency: Emergency) -> tuple[bool, bool, datetime]:
    is_ended = emergency.ended_at is not None
    return is_ended, is_ended or emergency.handoff is not None, emergency.came_at


def _list_handoffs(room: Room) -> dict[int, list[Handoff]]:
    """Return, by signal, the calls to the emergency services and the teams sent."""
    calls = LogEntry.objects.filter(signal__room=room, recipient=EMERGENCY_SERVICES, strike=None)
    sent = Task.objects.filter(signals__room=room).values_list("signals", "created_at", "role")
    called = calls.values_list(Coalesce("signal__merged_into", "signal"), "happened_at", "recipient")
    found = defaultdict(list)
    for pk, at, to in [*called, *sent]:
        found[pk].append(Handoff(at, to))
    return found


def _iter_signals(room: Room, handoffs: dict[int, list[Handoff]]) -> Iterator[Emergency]:
    own = Message.objects.filter(signal=OuterRef("pk"))
    # A team's good news may have lowered the urgency of a rescue.
    was_rescue = Exists(Task.objects.filter(signals=OuterRef("pk"), is_rescue=True))
    signals = Signal.objects.filter(queue.URGENT | was_rescue, ~queue.DISMISSED, room=room, merged_into=None)
    is_alarm = Q(messages__is_urgent=True)
    rows: Any = signals.filter(Exists(own.exclude(IS_DISPATCH).exclude(queue.IS_TASK_NOTE)) | ~was_rescue).annotate(
        came_at=Coalesce(Min("messages__received_at", filter=is_alarm), "first_at"),
        read_at=Min("messages__read_at", filter=is_alarm | ~Q(Exists(own.filter(is_urgent=True)))),
    )
    for signal in rows:
        yield Emergency(
            label=_("Signal no. %(number)s") % {"number": signal.pk} + f" · {signal.get_topic_display()}",
            url=reverse("crisis:signal", args=[room.pk, signal.pk]),
            came_at=signal.came_at,
            read_at=signal.read_at,
            is_unread=signal.read_at is None and signal.unread_since is not None,
            handoff=min(handoffs.get(signal.pk, ()), default=None),
            ended_at=signal.ended_at,
            words=signal.title,
        )


def _iter_cases(room: Room, handoffs: dict[int, list[Handoff]]) -> Iterator[Emergency]:
    """Yield the emergencies that came by a request for help, a door, a welfare call, a form or an order."""
    listed = cases_queries.select_all(room.situation)
    alarms = StatusUpdate.objects.filter(case__in=listed.values("pk"), status__in=engine.EMERGENCIES)
    roots = alarms.exclude(source__in=TOLD_BY_SIGNAL).values_list(Coalesce("case__merged_into", "case"))
    rows = Case.objects.filter(Q(pk__in=roots) | Q(merged_into__in=roots))
    histories: dict[int, list[StatusUpdate]] = defaultdict(list)
    for update in StatusUpdate.objects.filter(case__in=rows).annotate(root=Coalesce("case__merged_into", "case")):
        histories[update.root].append(update)
    steps, readings = _list_case_steps(room, handoffs)
    answered = Message.objects.filter(case__in=rows, case__origin=CaseOrigin.STAFF).order_by()
    written_at = dict(answered.values_list("case").annotate(Min("received_at")))  # before a member typed its answers
    for case in Case.objects.filter(pk__in=roots):
        key = case.continued_as_id or case.pk
        history = histories[case.pk]
        for first, last in _list_episodes(case, history):
            if first.source in TOLD_BY_SIGNAL or (last and last.at < room.situation.activated_at):
                continue
            own = [each for each in steps[key] if first.at <= each.at and (last is None or each.at <= last.at)]
            traces = [*readings[key], *(each.at for each in own), *(each.at for each in history if each.user_id)]
            emergency = _describe_episode(room, case, first, last)
            emergency = replace(emergency, came_at=min(first.at, written_at.get(first.case_id, first.at)))
            yield _add_steps(emergency, min(own, default=None), traces)


def _list_episodes(case: Case, history: list[StatusUpdate]) -> list[tuple[StatusUpdate, StatusUpdate | None]]:
    """Pair each update that started an emergency with the one that ended it, if any."""
    episodes: list[tuple[StatusUpdate, StatusUpdate | None]] = []
    for update in history:
        is_open = bool(episodes) and episodes[-1][1] is None
        is_alarm = update.status in engine.EMERGENCIES
        if is_alarm and not is_open:
            episodes.append((update, None))
        elif is_open and update.status and not is_alarm and update.source not in RESETS and _has_seen(update, case):
            episodes[-1] = (episodes[-1][0], update)
    if episodes and case.status in engine.EMERGENCIES:
        episodes[-1] = (episodes[-1][0], None)
    return episodes


def _has_seen(update: StatusUpdate, case: Case) -> bool:
    """News from somebody who did not know of an emergency does not end it."""
    return update.seen_at is not None or update.source == StatusSource.SHELTER or update.at == case.status_at


def _describe_episode(room: Room, case: Case, first: StatusUpdate, last: StatusUpdate | None) -> Emergency:
    number = _("List of people, no. %(number)s") % {"number": case.continued_as_id or case.pk}
    return Emergency(
        label=f"{number} · {first.get_status_display()} ({first.get_source_display()})",
        url=reverse("crisis:party", args=[room.pk, case.pk]),
        came_at=first.at,
        ended_at=last.at if last else None,
        outcome=str(CaseStatus(last.status).label) if last else "",
        case=case,
    )


def _add_steps(emergency: Emergency, handoff: Handoff | None, traces: Iterable[datetime]) -> Emergency:
    """Nothing marks a case as read, so the first thing that a member did about it stands for the reading."""
    during = (at for at in traces if emergency.came_at <= at <= (emergency.ended_at or at))
    read_at = min(during, default=None)
    return replace(emergency, handoff=handoff, read_at=read_at)


def _list_case_steps(
    room: Room, handoffs: dict[int, list[Handoff]]
) -> tuple[dict[int, list[Handoff]], dict[int, list[datetime]]]:
    """Return, by case, to whom it was passed on, and when its requests for help were acknowledged."""
    steps: dict[int, list[Handoff]] = defaultdict(list)
    readings = defaultdict(list)
    root = Coalesce("case__merged_into", "case")
    messages = Message.objects.filter(IS_DISPATCH | Q(case__isnull=False), room=room)
    for signal, case, external_id in messages.values_list("signal", root, "external_id"):
        if case is None and external_id.startswith("case:"):  # the purge has cut the link
            case = int(external_id.split(":")[1])
        steps[case] += handoffs.get(signal, ())
    needs = Need.objects.filter(contribution__situation=room.situation, case__isnull=False)
    for case, read_at, stage, ended_at in needs.values_list(root, "acknowledged_at", "stage", "ended_at"):
        if read_at:
            readings[case].append(read_at)
        if stage == Stage.REFERRED and ended_at:
            steps[case].append(Handoff(ended_at, _("another service")))
    return steps, readings
