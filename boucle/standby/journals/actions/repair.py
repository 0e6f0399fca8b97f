"""Recompute counters, histories, indexes and caches after the standby laptop's changes are merged.

The merge writes rows directly, so it bypasses the actions that normally keep these up to date.
"""

from collections.abc import Iterable
from typing import Any

from django.db.models import F, Max, Q, Sum
from django.utils.translation import gettext as _

from boucle.during.cases.actions import links
from boucle.during.cases.actions import status as cases_status
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts.actions import outdated
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.enums import MessageCategory, Topic, Urgency
from boucle.during.crisis.models import (
    AlertDispatch,
    LogEntry,
    Message,
    PublicAlert,
    Room,
    Shelter,
    Signal,
    SituationReport,
    Stay,
    Zone,
)
from boucle.during.crisis.orders.actions import approval
from boucle.during.crisis.shelters.actions import publication, register
from boucle.during.crisis.signals.actions import attention, source_counts
from boucle.during.crisis.signals.classifier import Classification
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.foundation.core import clock, wakeup
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import record
from boucle.foundation.lifecycle.enums import Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution, Delivery, Revision, Transition
from boucle.foundation.live import actions as live_actions
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import refresh
from boucle.foundation.territories.models import Territory
from boucle.standby.journals.actions.rows import Merge

CONTRIBUTION_SOURCES = {Contribution: "id", Transition: "contribution_id", Revision: "contribution_id"}
INDEX_JOB = "index"  # the only job to run again: the laptop has already sent the notifications


def repair_derived_data(merge: Merge) -> None:
    refresh.read_missing()
    rooms = {LogEntry: "room_id", SituationReport: "room_id", Room: "situation_id"}
    for room in _load_affected(merge, Room, rooms):
        room.last_line = room.entries.aggregate(last=Max("number"))["last"] or 0
        room.last_report = room.reports.aggregate(last=Max("number"))["last"] or 0
        room.save(update_fields=["last_line", "last_report"])
    for contribution in _load_affected(merge, Contribution, CONTRIBUTION_SOURCES):
        _repair_contribution(contribution)
    for signal in _load_affected(merge, Signal, {Signal: "id", Message: "signal_id"}):
        if (before := merge.contested.get(("watch.Signal", signal.pk))) is not None:
            _repair_signal(signal, before["messages_count"])
        elif signal.messages_count != signal.messages.count():  # a message's move is held as a conflict
            source_counts.recount_sources({signal.pk: signal})
    _reopen_corrected_messages(merge)
    for shelter in _load_affected(merge, Shelter, {Shelter: "id", Stay: "shelter_id"}):
        _repair_shelter(shelter, is_contested=("watch.Shelter", shelter.pk) in merge.contested)
    for site_shelter, duplicate in merge.duplicate_shelters:
        _archive_duplicate_shelter(site_shelter, duplicate)
    _repair_cases(merge)
    for room in _load_affected(merge, Room, {PublicAlert: "room_id", Shelter: "room_id", Zone: "room_id"}):
        approval.restore_announced_orders(room=room)
        outdated.review_diverging_versions(room)
    propagate(merge)


def propagate(merge: Merge) -> None:
    """Bring what each side keeps to itself in line with the rows: queues, the search index, open and cached pages."""
    for alert in _load_affected(merge, PublicAlert, {PublicAlert: "id"}):
        if alert.sent_at:
            dispatch.cancel_replaced(alert)
    for sending in _load_affected(merge, AlertDispatch, {AlertDispatch: "alert_id"}):
        if sending.is_stopped:
            dispatch.cancel_messages(sending.pk)
    for contribution in _load_affected(merge, Contribution, CONTRIBUTION_SOURCES):
        if last := lifecycle_queries.get_last_transition(contribution):
            Delivery.objects.get_or_create(transition=last, job=INDEX_JOB, defaults={"next_at": clock.now()})
    for room in _load_affected(merge, Room, {LogEntry: "room_id"}):
        live_actions.broadcast(room.channel, what="redaction")  # open pages read the log again
    for signal in {each.room_id: each for each in _load_affected(merge, Signal, {Message: "signal_id"})}.values():
        live_actions.broadcast(signal.room.channel, what="signal", id=signal.pk, count=1)
    Territory.objects.filter(Q(is_open=True) | Q(revision__gt=0)).update(
        revision=F("revision") + 1
    )  # invalidates the cached pages
    wakeup.wake_workers()


def _load_affected(merge: Merge, model: Any, sources: dict[Any, str]) -> Iterable[Any]:
    """Load the `model` rows that the merge changed, directly or through a related row.

    `sources` maps a changed model to its column that holds the `model` row's id. For example, `{Message: "signal_id"}`
    loads the signals of the changed messages.
    """
    ids = {change.row[sources[change.model]] for change in merge.applied if change.model in sources}
    for change in merge.applied:  # either side may have given the row another parent
        if change.model in sources and change.old:
            ids.add(change.old[sources[change.model]])
        if change.model in sources and change.key in merge.contested:
            ids.update(change.model._base_manager.filter(pk=change.pk).values_list(sources[change.model], flat=True))
    return list(model.objects.in_bulk(sorted(ids)).values())


def _repair_contribution(contribution: Contribution) -> None:
    if contribution.erased_at:  # an erasure on the site wins over what the laptop added
        contribution.revisions.all().delete()
        contribution.contacts.all().delete()
    last = lifecycle_queries.get_last_transition(contribution)
    if last is not None and last.target != contribution.state:
        verbs = {State.PUBLISHED: Verb.RESTORE, State.ARCHIVED: Verb.ARCHIVE}
        last = record.build_transition(
            contribution,
            last,
            lifecycle_rules.SYSTEM,
            verb=verbs.get(State(contribution.state), Verb.REVISE),
            source=last.target,
            target=contribution.state,
            role=Role.SYSTEM,
            note=_("State kept after the standby laptop’s hand-back"),
        )
        last.save(force_insert=True)


def _repair_signal(signal: Signal, known_messages: int) -> None:
    """Recount a signal (a group of messages about one event) that both the site and the laptop changed.

    If one side closed or merged the signal while the other got a new message, flag the message as new so that it is not
    buried. `known_messages` is the number of messages before the outage.
    """
    signal.refresh_from_db()  # repairing a signal that was merged into it may have changed it
    has_news = signal.messages.count() != known_messages or signal.messages.filter(is_unread=True).exists()
    latest = signal.messages.order_by("is_unread", "id").last()
    merged = signal
    signal = _resolve_merged_signal(signal)
    if signal != merged:
        signal.tasks.add(*merged.tasks.all())
        if latest is None and merged.urgency > signal.urgency:  # raised on one side, merged on the other
            latest = signal.messages.order_by("is_unread", "id").last()
    if latest is not None and (signal != merged or (has_news and not signal.is_open)):
        Message.objects.filter(signal=merged).update(signal=signal)
        _mark_as_new(latest, signal, merged.urgency)
    source_counts.recount_sources({merged.pk: merged, signal.pk: signal})
    attention.recompute_unread_since(signal)


def _reopen_corrected_messages(merge: Merge) -> None:
    """Mark a message as unread if both the site and the laptop changed it, and its text is no longer the original.

    Staff may have handled the old text on one side while the author corrected it on the other.
    """
    texts = {pk: row["text"] for (label, pk), row in merge.contested.items() if label == "watch.Message"}
    for message in Message.objects.in_bulk(texts).values():
        if message.text not in (texts[message.pk], MASK):
            signal = _resolve_merged_signal(Signal.objects.get(pk=message.signal_id))
            _mark_as_new(message, signal, Urgency.HIGH if message.is_urgent else signal.urgency)
            attention.recompute_unread_since(signal)
    # If both sides grouped a report, the site kept its own message, without the laptop's correction.
    for revised in _load_affected(merge, Contribution, {Revision: "contribution_id"}):
        if revised.kind == "observation" and revised.erased_at is None:
            reporting_actions.update_outdated_messages(revised)


def _mark_as_new(message: Message, signal: Signal, urgency: int) -> None:
    suggested = Classification(MessageCategory.RUMOUR, Topic(signal.topic), Urgency(urgency), 0.0)
    attention.mark_message_as_new(message, signal, suggested)


def _resolve_merged_signal(signal: Signal) -> Signal:
    """Return the signal into which this one was finally merged. If the merges form a cycle, undo the last one."""
    visited = {signal.pk}
    while signal.merged_into is not None and signal.merged_into_id not in visited:
        signal = signal.merged_into
        visited.add(signal.pk)
    if signal.merged_into is not None:
        signal.merged_into = None
        signal.save(update_fields=["merged_into"])
    return signal


def _repair_shelter(shelter: Shelter, *, is_contested: bool) -> None:
    occupancy = shelter.households.filter(left_at=None).aggregate(people=Sum("size"))["people"] or 0
    if is_contested or occupancy != shelter.occupancy:
        shelter.occupancy, shelter.peak = occupancy, max(shelter.peak, occupancy)
        shelter.save(update_fields=["occupancy", "peak"])
        publication.sync_fiche(shelter)


def _repair_cases(merge: Merge) -> None:
    """Compute statuses from the updates of both sides, and propose links between what each side listed."""
    cases = list(_load_affected(merge, Case, {Case: "id", StatusUpdate: "case_id"}))
    received = {change.pk for change in merge.applied if change.model is StatusUpdate and change.old is None}
    for case in cases:
        # Each side may have linked it in another direction.
        target = Case.objects.filter(pk=case.merged_into_id or 0).first()
        if target is not None and target.merged_into_id is not None:
            root_id = None if target.merged_into_id == case.pk else target.merged_into_id
            Case.objects.filter(pk=case.pk).update(merged_into=root_id)
    for case in cases:
        if case.continued_as_id:
            _delete_recopied_updates(case, received)
    cases_status.refresh(case.pk for case in cases)
    new = {change.pk for change in merge.applied if change.model is Case and change.old is None}
    unlinked = [each for each in cases if each.pk in new and not (each.similar_to_id or each.merged_into_id)]
    for situation in Situation.objects.filter(pk__in={case.situation_id for case in unlinked}):
        links.propose_links(situation, [case for case in unlinked if case.situation_id == situation.pk])


def _delete_recopied_updates(copy: Case, received: set[int]) -> None:
    """Each side may have made a closed crisis's dated copy. The two became one row, with its history twice."""
    updates = {row.pop("id"): row for row in map(dict[str, Any], copy.updates.values())}
    own = [row for pk, row in updates.items() if pk not in received]
    copy.updates.filter(pk__in=[pk for pk, row in updates.items() if pk in received and row in own]).delete()


def _archive_duplicate_shelter(site_shelter: Shelter, duplicate: Shelter) -> None:
    duplicate.closed_at = clock.now()  # this value is not saved; it only makes `sync_fiche` archive the public fiche
    publication.sync_fiche(duplicate)
    Shelter.objects.filter(pk=site_shelter.pk, link_key="").update(link_key=duplicate.link_key)
    text = _("Also opened on the standby laptop. The registers are merged; check the capacity and the phone number.")
    register.log(site_shelter, text, None)
