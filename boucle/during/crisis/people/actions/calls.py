"""Share the calls between callers, and keep the welfare calls and alert calls in step with the statuses."""

from datetime import timedelta

from django.db import transaction
from django.db.models import F, Q

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Instruction, PartyStatus, StatusSource
from boucle.during.crisis.models import Party, Room
from boucle.during.crisis.people import engine, queries
from boucle.during.crisis.people.actions import status
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock

RETRY_DELAY, PRESSING_RETRY_DELAY = timedelta(hours=1), timedelta(minutes=15)
EMERGENCY_CLAIM = timedelta(hours=1)  # limited, because whoever deals with it may be called away


@transaction.atomic
def claim_next_call(*, room: Room, user: User) -> Party | None:
    """Reserve and return the next party to phone, or None if no call is due."""
    actions.lock_room(room)  # so that two callers never get the same party
    now, waiting = clock.now(), queries.select_to_call(room.situation)
    is_pressing = Q(is_fragile=True) | Q(instruction=Instruction.LEAVE)
    is_due = Q(tried_at=None) | Q(tried_at__lte=now - RETRY_DELAY)
    is_due |= is_pressing & Q(tried_at__lte=now - PRESSING_RETRY_DELAY)
    party = waiting.filter(taken_by=user, taken_until__gt=now).first()
    party = party or queries.rank(waiting.filter(is_due, Q(taken_until=None) | Q(taken_until__lte=now))).first()
    if party is not None:
        Party.objects.filter(pk=party.pk).update(taken_by=user, taken_until=now + calls_actions.CLAIM_DURATION)
    return party


@transaction.atomic
def claim(*, party: Party, user: User) -> None:
    """Record who deals with a party in difficulty, which silences its reminders for a while."""
    for callee in queries.select_callees(party):
        mutual_aid_actions.claim_callee(callee=callee, user=user)
    Party.objects.filter(pk=party.pk).update(taken_by=user, taken_until=clock.now() + EMERGENCY_CLAIM)
    status.announce(party.situation_id)


def align_calls(party: Party, user: User | None) -> None:
    """Stop the calls to a party that is accounted for. Its own word is not enough to stop a welfare call."""
    if party.source in engine.SELF_DECLARED or party.status not in (*engine.SAFE, *engine.CASUALTIES):
        return
    outcome = Outcome.FINE if party.status == PartyStatus.WELL else Outcome.REFERRED
    for callee in queries.select_callees(party).exclude(outcome=outcome):
        calls_actions.record_call(callee=callee, outcome=outcome, user=user, knows_emergency=True, is_announced=False)
    if party.status != PartyStatus.WELL:
        queries.select_alert_calls(party).update(is_reached=True)


def count_try(party: Party, user: User | None, source: str, *, is_unanswered: bool) -> None:
    """Count a call or a visit in the welfare calls and alert calls, which escalate when nobody answers."""
    if source not in (StatusSource.CALL, StatusSource.DOOR):
        return
    made = {"called_at": clock.acted_at(), "called_by": user}
    outcome = {"unanswered": F("unanswered") + 1} if is_unanswered else {"is_reached": True}
    if source == StatusSource.CALL or party.is_evacuating:  # the script that was read out covers the alert
        queries.select_alert_calls(party).update(**made, **outcome)
    if party.status not in (*engine.SAFE, *engine.CASUALTIES):
        for callee in queries.select_callees(party):
            calls_actions.record_call(
                callee=callee, outcome=Outcome.AGAIN, user=user, has_answered=not is_unanswered, is_announced=False
            )
