"""Create, edit, discard and approve alerts. Once approved, an alert is public and immutable.

An update or a cancellation is a new alert that follows the previous one. Every write locks the room's row, so that two
updates of one alert cannot both be approved.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid5

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, events, rules
from boucle.during.crisis.alerts import (
    approvers,
    display,
    evacuations,
    initial_data,
    named_shelters,
    proposals,
    queries,
    reach,
)
from boucle.during.crisis.alerts.actions import outdated
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.proposals import Proposal
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.enums import (
    CapCertainty,
    CapMessageType,
    CapSeverity,
    CapStatus,
    CapUrgency,
    Channel,
    Direction,
    Priority,
)
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import PublicAlert, Room, Zone
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.teams.actions import evidence
from boucle.during.crisis.teams.engine import Act
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, ids
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.addresses import street_lines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

CAP_STATUS_BY_NATURE = {Nature.EXERCISE: CapStatus.EXERCISE, Nature.TEST: CapStatus.TEST}
MAX_DURATION = timedelta(days=7)


@dataclass(frozen=True)
class AlertDraft:
    """An alert's input. Without an area, it covers the situation's whole territory."""

    uid: UUID  # the form's idempotency key
    texts: Sequence[Mapping[str, Any]]  # the first is in the room's language
    begins_at: datetime
    expires_at: datetime
    event: str = phrases.OTHER_EVENT  # a code in data/alert_words.json
    steps: Sequence[str] = ()  # codes of preset steps
    communes: Sequence[Territory] = ()  # for a circle or a polygon, the communes that it intersects
    circle: str = ""
    centre: str = ""
    polygon: str = ""
    streets: Sequence[street_lines.Line] = ()
    exclusions: Sequence[Mapping[str, Any]] = ()  # see `evacuations.Exclusion`
    is_silent: bool = False
    urgency: CapUrgency | str = CapUrgency.IMMEDIATE
    severity: CapSeverity | str = CapSeverity.SEVERE
    certainty: CapCertainty | str = CapCertainty.OBSERVED
    proposal: Proposal | None = None  # of an order


class StaleAlertError(NotAllowedError):
    """The alert was edited since the page was opened."""


@transaction.atomic
def create_alert(
    *,
    room: Room,
    user: User,
    draft: AlertDraft,
    follows: PublicAlert | None = None,
    is_end: bool = False,
) -> PublicAlert:
    """Create a draft alert, visible only in the room.

    `follows` is an earlier alert that the draft updates or, with `is_end`, cancels. Raise NotAllowedError if that
    earlier alert has already been replaced.
    """
    rules.check_operate(room, user)
    locked = actions.lock_room(room)
    if replay := form_keys.find_replay(PublicAlert, draft.uid, "uid", room=locked):
        return replay
    _check_situation_allows_alert(locked, follows)
    if follows is not None:
        _check_is_latest(follows)
    alert = PublicAlert(uid=draft.uid, room=locked, type=get_message_type(follows, is_end=is_end), follows=follows)
    return _request_approval(_save_draft(alert, user, draft))


@transaction.atomic
def update_alert(*, alert: PublicAlert, user: User, draft: AlertDraft, seen: datetime | None) -> PublicAlert:
    """Edit a draft, and make the user its writer.

    `seen` is the draft's `written_at` when the form was opened. Raises StaleAlertError if the draft has changed since.
    """
    rules.check_operate(alert.room, user)
    locked = _lock_draft(alert, seen)
    locked.zone = None  # the edit may change its area
    return _request_approval(_save_draft(locked, user, draft))


@transaction.atomic
def discard_alert(*, alert: PublicAlert, user: User) -> None:
    rules.check_operate(alert.room, user)
    actions.lock_room(alert.room)
    if PublicAlert.objects.filter(pk=alert.pk, sent_at=None).delete()[0]:
        approvers.cancel_approval_requests(alert.uid)
        live_actions.broadcast(alert.room.channel, what="alert", id=alert.pk)


@transaction.atomic
def approve_alert(
    *,
    alert: PublicAlert,
    user: User,
    role: str = "",
    seen: datetime | None = None,
    override_reason: str = "",
    accepted_shelter_ids: Collection[int] = (),
) -> PublicAlert:
    """Approve a draft alert, with the order that it gives, widens or ends. Outside an exercise, this publishes both.

    Raise NotAllowedError if its writer gives no `override_reason`, if it has expired or changed since it was `seen`,
    or if it names a full or closed shelter that is not in `accepted_shelter_ids`.
    """
    rules.check_publish(alert.room, user)
    sent = PublicAlert.objects.filter(pk=alert.pk, sent_at__isnull=False).first()
    if sent is not None and sent.approved_by_id == user.pk:
        return sent
    locked = _lock_draft(alert, seen)
    _check_approvable(locked, accepted_shelter_ids)
    locked.communes.set(reach.keep_reachable(locked, list(locked.communes.all())))
    proposal = _prepare_order(locked, proposals.get_proposal(locked))
    reach.check_order(locked)
    locked.proposal = None
    locked.status = _get_cap_status(locked.room)
    locked.approved_by = user
    locked.sent_at = clock.now()
    locked.override_reason = approvers.clean_reason(override_reason) if locked.written_by_id == user.pk else ""
    _validate_and_save(locked)
    approvers.cancel_approval_requests(locked.uid)
    events.alert_approved.send(PublicAlert, alert=locked, proposal=proposal, user=user, role=role)
    dispatch.start_dispatch(locked)
    verification.reopen_contradicted_denials(locked)
    _log_publication(locked, user, role)
    _log_in_communes(locked)
    if proposal is not None and proposal.kept_streets:
        _announce_remainder(locked, proposal, user)
    situations_actions.invalidate_pages(locked.room.situation)
    live_actions.broadcast(locked.room.channel, what="alert", id=locked.pk)
    return locked


def foresee_end(draft: PublicAlert) -> None:
    """Give the draft of a return the words that approving it now would publish. Nothing is saved."""
    if draft.sent_at is None and draft.type == CapMessageType.CANCEL:
        _prepare_order(draft, proposals.get_proposal(draft))
        _drop_false_all_clear(draft)


@transaction.atomic
def cancel_alert(*, alert: PublicAlert, user: User, reason: str) -> PublicAlert:
    """Publish a standard all-clear (a CAP Cancel) for the alert, without a second approver. `reason` is logged."""
    draft = build_cancel_draft(alert)
    cancel = PublicAlert(uid=draft.uid, room=alert.room, type=CapMessageType.CANCEL, follows=alert)
    return approve_alert(alert=_save_draft(cancel, user, draft), user=user, override_reason=reason)


def cancel_alerts_of_order(*, zone: Zone, user: User, **kwargs: Any) -> None:
    """However an order was ended, no alert goes on giving it."""
    for alert in queries.list_order_alerts(zone):
        if not (alert.has_expired and zone.room.situation.is_closed):
            cancel_alert(alert=alert, user=user, reason=site_gettext("The order has ended."))


def build_cancel_draft(
    alert: PublicAlert, kept_streets: Sequence[str] = (), lifted_ids: Sequence[int] = ()
) -> AlertDraft:
    """Return the standard end of an alert. That of an order may leave `kept_streets` under it, or lift others."""
    order = queries.find_order(alert)
    kept = proposals.split_streets(order, kept_streets)[0] if order else []
    streets = [each for each in alert.list_stretches() if each not in kept]
    texts = initial_data.build_all_clear_texts(alert, [each.label for each in streets] if kept else ())
    proposal = Proposal(order.kind, kept_streets=list(kept_streets), lifted_ids=list(lifted_ids)) if order else None
    return replace(
        _copy_draft(alert),
        texts=texts,
        expires_at=initial_data.compute_expiry(initial_data.ALL_CLEAR_HOURS),
        steps=[initial_data.get_end_step(order or alert.zone)],
        streets=streets,
        urgency=CapUrgency.PAST,
        is_silent=alert.is_silent and not order,
        proposal=proposal,
    )


def _copy_draft(alert: PublicAlert) -> AlertDraft:
    names = "texts circle centre polygon exclusions is_silent urgency severity certainty".split()
    return AlertDraft(
        uid=ids.uuid7(),
        begins_at=clock.now(),
        expires_at=max(alert.expires_at, initial_data.compute_expiry(initial_data.DEFAULT_HOURS)),
        event=phrases.find_event_code(alert.event),
        steps=phrases.list_step_codes(alert.texts[0]["steps"]),
        communes=list(alert.communes.all()),
        streets=alert.list_stretches(),
        **{name: getattr(alert, name) for name in names},
    )


def _announce_remainder(end: PublicAlert, proposal: Proposal, user: User) -> None:
    """Publish the order again for the streets that it still holds. Their residents already have it: no SMS leaves."""
    assert end.follows is not None
    former = end.follows
    place = end.room.situation.territory
    streets = [each for each in former.list_stretches() if each.label not in end.streets]
    labels = [each.label for each in streets]
    texts = [
        text | {"headline": initial_data.build_default_headline(text["event"], labels, [], place, text["language"])}
        for text in former.texts
    ]
    zone = queries.find_order(former)
    shelter_id = zone.shelter_id if zone else None
    draft = replace(
        _copy_draft(former), texts=texts, streets=streets, is_silent=True, proposal=Proposal(proposal.kind, shelter_id)
    )
    rest = _save_draft(PublicAlert(uid=draft.uid, room=end.room, zone=zone), end.written_by, draft)
    shelter_ids = [each.pk for each in named_shelters.list_named(rest)]
    approve_alert(alert=rest, user=user, override_reason=end.override_reason, accepted_shelter_ids=shelter_ids)


def _request_approval(alert: PublicAlert) -> PublicAlert:
    is_order = alert.proposal is not None
    subject = _("Order awaiting your approval: %(what)s") if is_order else _("Alert awaiting your approval: %(what)s")
    approvers.notify_approvers(
        room=alert.room,
        uid=alert.uid,
        writer_id=alert.written_by_id,
        subject=subject % {"what": alert.texts[0]["headline"]},
        is_urgent=is_order,
        path=reverse("crisis:alert", args=[alert.room_id, alert.pk]),
    )
    return alert


@site_language()
def _log_publication(alert: PublicAlert, user: User, role: str) -> None:
    """Log that the alert was published, and resolve the reminders about the alert that it replaces.

    If the alert is new, rather than an update or a cancellation, also note it on the task of alerting the public.
    """
    settled = queries.find_reminder(alert.follows) if alert.follows else None
    is_remainder = (
        alert.is_silent and alert.follows is None and alert.zone is not None and alert.zone.alerts.count() > 1
    )
    if alert.override_reason and not is_remainder:  # the partial return that it completes has logged the exception
        text = _("Published without a second approval: %(what)s") % {"what": alert.texts[0]["headline"]}
        settled = approvers.log_override(
            room=alert.room, user=user, role=role, text=text, reason=alert.override_reason, settles=settled
        )
    draft = entries.EntryDraft(
        f"{_format_publication(alert).rstrip('.')}. {display.summarize(alert)}",
        direction=Direction.OUT,
        channel=Channel.WEB,
        recipient=_("the public"),
        priority=Priority.URGENT,
        settles=settled,
        is_follow_up=True,
    )
    entries.create_entry(room=alert.room, draft=draft, user=user, role=role)
    if alert.follows is not None:
        outdated.settle_questions(alert.follows)
    if alert.type == CapMessageType.ALERT:
        evidence.add_task_evidence(situation_id=alert.room_id, act=Act.ALERT, text=_format_publication(alert))


@site_language()
def _log_in_communes(alert: PublicAlert) -> None:
    """A commune's staff must know what the group has told their residents."""
    group = alert.room.situation.territory
    for room in queries.list_rooms_reached(alert) if group.level != Level.COMMUNE else ():
        draft = entries.EntryDraft(
            f"{_format_publication(alert).rstrip('.')}. {display.summarize(alert)}",
            uid=uuid5(alert.uid, f"told {room.pk}"),
            direction=Direction.IN,
            sender=group.name,
            priority=Priority.URGENT,
            is_follow_up=True,
        )
        entries.create_entry(room=room, draft=draft)


def _format_publication(alert: PublicAlert) -> str:
    headline = alert.texts[0]["headline"]
    language = alert.texts[0]["language"]
    names_its_end = alert.zone_id or headline.startswith(phrases.get_phrase("over", language))
    if alert.type == CapMessageType.CANCEL and names_its_end:
        return str(headline)
    template = {
        CapMessageType.ALERT: _("Alert to the public: %(what)s"),
        CapMessageType.UPDATE: _("Alert updated: %(what)s"),
        CapMessageType.CANCEL: _("End of the alert: %(what)s"),
    }[CapMessageType(alert.type)]
    return template % {"what": headline}


def _save_draft(alert: PublicAlert, user: User, draft: AlertDraft) -> PublicAlert:
    now = clock.now()
    _check_expiry(draft, now)
    alert.status = _get_cap_status(alert.room)
    alert.event = phrases.get_event_label(draft.event, draft.texts[0]["language"])
    alert.category = phrases.get_cap_category(draft.event)
    alert.responses = phrases.list_response_types(draft.steps)
    alert.texts = [dict(text) for text in draft.texts]
    alert.urgency = draft.urgency
    alert.severity = draft.severity
    alert.certainty = draft.certainty
    alert.begins_at = draft.begins_at
    alert.expires_at = draft.expires_at
    alert.circle = draft.circle
    alert.polygon = draft.polygon
    alert.set_stretches(street_lines.read_stretches(draft.streets, alert.room.situation.territory, draft.communes))
    alert.is_silent = draft.is_silent
    alert.exclusions = [dict(each) for each in draft.exclusions]
    alert.proposal = None
    alert.centre = draft.centre
    alert.written_by = user
    alert.written_at = now
    _validate_and_save(alert)
    alert.communes.set(reach.keep_reachable(alert, draft.communes))
    if proposal := _prepare_order(alert, draft.proposal):
        alert.proposal = proposal.serialize()
    alert.save(update_fields=["zone", "proposal", "exclusions", "texts"])
    reach.check_order(alert)
    live_actions.broadcast(alert.room.channel, what="alert", id=alert.pk)
    return alert


def _prepare_order(alert: PublicAlert, proposal: Proposal | None) -> Proposal | None:
    """Find the order that a draft is about, and whom it must leave out. Both may change while it waits."""
    alert.zone = queries.find_order(alert.follows or alert)
    if alert.type == CapMessageType.CANCEL and alert.zone is None:
        if alert.follows and alert.follows.zone:  # the order was ended from the map
            proposals.name_what_ends(alert, alert.follows.zone)
        return None
    proposal = proposal or proposals.infer_proposal(alert)
    if proposal is not None:
        alert.exclusions = proposals.list_exclusions(alert, proposal)
    else:
        alert.exclusions = [*alert.exclusions, *evacuations.list_contradicted(alert)]
    if alert.type == CapMessageType.CANCEL and alert.zone is not None:
        proposals.name_what_ends(alert, alert.zone)
        proposals.set_stay_steps(alert, alert.zone, proposal or Proposal(alert.zone.kind))
    return proposal


def _drop_false_all_clear(alert: PublicAlert) -> None:
    """Remove the all-clear instruction from a cancellation if another alert or crisis is still under way."""
    if alert.type == CapMessageType.CANCEL and alert.status == CapStatus.ACTUAL and queries.has_other_danger(alert):
        for text in alert.texts:
            all_clear = phrases.list_step_labels([phrases.ALL_CLEAR], text["language"])
            text["steps"] = [step for step in text["steps"] if step not in all_clear]


def _validate_and_save(alert: PublicAlert) -> None:
    _drop_false_all_clear(alert)
    try:
        alert.validate_constraints()
    except ValidationError as error:
        raise NotAllowedError(" ".join(error.messages)) from error
    alert.save()


def get_message_type(follows: PublicAlert | None, *, is_end: bool) -> CapMessageType:
    if follows is None:
        return CapMessageType.ALERT
    return CapMessageType.CANCEL if is_end else CapMessageType.UPDATE


def _get_cap_status(room: Room) -> CapStatus:
    """Derive the status from the situation, so that an exercise or a test is never `Actual`."""
    return CAP_STATUS_BY_NATURE.get(Nature(room.situation.nature), CapStatus.ACTUAL)


def _lock_draft(alert: PublicAlert, seen: datetime | None) -> PublicAlert:
    """Lock the room and reload the draft. Raise if it was deleted, sent, or edited after the time `seen`."""
    room = actions.lock_room(alert.room)
    locked = PublicAlert.objects.select_related("follows").filter(pk=alert.pk).first()
    if locked is None:
        raise NotAllowedError(_("This alert has since been deleted."))
    locked.room = room
    if locked.sent_at is not None:
        raise NotAllowedError(_("This alert has been sent and can no longer be edited. Write an update."))
    if seen is not None and seen != locked.written_at:
        raise StaleAlertError(_("Somebody changed this alert since you opened it. Read it again."))
    return locked


def _check_approvable(alert: PublicAlert, accepted_shelter_ids: Collection[int]) -> None:
    if alert.zone_id is None:
        _check_situation_allows_alert(alert.room, alert.follows)
    if alert.expires_at <= clock.now():
        raise NotAllowedError(_("This alert has already expired. Change its end time first."))
    if alert.follows is not None:
        _check_is_latest(alert.follows)
    _check_shelters(alert, accepted_shelter_ids)


def _check_situation_allows_alert(room: Room, follows: PublicAlert | None) -> None:
    """Refuse an alert in a closed situation, unless it follows an unexpired alert or that of an order in force."""
    if room.situation.is_closed and (follows is None or (follows.has_expired and not queries.find_order(follows))):
        raise NotAllowedError(_("This situation is closed: reopen it to publish a new alert."))


def _check_is_latest(followed: PublicAlert) -> None:
    """Raise NotAllowedError if the alert is a draft, is a cancellation, or has already been updated or ended."""
    if followed.sent_at is None or followed.type == CapMessageType.CANCEL:
        raise NotAllowedError(_("Only a published alert can be updated or lifted."))
    if followed.followed_by.filter(sent_at__isnull=False).exists():
        raise NotAllowedError(_("This alert has since been updated or lifted: start from its latest version."))


def _check_shelters(alert: PublicAlert, accepted_ids: Collection[int]) -> None:
    if names := [each.name for each in named_shelters.list_unavailable(alert) if each.pk not in accepted_ids]:
        error = _("Not published: this alert names a shelter that is unavailable (%(names)s). Read it again.")
        raise NotAllowedError(error % {"names": ", ".join(names)})


def _check_expiry(draft: AlertDraft, now: datetime) -> None:
    if draft.expires_at <= now:
        raise NotAllowedError(_("Select an end time in the future."))
    if draft.expires_at - now > MAX_DURATION:
        raise NotAllowedError(_("An alert lasts a week at most: extend it later if needed."))
