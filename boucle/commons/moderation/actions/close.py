"""Close a situation: frozen at once, then each fiche is kept in the archive and archived, or handed over to what stays.

The choice is written with the closing, in one transaction. The fiches follow, each in its own: a server that stops
halfway goes on where it was (`finish`, called again by the worker), and nothing is done twice.
"""

from typing import Any

import orjson
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.moderation.actions import reopen
from boucle.commons.moderation.queries import situation as queries
from boucle.commons.moderation.queries.situation import HandOver
from boucle.commons.opendata.exports import columns, pages
from boucle.commons.opendata.queries import records
from boucle.foundation.accounts import rules as members
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.actions import contact, record
from boucle.foundation.lifecycle.actions.decide import STANDING_REVIEW
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Delivery
from boucle.foundation.situations import actions as situations
from boucle.foundation.situations.actions import situation as actions_situation
from boucle.foundation.situations.models import ArchiveRow, Situation

AT_ONCE = 50  # fiches dealt with before the page answers, and at each turn of the worker


@transaction.atomic
def close_situation(*, situation: Situation, by: User, hand_over: HandOver | None = None) -> Situation:
    """Closes it with its figures and the choice of what stays; already closed, nothing changes.

    Raises PermissionDenied for anybody but a coordinator. An exercise hands nothing over.
    """
    members.check_coordinate(by, situation.territory_id)
    locked = actions_situation.lock_situation(situation)
    if locked.is_closed:
        return locked
    chosen = hand_over or HandOver()
    kept = queries.live(locked).filter(queries.staying(locked, chosen)) if queries.can_hand_over(locked) else None
    report = queries.report(locked) | {
        "kept": kept.count() if kept is not None else 0,
        "live": queries.remaining(locked),
        "kept_themes": sorted(chosen.theme_ids) if kept is not None else [],
        "kept_fiches": sorted(chosen.contribution_ids) if kept is not None else [],
        "phase": locked.phase,
        # Set if it is closed again before an earlier reopening has restored everything.
        "archived_since": locked.report.get("archived_since"),
    }
    closed = situations.close(situation=locked, by=by, report=report)
    contact.update_retention(situation=closed)
    return closed


def finish_situation(*, situation: Situation, limit: int = AT_ONCE) -> int:
    """Deals with up to `limit` fiches of a closed situation; returns how many. Two workers may do it at once."""
    if not situation.is_closed:
        return 0
    ids = list(queries.live(situation).values_list("pk", flat=True)[: limit + 1])
    contributions = queries.live(situation).filter(queries.staying(situation, choice(situation)), pk__in=ids[:limit])
    staying = set(contributions.values_list("pk", flat=True))
    done = sum(leave_situation(situation, pk, stays=pk in staying) for pk in ids[:limit])
    if len(ids) <= limit:
        actions_situation.settle_situation(situation=situation)
    return done


def finish_all() -> int:
    """The worker's job: goes on with the situations that closed or reopened on many fiches."""
    unsettled = Situation.objects.filter(closed_at__isnull=False, settled_at__isnull=True)
    rows = unsettled.select_related("territory").order_by("closed_at", "id")
    return sum(finish_situation(situation=situation) for situation in rows) + reopen.restore_all()


def choice(situation: Situation) -> HandOver:
    report = situation.report
    return HandOver(frozenset(report.get("kept_themes", ())), frozenset(report.get("kept_fiches", ())))


@transaction.atomic
def leave_situation(situation: Situation, pk: int, *, stays: bool) -> bool:
    """One fiche: kept as it was in the archive, then handed over or archived. False when another worker was first."""
    if not actions_situation.lock_situation(situation).is_closed:  # reopened meanwhile
        return False
    contribution = record.lock(Contribution(pk=pk))
    if contribution.situation_id != situation.pk or contribution.state not in queries.LIVE:
        return False
    keep_in_archive(situation, contribution)
    if stays:
        hand_over_one(contribution)
    else:
        lifecycle.archive(contribution=contribution, by=rules.SYSTEM, note=_("The situation is closed."))
    return True


def keep_in_archive(situation: Situation, contribution: Contribution) -> None:
    """The public columns of a published fiche; an exercise's never leave, so that none is kept."""
    found = records.record(contribution)
    if found is not None:
        content: dict[str, Any] = orjson.loads(pages.encode(columns.values(found)))
        ArchiveRow.objects.get_or_create(situation=situation, uid=contribution.uid, defaults={"content": content})


def hand_over_one(contribution: Contribution) -> None:
    """It no longer belongs to a situation: its review and the life of its contacts start again from today."""
    contribution.situation = None
    if contribution.state == State.PUBLISHED:
        contribution.review_on = clock.today() + STANDING_REVIEW
    contribution.save(update_fields=["situation", "review_on"])
    contribution.contacts.exclude(keep_until=contact.HELD).update(keep_until=contact.keep_until(contribution))
    look_again(contribution)


def look_again(contribution: Contribution) -> None:
    """Every job that follows fiches sees it once more, as after its last step: shelves and feeds change with it."""
    last = lifecycle_queries.last_transition(contribution)
    if last is not None:
        for job in registry.jobs_for(last.verb, contribution.kind):
            Delivery.objects.get_or_create(transition=last, job=job.name, defaults={"next_at": clock.now()})
