"""Merge two crises that are one event, as when the site and its standby laptop each started it."""

from typing import Any

from django.db import transaction
from django.db.models import F, Max
from django.utils.translation import gettext as _

from boucle.before.plans.models import Activation
from boucle.commons.moderation.actions import close
from boucle.during.exchange.models import Campaign
from boucle.during.initiatives.models import PendingProposal
from boucle.during.watch import actions, models
from boucle.during.watch.closure.duplicates import select_mergeable
from boucle.during.watch.enums import PartyKind
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import LogEntry, LogFile, Party, Room
from boucle.during.watch.people import queries as people_queries
from boucle.during.watch.people.actions import listing, status
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.actions.situation import invalidate_pages, save_report
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

OF_ROOM: tuple[Any, ...] = (
    *(models.FieldMember, models.Signal, models.Message, models.SimilarityKey, models.ResourceRequest),
    *(models.Shelter, models.PublicAlert, models.Zone, models.Resource, models.Commitment),
)
OF_SITUATION: tuple[Any, ...] = (Task, Campaign, PendingProposal, models.Proposal, models.DoorTeam, models.PartyAccess)


@transaction.atomic
def merge_situations(*, duplicate: Situation, into: Situation, user: User) -> Situation:
    """Move the duplicate's work to `into`, and close it without lifting an alert or standing the team down.

    Its log and its reports cannot be altered, so they stay with it. The log's lines are copied.
    """
    accounts_rules.check_coordinate(user, into.territory_id)
    pair = sorted((duplicate, into), key=lambda each: each.pk)
    rooms = {each.pk: actions.lock_room(actions.get_or_create_room(each)) for each in pair}
    old, kept = rooms[duplicate.pk], rooms[into.pk]
    if old.situation.is_closed or not select_mergeable(duplicate).filter(pk=into.pk).exists():
        raise NotAllowedError(_("Only two open crises of the same territory and nature can be merged."))
    with site_language():
        _drop_twin_tasks(duplicate, into, user)
        _move_rows(old, kept, user)
        _copy_log(old, kept, user)
        _move_parties(duplicate, into)
    close.move_fiches(situation=duplicate, into=into)
    into.themes.add(*duplicate.themes.all())
    communes = [list(each.communes.all()) for each in pair]
    into.communes.set([*communes[0], *communes[1]] if all(communes) else [])  # none means the whole territory
    closed = close.close_situation(situation=duplicate, by=user)
    save_report(situation=closed, report=closed.report | {"merged_into": into.pk})
    invalidate_pages(into)
    return into


def _drop_twin_tasks(duplicate: Situation, into: Situation, user: User) -> None:
    """Both crises may have started one scenario. Of two tasks from one measure, drop the one that nobody began."""
    planned = Task.objects.filter(origin__kind="section").exclude(standing=TaskStatus.DROPPED)
    kept = {(each.origin_id, each.title, each.role): each for each in planned.filter(situation=into)}
    for task in planned.filter(situation=duplicate):
        if twin := kept.pop((task.origin_id, task.title, task.role), None):
            idle = [each for each in (task, twin) if each.standing == TaskStatus.TO_DO and not each.signals.exists()]
            for each in idle[:1]:
                tasks_actions.drop_task(task=each, by=user, reason=_("The same task is in the merged crisis."))


def _move_rows(old: Room, kept: Room, user: User) -> None:
    known = set(kept.messages.values_list("origin", "external_id"))
    for pk, origin, key in old.messages.exclude(external_id="").values_list("pk", "origin", "external_id"):
        if (origin, key) in known:  # a watched source wrote to both
            old.messages.filter(pk=pk).update(external_id=f"merged:{pk}")
    for model in OF_ROOM:
        model.objects.filter(room=old).update(room=kept)
    for model in OF_SITUATION:
        model.objects.filter(situation=old.pk).update(situation=kept.pk)
    seats, worsenings = models.Seat.objects, models.Worsening.objects
    seats.filter(room=old).exclude(user__in=seats.filter(room=kept).values("user")).update(room=kept)
    causes = worsenings.filter(situation=kept.pk).values("cause")
    worsenings.filter(situation=old.pk).exclude(cause__in=causes).update(situation=kept.pk)
    old.orders.update(room=kept, number=F("number") + kept.orders.aggregate(last=Max("number", default=0))["last"])
    for activation in Activation.objects.filter(situation=old.pk):
        if not Activation.objects.filter(situation=kept.pk).exists():
            activation.situation_id = kept.pk
        elif activation.ended_at is None:
            activation.ended_at, activation.ended_by = max(clock.now(), activation.started_at), user
        activation.save()


def _copy_log(old: Room, kept: Room, user: User) -> None:
    kept, copies = actions.lock_room(kept), dict[int | None, int]()
    for entry in LogEntry.objects.filter(room=old, strike=None).order_by("number"):
        original, kept.last_line = entry.pk, kept.last_line + 1
        entry.pk, entry.uid, entry.room, entry.number = None, ids.uuid7(), kept, kept.last_line
        entry.settles_id, entry._state.adding = copies.get(entry.settles_id), True
        entry.save(force_insert=True)
        copies[original] = entry.pk
        for file in LogFile.objects.filter(entry=original).values("name", "type", "content", "size"):
            LogFile.objects.create(entry=entry, **file)
    kept.roles = list(dict.fromkeys([*kept.roles, *old.roles]))
    kept.save(update_fields=["last_line", "roles"])
    text = _("“%(old)s” is merged into “%(kept)s”. Log lines copied: %(count)d.")
    text %= {"old": old.situation.name, "kept": kept.situation.name, "count": len(copies)}
    for room in (kept, old):
        entries.create_entry(room=room, draft=entries.EntryDraft(text), user=user)


def _move_parties(duplicate: Situation, into: Situation) -> None:
    """Somebody who is on both lists is counted once, with both histories."""
    kept, moved = {each.key: each for each in into.parties.all()}, list(duplicate.parties.all())
    addresses = set(duplicate.parties.filter(people_queries.IS_ADDRESS).values_list("pk", flat=True))
    twins = {party: kept[party.key] for party in moved if party.key in kept}
    for party in moved:
        party.situation = into
        if party in twins:
            party.key = f"{party.key.partition(':')[0]}:merged:{party.pk}"
            party.size *= party.kind != PartyKind.PERSON  # linked people are added up
            party.merged_into_id = twins[party].pk if party.pk in addresses else party.merged_into_id
    Party.objects.bulk_update(moved, ["situation", "key", "size", "merged_into"], batch_size=500)
    for party, twin in twins.items():
        if party.pk not in addresses:
            listing.link(party=party, other=twin)
    status.refresh(party.pk for party in moved)
    single = (each for each in moved if each not in twins and each.pk not in addresses)
    listing.propose_links(into, [each for each in single if not (each.similar_to_id or each.merged_into_id)])
