"""Leave out, in SQL, the reports and requests that `ringing` would not notify now: thousands wait after a rush.

`ringing` still decides on the rows that remain. So a filter here may keep too many rows, but never too few.
"""

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import CharField, Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.expressions import Combinable
from django.db.models.functions import Cast, Concat

from boucle.during.crisis.models import Escalation, Message
from boucle.during.crisis.open_items import duty, ringing
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.queries import needs
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource

IsReady = Callable[[User], bool]  # whether a member may get a digest now


@dataclass(frozen=True)
class Timing:
    """What the items of a kind would say, in SQL. Their keys are "<kind>:<pk>", and nobody is on call for them."""

    unattended_since: Combinable
    is_quiet: Q  # the item is not urgent, and wakes nobody
    has_no_author: Q


def _describe_signals() -> Timing:
    messages = Message.objects.filter(signal=OuterRef("pk"))
    return Timing(
        unattended_since=F("attention_at"),
        is_quiet=~queue.URGENT & (Q(is_borderline=False) | Q(~Exists(messages.filter(is_unread=True)))),
        has_no_author=Q(~Exists(messages.filter(entered_by__isnull=False)), logged_by=None),
    )


def _describe_needs() -> Timing:
    return Timing(needs.build_unattended_since(), is_quiet=Q(urgent_since=None), has_no_author=Q(typed_by=None))


TIMINGS = {"signal": _describe_signals, "need": _describe_needs}


def keep_new_dangers(source: ItemSource, rows: QuerySet[Any]) -> QuerySet[Any]:
    if source.kind not in TIMINGS:
        return rows
    waiting = _select_waiting(rows, TIMINGS[source.kind]())
    return waiting.filter(~Exists(_select_notice(source).filter(is_urgent=True)))


def keep_due(source: ItemSource, rows: QuerySet[Any], *, is_ready: IsReady) -> QuerySet[Any]:
    if source.kind not in TIMINGS:
        return rows
    timing = TIMINGS[source.kind]()
    notice = _select_notice(source)
    has_just_rung = Exists(notice.filter(_match_recent(ringing.DANGER_DELAYS), is_urgent=True))
    was_in_digest = Exists(notice.filter(_match_recent(ringing.DELAYS)))
    due = _select_waiting(rows, timing).exclude(timing.is_quiet & was_in_digest).exclude(has_just_rung)
    territory_ids = due.order_by().prefetch_related(None).values_list(source.territory_field, flat=True).distinct()
    if not territory_ids:
        return rows.none()
    return due.exclude(_match_awaiting_digest(source, timing, list(territory_ids), is_ready))


def _select_waiting(rows: QuerySet[Any], timing: Timing) -> QuerySet[Any]:
    waiting: QuerySet[Any] = rows.alias(waiting_since=timing.unattended_since).filter(waiting_since__isnull=False)
    return waiting


def _select_notice(source: ItemSource) -> QuerySet[Escalation]:
    """Select the outer row's escalation, unless the row has had news since."""
    key = Concat(Value(f"{source.kind}:"), Cast(OuterRef("pk"), CharField()))
    return Escalation.objects.filter(key=key, unattended_since__gte=OuterRef("waiting_since"))


def _match_recent(delays: Sequence[timedelta]) -> Q:
    now = clock.now()
    is_recent = Q(rounds__gte=len(delays), notified_at__gt=now - delays[-1])
    for rounds, delay in enumerate(delays[:-1], start=1):
        is_recent |= Q(rounds=rounds, notified_at__gt=now - delay)
    return is_recent & Q(notified_at__lte=now)


def _match_awaiting_digest(source: ItemSource, timing: Timing, territory_ids: list[int], is_ready: IsReady) -> Q:
    """Match the rows whose recipients have all had a digest too recently."""
    by_round = defaultdict(list)
    lone_ids = []
    for territory_id in territory_ids:
        on_duty = duty.load_duty(territory_id)
        by_round[_find_first_ready_round(on_duty, is_ready)].append(territory_id)
        if len(on_duty.list_recipients(1, wakes=False, on_call=[])) == 1:
            lone_ids.append(territory_id)
    lookup = f"{source.territory_field}__in"
    waits = Q(**{lookup: by_round[None]})
    for round_, ids in by_round.items():
        if round_ is not None and round_ > 1:
            waits |= Q(~Exists(_select_notice(source).filter(rounds__gte=round_ - 1)), **{lookup: ids})
    # What a lone member raised is recorded at once, without a message.
    needs_message = ~Q(**{lookup: lone_ids}) | timing.has_no_author
    return waits & timing.is_quiet & needs_message


def _find_first_ready_round(on_duty: duty.Duty, is_ready: IsReady) -> int | None:
    """Each round adds recipients. Return the first that need not wait for the next digest, if any."""
    for round_ in range(1, len(on_duty.list_groups()) + 1):
        recipients = on_duty.list_recipients(round_, wakes=False, on_call=[])
        if not recipients or any(map(is_ready, recipients)):
            return round_
    return None
