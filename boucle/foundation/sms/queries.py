"""The state of the SMS queue and of the gateway."""

import math
from dataclasses import dataclass
from decimal import Decimal
from typing import cast

from django.conf import settings
from django.db import connection
from django.db.models import Count, Min, QuerySet

from boucle.foundation.core import clock, fast_select
from boucle.foundation.sms import backends
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.enums import ErrorType, Priority, Status
from boucle.foundation.sms.models import GatewayState, IncomingSms, OptOut, OutgoingSms
from boucle.foundation.territories.models import Territory

WARNING_SHARE = 0.8  # of the daily limit


@dataclass(frozen=True)
class Usage:
    """The number of SMS billed today, and the daily limit. A long message is billed as several SMS."""

    used: int
    limit: int  # 0 if there is no limit, or if it is lifted for today

    @property
    def remaining(self) -> float:
        return max(0, self.limit - self.used) if self.limit else math.inf

    @property
    def cost(self) -> Decimal:
        return compute_cost(self.used)

    @property
    def max_cost(self) -> Decimal:
        return compute_cost(self.limit)

    @property
    def is_near_limit(self) -> bool:
        return bool(self.limit) and self.used >= WARNING_SHARE * self.limit


def has_gateway() -> bool:
    return bool(backends.get_backend_name())


def get_reachable_prefix() -> str | None:
    """Return what a number must start with for the gateway to text it: "" for any, None if there is no gateway."""
    return backends.get_capabilities().calling_code if has_gateway() else None


def can_send_links() -> bool:
    """Return whether an SMS may hold a link. If not, word it without one: links are removed from every text."""
    return backends.get_capabilities().links


def can_receive_replies() -> bool:
    """Return whether a reply to this site's SMS would reach it. If not, no text may ask for one."""
    capabilities = backends.get_capabilities()
    if capabilities.replies and capabilities.registered_replies:
        return not get_gateway_state().webhook_error
    if not capabilities.replies or not capabilities.rights:
        return capabilities.replies
    state = get_gateway_state()
    return not (state.reply_error == ErrorType.RIGHT and state.reply_detail.startswith("GET "))


def can_receive_receipts() -> bool:
    return backends.get_capabilities().receipts and not get_gateway_state().webhook_error


def can_mention_stop() -> bool:
    """Return whether a text may say "reply STOP": the reply must arrive, and the word must not delay the text."""
    return backends.get_capabilities().stop_wording and can_receive_replies()


def get_reply_error() -> GatewayError | None:
    """Return why replies cannot be fetched from the gateway, for display to staff."""
    state = get_gateway_state()
    return GatewayError(ErrorType(state.reply_error), state.reply_detail) if state.reply_error else None


def get_webhook_error() -> GatewayError | None:
    """Return why a gateway that could report to this site did not register its webhook, for display to staff."""
    state = get_gateway_state()
    if not state.webhook_error or not backends.get_capabilities().receipts:
        return None
    return GatewayError(ErrorType(state.webhook_error), state.webhook_detail)


def get_gateway_state() -> GatewayState:
    return fast_select.get_by_unique_field(GatewayState, "id", 1) or GatewayState(pk=1)


def get_usage(state: GatewayState | None = None) -> Usage:
    state, limit = state or get_gateway_state(), _get_daily_limit()
    if state.day != clock.today():
        return Usage(0, limit)
    return Usage(state.segments_used, 0 if state.is_limit_lifted else limit)


def _get_daily_limit() -> int:
    """Return the daily limit in SMS, or 0 if there is none. If both a count and a budget are set, the lower applies."""
    budget, price = cast(Decimal, settings.BOUCLE["SMS_DAILY_BUDGET"]), compute_cost(1)
    limits = [cast(int, settings.BOUCLE["SMS_DAILY_LIMIT"]), max(1, int(budget / price)) if budget and price else 0]
    return min(filter(None, limits), default=0)


def compute_cost(segments: int) -> Decimal:
    """Return the cost in euros, or 0 if no price is set."""
    return segments * cast(Decimal, settings.BOUCLE["SMS_PRICE"])


def get_blocking_error() -> ErrorType | None:
    """Return the error that is blocking the SMS queue, for display to staff."""
    state = get_gateway_state()
    if state.error:
        return ErrorType(state.error)
    held = select_queued().exclude(priority=Priority.CALL_OUT).first()
    return ErrorType.LIMIT if held and held.segments > get_usage(state).remaining else None


def select_queued() -> QuerySet[OutgoingSms]:
    """Return the queued messages in sending order."""
    return OutgoingSms.objects.filter(next_at__isnull=False).order_by("priority", "id")


def select_due() -> QuerySet[OutgoingSms]:
    return select_queued().filter(next_at__lte=clock.now(), expires_at__gt=clock.now())


def list_due(limit: int) -> list[OutgoingSms]:
    """Return the first rows of `select_due`. The sender asks several times a second, partly under the write lock."""
    now = connection.ops.adapt_datetimefield_value(clock.now())
    condition = "WHERE next_at IS NOT NULL AND next_at <= %s AND expires_at > %s ORDER BY priority, id LIMIT %s"
    return fast_select.select(OutgoingSms, condition, now, now, limit)


def seconds_until_next_send() -> float:
    state, now = get_gateway_state(), clock.now()
    queued = select_queued().filter(expires_at__gt=now)
    if get_blocking_error() == ErrorType.LIMIT:
        queued = queued.filter(priority=Priority.CALL_OUT)
    if not queued.exists():
        return math.inf
    is_paused = state.paused_until is not None and state.paused_until > now
    if not is_paused and queued.filter(next_at__lte=now).exists():  # spares reading an alert's whole queue
        return 0.0
    next_at = state.paused_until if is_paused else queued.aggregate(at=Min("next_at"))["at"]
    return max(0.0, ((next_at or now) - now).total_seconds())


def count_by_status(batch: str = "") -> dict[Status, int]:
    """Count the messages of one batch, or of all batches, by status. Messages withheld after a STOP are left out."""
    messages = OutgoingSms.objects.filter(batch=batch) if batch else OutgoingSms.objects.all()
    counts = dict(messages.exclude(error=ErrorType.OPTED_OUT).order_by().values_list("status").annotate(Count("pk")))
    return {status: counts.get(status, 0) for status in Status}


def has_opted_out(number: str) -> bool:
    return OptOut.objects.filter(number=number).exists()


def find_last_territory(message: IncomingSms) -> Territory | None:
    """Return the territory that last sent an SMS to this message's sender.

    The number that received the message does not identify a territory, because all territories share it.
    """
    sent = OutgoingSms.objects.filter(number=message.number, territory__isnull=False).select_related("territory").last()
    return sent.territory if sent else None
