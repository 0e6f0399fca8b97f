"""Merge two crises that are one event, as when the site and its standby laptop each started it."""

from typing import Any
from uuid import uuid5

from django.db import transaction
from django.db.models import F, Max
from django.utils.translation import gettext as _

from boucle.before.plans.models import Activation
from boucle.commons.moderation.actions import close
from boucle.during.cases.actions import crises
from boucle.during.crisis import actions, events, models
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, LogFile, Room
from boucle.during.crisis.open_items.duplicate_crises import select_mergeable
from boucle.during.crisis.teams.actions import teams
from boucle.during.initiatives.models import PendingProposal
from boucle.during.mutual_aid.models import Campaign
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.situations.actions import invalidate_pages, save_report
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

OF_ROOM: tuple[Any, ...] = (
    *(models.Signal, models.Message, models.SimilarityKey, models.ResourceRequest),
    *(models.Shelter, models.PublicAlert, models.Zone, models.Resource, models.Commitment, models.Transfer),
)
OF_SITUATION: tuple[Any, ...] = (Task, Campaign, PendingProposal, models.Proposal, models.Team, models.CaseAccess)


@transaction.atomic
def merge_situations(*, duplicate: Situation, into: Situation, user: User) -> Situation:
    """Move the duplicate's work to `into`, and close it without lifting an alert or standing the team down.

    Its log and its reports cannot be altered, so they stay with it. The log's lines are copied.
    """
    accounts_rules.check_coordinate(user, into.territory_id)
    pair = sorted((duplicate, into), key=lambda each: each.pk)
    rooms = {each.pk: actions.lock_room(actions.get_or_create_room(each)) for each in pair}
    old = rooms[duplicate.pk]
    kept = rooms[into.pk]
    if old.situation.is_closed or not select_mergeable(duplicate).filter(pk=into.pk).exists():
        raise NotAllowedError(_("Only two open crises of the same territory and nature can be merged."))
    events.crises_merging.send(Situation, duplicate=duplicate, into=into)
    with site_language():
        text = _("“%(old)s” is merged into “%(kept)s”, and its log is copied there.")
        text %= {"old": duplicate.name, "kept": into.name}
        entries.create_entry(room=old, draft=entries.EntryDraft(text, sender=str(user)))
        _drop_twin_tasks(duplicate, into, user)
    _move_everything(old, kept, user)
    into.themes.add(*duplicate.themes.all())
    communes = [list(each.communes.all()) for each in pair]
    into.communes.set([*communes[0], *communes[1]] if all(communes) else [])  # none means the whole territory
    closed = close.close_situation(situation=duplicate, by=user)
    save_report(situation=closed, report=closed.report | {"merged_into": into.pk})
    invalidate_pages(into)
    open_items_actions.rebuild()
    return into


@transaction.atomic
def move_late_rows() -> None:
    """Move what reached a crisis after it was merged, from a standby laptop that did not know."""
    for duplicate in Situation.objects.filter(closed_at__isnull=False, report__has_key="merged_into").order_by(
        "closed_at"
    ):
        old, kept = (Room.objects.get(pk=pk or 0) for pk in (duplicate.pk, duplicate.merged_into_id))
        _move_everything(old, kept, duplicate.closed_by)


def move_late_reports() -> bool:
    """Move the reports that were waiting for the room's lock during a merge. Return whether there were any."""
    merged = Situation.objects.filter(closed_at__isnull=False, report__has_key="merged_into")
    if found := models.Signal.objects.filter(room__in=merged.values("pk")).exists():
        move_late_rows()
    return found


def _move_everything(old: Room, kept: Room, user: User | None) -> None:
    _move_rows(old, kept, user)
    teams.merge_namesakes(situation=kept.situation)
    _copy_log(old, kept)
    crises.merge_lists(duplicate=old.situation, into=kept.situation)
    close.move_fiches(situation=old.situation, into=kept.situation)


def _drop_twin_tasks(duplicate: Situation, into: Situation, user: User) -> None:
    """Both crises may have started one scenario. Of two tasks from one measure, drop the one that nobody began."""
    planned = Task.objects.filter(origin__kind="section").exclude(status=TaskStatus.DROPPED)
    kept = {(each.origin_id, each.title, each.role): each for each in planned.filter(situation=into)}
    for task in planned.filter(situation=duplicate):
        if twin := kept.pop((task.origin_id, task.title, task.role), None):
            idle = [each for each in (task, twin) if each.status == TaskStatus.TO_DO and not each.signals.exists()]
            for each in idle[:1]:
                tasks_actions.drop_task(task=each, by=user, reason=_("The same task is in the merged crisis."))


def _move_rows(old: Room, kept: Room, user: User | None) -> None:
    known = set(kept.messages.values_list("origin", "external_id"))
    for pk, origin, key in old.messages.exclude(external_id="").values_list("pk", "origin", "external_id"):
        if (origin, key) in known:  # a watched source wrote to both
            old.messages.filter(pk=pk).update(external_id=f"merged:{pk}")
    for model in OF_ROOM:
        model.objects.filter(room=old).update(room=kept)
    for model in OF_SITUATION:
        model.objects.filter(situation=old.pk).update(situation=kept.pk)
    seats = models.Seat.objects
    worsenings = models.Worsening.objects
    seats.filter(room=old).exclude(user__in=seats.filter(room=kept).values("user")).update(room=kept)
    causes = worsenings.filter(situation=kept.pk).values("cause")
    worsenings.filter(situation=old.pk).exclude(cause__in=causes).update(situation=kept.pk)
    old.orders.update(room=kept, number=F("number") + kept.orders.aggregate(last=Max("number", default=0))["last"])
    for activation in Activation.objects.filter(situation=old.pk):
        if not Activation.objects.filter(situation=kept.pk).exists():
            activation.situation_id = kept.pk
        elif activation.ended_at is None:
            activation.ended_at = max(clock.now(), activation.started_at)
            activation.ended_by = user
        activation.save()


@site_language()
def _copy_log(old: Room, kept: Room) -> None:
    """A copy's uid comes from its original's, so that a line is copied once."""
    kept = actions.lock_room(kept)
    copies = dict(kept.entries.values_list("uid", "pk"))
    for entry in LogEntry.objects.filter(room=old, strike=None).select_related("settles").order_by("number"):
        if (uid := uuid5(entry.uid, str(kept.pk))) in copies:
            continue
        original = entry.pk
        kept.last_line = kept.last_line + 1
        entry.text += " " + _("(merged log, no. %(number)d)") % {"number": entry.number}  # lines cite each other
        entry.pk = None
        entry.uid = uid
        entry.room = kept
        entry.number = kept.last_line
        entry.settles_id = copies.get(uuid5(entry.settles.uid, str(kept.pk))) if entry.settles else None
        entry._state.adding = True
        entry.save(force_insert=True)
        copies[uid] = entry.pk
        files = list(LogFile.objects.filter(entry=original).values("name", "type", "content", "size"))
        LogFile.objects.bulk_create(LogFile(entry=entry, **file) for file in files)
        entries.broadcast_entry(room=kept, entry=entry, files=[file["name"] for file in files])
    kept.roles = list(dict.fromkeys([*kept.roles, *old.roles]))
    kept.save(update_fields=["last_line", "roles"])
