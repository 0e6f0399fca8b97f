"""Send queued push notifications, several at a time."""

import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from functools import partial

from django.db import transaction
from django.db.models import F

from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.subscribers import web_push
from boucle.during.crisis.alerts.subscribers.audience import Audience
from boucle.during.crisis.models import AlertPush, AlertSubscriber, PublicAlert
from boucle.foundation.core import clock
from boucle.foundation.core.http_client import FetchError
from boucle.foundation.sms.enums import Status

logger = logging.getLogger(__name__)
BATCH_SIZE, THREADS = 64, 32
CLAIM_DURATION = timedelta(seconds=60)  # also the delay before a retry
MAX_ATTEMPTS = 10
GONE_STATUSES = (404, 410)  # the person has withdrawn the permission
NO_ANSWER = 503


def send_due_pushes() -> int:
    due = AlertPush.objects.filter(next_at__lte=clock.now())
    if not due.exists():
        return 0
    with transaction.atomic():
        pushes = list(due.select_for_update(of=("self",)).select_related("subscriber").order_by("next_at")[:BATCH_SIZE])
        claimed = AlertPush.objects.filter(pk__in=[each.pk for each in pushes])
        claimed.update(next_at=clock.now() + CLAIM_DURATION, attempts=F("attempts") + 1)
    alerts = PublicAlert.objects.in_bulk({each.alert_id for each in pushes})
    audiences = {pk: Audience(alert) for pk, alert in alerts.items()}
    # Updates share the topic of the original alert, so that a phone that is switched off gets only the latest.
    tags = {pk: alerts_queries.find_first_version(alert).uid.hex for pk, alert in alerts.items()}
    # Texts are built here, because a thread that queried the database would leave its connection open.
    sendings = [
        _prepare_sending(each.subscriber, alerts[each.alert_id], audiences[each.alert_id], tags[each.alert_id])
        for each in pushes
    ]
    with ThreadPoolExecutor(THREADS) as pool:
        statuses = list(pool.map(_send, sendings))
    with transaction.atomic():
        for push, status in zip(pushes, statuses, strict=True):
            _record_status(push, status)
    return len(pushes)


def _prepare_sending(
    subscriber: AlertSubscriber | None, alert: PublicAlert, audience: Audience, tag: str
) -> Callable[[], int] | None:
    ttl = int((alert.expires_at - clock.now()).total_seconds())
    if subscriber is None or subscriber.push_keys is None or ttl <= 0:
        return None
    text = audience.get_text(subscriber.language, subscriber.territory_id)
    payload = {
        "title": f"{text.speaker}: {text.headline}",
        # Instructions first: a phone shows only the first lines, and the list of streets may be long.
        "body": "\n".join(filter(None, [*text.steps, text.paste_parts.streets])),
        "url": text.link,
        "tag": tag,
    }
    return partial(web_push.send_push, subscriber.destination, subscriber.push_keys, payload, ttl=ttl)


def _send(sending: Callable[[], int] | None) -> int:
    try:
        return sending() if sending else 400
    except FetchError as error:
        return 400 if error.reason in ("address", "inner") else NO_ANSWER
    except Exception:  # one subscription must not hold up the others
        logger.exception("A push notification could not be built")
        return 400


def _record_status(push: AlertPush, status: int) -> None:
    is_temporary = status == 429 or status >= 500
    if not is_temporary or push.attempts + 1 >= MAX_ATTEMPTS:
        outcome = Status.SENT if 200 <= status < 300 else Status.FAILED
        AlertPush.objects.filter(pk=push.pk).update(status=outcome, next_at=None)
    if status in GONE_STATUSES and push.subscriber:  # the device may have subscribed in several territories
        AlertSubscriber.objects.filter(destination=push.subscriber.destination).delete()
