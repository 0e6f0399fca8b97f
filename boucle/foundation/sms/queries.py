"""The state of the SMS queue and of the gateway."""

import math
from collections.abc import Collection
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import cast

from django.conf import settings
from django.db import connection
from django.db.models import Count, Min, Q, QuerySet, Sum
from django.utils import timezone

from boucle.foundation.core import clock, fast_select
from boucle.foundation.sms import backends
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.enums import ErrorType, Priority, Status
from boucle.foundation.sms.models import GatewayState, IncomingSms, OptOut, OutgoingSms
from boucle.foundation.territories.models import Territory

WARNING_SHARE = 0.8  # of the daily limit
MAX_SEGMENTS = 255  # of one message: its header counts them in one byte
IS_DUE_SQL = "next_at IS NOT NULL AND next_at <= %s AND expires_at > %s"
# The oldest due message of each territory, found by jumping from one to the next in the index `sms_turns`.
# The unary plus removes the column's type affinity, with which SQLite would scan that index.
HEADS_SQL = f"""
    WITH RECURSIVE senders (territory) AS (
        SELECT CAST(-1 AS bigint)
        UNION ALL
        SELECT (
            SELECT COALESCE(territory_id, 0) FROM sms_outgoingsms
            WHERE {IS_DUE_SQL} AND COALESCE(territory_id, 0) > +territory ORDER BY COALESCE(territory_id, 0) LIMIT 1
        ) FROM senders WHERE territory IS NOT NULL
    )
    SELECT territory, (
        SELECT id FROM sms_outgoingsms
        WHERE {IS_DUE_SQL} AND COALESCE(territory_id, 0) >= +territory ORDER BY COALESCE(territory_id, 0), id LIMIT 1
    ) FROM senders WHERE territory >= 0
"""

TerritoryIds = Collection[int | None]  # None stands for the messages that have no territory


@dataclass(frozen=True)
class Usage:
    """The number of SMS billed to the site today, and the daily limit. A long message is billed as several SMS.

    The limit applies to each territory, so that one commune cannot use up what another needs for its alert.
    """

    used: int
    limit: int  # 0 if there is no limit, or if it is lifted for today

    def allows(self, segments: int, territory_id: int | None) -> bool:
        return self.allows_everybody(segments) or self._count_against(territory_id) + segments <= self.limit

    def allows_everybody(self, segments: int) -> bool:
        """This needs no query."""
        return not self.limit or self.used + segments <= self.limit

    @property
    def cost(self) -> Decimal:
        return compute_cost(self.used)

    @property
    def max_cost(self) -> Decimal:
        return compute_cost(self.limit)

    @property
    def is_near_limit(self) -> bool:
        threshold = WARNING_SHARE * self.limit
        return 0 < threshold <= self.used and threshold <= self._count_against(None)

    @cached_property
    def by_territory(self) -> dict[int, int]:
        midnight = timezone.localtime(clock.now()).replace(hour=0, minute=0, second=0, microsecond=0)
        sent = OutgoingSms.objects.filter(sent_at__gte=midnight, territory__isnull=False)
        return dict(sent.order_by().values_list("territory").annotate(Sum("segments")))

    def _count_against(self, territory_id: int | None) -> int:
        """Count all but what other territories sent. A message without a territory is held with the busiest one."""
        sent = self.by_territory
        own = sent.get(territory_id, 0) if territory_id else max(sent.values(), default=0)
        return self.used - sum(sent.values()) + own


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
    state = state or get_gateway_state()
    limit = _get_daily_limit()
    if state.day != clock.today():
        return Usage(0, limit)
    return Usage(state.segments_used, 0 if state.is_limit_lifted else limit)


def _get_daily_limit() -> int:
    """Return the daily limit in SMS, or 0 if there is none. If both a count and a budget are set, the lower applies."""
    budget = cast(Decimal, settings.BOUCLE["SMS_DAILY_BUDGET"])
    price = compute_cost(1)
    limits = [cast(int, settings.BOUCLE["SMS_DAILY_LIMIT"]), max(1, int(budget / price)) if budget and price else 0]
    return min(filter(None, limits), default=0)


def compute_cost(segments: int) -> Decimal:
    """Return the cost in euros, or 0 if no price is set."""
    return segments * cast(Decimal, settings.BOUCLE["SMS_PRICE"])


def get_blocking_error(territory_id: int | None = None) -> ErrorType | None:
    """Return the error that is blocking the SMS of this territory, or by default of any, for display to staff."""
    state = get_gateway_state()
    if state.error:
        return ErrorType(state.error)
    held = find_held_territories(get_usage(state))
    is_held = territory_id in held if territory_id else bool(held)
    return ErrorType.LIMIT if is_held else None


def find_held_territories(usage: Usage) -> set[int | None]:
    """Return the territories whose next message, call-outs aside, would exceed the daily limit."""
    if usage.allows_everybody(MAX_SEGMENTS):
        return set()
    next_sizes: dict[int | None, int] = {}
    while due := list_due(1, skipped=next_sizes, from_priority=Priority.SINGLE):
        next_sizes[due[0].territory_id] = due[0].segments
    return {pk for pk, segments in next_sizes.items() if not usage.allows(segments, pk)}


def select_queued() -> QuerySet[OutgoingSms]:
    """Return the queued messages by priority, then oldest first."""
    return OutgoingSms.objects.filter(next_at__isnull=False).order_by("priority", "id")


def select_due() -> QuerySet[OutgoingSms]:
    return select_queued().filter(next_at__lte=clock.now(), expires_at__gt=clock.now())


def list_due(limit: int, *, skipped: TerritoryIds, from_priority: Priority = Priority.CALL_OUT) -> list[OutgoingSms]:
    """Return the first rows of `select_due`, with only the call-outs of the `skipped` territories.

    The sender asks several times a second, partly under the write lock.
    """
    if not skipped:
        return _list_due_where(limit, "priority >= %s", from_priority.value)
    # With an equality on the priority, SQLite would scan the table.
    call_outs = _list_due_where(limit, f"priority < {Priority.SINGLE}") if from_priority == Priority.CALL_OUT else []
    heads = {pk: head for pk, head in _map_heads().items() if (pk or None) not in skipped}
    if not heads:
        return call_outs
    priorities = ", ".join(str(each) for each in Priority.values if each >= max(from_priority, Priority.SINGLE))
    marks = ", ".join(["%s"] * len(skipped))
    condition = f"priority IN ({priorities}) AND id >= %s AND COALESCE(territory_id, 0) NOT IN ({marks})"
    others = _list_due_where(limit - len(call_outs), condition, min(heads.values()), *(pk or 0 for pk in skipped))
    return call_outs + others


def _list_due_where(limit: int, condition: str, *parameters: int) -> list[OutgoingSms]:
    now = connection.ops.adapt_datetimefield_value(clock.now())
    suffix = f"WHERE {IS_DUE_SQL} AND {condition} ORDER BY priority, id LIMIT %s"
    return fast_select.select(OutgoingSms, suffix, now, now, *parameters, limit)


def _map_heads() -> dict[int, int]:
    """Return the id of each territory's oldest due message. The key 0 stands for no territory."""
    now = connection.ops.adapt_datetimefield_value(clock.now())
    with connection.cursor() as cursor:
        cursor.execute(HEADS_SQL, [now] * 4)
        return dict(cursor.fetchall())


def seconds_until_next_send() -> float:
    state = get_gateway_state()
    now = clock.now()
    queued = select_queued().filter(expires_at__gt=now)
    for territory_id in find_held_territories(get_usage(state)):
        queued = queued.filter(Q(priority=Priority.CALL_OUT) | ~Q(territory=territory_id))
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


def list_opted_out(numbers: Collection[str]) -> set[str]:
    return set(OptOut.objects.filter(number__in=numbers).values_list("number", flat=True))


def find_last_territory(message: IncomingSms) -> Territory | None:
    """Return the territory that last sent an SMS to this message's sender.

    The number that received the message does not identify a territory, because all territories share it.
    """
    sent = OutgoingSms.objects.filter(number=message.number, territory__isnull=False).select_related("territory").last()
    return sent.territory if sent else None
