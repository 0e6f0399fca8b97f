"""Sign up, confirm, enrol and remove subscribers."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import F, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _

from boucle.during.crisis import events
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.subscribers import queries
from boucle.during.crisis.alerts.subscribers.actions import dispatch, instruct
from boucle.during.crisis.alerts.subscribers.households import get_call_name
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.register import remarks
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, person_names
from boucle.foundation.core.actions import insert
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.personal_data.actions import endings, suppression
from boucle.foundation.personal_data.suppressions import compute_digest
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue, receive
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import queries as voice_queries
from boucle.foundation.voice.actions import calls
from boucle.foundation.voice.enums import Purpose as CallPurpose
from boucle.foundation.voice.registry import Draft

MAX_CODES_A_DAY = 5  # to one number or address
MAX_SPOKEN_CODES_A_DAY = 3
CALLS_FOR_EACH_CODE = 20  # of the daily limit
MAX_WRONG_CODES = 5
MAX_UNCONFIRMED_SMS = 500  # per day for the whole site, so that a bot cannot use up the SMS credit
CODE_SMS_VALIDITY = timedelta(hours=1)


@dataclass(frozen=True, kw_only=True)
class Details:
    territory: Territory
    channel: AlertChannel
    destination: str
    language: str
    name: str = ""
    location: Address = NO_ADDRESS
    remarks: str = ""
    push_keys: dict[str, str] | None = None
    other_numbers: list[str] = field(default_factory=list)


@transaction.atomic
def sign_up(details: Details) -> AlertSubscriber:
    """Create a subscription and send its confirmation code. Push notifications need no code.

    Any earlier subscription remains active until the code is entered.
    """
    if details.territory.has_left:
        raise NotAllowedError(_("Your commune no longer sends alerts from this site. Ask your town hall."))
    pending = AlertSubscriber.objects.filter(confirmed_at=None, created_at__gt=clock.now() - queries.CODE_VALIDITY)
    if pending.filter(destination=details.destination).count() >= MAX_CODES_A_DAY:
        raise NotAllowedError(_("Too many codes were sent there today. Try again tomorrow, or ask the town hall."))
    if details.channel == AlertChannel.SMS and pending.filter(channel=AlertChannel.SMS).count() >= _get_code_budget():
        raise NotAllowedError(
            _("No more codes can be sent by SMS today. Use your email address, or ask the town hall.")
        )
    if details.channel == AlertChannel.CALL and not _may_speak_code(details, pending):
        raise NotAllowedError(_("Too many codes were sent there today. Try again tomorrow, or ask the town hall."))
    subscriber = _create_subscriber(details)
    if details.channel == AlertChannel.PUSH:
        dispatch.queue_current_alerts(_confirm_subscriber(subscriber).pk)
        return subscriber
    _send_code(subscriber)
    return subscriber


def _may_speak_code(details: Details, pending: QuerySet[AlertSubscriber]) -> bool:
    """A stranger must neither pester a neighbour nor use up the calls of the day."""
    rung = pending.filter(channel=AlertChannel.CALL)
    is_pestered = rung.filter(destination=details.destination).count() >= MAX_SPOKEN_CODES_A_DAY
    return not is_pestered and rung.count() < max(1, voice_queries.get_daily_limit() // CALLS_FOR_EACH_CODE)


def _speak_code(subscriber: AlertSubscriber, code: str, key: str) -> None:
    text = _("%(place)s. Your code to get alerts is: %(code)s. If you did not ask for it, hang up.")
    draft = Draft(
        dedupe=f"{key}:{subscriber.created_at.timestamp()}",
        purpose=CallPurpose.CODE,
        reference=subscriber.pk,
        territory=subscriber.territory,
        number=subscriber.destination,
        language=get_language_code(),
        text=text % {"place": subscriber.territory.name, "code": ", ".join(code)},
    )
    calls.queue_call(draft)


def _get_code_budget() -> int:
    limit = sms_queries.get_usage().limit
    return min(MAX_UNCONFIRMED_SMS, max(1, limit // 4)) if limit else MAX_UNCONFIRMED_SMS


def _create_subscriber(details: Details, enrolled_by: User | None = None) -> AlertSubscriber:
    contact = None
    if details.channel == AlertChannel.EMAIL:
        contact = Contact.objects.create(
            purpose=Purpose.SUBSCRIBER, email=details.destination, consent_at=clock.now(), keep_until=date.max
        )
    subscriber = AlertSubscriber(**vars(details), contact=contact, created_at=clock.now(), enrolled_by=enrolled_by)
    subscriber.confirmed_at = subscriber.created_at if enrolled_by else None
    subscriber.store_location()
    insert(subscriber)
    return subscriber


def _send_code(subscriber: AlertSubscriber) -> None:
    code = queries.compute_code(subscriber)
    key = f"alert-code:{subscriber.pk}"
    if subscriber.channel == AlertChannel.CALL:
        _speak_code(subscriber, code, key)
        return
    message = _("%(code)s is your code to get alerts. If you did not ask for it, ignore this message.") % {"code": code}
    if subscriber.channel == AlertChannel.SMS:
        opt_out = phrases.get_phrase("opt_out", get_language_code()) if sms_queries.can_mention_stop() else ""
        enqueue.enqueue_sms(
            batch=key,
            number=subscriber.destination,
            text=f"{message} {opt_out}".strip(),
            territory=subscriber.territory,
            expires_at=clock.now() + CODE_SMS_VALIDITY,
            ignores_opt_out=True,
        )
        return
    path = reverse("crisis:confirm_subscription", args=[queries.PENDING_SIGNER.sign(subscriber.pk)])
    subject = _("Confirm that you want the alerts of %(place)s") % {"place": subscriber.territory.name}
    content = {"subject": subject, "text": f"{message}\n\n{settings.ORIGIN.rstrip('/')}{path}?code={code}"}
    messages_actions.enqueue_email(
        template=Template.PRERENDERED,
        contact=subscriber.contact,
        dedupe=key,
        context={"territory_id": subscriber.territory_id},
        once=content,
    )


def confirm_code(*, subscriber: AlertSubscriber, code: str) -> None:
    """Confirm a subscription, or raise NotAllowedError if the code is wrong.

    Count each attempt before checking the code, so that parallel guesses cannot exceed the limit on attempts.
    """
    row = AlertSubscriber.objects.filter(pk=subscriber.pk)
    if not row.filter(wrong_codes__lt=MAX_WRONG_CODES).update(wrong_codes=F("wrong_codes") + 1):
        raise NotAllowedError(_("Too many wrong codes were entered. Sign up again to get a new one."))
    if not constant_time_compare("".join(code.split()), queries.compute_code(subscriber)):
        raise NotAllowedError(_("This is not the code that was sent. Check its six digits."))
    with transaction.atomic():
        row.update(wrong_codes=0)
        _confirm_subscriber(subscriber)
        if subscriber.channel == AlertChannel.SMS:
            receive.remove_opt_out(number=subscriber.destination)
        dispatch.queue_current_alerts(subscriber.pk)


def _lock_territories(*ids: int) -> None:
    """A form or a file that is sent twice waits here."""
    list(Territory.objects.select_for_update(no_key=True).filter(pk__in=ids).order_by("pk").values_list("pk"))


def _select_same_destination(territory_id: int, destination: str) -> QuerySet[AlertSubscriber]:
    return AlertSubscriber.objects.filter(territory=territory_id, destination=destination, confirmed_at__isnull=False)


def _confirm_subscriber(subscriber: AlertSubscriber) -> AlertSubscriber:
    """Confirm a subscription, and merge into it the earlier subscriptions of the same number, email or device.

    An earlier subscription for a different street address, such as a parent's home, stays separate.
    """
    _lock_territories(subscriber.territory_id)
    earlier = _select_same_destination(subscriber.territory_id, subscriber.destination).exclude(pk=subscriber.pk)
    earlier.filter(enrolled_by=None).update(language=subscriber.language, push_keys=subscriber.push_keys)
    for previous in earlier:
        is_covered = not subscriber.address and previous.enrolled_by_id is None  # no address: every alert is sent
        if not is_covered and previous.address and not _is_same_address(previous, subscriber.location):
            continue
        previous.calls.exclude(alert__in=subscriber.calls.values("alert")).update(subscriber=subscriber)
        subscriber.name = subscriber.name or previous.name
        subscriber.remarks = _merge_lines(subscriber.remarks, previous.remarks)
        subscriber.other_numbers = list(dict.fromkeys([*subscriber.other_numbers, *previous.other_numbers]))
        replace_subscriber(previous, by=subscriber)
    subscriber.confirmed_at = subscriber.confirmed_at or clock.now()
    subscriber.save(update_fields=["confirmed_at", "name", "remarks", "other_numbers"])
    events.subscribed.send(AlertSubscriber, subscribers=[subscriber])
    return subscriber


@transaction.atomic
def replace_subscriber(previous: AlertSubscriber, *, by: AlertSubscriber) -> None:
    """Delete a subscription. Its private links then open the other one."""
    previous.replaced.update(subscriber=by)
    by.replaced.get_or_create(pk=previous.pk)
    remove_subscribers(AlertSubscriber.objects.filter(pk=previous.pk))


def find_same(details: Details) -> AlertSubscriber | None:
    known = _select_same_destination(details.territory.pk, details.destination)
    return next((each for each in known if _is_same_address(each, details.location)), None)


def _is_same_address(subscriber: AlertSubscriber, address: Address) -> bool:
    """The same words may have been placed by a person since."""
    return subscriber.address == address.words or subscriber.location.is_same_place(address)


@transaction.atomic
def enrol(details: Details, *, user: User) -> bool:
    """Subscribe somebody who gave their consent to staff. Return False if the subscription already exists.

    A known number with a new street address gets a new subscription, because two people or two homes may share a
    number.
    """
    _lock_territories(details.territory.pk)
    same = find_same(details)
    if same is None:
        enrol_new([details], user=user)
        return True
    if person_names.is_same(details.name, same.name):
        same.remarks = remarks.merge(
            same.remarks, details.remarks, timezone.localdate(same.confirmed_at or clock.now())
        )
    else:
        same.remarks = _merge_lines(same.remarks, details.remarks)
    if details.name and not has_name(same, details.name):
        same.name = ", ".join(filter(None, [same.name, details.name]))
    same.other_numbers = list(dict.fromkeys([*same.other_numbers, *details.other_numbers]))
    if details.location.is_confirmed or details.location.pin:
        same.location = details.location._replace(words=same.address)
    same.save(update_fields=["name", "remarks", "other_numbers", "address"])
    return False


@transaction.atomic
def enrol_all(people: Collection[Details], *, user: User) -> list[int]:
    """Like `enrol`, for people whose destinations all differ. Return the ids of the new subscriptions."""
    _lock_territories(*{each.territory.pk for each in people})
    taken = queries.list_subscribed([each.destination for each in people])
    new = []
    for details in people:
        if details.destination in taken and find_same(details):
            enrol(details, user=user)
        else:
            new.append(details)
    return enrol_new(new, user=user)


@transaction.atomic
def enrol_new(people: Iterable[Details], *, user: User) -> list[int]:
    """Subscribe people who have no subscription. The audience of each alert in force is built once for them all."""
    created = [_create_subscriber(details, user) for details in people]
    ids = [each.pk for each in created]
    if created:
        events.subscribed.send(AlertSubscriber, subscribers=created)
        dispatch.queue_current_alerts(*ids)
    return ids


def has_name(subscriber: AlertSubscriber, name: str) -> bool:
    """Return whether a name is in a subscription's comma-separated list of names."""
    listed = [subscriber.name, *subscriber.name.split(", ")]
    return f", {name}, " in f", {subscriber.name}, " or any(person_names.is_same(name, each) for each in listed)


def _merge_lines(*texts: str) -> str:
    return "\n".join(dict.fromkeys(line for each in texts for line in each.splitlines()))


@transaction.atomic
def remove_subscribers(subscribers: QuerySet[AlertSubscriber]) -> int:
    contact_ids = list(subscribers.exclude(contact=None).values_list("contact", flat=True))
    awaited = list(subscribers.filter(calls__in=queries.select_waiting_calls()).values_list("destination", flat=True))
    count = subscribers.delete()[1].get("watch.AlertSubscriber", 0)
    Contact.objects.filter(pk__in=contact_ids).delete()
    # A number has one call for all its subscriptions, so another may have to take it over.
    for other in AlertSubscriber.objects.filter(destination__in=awaited, confirmed_at__isnull=False):
        instruct.mark_not_received([get_call_name(other.destination, other.pk)])
        dispatch.queue_current_alerts(other.pk)
    return count


@transaction.atomic
def unsubscribe(subscribers: QuerySet[AlertSubscriber]) -> None:
    endings.record_rows("unsubscribe", subscribers)
    suppression.suppress(map(compute_digest, subscribers.values_list("destination", flat=True)))
    remove_subscribers(subscribers)


def purge_unconfirmed() -> int:
    return remove_subscribers(
        AlertSubscriber.objects.filter(confirmed_at=None, created_at__lt=clock.now() - queries.CODE_VALIDITY)
    )
