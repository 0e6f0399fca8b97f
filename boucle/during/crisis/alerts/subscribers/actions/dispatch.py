"""Queue an approved alert for its subscribers, and maintain the list of subscribers whom staff must phone."""

from collections import defaultdict
from collections.abc import Callable
from functools import partial

from django.db import transaction
from django.db.models import Exists, OuterRef, Q

from boucle.during.crisis import events
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.display import AlertText
from boucle.during.crisis.alerts.subscribers import deliveries, queries
from boucle.during.crisis.alerts.subscribers.actions import channels, instruct
from boucle.during.crisis.alerts.subscribers.audience import Audience
from boucle.during.crisis.alerts.subscribers.households import Households
from boucle.during.crisis.alerts.subscribers.recipients import Recipient, get_channel, list_recipients, load_subscribers
from boucle.during.crisis.enums import AlertChannel, CapMessageType, CapStatus
from boucle.during.crisis.instructions.engine import Instruction
from boucle.during.crisis.models import AlertCall, AlertDispatch, AlertPush, AlertSubscriber, PublicAlert, Zone
from boucle.foundation.core import clock, wakeup
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.enums import ErrorType, Status
from boucle.foundation.sms.models import MAX_PENDING, OptOut, OutgoingSms

Group = tuple[str, AlertText, list[Recipient]]  # a channel, a text, and those who get it that way


def start_dispatch(alert: PublicAlert) -> None:
    """Start sending an alert, in the transaction that approves it. An exercise's alert is sent to nobody."""
    if alert.follows is not None and alert.zone_id != alert.follows.zone_id:  # the streets that a return keeps
        instruct.mark_not_received(deliveries.list_waiting(alert.follows))
    cancel_replaced(alert)
    if alert.status == CapStatus.ACTUAL and alert.room.situation.nature in PUBLIC_NATURES and not alert.is_silent:
        AlertDispatch.objects.create(alert=alert)
        wakeup.wake_workers()


def withhold_end(order: Zone) -> None:
    """Send nobody the end of an order that has just been lifted, because another message tells them more."""
    AlertDispatch.objects.filter(alert__follows__zone=order, alert__type=CapMessageType.CANCEL).delete()


def cancel_replaced(alert: PublicAlert) -> None:
    if not alert.is_silent or alert.type == CapMessageType.CANCEL:  # a silent update does not stop the earlier alert
        for previous in alerts_queries.list_predecessors(alert):
            _cancel_unsent(previous.pk)


@transaction.atomic
def _cancel_unsent(alert_id: int) -> None:
    """Cancel an alert's unsent messages, so that an order to evacuate never arrives after "it is over"."""
    if AlertDispatch.objects.filter(alert=alert_id, is_stopped=False).update(finished_at=clock.now(), is_stopped=True):
        cancel_messages(alert_id)


def cancel_messages(alert_id: int) -> None:
    enqueue.cancel_batch(batch=deliveries.get_batch(alert_id))
    channels.cancel_emails(deliveries.select_emails(alert_id))
    AlertPush.objects.filter(alert=alert_id, next_at__isnull=False).update(next_at=None, status=Status.FAILED)


def queue_next_chunks() -> int:
    """Queue the next chunk of subscribers for each unfinished alert, and return the number of chunks."""
    # No join: nearly every commit wakes this task for nothing, and the join is slow to build.
    dispatches = list(AlertDispatch.objects.filter(finished_at=None))
    for dispatch in dispatches:
        queue, next_id = _prepare_chunk(dispatch.alert, after=dispatch.last_subscriber_id)
        with transaction.atomic():
            unchanged = AlertDispatch.objects.filter(
                pk=dispatch.pk, last_subscriber_id=dispatch.last_subscriber_id, finished_at=None
            )
            # If no row is updated, another worker took this chunk or the alert was replaced meanwhile.
            if unchanged.update(last_subscriber_id=next_id or 0, finished_at=clock.now() if next_id is None else None):
                queue()
    return len(dispatches)


def _prepare_chunk(alert: PublicAlert, *, after: int) -> tuple[Callable[[], None], int | None]:
    """Return the function that queues the next chunk, to call inside a transaction, and the id to resume from."""
    if alerts_queries.get_zone(alert) is not None:
        households = Households(alert)
        sendings, next_id = instruct.plan_chunk(households, after=after)
        return partial(instruct.queue_sendings, households, sendings), next_id
    audience = Audience(alert)
    recipients, next_id = _load_recipients(audience, after=after)
    return partial(_queue_recipients, alert, _group_recipients(audience, recipients)), next_id


def _load_recipients(audience: Audience, *, after: int) -> tuple[list[Recipient], int | None]:
    """Return as many recipients as one short transaction can queue, and the id to resume from, if any."""
    subscribers, next_id = load_subscribers(after)
    prefix = sms_queries.get_reachable_prefix()
    recipients = []
    slow_count = 0
    for recipient in filter(audience.includes, subscribers):
        recipients.append(recipient)
        slow_count += get_channel(recipient, prefix) != AlertChannel.SMS
        if slow_count == channels.MAX_SLOW_ROWS:
            return recipients, recipient.id
    return recipients, next_id


def queue_current_alerts(*subscriber_ids: int) -> None:
    """Send the alerts in force, then their instruction, to those who have just subscribed or given another address."""
    for alert in queries.select_dispatched().filter(zone=None).exclude(type=CapMessageType.CANCEL):
        audience = Audience(alert)
        rows = list_recipients(AlertSubscriber.objects.filter(pk__in=subscriber_ids))
        recipients = list(filter(audience.includes, rows))
        # A batch allows one row per number. A row left by an earlier STOP would therefore block the new message.
        numbers = [each.destination for each in recipients]
        OutgoingSms.objects.filter(
            batch=deliveries.get_batch(alert.pk), number__in=numbers, error=ErrorType.OPTED_OUT
        ).delete()
        _queue_recipients(alert, _group_recipients(audience, recipients))
    own = AlertSubscriber.objects.filter(pk__in=subscriber_ids).values("destination")
    refused = OutgoingSms.objects.filter(number__in=own, error=ErrorType.OPTED_OUT, batch__startswith="alert:")
    resumed = refused.exclude(number__in=OptOut.objects.values("number"))
    if lost := list(resumed.values_list("number", flat=True)):
        resumed.delete()
        instruct.mark_not_received(lost)
    instruct.notify(subscriber_ids=subscriber_ids)


def resume_alerts(sender: object, *, number: str, **kwargs: object) -> None:
    """Send the alerts in force to a number that has texted START after an earlier STOP."""
    subscribers = AlertSubscriber.objects.filter(destination=number, confirmed_at__isnull=False)
    for pk in subscribers.values_list("pk", flat=True):
        queue_current_alerts(pk)


def _group_recipients(audience: Audience, recipients: list[Recipient]) -> list[Group]:
    prefix = sms_queries.get_reachable_prefix()
    groups: dict[tuple[str, str, int], list[Recipient]] = defaultdict(list)
    for recipient in recipients:
        groups[get_channel(recipient, prefix), recipient.language, recipient.territory_id].append(recipient)
    return [
        (channel, audience.get_text(language, place), group) for (channel, language, place), group in groups.items()
    ]


def _queue_recipients(alert: PublicAlert, groups: list[Group]) -> None:
    channels.add_calls(
        alert, [each for channel, _text, group in groups if channel == AlertChannel.CALL for each in group]
    )
    for channel, text, group in groups:
        if channel == AlertChannel.SMS:
            enqueue.enqueue_many(
                batch=deliveries.get_batch(alert.pk),
                numbers=[each.destination for each in group],
                text=text.local_sms,
                territory=alert.room.situation.territory,
                expires_at=alert.expires_at,
            )
        elif channel == AlertChannel.EMAIL:
            context = _describe_email(alert, text)
            emails = (channels.build_email(alert, each, text.language, context) for each in group)
            OutgoingEmail.objects.bulk_create(emails, ignore_conflicts=True)
        elif channel == AlertChannel.PUSH:
            channels.add_pushes(alert, group)
    wakeup.wake_workers()


def _describe_email(alert: PublicAlert, text: AlertText) -> dict[str, str]:
    steps = [f"- {step}" for step in text.steps]
    return channels.build_email_context(
        f"[{text.speaker}] {text.headline}",
        [text.headline, ", ".join(text.streets), text.until, *steps, text.description],
        link=text.link,
        given_at=alert.sent_at or clock.now(),
        expires_at=alert.expires_at,
    )


def rewrite_unsent(alert: PublicAlert) -> None:
    """Update the text of an alert's queued SMS and emails, after a shelter that the alert names closes or reopens."""
    if alerts_queries.get_zone(alert) is not None:
        instruct.rewrite_unsent(alert)
        return
    audience = Audience(alert)
    territory = alert.room.situation.territory
    concerned = AlertSubscriber.objects.filter(territory__in=audience.area.territory_ids)
    for language, place in concerned.order_by().values_list("language", "territory").distinct():
        text = audience.get_text(language, place)
        subscribers = AlertSubscriber.objects.filter(language=language, territory=place)
        emails = deliveries.select_emails(alert.pk).filter(sent_at=None, contact__in=subscribers.values("contact"))
        emails.update(context=_describe_email(alert, text))
        messages = OutgoingSms.objects.filter(
            batch=deliveries.get_batch(alert.pk), number__in=subscribers.values("destination")
        )
        enqueue.replace_text(messages=messages, text=text.local_sms, territory=territory)


def update_call_lists() -> int:
    """Update each alert's list of subscribers to phone, and return the number of changes.

    People whose SMS failed are added. People whose SMS has since been sent are removed.
    """
    return sum(map(_update_call_list, queries.select_dispatched().select_related("room__situation__territory")))


def _update_call_list(alert: PublicAlert) -> int:
    messages = OutgoingSms.objects.filter(batch=deliveries.get_batch(alert.pk))
    is_unreached = Q(status=Status.FAILED) & ~Q(error=ErrorType.OPTED_OUT)
    if sms_queries.get_blocking_error(alert.room.situation.territory_id):
        is_unreached |= Q(status=Status.QUEUED, created_at__lt=clock.now() - MAX_PENDING)
    unreached = messages.filter(is_unreached).values("number")
    subscribers = AlertSubscriber.objects.filter(destination__in=unreached, confirmed_at__isnull=False)
    unlisted = subscribers.exclude(pk__in=alert.calls.values("subscriber"))
    rows = list_recipients(unlisted)
    added = channels.add_calls(alert, _keep_concerned(alert, rows)) if rows else 0
    reached = messages.filter(status__in=(Status.SENT, Status.DELIVERED), number=OuterRef("subscriber__destination"))
    needless = queries.select_waiting_calls().filter(Exists(reached), alert=alert)
    if dropped := list(needless.values_list("subscriber", flat=True)):
        needless.delete()
        events.alert_calls_dropped.send(AlertCall, situation=alert.room.situation, subscriber_ids=dropped)
    return added + len(dropped)


def _keep_concerned(alert: PublicAlert, recipients: list[Recipient]) -> list[Recipient]:
    if alerts_queries.get_zone(alert) is None:
        return list(filter(Audience(alert).includes, recipients))
    households = Households(alert)
    return [each for each in recipients if households.decide(each).instruction != Instruction.NONE]


def stop_expired() -> int:
    """Stop sending the alerts that have expired, for instance during an outage."""
    expired = list(AlertDispatch.objects.filter(is_stopped=False, alert__expires_at__lte=clock.now()))
    for dispatch in expired:
        _cancel_unsent(dispatch.pk)
    return len(expired)
