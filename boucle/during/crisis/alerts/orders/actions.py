"""Give, widen or end an order, in the transaction that approves its alert."""

from dataclasses import replace
from uuid import uuid5

from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.town.models import Refuge
from boucle.during.crisis.alerts import queries
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.orders import proposals
from boucle.during.crisis.alerts.orders.proposals import Proposal
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.models import PublicAlert, Room, Shelter, Zone
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.zones import actions as zones_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError


def apply_proposal(*, alert: PublicAlert, proposal: Proposal, user: User, role: str) -> None:
    """Apply what an alert that has just been approved proposed, and make it refer to its order."""
    if alert.type == CapMessageType.CANCEL:
        _end_order(alert, proposal, user, role)
        return
    zone = alert.zone
    if zone is None:
        # Derived from the alert, so that both sides of an outage that approve it give the same order.
        draft = replace(proposals.build_zone_draft(alert, proposal.kind), uid=uuid5(alert.uid, "zone"))
        zone = zones_actions.create_zone(room=alert.room, user=user, draft=draft, is_public=False, role=role)
    elif queries.is_widening(alert):
        zones_actions.widen_order(zone=zone, user=user, draft=proposals.build_zone_draft(alert, zone.kind))
    zone.hazard = phrases.find_event_code(alert.event)
    zone.shelter = _open_shelter(alert, proposal, user)
    zone.save(update_fields=["hazard", "shelter"])
    _link(alert, zone)


def restore_announced_orders(*, room: Room) -> None:
    """After an outage, make each order hold all that an alert in force orders, whatever the other side did to it."""
    for alert in filter(queries.is_in_force, queries.list_room_alerts(room)):
        if alert.zone is not None:
            draft = proposals.build_zone_draft(alert, alert.zone.kind)
            is_wider = (
                queries.is_widening(alert) if draft.is_drawn else list(draft.streets) != alert.zone.list_stretches()
            )
            zones_actions.restore_order(zone=alert.zone, draft=draft if is_wider else None)


def _end_order(alert: PublicAlert, proposal: Proposal, user: User, role: str) -> None:
    zone = alert.zone
    assert zone is not None
    if proposal.kept_streets:
        kept, released = proposals.split_streets(zone, proposal.kept_streets)
        zone = zones_actions.split_order(
            zone=zone,
            kept=proposals.build_street_draft(zone.kind, kept, zone.hazard),
            released=proposals.build_street_draft(zone.kind, released, zone.hazard),
        )
    _link(alert, zone)
    zones_actions.end_zone(zone=zone, user=user, role=role)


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
