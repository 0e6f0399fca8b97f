"""Publish, correct, retract and end notices: public statements that a reported event (a signal) is true or false."""

from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.crisis import queries, rules
from boucle.during.crisis.enums import Channel, Direction, Topic, VerificationLevel
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.log.actions.entries import EntryDraft
from boucle.during.crisis.models import Notice, Room, Signal, Zone
from boucle.during.crisis.signals import locks
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals import rules as signals_rules
from boucle.during.crisis.signals.notices.content import DATETIME_FIELDS, PLAIN_FIELDS
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Origin, Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import SYSTEM, NotAllowedError, Principal
from boucle.foundation.live import actions as live_actions
from boucle.foundation.privacy import addresses as privacy_addresses
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions

DECIMALS = 3  # of a degree: about 100 m, a street rather than a house


@transaction.atomic
def publish_notice(*, signal: Signal, user: User, content: dict[str, Any], role: str = "") -> Notice:
    """Publish or correct a signal's notice.

    `content` has `title`, `text`, `territory`, `address`, `lat`, `lon`, `topic`, `since` and `until`. For a denial, it
    also has `said` (the rumour) and `seen` (where it circulates).

    Raises NotAllowedError unless the signal is confirmed or denied, and PermissionDenied if the user may not publish.
    """
    locked = locks.lock_signal(signal, user)
    rules.check_publish(locked.room, user)
    if locked.verification_level not in signals_queries.DECIDED_LEVELS:
        raise NotAllowedError(signals_rules.get_unverified_error())
    cleaned = _clean_content(locked, content)
    if (
        locked.verification_level == VerificationLevel.CONFIRMED
        and locked.notices.published().filter(is_denial=True).exists()
    ):
        retract_notices(signal=locked, user=user, role=role)
    if locked.topic == Topic.OTHER and "topic" in cleaned:  # so that a closed road shows on the room's map
        Signal.objects.filter(pk=locked.pk).update(topic=cleaned["topic"])
    current = find_correctable_notice(locked)
    if current is not None:
        _correct_notice(current, cleaned, user)
        notice = current
        template = site_gettext("Correction published: “%(title)s”.")
    else:
        row = _propose_notice(locked.room, cleaned, user)
        lifecycle_actions.publish(contribution=row, by=Principal(user=user))
        notice = Notice.objects.get(pk=row.pk)
        template = site_gettext("Notice published: “%(title)s”.")
    _log_and_broadcast(locked, template % {"title": cleaned["title"]}, user, role)
    return notice


def _clean_content(signal: Signal, content: dict[str, Any]) -> dict[str, Any]:
    """Validate the content and blur its location to a street: no house number, rounded coordinates."""
    is_denial = signal.verification_level == VerificationLevel.DENIED
    cleaned = {**content, "is_denial": is_denial, "signal": signal.pk}
    cleaned["title"] = core_text.clean_line(content.get("title", ""))
    cleaned["said"] = core_text.clean_line(content.get("said", "")) if is_denial else ""
    cleaned["seen"] = core_text.clean_line(content.get("seen", "")) if is_denial else ""
    cleaned["text"] = core_text.clean(content.get("text", ""))
    cleaned["address"] = privacy_addresses.strip_house_number(core_text.clean_line(content.get("address", "")))
    cleaned["lat"], cleaned["lon"] = (_round_degrees(content.get(name)) for name in ("lat", "lon"))
    if not cleaned["title"]:
        raise NotAllowedError(_("Enter the verified information in one sentence."))
    if is_denial and not cleaned["said"]:
        raise NotAllowedError(_("Enter the rumour to deny."))
    return cleaned


def _round_degrees(degrees: float | None) -> float | None:
    return None if degrees is None else round(degrees, DECIMALS)


def find_correctable_notice(signal: Signal) -> Notice | None:
    """Return the signal's latest notice if it can still be corrected, meaning that it is published or expired.

    A retracted notice cannot be corrected, nor can the denial of a signal that has since been confirmed.
    """
    notice = signal.notices.select_related("contribution__territory").order_by("-pk").first()
    if notice is not None and notice.is_denial and signal.verification_level == VerificationLevel.CONFIRMED:
        return None
    if notice is None or notice.contribution.state == State.PUBLISHED:
        return notice
    last = notice.contribution.transitions.order_by("-number").first()
    is_over = notice.contribution.state == State.ARCHIVED and last is not None and last.reason == Reason.OUTDATED
    return notice if is_over else None


def _propose_notice(room: Room, content: dict[str, Any], user: User) -> Contribution:
    situation = room.situation
    result = lifecycle_actions.propose(
        kind="notice",
        territory=situation.territory,
        situation=situation,
        content={"territory": situation.territory.code, **content},
        by=Principal(user=user),
        origin=Origin.STAFF,
    )
    return result.contribution


def _correct_notice(notice: Notice, content: dict[str, Any], user: User) -> None:
    """Revise a notice. The user is treated as its author, so that any publisher can correct a colleague's notice."""
    row = notice.contribution
    if row.state == State.ARCHIVED:
        row = lifecycle_actions.restore(contribution=row, by=Principal(user=user))
    row = lifecycle_actions.revise(contribution=row, content=content, by=Principal(user=user, author_of=row.uid))
    if row.has_waiting_revision:
        lifecycle_actions.publish(contribution=row, by=Principal(user=user))
    notice.refresh_from_db()


@transaction.atomic
def end_notice(*, notice: Notice, user: User, role: str = "") -> Notice:
    """Mark the notice as over and archive it. Raise NotAllowedError if it is not published."""
    assert notice.signal is not None, "a notice comes from a signal"
    locked = locks.lock_signal(notice.signal, user)
    rules.check_publish(locked.room, user)
    row = Contribution.objects.get(pk=notice.pk)
    if row.state != State.PUBLISHED:
        raise NotAllowedError(_("This information is no longer shown: it has ended or been withdrawn."))
    archive_as_over(notice=notice, user=user)
    _log_and_broadcast(locked, site_gettext("End published: “%(title)s”.") % {"title": row.title}, user, role)
    return notice


def archive_as_over(*, notice: Notice, user: User, is_certain: bool = True) -> None:
    """Set the notice's end to now and archive it, in the caller's transaction. Does nothing unless it is published.

    Without `is_certain` it gets no end, so the public reads that it may still be true.
    """
    row = Contribution.objects.get(pk=notice.pk)
    if row.state == State.PUBLISHED:
        if is_certain:
            _correct_notice(notice, {"until": clock.now().isoformat()}, user)
        lifecycle_actions.archive(contribution=row, by=Principal(user=user), reason=Reason.OUTDATED)


def publish_zone_notice(*, zone: Zone, user: User, content: dict[str, Any], point: tuple[float, float] | None) -> None:
    """Publish a zone's notice, in the caller's transaction.

    The notice needs no verified signal, because staff recorded the zone themselves.
    """
    lat, lon = map(_round_degrees, point or (None, None))
    row = _propose_notice(zone.room, {**content, "lat": lat, "lon": lon}, user)
    zone.notice_id = row.pk
    zone.save(update_fields=["notice"])
    lifecycle_actions.publish(contribution=row, by=Principal(user=user))


def retract_notices(*, signal: Signal, user: User, role: str = "") -> None:
    """Archive the signal's published notices as unverifiable, in the caller's transaction.

    Raises NotAllowedError if there is a notice to archive and the user may not publish.
    """
    public = Contribution.objects.filter(notice__signal=signal, state=State.PUBLISHED)
    rows = list(public.select_related("territory", "situation"))
    if rows and not rules.can_publish(signal.room, user):
        raise NotAllowedError(
            _("A notice about this is published: ask someone authorised to publish to reverse the decision.")
        )
    for row in rows:
        lifecycle_actions.archive(contribution=row, by=Principal(user=user), reason=Reason.UNVERIFIABLE)
        _log_and_broadcast(signal, site_gettext("Publicly withdrawn: “%(title)s”.") % {"title": row.title}, user, role)


def invalidate_public_pages(signal: Signal) -> None:
    """Invalidate the cached pages of the notices that deny this signal.

    Those pages show whether staff are checking the rumour again.
    """
    if territory_ids := list(signal.notices.filter(is_denial=True).values_list("contribution__territory", flat=True)):
        territories_actions.bump_revisions(territory_ids=territory_ids)


def archive_expired_notices() -> int:
    expired = Contribution.objects.filter(kind="notice", state=State.PUBLISHED, notice__until__lte=clock.now())
    rows = list(expired.select_related("territory", "situation").order_by("pk")[:200])
    for row in rows:
        lifecycle_actions.archive(contribution=row, by=SYSTEM, reason=Reason.OUTDATED)
    return len(rows)


def archive_denials(*, situation: Situation) -> None:
    """Archive a closed situation's denials of rumours, because nobody checks any more that they still hold.

    A denial that is already in doubt stays published, since its page warns that the rumour may be true.
    """
    denials = Contribution.objects.filter(situation=situation, state=State.PUBLISHED, notice__is_denial=True)
    for row in denials.filter(Q(notice__signal=None) | Q(notice__signal__verification_level=VerificationLevel.DENIED)):
        lifecycle_actions.archive(contribution=row, by=SYSTEM, note=site_gettext("The situation is closed."))


def _log_and_broadcast(signal: Signal, text: str, user: User, role: str) -> None:
    room = signal.room
    direction = Direction.INSIDE if queries.is_exercise(room) else Direction.OUT
    draft = EntryDraft(
        text, signal=signal, direction=direction, channel=Channel.WEB, recipient=site_gettext("the population")
    )
    entries.create_entry(room=room, draft=draft, user=user, role=role)
    live_actions.broadcast(room.channel, what="notice", id=signal.pk)


def save_notice_content(contribution: Contribution, content: dict[str, Any]) -> None:
    """Save the fields in `content`. The signal is set at creation and never changes."""
    notice = Notice.objects.filter(pk=contribution.pk).first() or Notice(contribution=contribution)
    for name in PLAIN_FIELDS:
        if name in content:
            setattr(notice, name, content[name])
    for name in DATETIME_FIELDS:
        if name in content:
            setattr(notice, name, datetime.fromisoformat(content[name]) if content[name] else None)
    if notice._state.adding:
        notice.signal_id = content.get("signal") or None
    notice.save(force_insert=notice._state.adding)
