"""Close a situation (a crisis or an exercise), then archive or hand over each of its fiches (contributions).

A fiche that is *handed over* stays in use, and in the situation's figures. A snapshot of each published fiche is
saved for the situation's downloadable archive. Each fiche is processed in its own transaction, so the worker can resume
after a crash.
"""

from typing import Any

import orjson
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.moderation.actions import reopen
from boucle.commons.moderation.queries import situation as moderation_situation
from boucle.commons.moderation.queries.situation import HandOver
from boucle.commons.opendata.exports import columns, json_page
from boucle.commons.opendata.queries import records
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.actions import contact, record
from boucle.foundation.lifecycle.actions.decide import DEFAULT_REVIEW_PERIOD
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Delivery
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.models import ArchiveRow, Situation

BATCH_SIZE = 50  # fiches processed during the request, and then in each run of the worker


@transaction.atomic
def close_situation(*, situation: Situation, by: User, hand_over: HandOver | None = None) -> Situation:
    """Close the situation, and save its statistics and the choice of fiches to hand over.

    Do nothing if the situation is already closed. An exercise's fiches are never handed over. Raise PermissionDenied
    for non-coordinators.
    """
    accounts_rules.check_coordinate(by, situation.territory_id)
    locked = situations_actions.lock_situation(situation)
    if locked.is_closed:
        return locked
    chosen = hand_over or HandOver()
    can_hand_over = moderation_situation.can_hand_over(locked)
    report = moderation_situation.build_report(locked) | {
        "kept": moderation_situation.preview_closing(locked, chosen).handed_over,
        "live": moderation_situation.count_remaining(locked),
        "kept_themes": sorted(chosen.theme_ids) if can_hand_over else [],
        "kept_fiches": sorted(chosen.contribution_ids) if can_hand_over else [],
        "phase": locked.phase,
        # Set if the situation was closed again while the worker was still restoring its fiches.
        "archived_since": locked.report.get("archived_since"),
    }
    closed = situations_actions.close(situation=locked, by=by, report=report)
    contact.update_retention(situation=closed)
    return closed


def process_closing(*, situation: Situation, limit: int = BATCH_SIZE) -> int:
    """Archive or hand over up to `limit` fiches of a closed situation, and return how many.

    After the last batch, the situation is marked as settled. Several workers may run this at once.
    """
    if not situation.is_closed:
        return 0
    ids = list(moderation_situation.select_affected_by_closing(situation).values_list("pk", flat=True)[: limit + 1])
    contributions = moderation_situation.select_affected_by_closing(situation).filter(
        moderation_situation.match_handed_over(situation, _load_hand_over(situation)), pk__in=ids[:limit]
    )
    handed_over_ids = set(contributions.values_list("pk", flat=True))
    done = sum(close_fiche(situation, pk, is_handed_over=pk in handed_over_ids) for pk in ids[:limit])
    if len(ids) <= limit:
        situations_actions.mark_settled(situation=situation)
    return done


def resume_closings_and_reopenings() -> int:
    unsettled = Situation.objects.filter(closed_at__isnull=False, settled_at__isnull=True)
    rows = unsettled.select_related("territory").order_by("closed_at", "id")
    return sum(process_closing(situation=situation) for situation in rows) + reopen.resume_reopenings()


def _load_hand_over(situation: Situation) -> HandOver:
    report = situation.report
    return HandOver(frozenset(report.get("kept_themes", ())), frozenset(report.get("kept_fiches", ())))


@transaction.atomic
def close_fiche(situation: Situation, pk: int, *, is_handed_over: bool) -> bool:
    """Archive one fiche of a closed situation, or hand it over if `is_handed_over` is true.

    A snapshot of the fiche is saved first. Return False if there was nothing to do.
    """
    if not situations_actions.lock_situation(situation).is_closed:  # reopened meanwhile
        return False
    contribution = record.lock(Contribution(pk=pk))
    if contribution.situation_id != situation.pk or contribution.state not in moderation_situation.LIVE_STATES:
        return False
    _create_archive_row(situation, contribution)
    if is_handed_over:
        _hand_over_fiche(contribution)
    else:
        lifecycle_actions.archive(contribution=contribution, by=rules.SYSTEM, note=_("The situation is closed."))
    return True


def _create_archive_row(situation: Situation, contribution: Contribution) -> None:
    """Save a snapshot of a published fiche's public columns. Exercise data is never saved."""
    public_record = records.get_record(contribution)
    if public_record is not None:
        content: dict[str, Any] = orjson.loads(json_page.encode_json(columns.serialize_record(public_record)))
        ArchiveRow.objects.get_or_create(situation=situation, uid=contribution.uid, defaults={"content": content})


def _hand_over_fiche(contribution: Contribution) -> None:
    """Detach a fiche from its situation, restarting its review date and contact retention from today."""
    lifecycle_actions.leave_situation(contribution)
    if contribution.state == State.PUBLISHED:
        contribution.review_on = clock.today() + DEFAULT_REVIEW_PERIOD
    contribution.save(update_fields=["situation", "review_on", "review_asked_at"])
    contribution.contacts.exclude(keep_until=contact.RETAIN_INDEFINITELY).update(
        keep_until=contact.compute_retention_date(contribution)
    )
    _requeue_outbox_jobs(contribution)


def move_fiches(*, situation: Situation, into: Situation) -> None:
    for contribution in Contribution.objects.filter(situation=situation):
        contribution.situation = into
        contribution.save(update_fields=["situation"])
        if last := lifecycle_queries.get_last_transition(contribution):  # nobody is notified again
            Delivery.objects.get_or_create(transition=last, job="index", defaults={"next_at": clock.now()})


def _requeue_outbox_jobs(contribution: Contribution) -> None:
    """Queue the last transition's jobs again, to refresh the search index and feeds."""
    last = lifecycle_queries.get_last_transition(contribution)
    if last is not None:
        for job in registry.list_jobs(last.verb, contribution.kind):
            Delivery.objects.get_or_create(transition=last, job=job.name, defaults={"next_at": clock.now()})
