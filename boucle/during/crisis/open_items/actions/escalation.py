"""Notify staff of unresolved items that nobody attends to.

Danger to a person goes by SMS and email at once. Late work goes in an emailed digest. The rest stays on screen.
"""

import hashlib
from collections import Counter, defaultdict
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache, partial
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.translation import gettext as _

from boucle.during.crisis.models import Escalation
from boucle.during.crisis.open_items import duty, queries, ranking, ringing
from boucle.during.crisis.open_items.actions import waking
from boucle.during.crisis.open_items.worklist import list_visible_territory_ids
from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, sms
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.actions.notifier import list_mobiles
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.models import Item
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue as sms_enqueue
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import queries as voice_queries

# The gap after a member's first, second and later digests of a shift.
DIGEST_GAPS, SHIFT = tuple(timedelta(hours=hours) for hours in (1, 2, 4)), timedelta(hours=12)
DANGER_KEY, DIGEST_KEY = "urgent:", "late:"
RETENTION = timedelta(days=30)
MAX_SMS_SENTENCES = 4
MAX_LINKS = 10
RECORDED_AT_ONCE = 200  # items per transaction: thousands fall due together after a rush, and forms wait meanwhile


class DueItem(NamedTuple):
    label: str  # of its kind
    item: OpenItem
    round: int  # 1 for the first notification


def escalate_emergencies() -> int:
    return escalate_items(urgent_only=True)


def escalate_items(*, urgent_only: bool = False) -> int:
    """Notify staff of the items that are due, with one message per member and level. Return the number of items."""
    stored = _list_to_examine(urgent_only=urgent_only)
    if not stored:
        return 0
    with site_language():
        count, waits = notify_due(_list_due(stored, urgent_only=urgent_only))
    _postpone(stored, waits)
    return count


def notify_due(due: list[DueItem]) -> tuple[int, dict[str, datetime]]:
    """Return how many items were handled and, by key, until when those that await a digest must wait."""
    list_recent = cache(_list_recent_dangers)
    now = clock.now()
    dangers = [
        each
        for each in due
        if each.item.wakes and not ringing.waits_in_rush(each.item, list_recent(each.item.territory_id, now), now)
    ]
    late = [each for each in due if not each.item.wakes]
    _notify_staff(dangers, wakes=True)
    waits = _notify_staff(late, wakes=False)
    return len(dangers) + len(late) - len(waits), waits


def purge_escalations() -> int:
    return Escalation.objects.filter(notified_at__lt=clock.now() - RETENTION).delete()[0]


def _list_to_examine(*, urgent_only: bool) -> list[Item]:
    now = clock.now()
    was_clock_wrong = Q(examined_at__gt=now)
    items = queries.select_unattended().filter(Q(remind_at__lte=now) | was_clock_wrong)
    return list(items.filter(is_urgent=True, wakes=True) if urgent_only else items)


def _load_escalations(stored: list[Item]) -> dict[str, Escalation]:
    return Escalation.objects.in_bulk([item.key for item in stored], field_name="key")


def _list_due(stored: list[Item], *, urgent_only: bool) -> list[DueItem]:
    now = clock.now()
    known = _load_escalations(stored)
    rounds = {}
    for item in stored:
        round_ = ringing.find_due_round(item, known.get(item.key), now)
        # Reminders wait for the general pass, which groups those of the same minute.
        if round_ == 1 or (round_ and not urgent_only):
            rounds[item] = round_
    kinds = registry.get_kinds()
    due = [DueItem(str(kinds[row.kind].label), item, rounds[row]) for row, item in ranking.describe(list(rounds))]
    return sorted(due, key=lambda each: (not each.item.is_urgent, each.item.is_guessed))


def _postpone(stored: list[Item], waits: dict[str, datetime]) -> None:
    """Spare the next passes the items that cannot be due: thousands wait after a rush."""
    now = clock.now()
    known = _load_escalations(stored)
    times = {}
    for item in stored:
        next_at = waits.get(item.key)
        previous = known.get(item.key)
        if previous and not ringing.find_due_round(item, previous, now):
            next_at = ringing.find_next_time(previous, wakes=item.wakes)
        if next_at:
            times[item] = min([next_at, *(each for each in item.list_attend_times() if each > now)])
    open_items_actions.postpone(times)


def _list_recent_dangers(territory_id: int, now: datetime) -> list[tuple[datetime, bool]]:
    recent = Escalation.objects.filter(
        territory=territory_id, is_urgent=True, notified_at__range=(now - ringing.RUSH_WINDOW, now)
    )
    return list(recent.order_by().values_list("notified_at", "is_guessed").distinct())


def _find_next_digest_time(user: User, is_urgent: bool) -> datetime:
    """An urgent item, such as an alert about to expire, waits only for the shortest gap."""
    now = clock.now()
    digests = OutgoingEmail.objects.filter(
        user=user, dedupe__startswith=DIGEST_KEY, created_at__range=(now - SHIFT, now)
    )
    times = list(digests.values_list("created_at", flat=True))
    if not times:
        return now
    return max(times) + DIGEST_GAPS[0 if is_urgent else min(len(times), len(DIGEST_GAPS)) - 1]


def _notify_staff(due: list[DueItem], *, wakes: bool) -> dict[str, datetime]:
    """Notify each item's recipients. Return until when an item waits, if all of them have had a digest too recently."""
    load_duty = cache(duty.load_duty)
    find_next_digest = cache(_find_next_digest_time)
    can_be_woken = cache(_can_be_woken)
    by_user: dict[User, list[DueItem]] = defaultdict(list)
    handled: list[tuple[DueItem, ringing.Responders]] = []
    waits = {}
    for each in due:
        item = each.item
        outsiders = load_duty(item.territory_id).last_resort
        can_ring = partial(can_be_woken, territory_id=item.territory_id)
        audience = ringing.choose_audience(item, each.round, load_duty(item.territory_id), can_ring)
        ready = [user for user in audience.users if wakes or find_next_digest(user, item.is_urgent) <= clock.now()]
        if ready or not audience.users:
            ready += [user for user in item.list_followers() if user not in ready]
            handled.append((each, replace(audience, users=ready)))
        else:
            waits[item.key] = min(find_next_digest(user, item.is_urgent) for user in audience.users)
        for user in ready:
            by_user[user].append(_point_to_group_page(each) if user in outsiders else each)
    if handled:
        _send_and_record(by_user, handled, wakes=wakes)
    return waits


def _point_to_group_page(due: DueItem) -> DueItem:
    """The commune's own page would refuse a member of its group."""
    return due._replace(item=replace(due.item, url=reverse("crisis:escalated")))


def _can_be_woken(user: User, territory_id: int) -> bool:
    prefix = sms_queries.get_reachable_prefix()
    if not user.phone or (prefix is None and not voice_queries.has_provider()):
        return False
    territory = Territory.objects.get(pk=territory_id)
    mobiles = (
        [] if prefix is None else [each for each in list_mobiles(user.phone, territory) if each.startswith(prefix)]
    )
    return bool(mobiles or waking.find_number(user, territory))


def _send_and_record(
    by_user: dict[User, list[DueItem]], handled: list[tuple[DueItem, ringing.Responders]], *, wakes: bool
) -> None:
    """If the worker is killed between two transactions, the items that are not recorded yet stay due."""
    now = clock.now()
    with transaction.atomic():
        sent = {user: _notify_member(user, items, wakes=wakes) for user, items in by_user.items()}
        _record(handled[:RECORDED_AT_ONCE], sent, now)
    for start in range(RECORDED_AT_ONCE, len(handled), RECORDED_AT_ONCE):
        _record(handled[start : start + RECORDED_AT_ONCE], sent, now)
    _cancel_replaced_messages()


@transaction.atomic(savepoint=False)
def _record(
    handled: list[tuple[DueItem, ringing.Responders]], sent: dict[User, messages_actions.Notified], now: datetime
) -> None:
    told = {each.item.key: audience.users for each, audience in handled}
    escalations = {
        item.key: Escalation(
            key=item.key,
            territory_id=item.territory_id,
            unattended_since=item.unattended_since or now,
            is_urgent=item.wakes,
            is_guessed=item.is_guessed,
            is_with_author=audience.is_with_author,
            rounds=round_,
            notified_at=now,
        )
        for (_label, item, round_), audience in handled
    }
    fields = ["territory", "unattended_since", "is_urgent", "is_guessed", "is_with_author", "rounds", "notified_at"]
    saved = Escalation.objects.bulk_create(
        escalations.values(), update_conflicts=True, unique_fields=["key"], update_fields=fields
    )
    notices = [(each.pk, sent[user]) for each in saved for user in told[each.key]]
    emails = {(pk, email.pk) for pk, notice in notices for email in notice.emails}
    texts = {(pk, text.pk) for pk, notice in notices for text in notice.sms}
    _replace_links(Escalation.emails.through, "outgoingemail_id", saved, emails)
    _replace_links(Escalation.sms.through, "outgoingsms_id", saved, texts)


def _replace_links(link: Any, column: str, escalations: list[Escalation], pairs: set[tuple[int, int]]) -> None:
    link.objects.filter(escalation__in=escalations).delete()
    core_actions.insert_rows(link, ["escalation_id", column], sorted(pairs))


@transaction.atomic
def _cancel_replaced_messages() -> None:
    """Cancel the queued reminders that are now outdated, so that they do not all arrive after an outage."""
    current = Escalation.emails.through.objects.values("outgoingemail")
    messages_actions.cancel_emails(OutgoingEmail.objects.filter(template=Template.OPEN_ITEMS).exclude(pk__in=current))
    queued = sms_queries.select_queued().filter(priority__lt=Priority.BULK, batch__startswith=DANGER_KEY)
    sms_enqueue.fail_queued(
        queued.exclude(pk__in=Escalation.sms.through.objects.values("outgoingsms")), ErrorType.EXPIRED
    )


def _notify_member(user: User, due: list[DueItem], *, wakes: bool) -> messages_actions.Notified:
    """Titles are left out of both messages, because they may contain names and addresses."""
    # This key prevents a duplicate if two workers find the same items.
    rounds = " ".join(f"{item.key}/{item.unattended_since}/{round_}" for _label, item, round_ in due)
    whole_list = reverse("crisis:open_items" if list_visible_territory_ids(user) else "moderation:queue")
    context = {
        "count": len(due),
        # The email may arrive late after a mail outage.
        "as_of": formats.date_format(timezone.localtime(clock.now()), "d/m H:i"),
        "urgent_count": len(due) if wakes else 0,
        "is_reminder": all(round_ > 1 for _label, _item, round_ in due),
        "kinds": list(Counter(label for label, _item, _round in due).items()),
        "items": [
            {"label": label, "status": item.status, "is_urgent": item.is_urgent, "path": item.url}
            for label, item, _round in due[:MAX_LINKS]
        ],
        "path": whole_list,
    }
    key = (DANGER_KEY if wakes else DIGEST_KEY) + hashlib.sha256(rounds.encode()).hexdigest()[:40]
    territory = Territory.objects.get(pk=due[0].item.territory_id)
    if wakes:
        waking.queue_call(user=user, territory=territory, key=key)
    return messages_actions.notify(
        to=[user],
        key=key,
        territory=territory,
        text=sms.compose_message([_("URGENT"), *_summarize_items(due)]) if wakes else "",
        path=due[0].item.url if len(due) == 1 else whole_list,
        email=messages_actions.Email(template=Template.OPEN_ITEMS, context=context),
        is_urgent=wakes,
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
