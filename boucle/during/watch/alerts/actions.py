"""An alert is written, changed, thrown away; approved by somebody else, it is public and changes no more.

An update or an end is an alert of its own, which follows the one before. Everything that touches the alerts of a room
holds the room's row: two people never approve two updates of one alert."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.watch import actions, rules
from boucle.during.watch.alerts import approvers, beginnings, lists
from boucle.during.watch.alerts.engine import words
from boucle.during.watch.enums import (
    CapCertainty,
    CapMessageType,
    CapSeverity,
    CapStatus,
    CapUrgency,
    Channel,
    Direction,
    Priority,
)
from boucle.during.watch.log import lines
from boucle.during.watch.models import PublicAlert, Room
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live
from boucle.foundation.situations.actions import situation as situations
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory

STATUSES = {Nature.EXERCISE: CapStatus.EXERCISE, Nature.TEST: CapStatus.TEST}
LONGEST = timedelta(days=7)


@dataclass(frozen=True)
class AlertDraft:
    """What somebody wrote. Without communes nor circle, it holds in the whole territory of the situation."""

    uid: UUID  # of the form: sent twice, it is one
    texts: Sequence[Mapping[str, Any]]  # the first one in the language of the room
    begins_at: datetime
    expires_at: datetime
    event: str = words.OTHER  # a code of data/alert_words.json
    steps: Sequence[str] = ()  # codes of the ready ones
    communes: Sequence[Territory] = ()  # with a circle: those that it touches
    circle: str = ""
    urgency: CapUrgency | str = CapUrgency.IMMEDIATE
    severity: CapSeverity | str = CapSeverity.SEVERE
    certainty: CapCertainty | str = CapCertainty.OBSERVED


class Outdated(NotPossible):
    """Somebody else wrote the alert since the page was opened."""


@transaction.atomic
def write_alert(
    *,
    room: Room,
    user: User,
    draft: AlertDraft,
    follows: PublicAlert | None = None,
    is_end: bool = False,
) -> PublicAlert:
    """A draft, which only the room reads; one that follows another updates it, or ends it.

    Raises NotPossible for an alert that another one follows already."""
    rules.check_enter(room, user)
    locked = actions.lock_room(room)
    there = PublicAlert.objects.filter(uid=draft.uid, room=locked).first()
    if there is not None:
        return there
    check_situation(locked, follows)
    if follows is not None:
        check_last(follows)
    alert = PublicAlert(uid=draft.uid, room=locked, type=find_type(follows, is_end=is_end), follows=follows)
    return request_approval(keep_alert(alert, user, draft))


@transaction.atomic
def change_alert(*, alert: PublicAlert, user: User, draft: AlertDraft, seen: datetime | None) -> PublicAlert:
    """Other words for a draft; whoever writes last is its writer. `seen`: when it was written, as the form knew it."""
    rules.check_enter(alert.room, user)
    return request_approval(keep_alert(lock_draft(alert, seen), user, draft))


@transaction.atomic
def discard_alert(*, alert: PublicAlert, user: User) -> None:
    """Thrown away before anybody approved it; gone already, nothing happens."""
    rules.check_enter(alert.room, user)
    actions.lock_room(alert.room)
    if PublicAlert.objects.filter(pk=alert.pk, sent_at=None).delete()[0]:
        live.tell_channel(alert.room.channel, what="alert", id=alert.pk)


@transaction.atomic
def approve_alert(
    *, alert: PublicAlert, user: User, role: str = "", seen: datetime | None = None, override_reason: str = ""
) -> PublicAlert:
    """From now on it is public, unless it belongs to an exercise. Its own writer needs an `override_reason`, which is
    logged. Raises NotPossible without one, if it changed since the page was opened, or if its end is past."""
    rules.check_tell(alert.room, user)
    sent = PublicAlert.objects.filter(pk=alert.pk, sent_at__isnull=False).first()
    if sent is not None and sent.approved_by_id == user.pk:
        return sent
    locked = lock_draft(alert, seen)
    now = clock.now()
    check_situation(locked.room, locked.follows)
    if locked.expires_at <= now:
        raise NotPossible(_("This alert would be over already. Change its end first."))
    if locked.follows is not None:
        check_last(locked.follows)
    locked.status = find_status(locked.room)
    locked.approved_by, locked.sent_at = user, now
    locked.override_reason = approvers.clean_reason(override_reason) if locked.written_by_id == user.pk else ""
    save_alert(locked)
    approvers.cancel_requests(locked.uid)
    write_sending(locked, user, role)
    situations.show(locked.room.situation)
    live.tell_channel(locked.room.channel, what="alert", id=locked.pk)
    return locked


@transaction.atomic
def cancel_alert(*, alert: PublicAlert, user: User, reason: str) -> PublicAlert:
    """Publish the standard end of an alert at once, as a CAP Cancel; `reason` is logged as an override."""
    draft = AlertDraft(
        uid=ids.uuid7(),
        texts=[beginnings.build_end_text(text) for text in alert.texts],
        begins_at=clock.now(),
        expires_at=beginnings.round_end(beginnings.END_HOURS),
        event=words.find_event(alert.event),
        steps=[words.ALL_CLEAR],
        communes=list(alert.communes.all()),
        circle=alert.circle,
        urgency=CapUrgency.PAST,
        severity=alert.severity,
        certainty=alert.certainty,
    )
    cancel = PublicAlert(uid=draft.uid, room=alert.room, type=CapMessageType.CANCEL, follows=alert)
    return approve_alert(alert=keep_alert(cancel, user, draft), user=user, override_reason=reason)


def request_approval(alert: PublicAlert) -> PublicAlert:
    approvers.notify_approvers(
        room=alert.room,
        uid=alert.uid,
        writer_id=alert.written_by_id,
        subject=_("Alert awaiting your approval: %(what)s") % {"what": alert.texts[0]["headline"]},
        path=reverse("watch:alert", args=[alert.room_id, alert.pk]),
    )
    return alert


def write_sending(alert: PublicAlert, user: User, role: str) -> None:
    """What was told to the public is in the log by itself; whoever was asked to renew it has answered."""
    settled = lists.find_reminder(alert.follows) if alert.follows else None
    if alert.override_reason:
        text = _("Published without a second approval: %(what)s") % {"what": alert.texts[0]["headline"]}
        settled = approvers.log_override(
            room=alert.room, user=user, role=role, text=text, reason=alert.override_reason, settles=settled
        )
    said = {
        CapMessageType.ALERT: _("Alert to the public: %(what)s"),
        CapMessageType.UPDATE: _("New words of the alert: %(what)s"),
        CapMessageType.CANCEL: _("End of the alert: %(what)s"),
    }[CapMessageType(alert.type)]
    draft = lines.LineDraft(
        said % {"what": alert.texts[0]["headline"]},
        direction=Direction.OUT,
        channel=Channel.WEB,
        recipient=_("the public"),
        priority=Priority.URGENT,
        settles=settled,
        is_follow_up=True,
    )
    lines.write_line(room=alert.room, draft=draft, user=user, role=role)


def keep_alert(alert: PublicAlert, user: User, draft: AlertDraft) -> PublicAlert:
    now = clock.now()
    check_times(draft, now)
    alert.status = find_status(alert.room)
    alert.event = words.say_event(draft.event, draft.texts[0]["language"])
    alert.category = words.find_category(draft.event)
    alert.responses = words.list_responses(draft.steps)
    alert.texts = [dict(text) for text in draft.texts]
    alert.urgency, alert.severity, alert.certainty = draft.urgency, draft.severity, draft.certainty
    alert.begins_at, alert.expires_at, alert.circle = draft.begins_at, draft.expires_at, draft.circle
    alert.written_by, alert.written_at = user, now
    save_alert(alert)
    alert.communes.set(draft.communes)
    live.tell_channel(alert.room.channel, what="alert", id=alert.pk)
    return alert


def save_alert(alert: PublicAlert) -> None:
    """Raises NotPossible with the sentence of the constraint that it would break."""
    try:
        alert.validate_constraints()
    except ValidationError as refusal:
        raise NotPossible(" ".join(refusal.messages)) from refusal
    alert.save()


def find_type(follows: PublicAlert | None, *, is_end: bool) -> CapMessageType:
    if follows is None:
        return CapMessageType.ALERT
    return CapMessageType.CANCEL if is_end else CapMessageType.UPDATE


def find_status(room: Room) -> CapStatus:
    """Nobody types it: an alert of an exercise or a test is never an actual one."""
    return STATUSES.get(Nature(room.situation.nature), CapStatus.ACTUAL)


def lock_draft(alert: PublicAlert, seen: datetime | None) -> PublicAlert:
    room = actions.lock_room(alert.room)
    locked = PublicAlert.objects.select_related("follows").filter(pk=alert.pk).first()
    if locked is None:
        raise NotPossible(_("Somebody threw this alert away meanwhile."))
    locked.room = room
    if locked.sent_at is not None:
        raise NotPossible(_("This alert is sent: it changes no more. Write an update."))
    if seen is not None and seen != locked.written_at:
        raise Outdated(_("Somebody changed this alert since you opened it. Read it again."))
    return locked


def check_situation(room: Room, follows: PublicAlert | None) -> None:
    """An alert that was kept in force at closing can still be updated or ended."""
    if room.situation.is_closed and (follows is None or follows.expires_at <= clock.now()):
        raise NotPossible(_("This situation is closed: reopen it to publish a new alert."))


def check_last(followed: PublicAlert) -> None:
    """One alert has one follower: whoever reads the first one finds the last."""
    if followed.sent_at is None or followed.type == CapMessageType.CANCEL:
        raise NotPossible(_("Only an alert that is sent can be updated or ended."))
    if followed.followed_by.filter(sent_at__isnull=False).exists():
        raise NotPossible(_("This alert has been updated or ended meanwhile: go on from the latest one."))


def check_times(draft: AlertDraft, now: datetime) -> None:
    if draft.expires_at <= now:
        raise NotPossible(_("Choose an end that is still to come."))
    if draft.expires_at - now > LONGEST:
        raise NotPossible(_("An alert lasts a week at most: somebody renews it if it still holds."))
