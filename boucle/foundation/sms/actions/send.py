"""Send queued SMS at the gateway's rate, several requests at a time.

Delivery is at least once. A message is sent again if the gateway's response is lost or the worker is killed.
"""

import logging
import time
from concurrent.futures import Future, ThreadPoolExecutor

from django.db import transaction

from boucle.foundation.core import ids
from boucle.foundation.sms import backends, links, queries
from boucle.foundation.sms.actions import enqueue, outcome
from boucle.foundation.sms.backends.base import MAX_CONNECTIONS, Backend, GatewayError
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory

logger = logging.getLogger(__name__)
RUN_SECONDS = 5.0  # then the worker checks whether it must stop
TICK_SECONDS = 0.05  # database writes are grouped by tick
BURST_SECONDS = 0.15  # the rate limiter saves up at most this many seconds of unused capacity


class RateLimiter:
    """Limit the sending rate with a token bucket."""

    def __init__(self) -> None:
        self.tokens, self.updated_at = 1.0, 0.0

    def refill(self, rate: float) -> int:
        now = time.monotonic()
        self.tokens = min(1 + rate * BURST_SECONDS, self.tokens + (now - self.updated_at) * rate)
        self.updated_at = now
        return int(self.tokens)


limiter, call_out_limiter = RateLimiter(), RateLimiter()


def send_due() -> int:
    """Send due messages for at most RUN_SECONDS, and return the number of attempts."""
    if not outcome.can_send_now():
        return 0
    try:
        backend = backends.get_backend()
    except GatewayError as error:
        outcome.record_gateway_error(error)
        return 0
    if not backend.is_threaded:
        claimed = outcome.claim_messages(100)
        outcome.record_outcomes([_attempt(backend, message) for message in claimed])
        return len(claimed)
    with ThreadPoolExecutor(MAX_CONNECTIONS, thread_name_prefix="sms") as pool:
        return _run_pipeline(backend, pool, rate=backends.get_rate())


def _run_pipeline(backend: Backend, pool: ThreadPoolExecutor, rate: float) -> int:
    """Send due messages, and return the number of attempts.

    Only as many messages are claimed as can be sent immediately, so that a new urgent message never waits for a
    backlog.
    """
    deadline, count = time.monotonic() + RUN_SECONDS, 0
    in_flight: set[Future[outcome.Outcome]] = set()
    while (is_sending := time.monotonic() < deadline and outcome.can_send_now()) or in_flight:
        tick_end = time.monotonic() + TICK_SECONDS
        if is_sending:
            claimed = _claim_within_rate(backend, rate, MAX_CONNECTIONS - len(in_flight))
            count += len(claimed)
            in_flight |= {pool.submit(_attempt, backend, message) for message in claimed}
        time.sleep(max(0.0, tick_end - time.monotonic()))
        if done := {future for future in in_flight if future.done()}:
            in_flight -= done
            # Record failures last, so that a success in the same tick does not cancel the pause that they cause.
            results = [future.result() for future in done]
            outcome.record_outcomes(sorted(results, key=lambda each: isinstance(each[1], GatewayError)))
    return count


def _claim_within_rate(backend: Backend, rate: float, limit: int) -> list[OutgoingSms]:
    bucket = limiter
    if backend.call_out_rate > rate and queries.select_due().filter(priority=Priority.CALL_OUT).exists():
        bucket, rate = call_out_limiter, backend.call_out_rate
    slots = min(bucket.refill(rate), limit)
    claimed = outcome.claim_messages(slots) if slots else []
    bucket.tokens -= len(claimed)
    return claimed


def _attempt(backend: Backend, message: OutgoingSms) -> outcome.Outcome:
    try:
        capabilities = backend.get_capabilities()
        if not capabilities.links:  # the settings may have changed since the message was queued
            message.text = links.remove_links(message.text)
        # The gateway's refusal of these would look like a wrong number, or like wrong settings that pause the queue.
        if not message.number.startswith(capabilities.calling_code):
            raise GatewayError(ErrorType.COUNTRY)
        if 0 < capabilities.max_length < len(message.text):
            raise GatewayError(ErrorType.TOO_LONG)
        return message, backend.send(message)
    except GatewayError as error:
        return message, error
    except Exception as error:  # an unforeseen response must not lose the outcomes of the other messages
        logger.exception("The SMS backend failed")
        return message, GatewayError(ErrorType.UNAVAILABLE, type(error).__name__)


def send_now(*, number: str, text: str, territory: Territory | None, batch: str = "") -> OutgoingSms:
    """Send one SMS without waiting for the queue, or raise GatewayError. It is not retried."""
    backend = backends.get_backend()
    with transaction.atomic():  # claimed before the worker can see it
        batch = f"{batch}/{ids.uuid7().hex}"
        message = enqueue.enqueue_sms(
            batch=batch, number=number, text=text, territory=territory, priority=Priority.SINGLE
        )
        is_claimed = bool(outcome.claim_messages(1, only=message))
        if not is_claimed:
            enqueue.fail_queued(OutgoingSms.objects.filter(pk=message.pk), ErrorType.LIMIT)
    if not is_claimed:
        raise GatewayError(ErrorType.OPTED_OUT if queries.has_opted_out(number) else ErrorType.LIMIT)
    _message, result = _attempt(backend, message)
    with transaction.atomic():
        outcome.record_outcomes([(message, result)])
        if not isinstance(result, GatewayError):
            if not queries.get_gateway_state().error:
                outcome.resume_sending()
            return message
        enqueue.fail_queued(OutgoingSms.objects.filter(pk=message.pk), result.error_type)
    raise result
