"""Close or reopen a situation, and log it. Closing ends only the items that the coordinator selected."""

from dataclasses import dataclass, field, replace

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans.activation.actions import activations
from boucle.commons.moderation.actions import close, reopen
from boucle.commons.moderation.queries.situation import HandOver
from boucle.during.cases.actions import closing, crises
from boucle.during.crisis import actions
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.actions import outdated, publication
from boucle.during.crisis.group import actions as group_actions
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Room
from boucle.during.crisis.orders.actions import occupants
from boucle.during.crisis.people.actions import stays
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.workspace import queries
from boucle.during.crisis.workspace.actions import retention
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions


@dataclass(frozen=True)
class ClosingChoices:
    """The items to end at closing. Explicit ids ensure that an item created after the preview stays open."""

    alert_ids: frozenset[int] = frozenset()
    notice_ids: frozenset[int] = frozenset()
    shelter_ids: frozenset[int] = frozenset()
    task_ids: frozenset[int] = frozenset()
    hand_over: HandOver = field(default_factory=HandOver)


@transaction.atomic
def close_situation(*, situation: Situation, user: User, choices: ClosingChoices | None = None) -> Situation:
    """Close the situation if it is open. `close.process_closing` archives its public pages afterwards."""
    accounts_rules.check_coordinate(user, situation.territory_id)
    room = actions.lock_room(actions.get_or_create_room(situation))
    choices = choices or ClosingChoices()
    if room.situation.is_closed:
        return room.situation
    _end_chosen_items(room, user, choices)
    group_actions.decline_all(room=room, user=user)
    entries.create_entry(
        room=room, draft=entries.EntryDraft(_format_closing_entry(queries.load_open_inventory(room))), user=user
    )
    with occupants.follow_shelters(room):
        closed = close.close_situation(situation=situation, by=user, hand_over=with_matched_offers(situation, choices))
    closing.leave_crisis(closed)
    stays.pass_on_occupants()
    occupants.refresh_stays(room)
    notices_actions.archive_denials(situation=closed)
    retention.update_retention_holds()
    return closed


@transaction.atomic
def reopen_situation(*, situation: Situation, user: User) -> Situation:
    """Reopen the situation if it is closed. `reopen.restore_fiches` restores its public pages afterwards."""
    accounts_rules.check_coordinate(user, situation.territory_id)
    room = actions.lock_room(actions.get_or_create_room(situation))
    if not room.situation.is_closed:
        return room.situation
    with occupants.follow_shelters(room):
        reopened = reopen.reopen_situation(situation=situation, by=user)
    crises.rejoin_crisis(reopened)
    activations.resume_activation(situation=reopened)
    entries.create_entry(room=room, draft=entries.EntryDraft(site_gettext("The situation is reopened.")), user=user)
    return reopened


def with_matched_offers(situation: Situation, choices: ClosingChoices) -> HandOver:
    """Return the contributions chosen to outlive the closing, plus the offers of help that have an active match."""
    chosen = choices.hand_over
    return replace(chosen, contribution_ids=chosen.contribution_ids | queries.list_matched_offer_ids(situation))


def without_settled_questions(inventory: queries.Inventory, choices: ClosingChoices) -> queries.Inventory:
    """Return the inventory without the reminders about the alerts that the coordinator chose to end.

    Ending an alert resolves its reminders in the log, so the closing preview must not count them as left open.
    """
    count = sum(
        len(outdated.list_open_questions(alert)) + (alerts_queries.find_reminder(alert) is not None)
        for alert in inventory.alerts
        if alert.pk in choices.alert_ids
    )
    groups = (
        replace(group, count=group.count - count, urgent_count=max(0, group.urgent_count - count))
        if group.kind == "log_entry"
        else group
        for group in inventory.frozen
    )
    return replace(inventory, frozen=[group for group in groups if group.count > 0])


def _end_chosen_items(room: Room, user: User, choices: ClosingChoices) -> None:
    inventory = queries.load_open_inventory(room)
    reason = site_gettext("Closing of the situation")
    for alert in inventory.alerts:
        if alert.pk in choices.alert_ids:
            publication.cancel_alert(alert=alert, user=user, reason=reason)
    for notice in inventory.notices:
        if notice.pk in choices.notice_ids and notice.signal_id is None:
            maps_actions.end_zone(zone=notice.zone, user=user)
        elif notice.pk in choices.notice_ids:
            notices_actions.end_notice(notice=notice, user=user)
    for shelter in inventory.shelters:
        if shelter.pk in choices.shelter_ids:
            opening.close_shelter(shelter=shelter, user=user, departing=shelter.occupancy)
    for task in inventory.tasks:
        if task.pk in choices.task_ids:
            tasks_actions.drop_task(task=task, by=user, reason=reason)
    if inventory.activation is not None:
        activations.end_activation(activation=inventory.activation, user=user)


@site_language()
def _format_closing_entry(inventory: queries.Inventory) -> str:
    counts = [(group.label, group.count) for group in inventory.groups]
    counts.append((_("Alerts in force"), sum(not alert.has_expired for alert in inventory.alerts)))
    counts.append((_("Closed roads and other notices in force"), len(inventory.notices)))
    counts.append((_("Orders in force"), len(inventory.zones)))
    items = [inventory.unaccounted.summary, *(f"{label} ({count})" for label, count in counts if count)]
    still_open = ", ".join(filter(None, items))
    return (
        _("The situation is closed. Still open: %(items)s.") % {"items": still_open}
        if still_open
        else _("The situation is closed.")
    )
