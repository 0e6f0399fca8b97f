"""Background work: send the queue, and collect and pass on incoming messages."""

import time

from boucle.foundation.sms.actions import enqueue, outcome, receive, send

POLL_SECONDS = 15.0
last_poll = {"at": -POLL_SECONDS}


def send_all_due() -> int:
    """Send every due message now. This is for callers other than the worker, such as the demo."""
    total = 0
    while attempts := send.send_due():
        total += attempts
    return total


def receive_messages() -> int:
    """Collect and dispatch incoming SMS. Every commit wakes this job, so it limits how often it polls the gateway."""
    if time.monotonic() - last_poll["at"] >= POLL_SECONDS:
        last_poll["at"] = time.monotonic()
        receive.poll_incoming()
    return receive.dispatch_incoming()


def expire_and_report_problems() -> int:
    return enqueue.expire_queued() + outcome.report_problems()
