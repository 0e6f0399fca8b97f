"""Add updates to parties, and store the status that they give."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import islice

from django.db import transaction
from django.db.models import Q, QuerySet

from boucle.during.crisis.enums import PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import Party, Room, Shelter, StatusUpdate
from boucle.during.crisis.models.people import COMPUTED
from boucle.during.crisis.people.engine import standing
from boucle.during.crisis.shelters.queries import match_evacuated
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.foundation.core import clock
from boucle.foundation.core.actions import bulk_insert, bulk_update
from boucle.foundation.live import actions as live_actions

CHUNK_SIZE = 2000
DEFAULT_ROUND_HOURS = 24


@transaction.atomic
def add_updates(updates: Sequence[StatusUpdate]) -> list[Party]:
    """Save the updates, and return the parties that they concern, as they now are."""
    bulk_insert(updates)
    return refresh({update.party_id for update in updates})


@transaction.atomic
def refresh(party_ids: Iterable[int]) -> list[Party]:
    """Compute the status of these parties again, or that of the parties into which they were merged."""
    roots: list[Party] = []
    remaining = iter(sorted(party_ids))
    while chunk := list(islice(remaining, CHUNK_SIZE)):
        roots += _refresh_chunk(chunk)
    for situation_id in {root.situation_id for root in roots}:
        announce(situation_id)
    return roots


def announce(situation_id: int) -> None:
    channel = Room(pk=situation_id).channel
    transaction.on_commit(lambda: live_actions.broadcast(channel, what="overview"), robust=True)


def _refresh_chunk(ids: list[int]) -> list[Party]:
    root_ids = {root or pk for pk, root in Party.objects.filter(pk__in=ids).values_list("pk", "merged_into")}
    grouped = Party.objects.filter(Q(pk__in=root_ids) | Q(merged_into__in=root_ids))
    # Locked before the updates are read, so that the later of two writers sees both.
    rows = {row.pk: row for row in grouped.select_for_update(of=("self",)).select_related("stay")}
    groups, updates = defaultdict(list), defaultdict(list)
    for row in rows.values():
        groups[row.merged_into_id or row.pk].append(row)
    for update in StatusUpdate.objects.filter(party__in=rows):
        row = rows[update.party_id]
        if not (update.source == StatusSource.SHELTER and row.stay and row.stay.is_superseded):
            updates[row.merged_into_id or row.pk].append(update)
    rooms = Room.objects.filter(pk__in={row.situation_id for row in rows.values()})
    hours = dict(rooms.values_list("pk", "round_hours"))
    occupied = {row.stay.shelter_id for row in rows.values() if row.stay}
    evacuated = (
        dict(Shelter.objects.filter(match_evacuated(), pk__in=occupied).values_list("pk", "name")) if occupied else {}
    )
    now = clock.now()
    for pk in root_ids:
        root = rows[pk]
        facts = _gather_facts(root, groups[pk], hours.get(root.situation_id, DEFAULT_ROUND_HOURS), evacuated)
        computed = standing.compute_standing(facts, updates[pk], now)
        for row in groups[pk]:
            for name in COMPUTED:
                setattr(row, name, getattr(computed, name))
    bulk_update(list(rows.values()), COMPUTED)
    return [rows[pk] for pk in sorted(root_ids)]


def _gather_facts(root: Party, group: list[Party], hours: int, evacuated: dict[int, str]) -> standing.Facts:
    stays = [row.stay for row in group if row.stay and not row.stay.is_superseded]
    return standing.Facts(
        kind=root.kind,
        instruction=root.instruction,
        since=max(filter(None, (row.since for row in group)), default=None),
        is_fragile=root.is_fragile,
        round_hours=hours,
        registered=sum(row.size for row in group if row.kind == PartyKind.PERSON),
        largest_entry=max((row.size for row in group if row.stay_id is None), default=0),
        stays=[
            standing.Stay(
                size=each.size, is_present=each.left_at is None, unsafe_shelter=evacuated.get(each.shelter_id, "")
            )
            for each in stays
        ],
        evacuated=root.evacuated,
    )


@transaction.atomic
def ask_again(*, parties: QuerySet[Party], source: StatusSource) -> list[Party]:
    """Put the parties back to "to warn". Grave statuses and presence in a shelter stay."""
    now, rows = clock.now(), list(parties.values_list("pk", "status", "status_at"))
    for start in range(0, len(rows), CHUNK_SIZE):
        Party.objects.filter(pk__in=[row[0] for row in rows[start : start + CHUNK_SIZE]]).update(since=now)
    changed = add_updates(
        [
            StatusUpdate(party_id=pk, status=PartyStatus.TO_WARN, source=source, at=now)
            for pk, _status, status_at in rows
            if status_at is not None
        ]
    )
    waiting = {party.pk for party in changed if party.status == PartyStatus.TO_WARN}
    for situation_id in {party.situation_id for party in changed}:
        registered = Party.objects.filter(situation=situation_id).exclude(contact=None)
        contacts = [row.contact_id or 0 for row in registered if (row.merged_into_id or row.pk) in waiting]
        calls_actions.call_again(situation_id=situation_id, contact_ids=contacts)
    return changed


def expire_statuses() -> int:
    """Make the next round's calls due. Pages and figures do not wait for this."""
    due = Party.objects.filter(expires_at__lte=clock.now(), situation__closed_at=None, merged_into=None)
    return len(ask_again(parties=due, source=StatusSource.ROUND)) if due.exists() else 0
