"""Claim SMS within the daily limit, record what the gateway answered, and pause or resume sending."""

from collections.abc import Iterable
from datetime import timedelta

from django.db import connection, transaction

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select, wakeup
from boucle.foundation.core.columns import fit
from boucle.foundation.sms import backends, events, queries
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.enums import FINAL_ERRORS, LATE_ERRORS, ErrorType, Priority, Status
from boucle.foundation.sms.models import GatewayState, OutgoingSms

# Longer than a gateway request. If a worker is killed, its messages become due again after this delay.
CLAIM_DURATION = timedelta(seconds=60)
PAUSE_SECONDS = {
    ErrorType.RATE: 2,
    ErrorType.UNAVAILABLE: 5,
    ErrorType.CONFIGURATION: 30,
    ErrorType.RIGHT: 30,
    ErrorType.CREDIT: 30,
    ErrorType.PHONE_ERROR: 30,
    ErrorType.PHONE_LIMIT: 60,
}
MAX_PAUSE_SECONDS = 300
MAX_RETRY_SECONDS, MAX_CALL_OUT_RETRY_SECONDS = 120, 7
MAX_LATE_RETRY_SECONDS = 30 * 60
REPORT_OUTAGE_AFTER = timedelta(minutes=2)

Outcome = tuple[OutgoingSms, str | GatewayError]  # the gateway's id, or why it refused


def lock_gateway_state() -> GatewayState:
    lock = "FOR UPDATE" if connection.features.has_select_for_update else ""
    found = fast_select.select(GatewayState, f"WHERE id = 1 {lock}")
    state = found[0] if found else GatewayState.objects.select_for_update().get_or_create(pk=1)[0]
    if state.day != clock.today():
        state.day = clock.today()
        state.segments_used = 0
        state.is_limit_lifted = False
    return state


def can_send_now(*, skipped: queries.TerritoryIds = ()) -> bool:
    """Return whether a message can be sent now. It only reads, so an idle worker never takes SQLite's write lock."""
    if not queries.list_due(1, skipped=()):
        return False
    state = queries.get_gateway_state()
    is_paused = state.paused_until and timedelta() < state.paused_until - clock.now() <= timedelta(
        seconds=MAX_PAUSE_SECONDS
    )
    return not is_paused and bool(_list_sendable(1, queries.get_usage(state), skipped))


def _list_sendable(limit: int, usage: queries.Usage, skipped: queries.TerritoryIds) -> list[OutgoingSms]:
    """Return the next due messages, passing over the territories at the head of the queue that are at their limit."""
    while (due := queries.list_due(limit, skipped=skipped)) and not _fits_limit(due[0], usage):
        skipped = [*skipped, due[0].territory_id]
    return due


def _fits_limit(message: OutgoingSms, usage: queries.Usage, claimed_segments: int = 0) -> bool:
    if message.priority == Priority.CALL_OUT:
        return True
    return usage.allows(claimed_segments + message.segments, message.territory_id)


@transaction.atomic(savepoint=False)
def claim_messages(
    limit: int, *, only: OutgoingSms | None = None, skipped: queries.TerritoryIds = ()
) -> list[OutgoingSms]:
    """Return up to `limit` due messages for this worker to send, and count them against the daily limit.

    Their next attempt is postponed, so that no other worker takes them meanwhile.
    """
    state = lock_gateway_state()
    claimed = []
    limit = 1 if state.error else limit  # if the gateway is failing, try only one message
    usage = queries.get_usage(state)
    for message in queries.select_due().filter(pk=only.pk) if only else _list_sendable(limit, usage, skipped):
        if not _fits_limit(message, usage, claimed_segments=state.segments_used - usage.used):
            break
        state.segments_used += message.segments
        claimed.append(message)
    core_actions.bulk_update([state], ["day", "segments_used", "is_limit_lifted"])
    until = connection.ops.adapt_datetimefield_value(clock.now() + CLAIM_DURATION)
    _update_messages(claimed, "next_at = %s, attempts = attempts + 1", until)
    return claimed


@transaction.atomic(savepoint=False)
def record_outcomes(outcomes: Iterable[Outcome]) -> None:
    state = lock_gateway_state()
    accepted = []
    before = vars(state).copy()
    for message, result in outcomes:
        if isinstance(result, GatewayError):
            _record_failure(message, result, state)
            continue
        if not (state.error in LATE_ERRORS and state.paused_until and state.paused_until > clock.now()):
            state.error = ""
            state.detail = ""
            state.error_since = None
        message.gateway_id = fit(OutgoingSms, "gateway_id", result)
        accepted.append(message)
    _mark_sent(accepted)
    if vars(state) != before:
        state.save()


def _mark_sent(messages: list[OutgoingSms]) -> None:
    # The delivery receipt may have arrived first. Keep its status.
    has_receipt = f"status = '{Status.DELIVERED}' OR error = '{ErrorType.RECIPIENT}'"
    assignments = [
        "gateway_id = given.column2, sent_at = %s, next_at = NULL",
        f"status = CASE WHEN {has_receipt} THEN status ELSE '{Status.SENT}' END",
        f"error = CASE WHEN {has_receipt} THEN error ELSE '' END",
    ]
    if not backends.get_capabilities().late_errors:
        assignments.append("text = ''")
    _update_messages(messages, ", ".join(assignments), connection.ops.adapt_datetimefield_value(clock.now()))


def _update_messages(messages: list[OutgoingSms], assignments: str, *parameters: str | None) -> None:
    """Update messages in one statement, since forms wait meanwhile. `given.column2` is each one's `gateway_id`."""
    if not messages:
        return
    table = OutgoingSms._meta.db_table
    rows = ", ".join(["(%s, %s)"] * len(messages))
    with connection.cursor() as cursor:
        cursor.execute(
            f"UPDATE {table} SET {assignments} FROM (VALUES {rows}) AS given WHERE id = given.column1",
            [*parameters, *(value for each in messages for value in (each.pk, each.gateway_id))],
        )


def _record_failure(message: OutgoingSms, error: GatewayError, state: GatewayState) -> None:
    row = OutgoingSms.objects.filter(pk=message.pk, status=Status.QUEUED)
    state.segments_used = max(0, state.segments_used - message.segments)
    if error.error_type in FINAL_ERRORS:
        enqueue.fail_queued(row, error.error_type)
        return
    pause_gateway(state, error)
    longest = MAX_CALL_OUT_RETRY_SECONDS if message.priority == Priority.CALL_OUT else MAX_RETRY_SECONDS
    # Delay the failed message, so that the next probe of the gateway uses a different one.
    delay = min(longest, 10 * message.attempts) if error.error_type == ErrorType.UNAVAILABLE else 0
    row.update(error=error.error_type, next_at=clock.now() + timedelta(seconds=delay))


@transaction.atomic
def retry_accepted(message: OutgoingSms, error_type: ErrorType) -> bool:
    """Pause the queue for a message that the gateway accepted and then could not send, and queue the message again.

    Return False if it is too late for that message.
    """
    state = lock_gateway_state()
    now = clock.now()
    pause_gateway(state, GatewayError(error_type))
    state.segments_used = max(0, state.segments_used - message.segments)
    state.save()
    if not message.text or message.expires_at <= now or queries.has_opted_out(message.number):
        return False
    # The delay grows, so that a message which the gateway can never send does not keep the queue paused.
    longest = MAX_RETRY_SECONDS if message.priority == Priority.CALL_OUT else MAX_LATE_RETRY_SECONDS
    next_at = now + timedelta(seconds=min(longest, PAUSE_SECONDS[error_type] * message.attempts))
    # Without the gateway's id, further reports of this attempt are ignored.
    OutgoingSms.objects.filter(pk=message.pk).update(
        status=Status.QUEUED, error=error_type, gateway_id="", sent_at=None, next_at=next_at
    )
    wakeup.wake_workers()
    return True


def pause_gateway(state: GatewayState, error: GatewayError) -> None:
    """Record the error on `state` and pause sending. The caller must lock that row first and save it afterwards."""
    seconds = min(MAX_PAUSE_SECONDS, error.retry_after or PAUSE_SECONDS[error.error_type])
    state.error = error.error_type
    state.detail = fit(GatewayState, "detail", error.detail)
    state.error_since = state.error_since or clock.now()
    state.paused_until = clock.now() + timedelta(seconds=seconds)


@transaction.atomic
def record_gateway_error(error: GatewayError) -> None:
    state = lock_gateway_state()
    pause_gateway(state, error)
    state.save()


def record_reply_error(error: GatewayError | None) -> None:
    """Record why replies cannot be fetched, or that they can. It writes only a change, as it runs at every poll."""
    found = (error.error_type.value, fit(GatewayState, "detail", error.detail)) if error else ("", "")
    state = queries.get_gateway_state()
    if found != (state.reply_error, state.reply_detail):
        with transaction.atomic():
            state = lock_gateway_state()
            state.reply_error, state.reply_detail = found
            state.save()


@transaction.atomic
def resume_sending(*, lifts_limit: bool = False) -> None:
    """Resume sending at once, after a top-up or a repair. `lifts_limit` suspends the daily limit until midnight."""
    state = lock_gateway_state()
    state.paused_until, state.is_limit_lifted = None, state.is_limit_lifted or lifts_limit
    state.save()
    wakeup.wake_workers()


def report_problems() -> int:
    """Send the Django signal `attention_needed` for each problem that blocks the queue or soon will.

    Return the number of problems.
    """
    state = queries.get_gateway_state()
    error = queries.get_blocking_error()
    problems: list[str] = [events.NEAR_LIMIT] if queries.get_usage(state).is_near_limit else []
    is_brief = state.error_since is not None and clock.now() - state.error_since < REPORT_OUTAGE_AFTER
    if (
        error
        and queries.select_queued().exists()
        and not (is_brief and error in (ErrorType.RATE, ErrorType.UNAVAILABLE))
    ):
        problems.append(error)
    for problem in problems:
        events.attention_needed.send(sender=GatewayState, problem=problem)
    return len(problems)
