"""Share the calls between callers, and keep the welfare calls and alert calls in step with the statuses."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import F, Q

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import status
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, CaseStatus, Instruction, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.models import Room
from boucle.during.crisis.people import channels
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock

RETRY_DELAY, PRESSING_RETRY_DELAY = timedelta(hours=1), timedelta(minutes=15)
EMERGENCY_CLAIM = timedelta(hours=1)  # limited, because whoever deals with it may be called away


@transaction.atomic
def claim_next_call(*, room: Room, user: User) -> Case | None:
    """Reserve and return the next case to phone, or None if no call is due."""
    actions.lock_room(room)  # so that two callers never get the same case
    now, waiting = clock.now(), queries.select_to_call(room.situation)
    is_pressing = Q(is_fragile=True) | Q(instruction=Instruction.LEAVE)
    is_due = Q(tried_at=None) | Q(tried_at__lte=now - RETRY_DELAY)
    is_due |= is_pressing & Q(tried_at__lte=now - PRESSING_RETRY_DELAY)
    case = waiting.filter(taken_by=user, taken_until__gt=now).first()
    case = case or queries.rank(waiting.filter(is_due, Q(taken_until=None) | Q(taken_until__lte=now))).first()
    if case is not None:
        Case.objects.filter(pk=case.pk).update(taken_by=user, taken_until=now + calls_actions.CLAIM_DURATION)
    return case


@transaction.atomic
def claim(*, case: Case, user: User) -> None:
    """Record who deals with a case in difficulty, which silences its reminders for a while."""
    for callee in channels.select_callees(case):
        mutual_aid_actions.claim_callee(callee=callee, user=user)
    Case.objects.filter(pk=case.pk).update(taken_by=user, taken_until=clock.now() + EMERGENCY_CLAIM)
    status.announce(case.situation_id)


def align_calls(case: Case, user: User | None) -> None:
    """Stop the calls to a case that is accounted for. Its own word is not enough to stop a welfare call."""
    if case.source in engine.SELF_DECLARED or case.status not in (*engine.SAFE, *engine.CASUALTIES):
        return
    outcome = Outcome.FINE if case.status == CaseStatus.WELL else Outcome.REFERRED
    for callee in channels.select_callees(case).exclude(outcome=outcome):
        calls_actions.record_call(callee=callee, outcome=outcome, user=user, knows_emergency=True, is_announced=False)
    if case.status != CaseStatus.WELL:
        channels.select_alert_calls(case).update(is_reached=True)


def count_try(case: Case, user: User | None, source: str, *, is_unanswered: bool) -> None:
    """Count a call or a visit in the welfare calls and alert calls, which escalate when nobody answers."""
    if source not in (StatusSource.CALL, StatusSource.DOOR):
        return
    made = {"called_at": clock.acted_at(), "called_by": user}
    outcome = {"unanswered": F("unanswered") + 1} if is_unanswered else {"is_reached": True}
    if source == StatusSource.CALL or case.is_evacuating:  # the script that was read out covers the alert
        channels.select_alert_calls(case).update(**made, **outcome)
    if case.status not in (*engine.SAFE, *engine.CASUALTIES):
        for callee in channels.select_callees(case):
            calls_actions.record_call(
                callee=callee, outcome=Outcome.AGAIN, user=user, has_answered=not is_unanswered, is_announced=False
            )


def follow_report(*, case: Case, report: Report, **kwargs: Any) -> None:
    if case.kind == CaseKind.ADDRESS:
        return
    if report.status or report.is_unanswered:
        count_try(case, report.user, report.source, is_unanswered=report.is_unanswered)
    align_calls(case, report.user)


def call_again(*, cases: list[Case], **kwargs: Any) -> None:
    waiting = [case.pk for case in cases if case.status == CaseStatus.TO_WARN and case.kind != CaseKind.ADDRESS]
    if waiting:
        calls_actions.call_again(case_ids=waiting)
