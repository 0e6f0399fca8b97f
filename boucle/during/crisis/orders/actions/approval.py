"""Give, widen or end an order, in the transaction that approves its alert."""

from copy import copy
from dataclasses import replace
from typing import Any
from uuid import uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.town.models import Refuge
from boucle.during.crisis import rules
from boucle.during.crisis.alerts import proposals, queries
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.proposals import Proposal
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.enums import CapMessageType, ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.maps.drafts import ZoneDraft, build_zone
from boucle.during.crisis.models import PublicAlert, Room, Shelter, Zone
from boucle.during.crisis.orders.actions import occupants, releases, returns, roll
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.shelters.actions import opening
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.actions import invalidate_pages


def apply_proposal(*, alert: PublicAlert, proposal: Proposal | None, user: User, role: str, **kwargs: Any) -> None:
    """Apply what an alert that has just been approved proposed, and make it refer to its order."""
    if proposal is None:
        return
    if alert.type == CapMessageType.CANCEL:
        _end_order(alert, proposal, user, role)
        return
    zone = alert.zone
    if zone is None:
        # Derived from the alert, so that both sides of an outage that approve it give the same order.
        draft = replace(proposals.build_zone_draft(alert, proposal.kind), uid=uuid5(alert.uid, "zone"))
        zone = maps_actions.create_zone(room=alert.room, user=user, draft=draft, is_public=False, role=role)
    elif queries.is_widening(alert) or proposal.kind != zone.kind:
        _widen_order(zone=zone, user=user, draft=proposals.build_zone_draft(alert, proposal.kind))
    zone.hazard = phrases.find_event_code(alert.event)
    zone.shelter = _open_shelter(alert, proposal, user)
    zone.save(update_fields=["hazard", "shelter"])
    _link(alert, zone)
    occupants.confine_shelters(zone=zone)


@transaction.atomic
def restore_announced_orders(*, room: Room) -> None:
    """After an outage, make each order hold all that an alert in force orders, whatever the other side did to it."""
    for alert in filter(queries.is_in_force, queries.list_room_alerts(room)):
        if alert.zone is not None:
            draft = proposals.build_zone_draft(alert, alert.zone.kind)
            is_wider = (
                queries.is_widening(alert) if draft.is_drawn else list(draft.streets) != alert.zone.list_stretches()
            )
            _restore_order(zone=alert.zone, draft=draft if is_wider else None)
    for zone in room.zones.filter(kind=ZoneKind.CONFINED):
        occupants.confine_shelters(zone=zone)


def _end_order(alert: PublicAlert, proposal: Proposal, user: User, role: str) -> None:
    zone = alert.zone
    assert zone is not None
    for lesser in proposals.list_overtaken(zone):
        if lesser.pk in proposal.lifted_ids:
            maps_actions.end_zone(zone=lesser, user=user, role=role)
            dispatch.withhold_end(lesser)
    if proposal.kept_streets:
        kept, released = proposals.split_streets(zone, proposal.kept_streets)
        zone = _split_order(
            zone=zone,
            kept=proposals.build_street_draft(zone.kind, kept, zone.hazard),
            released=proposals.build_street_draft(zone.kind, released, zone.hazard),
        )
    _link(alert, zone)
    maps_actions.end_zone(zone=zone, user=user, role=role)


def _open_shelter(alert: PublicAlert, proposal: Proposal, user: User) -> Shelter | None:
    if proposal.refuge_id is None:
        return shelters_queries.select_shelters(alert.room).filter(pk=proposal.shelter_id or 0).first()
    refuges = presets.select_usable_entries(Refuge, alert.room.situation.territory)
    refuge = refuges.filter(pk=proposal.refuge_id).first()
    if refuge is None:
        raise NotAllowedError(_("This order’s shelter is no longer among the town’s places. Choose another."))
    shelter, _is_new = opening.open_refuge(room=alert.room, user=user, refuge=refuge)
    return shelter


def _link(alert: PublicAlert, zone: Zone) -> None:
    alert.zone = zone
    alert.save(update_fields=["zone"])


def _widen_order(*, zone: Zone, user: User, draft: ZoneDraft) -> None:
    """Give an order a wider area or a graver kind, and list those whom it adds. The others keep their status."""
    rules.check_publish(zone.room, user)
    maps_actions.lock_open_zone(zone)
    unknown = [each for each in zone.list_stretches() if not each.is_in_base]
    former = copy(zone)
    if draft.kind != zone.kind:
        zone.kind = draft.kind
        zone.created_at = clock.now()  # news from before does not say that anybody has left
        zone.save(update_fields=["kind", "created_at"])
    _set_area(zone, draft)
    releases.reconsider(zone, former)
    roll.release_lines(zone, [each for each in unknown if each not in zone.list_stretches()])
    roll.add_cases(zone=zone)


def _split_order(*, zone: Zone, kept: ZoneDraft, released: ZoneDraft) -> Zone:
    """Narrow an order to `kept`, and return a second order for the rest, so that it can be ended alone."""
    part = build_zone(zone.room, released)
    part.created_at = zone.created_at
    part.save()
    _set_area(zone, kept)
    occupants.confine_shelters(zone=zone)
    if zone.is_evacuation:
        returns.share_out_cases(zone=zone, part=part)
    return part


def _restore_order(*, zone: Zone, draft: ZoneDraft | None) -> None:
    """Put an order back in force if it has ended, and give it the area of `draft`."""
    if zone.ended_at is None and draft is None:
        return
    if zone.ended_at is not None:
        returns.undo_return(zone=zone)
        zone.ended_at = None
        zone.save(update_fields=["ended_at"])
    if draft is not None:
        _set_area(zone, draft)
    roll.add_cases(zone=zone)
    invalidate_pages(zone.room.situation)


def _set_area(zone: Zone, draft: ZoneDraft) -> None:
    changed = build_zone(zone.room, draft)
    names = ["title", "streets", "stretches", "geometry"]
    for name in names:
        setattr(zone, name, getattr(changed, name))
    zone.save(update_fields=names)
    invalidate_pages(zone.room.situation)
