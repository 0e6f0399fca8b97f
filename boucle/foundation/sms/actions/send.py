"""Send queued SMS at the gateway's rate, several requests at a time.

Delivery is at least once. A message is sent again if the gateway's response is lost or the worker is killed.
"""

import logging
import math
import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from copy import copy
from dataclasses import replace

from django.db import transaction

from boucle.foundation.core import ids
from boucle.foundation.sms import backends, links, queries
from boucle.foundation.sms.actions import enqueue, outcome
from boucle.foundation.sms.backends.base import MAX_CONNECTIONS, Backend, GatewayError
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import profiles

logger = logging.getLogger(__name__)
RUN_SECONDS = 5.0  # then the worker checks whether it must stop
TICK_SECONDS = 0.25  # each tick writes in one transaction
LOOKAHEAD_SECONDS = 0.6  # messages are claimed this early, so that sending goes on while the database is busy
MAX_IN_FLIGHT = 2 * MAX_CONNECTIONS  # a claim must outlast the wait for a connection, and then the request
RATE_SHARE = 0.97  # requests arrive less evenly than they leave, and must still be within the gateway's rate


class RateLimiter:
    """Give out evenly spaced sending times, on the monotonic clock."""

    def __init__(self) -> None:
        self.last_at = -math.inf

    def count_slots(self, rate: float) -> int:
        """Return how many messages can leave within LOOKAHEAD_SECONDS."""
        return max(0, 1 + math.floor((time.monotonic() + LOOKAHEAD_SECONDS - self._get_next_time(rate)) * rate))

    def reserve(self, rate: float) -> float:
        self.last_at = self._get_next_time(rate)
        return self.last_at

    def _get_next_time(self, rate: float) -> float:
        return max(time.monotonic(), self.last_at + 1 / (rate * RATE_SHARE))


class RoundRobin:
    """Claim each territory's messages in turn, so that one commune's alert never waits for the end of another's."""

    def __init__(self) -> None:
        self.served: set[int | None] = set()

    def start_turn(self) -> None:
        """Start a new round if nobody else waits."""
        if self.served and not outcome.can_send_now(skipped=self.served):
            self.served.clear()

    def claim(self, limit: int) -> list[OutgoingSms]:
        claimed = outcome.claim_messages(limit, skipped=self.served)
        self.served.update(each.territory_id for each in claimed)
        if len(claimed) < limit:  # the end of the queue ends the round
            self.served.clear()
        return claimed


limiter = RateLimiter()
call_out_limiter = RateLimiter()
round_robin = RoundRobin()  # outlives a run, in which a slow gateway may take a single message


def send_due() -> int:
    """Send due messages for at most RUN_SECONDS, and return the number of attempts."""
    if not outcome.can_send_now():
        round_robin.served.clear()
        return 0
    try:
        backend = _load_backend()
    except GatewayError as error:
        outcome.record_gateway_error(error)
        return 0
    if not backend.is_threaded:
        round_robin.start_turn()
        claimed = round_robin.claim(100)
        outcome.record_outcomes([_attempt(backend, message) for message in claimed])
        return len(claimed)
    with ThreadPoolExecutor(MAX_CONNECTIONS, thread_name_prefix="sms") as pool:
        return _run_pipeline(backend, pool, rate=backends.get_rate())


def _load_backend() -> Backend:
    """The territories' senders are read here, because the sending threads do not use the database."""
    backend = backends.get_backend()
    backend.senders = profiles.map_sms_senders() if backend.allows_own_senders else {}
    return backend


def _run_pipeline(backend: Backend, pool: ThreadPoolExecutor, rate: float) -> int:
    """Send due messages, and return the number of attempts.

    Only the messages that are about to leave are claimed, so that a new urgent message never waits for a backlog.
    """
    deadline = time.monotonic() + RUN_SECONDS
    count = 0
    in_flight: set[Future[outcome.Outcome]] = set()
    while (is_sending := time.monotonic() < deadline and outcome.can_send_now()) or in_flight:
        tick_end = time.monotonic() + TICK_SECONDS
        done = {future for future in in_flight if future.done()}
        in_flight -= done
        pacer, pace, slots = _choose_pace(backend, rate)
        is_probing = bool(in_flight and queries.get_gateway_state().error)  # a failing gateway gets one at a time
        slots = min(slots, MAX_IN_FLIGHT - len(in_flight)) if is_sending and not is_probing else 0
        if slots:
            round_robin.start_turn()
        claimed = _record_and_claim([future.result() for future in done], slots) if done or slots else []
        count += len(claimed)
        in_flight |= {pool.submit(_attempt_at, pacer.reserve(pace), backend, message) for message in claimed}
        if in_flight:
            wait(in_flight, timeout=max(0.0, tick_end - time.monotonic()))
        elif not done:
            time.sleep(TICK_SECONDS)
    return count


def _choose_pace(backend: Backend, rate: float) -> tuple[RateLimiter, float, int]:
    """Return the limiter and the rate of the next messages, and how many of them can be claimed."""
    if (faster := backend.call_out_rate) > rate:
        call_outs = queries.select_due().filter(priority=Priority.CALL_OUT).count()
        if call_outs or call_out_limiter.last_at + 1 / faster > time.monotonic():
            return call_out_limiter, faster, min(call_outs, call_out_limiter.count_slots(faster))
    return limiter, rate, limiter.count_slots(rate)


@transaction.atomic
def _record_and_claim(results: list[outcome.Outcome], slots: int) -> list[OutgoingSms]:
    has_failed = any(isinstance(result, GatewayError) for _message, result in results)
    if results:
        # Record failures last, so that a success in the same tick does not cancel the pause that they cause.
        outcome.record_outcomes(sorted(results, key=lambda each: isinstance(each[1], GatewayError)))
    return round_robin.claim(slots) if slots and (not has_failed or outcome.can_send_now()) else []


def _attempt_at(start: float, backend: Backend, message: OutgoingSms) -> outcome.Outcome:
    time.sleep(max(0.0, start - time.monotonic()))
    return _attempt(backend, message)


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
        return message, _send_as_territory(backend, message)
    except GatewayError as error:
        return message, error
    except Exception as error:  # an unforeseen response must not lose the outcomes of the other messages
        logger.exception("The SMS backend failed")
        return message, GatewayError(ErrorType.UNAVAILABLE, type(error).__name__)


def _send_as_territory(backend: Backend, message: OutgoingSms) -> str:
    """If the gateway refuses a territory's sender, use the site's: one commune must not pause everybody's queue."""
    if sender := backend.senders.get(message.territory_id or 0):
        renamed = copy(backend)
        renamed.config = replace(backend.config, sender=sender)
        try:
            return renamed.send(message)
        except GatewayError as error:
            if error.error_type in (ErrorType.UNAVAILABLE, ErrorType.RATE):
                raise
    return backend.send(message)


def send_now(*, number: str, text: str, territory: Territory | None, batch: str = "") -> OutgoingSms:
    """Send one SMS without waiting for the queue, or raise GatewayError. It is not retried."""
    backend = _load_backend()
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
