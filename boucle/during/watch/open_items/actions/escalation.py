"""Notify staff of unresolved items that nobody attends to.

The first notification goes to the members on call, or else to those of the nearest territory. Reminders go to everybody
responsible.
"""

import hashlib
from collections import Counter, defaultdict
from datetime import timedelta
from functools import cache

from django.conf import settings
from django.db import transaction
from django.db.models import F, Q
from django.urls import reverse
from django.utils import formats, timezone, translation
from django.utils.translation import gettext as _

from boucle.during.watch.models import Escalation
from boucle.during.watch.open_items import queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock, phones, sms
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.enums import Priority
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory

# The delay before each successive reminder. The last delay repeats.
URGENT_DELAYS = tuple(timedelta(minutes=minutes) for minutes in (10, 20, 30, 60, 120, 240))
DELAYS = tuple(timedelta(hours=hours) for hours in (1, 4, 12, 24))
BATCH_WINDOW = timedelta(minutes=5)  # minimum gap between a territory's emails; new emergencies ignore it
RETENTION = timedelta(days=30)
SMS_ROUNDS, SMS_VALIDITY = 3, timedelta(hours=1)
MAX_SMS_PER_WINDOW, SMS_WINDOW = 5, timedelta(minutes=10)  # to one member
MAX_SMS_SENTENCES = 4
MAX_LINKS = 10
BATCH_SIZE = 500

DueItem = tuple[str, OpenItem, int]  # the label of its kind, the item, the number of this round


def escalate_emergencies() -> int:
    return escalate_items(urgent_only=True)


def escalate_items(*, urgent_only: bool = False) -> int:
    """Notify staff of the items that are due, with one email per member. Return the number of items."""
    with translation.override(settings.LANGUAGE_CODE):
        due = _list_due(urgent_only=urgent_only)
        for start in range(0, len(due), BATCH_SIZE):
            _notify_staff(due[start : start + BATCH_SIZE])
    return len(due)


def purge_escalations() -> int:
    return Escalation.objects.filter(notified_at__lt=clock.now() - RETENTION).delete()[0]


def _list_due(*, urgent_only: bool) -> list[DueItem]:
    unattended = list(queries.list_unattended(urgent_only=urgent_only))
    if not unattended:
        return []
    now = clock.now()
    known = Escalation.objects.in_bulk([item.key for _source, item in unattended], field_name="key")
    batched = Escalation.objects.filter(Q(is_urgent=False) | Q(rounds__gt=1), notified_at__gt=now - BATCH_WINDOW)
    recently_notified = set(batched.filter(notified_at__lte=now).values_list("territory", flat=True))
    due = []
    for source, item in unattended:
        previous = known.get(item.key)
        rounds = previous.rounds if previous and previous.still_applies_to(item) else 0
        delays = URGENT_DELAYS if item.is_urgent else DELAYS
        # Ignore a notification time in the future. It came from a wrong clock, and must not stop the reminders.
        if previous and rounds and now - delays[min(rounds, len(delays)) - 1] < previous.notified_at <= now:
            continue
        # The urgent-only pass sends only first notifications. Reminders wait for the general pass, because each email
        # restarts BATCH_WINDOW.
        if (item.is_urgent and not rounds) or not (urgent_only or item.territory_id in recently_notified):
            due.append((source.label, item, rounds + 1))
    return sorted(due, key=lambda each: not each[1].is_urgent)


@transaction.atomic
def _notify_staff(due: list[DueItem]) -> None:
    list_recipients = cache(_list_recipients)
    by_user: dict[User, list[DueItem]] = defaultdict(list)
    recipients = {}
    for label, item, round_ in due:
        on_call = item.list_on_call()
        others = list_recipients(item.territory_id, round_ > 1) if round_ > 1 or not on_call else []
        recipients[item.key] = list(dict.fromkeys([*on_call, *others]))
        for user in recipients[item.key]:
            by_user[user].append((label, item, round_))
    emails = {user: _send_digest(user, items) for user, items in by_user.items()}
    for user, items in by_user.items():
        urgent = [(label, item, round_) for label, item, round_ in items if item.is_urgent and round_ <= SMS_ROUNDS]
        _send_urgent_sms(user, urgent, f"urgent:{emails[user].pk}")
    for _label, item, round_ in due:
        escalation, _created = Escalation.objects.update_or_create(
            key=item.key,
            defaults={
                "territory_id": item.territory_id,
                "unattended_since": item.unattended_since or clock.now(),
                "is_urgent": item.is_urgent,
                "rounds": round_,
                "notified_at": clock.now(),
            },
        )
        escalation.emails.set(emails[user] for user in recipients[item.key])
    _cancel_replaced_emails()


def _cancel_replaced_emails() -> None:
    """Cancel the queued reminders that are now outdated, so that they do not all arrive after a mail outage."""
    current = Escalation.emails.through.objects.values("outgoingemail")
    messages_actions.cancel_emails(OutgoingEmail.objects.filter(template=Template.OPEN_ITEMS).exclude(pk__in=current))


def _list_recipients(territory_id: int, is_reminder: bool) -> list[User]:
    """Return the members to notify: those of the nearest territory first, and all of them for a reminder.

    Absent members are included only if there is nobody else.
    """
    allowed = Scope.objects.filter(accounts_queries.match_right(Right.SEE), theme=None, user__is_active=True)
    allowed = allowed.filter(territory__inward__inside=territory_id).annotate(distance=F("territory__inward__distance"))
    scopes = list(
        allowed.filter(accounts_queries.match_present()).select_related("user") or allowed.select_related("user")
    )
    if scopes and not is_reminder:
        closest = min((scope.distance, scope.is_deputy) for scope in scopes)
        scopes = [scope for scope in scopes if (scope.distance, scope.is_deputy) == closest]
    return list(dict.fromkeys(scope.user for scope in scopes))


def _send_urgent_sms(user: User, due: list[DueItem], batch: str) -> None:
    """Send the member an SMS about the urgent items, since email may go unread at night.

    The number of SMS per member is limited, because anybody can report an emergency and each SMS is billed. The last
    SMS before the limit warns that further emergencies may not be texted.
    """
    if not (due and user.phone and sms_queries.has_gateway()):
        return
    territory, now = Territory.objects.get(pk=due[0][1].territory_id), clock.now()
    numbers = list(filter(phones.is_mobile, phones.list_numbers(user.phone, territory.country)))
    recent = OutgoingSms.objects.filter(number__in=numbers[:1], created_at__range=(now - SMS_WINDOW, now))
    remaining = MAX_SMS_PER_WINDOW - recent.filter(batch__startswith="urgent:").count()
    if remaining <= 0:
        return
    parts = [
        _("URGENT"),
        *_summarize_items(due),
        _("More may arrive without an SMS: keep this list open:") if remaining == 1 else "",
        settings.ORIGIN.rstrip("/") + reverse("watch:open_items"),
    ]
    enqueue.enqueue_many(
        batch=batch,
        numbers=numbers,
        text=sms.compose_message(parts),
        territory=territory,
        priority=Priority.CALL_OUT,
        expires_at=now + SMS_VALIDITY,
    )


def _summarize_items(due: list[DueItem]) -> list[str]:
    """Return one sentence per crisis and kind of item. Text written by residents is never included."""
    crises = Situation.objects.in_bulk({item.situation_id for _label, item, _round in due} - {None})
    places = Territory.objects.in_bulk({item.territory_id for _label, item, _round in due})
    counts = Counter(
        ((crises.get(item.situation_id) or places[item.territory_id]).name, label, item.summary)
        for label, item, _round in due
    )
    template = _("%(where)s. %(kind)s awaiting action: %(count)s.")
    return [
        summary or template % {"where": where, "kind": label, "count": count}
        for (where, label, summary), count in list(counts.items())[:MAX_SMS_SENTENCES]
    ] + ["…"] * (len(counts) > MAX_SMS_SENTENCES)


def _send_digest(user: User, due: list[DueItem]) -> OutgoingEmail:
    """Email a member their due items. Titles are left out, because they may contain names and addresses."""
    # This key prevents a duplicate email if two workers find the same items.
    rounds = " ".join(f"{item.key}/{item.unattended_since}/{item.is_urgent}/{round_}" for _label, item, round_ in due)
    return messages_actions.enqueue_email(
        template=Template.OPEN_ITEMS,
        dedupe=f"open-items:{user.pk}:{hashlib.sha256(rounds.encode()).hexdigest()}",
        user=user,
        context={
            "count": len(due),
            # The email may arrive late after a mail outage.
            "as_of": formats.date_format(timezone.localtime(clock.now()), "d/m H:i"),
            "urgent_count": sum(item.is_urgent for _label, item, _round in due),
            "is_reminder": all(round_ > 1 for _label, _item, round_ in due),
            "kinds": list(Counter(label for label, _item, _round in due).items()),
            "items": [
                {"label": label, "status": item.status, "is_urgent": item.is_urgent, "path": item.url}
                for label, item, _round in due[:MAX_LINKS]
            ],
            "path": reverse("watch:open_items"),
        },
    )
