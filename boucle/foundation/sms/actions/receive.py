"""Store delivery receipts and incoming SMS, handle STOP and START, and pass other messages to signal receivers."""

import logging
import re
from collections.abc import Iterable
from datetime import timedelta

from django.db import transaction
from django.db.models import Q

from boucle.foundation.core import clock, phones, text, wakeup
from boucle.foundation.core.columns import fit
from boucle.foundation.personal_data import suppressions
from boucle.foundation.personal_data.actions import endings
from boucle.foundation.sms import backends, events, queries
from boucle.foundation.sms.actions import enqueue, outcome, rehearse
from boucle.foundation.sms.backends.base import GatewayError, Incoming, Receipt
from boucle.foundation.sms.enums import FINAL_ERRORS, ErrorType, Status
from boucle.foundation.sms.models import GatewayState, IncomingSms, OptOut, OutgoingSms
from boucle.foundation.territories import queries as territories_queries

logger = logging.getLogger(__name__)
# The whole message must match: "Stop, l'eau monte" is a call for help.
STOP = re.compile(
    r"(stopp?|arret|arreter|desinscription|desabonner|unsubscribe|afmelden|uitschrijven|abmelden)"
    r"( (sms|alertes?|svp|merci|please|aub|bitte|au|\d{4,5}))*"
)
START = re.compile(r"start|unstop|reprise")
MAX_TEXT_LENGTH = 4000
MAX_CONCURRENT = 4  # other webhook calls that may have saved a message meanwhile
RETRY_DELAY = timedelta(minutes=1)
WEBHOOK_RECORD_INTERVAL = timedelta(minutes=1)


class EarlyReceiptError(Exception):
    """A failure was reported before the gateway's id for the message was saved. The gateway must report it again."""


def record_events(received: Iterable[Receipt | Incoming]) -> None:
    """Store receipts and incoming messages. It is idempotent, because gateways repeat their calls."""
    for event in received:
        if isinstance(event, Receipt):
            _record_receipt(event)
        else:
            _record_incoming(event)


@transaction.atomic
def _record_receipt(receipt: Receipt) -> None:
    if receipt.message_id is not None:
        rows = OutgoingSms.objects.filter(pk=receipt.message_id, attempts__gt=0)
    else:
        rows = OutgoingSms.objects.filter(gateway_id=receipt.gateway_id).exclude(gateway_id="")
    is_retried = not receipt.is_delivered and receipt.error not in FINAL_ERRORS
    if is_retried:
        outcome.lock_gateway_state()  # before the message, in the same order as the worker
    message = rows.select_for_update().last()
    if message is None and is_retried and _is_any_in_flight():
        raise EarlyReceiptError
    if message is None or _is_settled(message, receipt):
        return
    if is_retried and outcome.retry_accepted(message, receipt.error):
        return
    message.status, message.error = (Status.DELIVERED, "") if receipt.is_delivered else (Status.FAILED, receipt.error)
    may_retry = receipt.is_delivered and receipt.is_per_part and message.segments > 1  # another part may still fail
    message.next_at, message.text = None, message.text if may_retry else ""
    message.save(update_fields=["status", "error", "next_at", "text"])


def _is_any_in_flight() -> bool:
    claim = (clock.now(), clock.now() + outcome.CLAIM_DURATION)
    return queries.select_queued().filter(attempts__gt=0, next_at__range=claim).exists()


def _is_settled(message: OutgoingSms, receipt: Receipt) -> bool:
    """Return whether earlier receipts outweigh this one. Delivery is final, unless it concerned only one part."""
    if receipt.is_per_part:
        return message.status == Status.FAILED
    return message.status == Status.DELIVERED or (message.error == ErrorType.RECIPIENT and not receipt.is_delivered)


@transaction.atomic
def _record_incoming(incoming: Incoming) -> None:
    home = territories_queries.list_open_territories().first()
    number = phones.to_e164(incoming.number, home.country if home else "FR") or fit(
        IncomingSms, "number", text.clean_line(incoming.number)
    )
    message = IncomingSms(
        number=number,
        text=text.clean(str(incoming.text))[:MAX_TEXT_LENGTH],
        gateway_id=fit(IncomingSms, "gateway_id", text.clean_line(str(incoming.gateway_id))),
        received_at=clock.now(),
        next_at=clock.now(),
    )
    IncomingSms.objects.bulk_create([message], ignore_conflicts=True)
    wakeup.wake_workers()


def register_webhook() -> bool:
    """Give the gateway our webhook URL; return False if that must be done by hand. A refusal is stored, then raised."""
    try:
        is_registered = backends.get_backend().register_webhook()
    except GatewayError as error:
        _save_webhook_error(error)
        raise
    _save_webhook_error(None)
    return is_registered


@transaction.atomic
def _save_webhook_error(error: GatewayError | None) -> None:
    state = outcome.lock_gateway_state()
    state.webhook_error, state.webhook_detail = (
        (error.error_type, fit(GatewayState, "webhook_detail", error.detail)) if error else ("", "")
    )
    state.save()


def record_webhook_call(*, is_accepted: bool) -> None:
    """Record the time of a call to the webhook.

    Writes are limited to one a minute, because anybody can call the webhook with a wrong token.
    """
    field = "webhook_accepted_at" if is_accepted else "webhook_refused_at"
    state = queries.get_gateway_state()
    if is_accepted and state.webhook_error:  # it was registered earlier, or by hand
        _save_webhook_error(None)
    last = getattr(state, field)
    if last is None or abs(clock.now() - last) > WEBHOOK_RECORD_INTERVAL:
        with transaction.atomic():
            state = outcome.lock_gateway_state()
            setattr(state, field, clock.now())
            state.save()


def poll_incoming() -> None:
    """Fetch replies from the gateway. A failure is recorded for staff, and never pauses sending."""
    if not queries.has_gateway():
        return
    try:
        backend = backends.get_backend()
    except GatewayError as error:  # a missing setting, without which nothing can be sent either
        outcome.record_gateway_error(error)
        return
    failure = None
    try:
        record_events(backend.fetch_incoming())
    except GatewayError as error:
        failure = error
    except (KeyError, TypeError, ValueError) as error:  # an unforeseen response
        failure = GatewayError(ErrorType.UNAVAILABLE, type(error).__name__)
    outcome.record_reply_error(failure if backend.get_capabilities().replies else None)


def dispatch_emergencies(received: Iterable[object]) -> None:
    """Pass on at once what the senders of a possible emergency wrote, since the worker may be down."""
    texts = [each.text for each in received if isinstance(each, Incoming)]
    if any(answer for each in texts for _receiver, answer in events.screening.send(IncomingSms, text=each)):
        newest = IncomingSms.objects.order_by("-pk").values_list("number", flat=True)[: len(texts) + MAX_CONCURRENT]
        dispatch_incoming(Q(number__in=list(newest)))


def dispatch_incoming(*conditions: Q) -> int:
    """Pass the due incoming messages to the signal receivers, and return how many were due.

    A message is retried later if no receiver accepts it, or if a receiver raises an exception.
    """
    due = list(IncomingSms.objects.filter(*conditions, next_at__lte=clock.now()).values_list("pk", flat=True)[:50])
    for pk in due:
        try:
            _dispatch(pk)
        except Exception:
            logger.exception("An incoming SMS could not be passed on")
            IncomingSms.objects.filter(pk=pk).update(next_at=clock.now() + RETRY_DELAY)
    return len(due)


@transaction.atomic
def _dispatch(pk: int) -> None:
    message = IncomingSms.objects.select_for_update().filter(pk=pk, next_at__isnull=False).first()
    if message is None:  # another worker has passed it on
        return
    is_ours = _apply_keyword(message) or rehearse.record_reply(message)
    is_taken = is_ours or any(
        any(answer for _receiver, answer in event.send(sender=IncomingSms, message=message))
        for event in (events.reply_received, events.unsolicited_received)
    )
    message.next_at, message.text = (None, "") if is_taken else (clock.now() + RETRY_DELAY, message.text)
    message.save(update_fields=["next_at", "text"])


def _apply_keyword(message: IncomingSms) -> bool:
    """Apply a STOP or START message, and return whether the message was one."""
    words = " ".join(re.findall(r"\w+", text.fold(message.text)))
    if not phones.to_e164(message.number):
        return False
    if START.fullmatch(words):
        remove_opt_out(number=message.number)
        return True
    if STOP.fullmatch(words):
        add_opt_out(number=message.number)
        return True
    return False


def add_opt_out(*, number: str) -> None:
    _opt_out, is_new = OptOut.objects.get_or_create(number=number, defaults={"created_at": clock.now()})
    if is_new:
        import_digest = suppressions.compute_digest(number)
        endings.record("opt-out", digest=endings.compute_digest(number), is_on=True, import_digest=import_digest)
    enqueue.fail_queued(OutgoingSms.objects.filter(number=number), ErrorType.OPTED_OUT)


def remove_opt_out(*, number: str) -> None:
    """Allow messages to this number again. Call it only if the number's owner has asked for them."""
    if OptOut.objects.filter(number=number).delete()[0]:
        endings.record("opt-out", digest=endings.compute_digest(number), is_on=False)
        events.opt_out_removed.send(sender=OptOut, number=number)
