"""Look up subscribers, their private links, and the delivery counts of an alert."""

import math
from collections.abc import Collection
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Count, Exists, Min, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.crypto import salted_hmac

from boucle.during.cases import engine
from boucle.during.cases.engine.statuses import SPOKEN
from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts.queries import select_to_pass_on
from boucle.during.crisis.alerts.subscribers import deliveries, preview
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import (
    AlertCall,
    AlertDispatch,
    AlertPush,
    AlertSubscriber,
    PublicAlert,
)
from boucle.foundation.core import clock, phones, tokens
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.personal_data.models import Suppression
from boucle.foundation.personal_data.suppressions import compute_digest
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType, Status
from boucle.foundation.sms.models import OptOut, OutgoingSms
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

CODE_VALIDITY = timedelta(days=1)
DELIVERY_RETENTION = timedelta(days=29)  # the SMS queue is purged after that
PENDING_SIGNER = tokens.TokenSigner("boucle.alerts.pending", CODE_VALIDITY)
MANAGE_SIGNER = tokens.TokenSigner("boucle.alerts.manage")


@dataclass(frozen=True)
class SendingProgress:
    is_queueing: bool
    sms: dict[str, int]  # `sms` and the next two fields hold counts by status
    email: dict[str, int]
    push: dict[str, int]
    calls: dict[str, int]  # "waiting" and "reached"
    has_calls_due: bool  # false once the alert is lifted or replaced
    gateway_error: ErrorType | None
    is_mail_down: bool
    is_purged: bool

    @property
    def is_empty(self) -> bool:
        return not any(count for counts in (self.sms, self.email, self.push, self.calls) for count in counts.values())


def describe_sending(alert: PublicAlert) -> dict[str, object]:
    """Return, for an alert's page, whom it would reach or whom it has reached."""
    if alert.sent_at is None:
        return {"audience": None if alert.is_silent else preview.preview_audience(alert)}
    return {"delivery": load_delivery(alert)}


def load_delivery(alert: PublicAlert) -> SendingProgress | None:
    """Load an alert's delivery counts; None if the alert is not sent to subscribers."""
    dispatch = AlertDispatch.objects.filter(alert=alert).first()
    if dispatch is None or alert.sent_at is None:
        return None
    sms = {str(status): count for status, count in sms_queries.count_by_status(deliveries.get_batch(alert.pk)).items()}
    sms["opted_out"] = OutgoingSms.objects.filter(
        batch=deliveries.get_batch(alert.pk), error=ErrorType.OPTED_OUT
    ).count()
    email = deliveries.select_emails(alert.pk).aggregate(
        queued=Count("pk", filter=Q(next_at__isnull=False)),
        sent=Count("pk", filter=Q(sent_at__isnull=False)),
        failed=Count("pk", filter=Q(next_at=None, sent_at=None)),
    )
    waiting = select_waiting_calls().filter(alert=alert).count()
    return SendingProgress(
        is_queueing=dispatch.finished_at is None,
        sms=sms,
        email=email,
        push=dict(alert.pushes.order_by().values_list("status").annotate(Count("pk"))),
        calls={"waiting": waiting, "reached": alert.calls.count() - waiting},
        has_calls_due=waiting > 0 and select_to_pass_on().filter(pk=alert.pk).exists(),
        gateway_error=sms_queries.get_blocking_error(alert.room.situation.territory_id) if sms[Status.QUEUED] else None,
        is_mail_down=bool(email["queued"]) and messages_queries.is_mail_server_down(),
        is_purged=clock.now() - alert.sent_at > DELIVERY_RETENTION,
    )


def select_dispatched() -> QuerySet[PublicAlert]:
    """Return the alerts that are still being sent: they have not expired, and no later alert has stopped them."""
    return PublicAlert.objects.filter(dispatch__is_stopped=False, expires_at__gt=clock.now())


def select_waiting_calls() -> QuerySet[AlertCall]:
    """Select the calls still to make: nobody has spoken to the case since, and it is home or awaits the return."""
    is_in_group = Q(case=OuterRef("root")) | Q(case__in=Case.objects.filter(merged_into=OuterRef(OuterRef("root"))))
    news = StatusUpdate.objects.filter(is_in_group, source__in=SPOKEN, at__gte=OuterRef("due_since"))
    news = news.filter(Q(is_notified=True) | ~Q(status__in=("", CaseStatus.TO_WARN, CaseStatus.MISSING)))
    calls = AlertCall.objects.filter(case__isnull=False, due_since__isnull=False)
    at_home = calls.exclude(case__status__in=(*engine.OUT, *engine.CASUALTIES), case__is_to_notify=False)
    waiting: QuerySet[AlertCall] = at_home.annotate(root=Coalesce("case__merged_into", "case")).filter(~Exists(news))
    return waiting


def select_subscribers(territory: Territory, search: str = "") -> QuerySet[AlertSubscriber]:
    found = AlertSubscriber.objects.filter(
        territories_queries.match_granting([territory.pk], GroupAccess.ACT), confirmed_at__isnull=False
    )
    if search:
        destination = phones.to_e164(search, territory.country) or search.lower()
        is_number = Q(destination=destination) | Q(other_numbers__icontains=destination)
        found = found.filter(is_number | Q(name__icontains=search) | Q(address__icontains=search))
    return found


def count_reachable(subscribers: QuerySet[AlertSubscriber]) -> tuple[dict[str, int], int]:
    """Return ({channel: number of distinct destinations}, number of phones that replied STOP).

    Phones that replied STOP are left out of the SMS count.
    """
    has_opted_out = Q(channel=AlertChannel.SMS, destination__in=OptOut.objects.values("number"))
    distinct = Count("destination", distinct=True)
    counts = subscribers.exclude(has_opted_out).order_by().values_list("channel").annotate(distinct)
    return dict(counts), subscribers.filter(has_opted_out).aggregate(count=distinct)["count"]


def annotate_opt_outs(subscribers: QuerySet[AlertSubscriber]) -> QuerySet[AlertSubscriber]:
    return subscribers.annotate(has_opted_out=Exists(OptOut.objects.filter(number=OuterRef("destination"))))


def seconds_until_next_push() -> float:
    next_at = AlertPush.objects.filter(next_at__isnull=False).aggregate(at=Min("next_at"))["at"]
    return math.inf if next_at is None else max(0.0, (next_at - clock.now()).total_seconds())


def compute_code(subscriber: AlertSubscriber) -> str:
    digest = salted_hmac("boucle.alerts.code", f"{subscriber.pk} {subscriber.destination}", algorithm="sha256")
    return f"{int(digest.hexdigest(), 16) % 1_000_000:06}"


def build_manage_path(subscriber_id: int) -> str:
    return reverse("crisis:subscription", args=[MANAGE_SIGNER.sign(subscriber_id)])


def find_subscriber(signer: tokens.TokenSigner, token: str) -> AlertSubscriber | None:
    pk = signer.unsign(token)
    return AlertSubscriber.objects.select_related("territory").filter(pk=pk).first() if pk else None


def has_unsubscribed(destination: str) -> bool:
    """Return whether this number or email address unsubscribed and has not subscribed again since."""
    return bool(list_unsubscribed([destination]))


def list_unsubscribed(destinations: Collection[str]) -> set[str]:
    """Return the numbers and email addresses that unsubscribed, and have not subscribed again since."""
    by_digest = {compute_digest(each): each for each in destinations}
    digests = Suppression.objects.filter(digest__in=by_digest).values_list("digest", flat=True)
    left = {by_digest[digest] for digest in digests}
    return left - list_subscribed(left)


def list_subscribed(destinations: Collection[str]) -> set[str]:
    """Return those that have a confirmed subscription, in any territory."""
    confirmed = AlertSubscriber.objects.filter(destination__in=destinations, confirmed_at__isnull=False)
    return set(confirmed.values_list("destination", flat=True))


def find_by_link(token: str) -> AlertSubscriber | None:
    """Return the subscription that a private link names, or the one that replaced it."""
    pk = MANAGE_SIGNER.unsign(token)
    return find_subscriber(MANAGE_SIGNER, token) or (
        AlertSubscriber.objects.filter(replaced=int(pk)).first() if pk else None
    )


def select_other_addresses(subscriber: AlertSubscriber) -> QuerySet[AlertSubscriber]:
    """Return the other addresses that the owner signed up for. Those enrolled by staff may be somebody else's."""
    same = AlertSubscriber.objects.filter(territory=subscriber.territory_id, destination=subscriber.destination)
    return same.filter(enrolled_by=None, confirmed_at__isnull=False).exclude(pk=subscriber.pk)
