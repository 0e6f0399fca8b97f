"""Add updates to parties, and store the status that they give."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import timedelta
from itertools import islice

from django.db import transaction
from django.db.models import Q, QuerySet

from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models import Party, Room, Shelter, StatusUpdate
from boucle.during.crisis.models.people import COMPUTED
from boucle.during.crisis.people import engine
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
    for pk in root_ids:
        root = rows[pk]
        _compute(root, groups[pk], updates[pk], hours.get(root.situation_id, DEFAULT_ROUND_HOURS))
        _discount_occupants(root, groups[pk], evacuated)
        for row in groups[pk]:
            for name in COMPUTED:
                setattr(row, name, getattr(root, name))
    bulk_update(list(rows.values()), COMPUTED)
    return [rows[pk] for pk in sorted(root_ids)]


def _compute(root: Party, group: list[Party], updates: list[StatusUpdate], hours: int) -> None:
    is_site = root.kind == PartyKind.SITE
    stays = [row.stay for row in group if row.stay and not row.stay.is_superseded]
    since = max(filter(None, (row.since for row in group)), default=None)
    state = engine.resolve((each for each in updates if not is_site or each.source != StatusSource.SHELTER), since)
    current = state.current
    root.status, root.status_at = (current.status, current.at) if current else (PartyStatus.TO_WARN, None)
    root.source, root.place = (current.source, current.place) if current else ("", "")
    is_asked_again = root.source == (StatusSource.ROUND if root.is_evacuating else StatusSource.ORDER)
    if root.instruction and is_asked_again:  # they are probably still where they went
        root.place = next((each.place for each in reversed(updates) if each.status and each.place), "")
    root.rival, root.counts = state.rival.status if state.rival else "", state.counts if is_site else None
    root.unanswered, root.tried_at = state.unanswered, state.tried_at
    if root.status == PartyStatus.WELL and root.is_evacuating:
        root.status = PartyStatus.WARNED  # being well at home is not being safe
    people = sum(row.size for row in group if row.kind == PartyKind.PERSON)
    others = [row.size for row in group if row.stay_id is None]
    root.headcount = max(people, sum(stay.size for stay in stays), *others, 0)
    if is_site and root.instruction != Instruction.RETURN:
        _count_site(root, sum(stay.size for stay in stays if stay.left_at is None))
    is_followed = root.kind == PartyKind.PERSON and not root.is_evacuating and not state.is_lasting
    root.expires_at = None
    if is_followed and current and root.status != PartyStatus.TO_WARN:
        root.expires_at = current.at + timedelta(hours=hours / 2 if root.is_fragile else hours)
    if not root.instruction or (root.is_evacuating and not is_asked_again):  # neither a round nor the return lowers it
        shares = engine.split_site(root.headcount, root.status, root.counts)
        out = sum(shares[status] for status in (*engine.OUT, "hospital")) if root.is_evacuating else 0
        root.evacuated = max(out, sum(stay.size for stay in stays), root.headcount if stays and not is_site else 0)


def _discount_occupants(root: Party, group: list[Party], evacuated: dict[int, str]) -> None:
    """Whatever else is said of them, those whom an evacuated shelter's register still lists are not safe."""
    stays = (row.stay for row in group if row.stay and row.stay.shelter_id in evacuated)
    present = [stay for stay in stays if stay.left_at is None and not stay.is_superseded]
    if not present:
        return
    if root.counts:
        count = sum(stay.size for stay in present)
        root.counts = {**root.counts, **{name: max(0, root.counts[name] - count) for name in engine.OUT}}
    if root.status not in engine.GRAVITY:
        root.status, root.source, root.expires_at = PartyStatus.TO_WARN, StatusSource.SHELTER, None
        root.place = evacuated[present[0].shelter_id]


def _count_site(site: Party, sheltered: int) -> None:
    """Add the site's people who are in a shelter's register to its counts."""
    if not sheltered:
        return
    known = site.counts or {"left": site.headcount * (site.status in engine.OUT), "arrived": 0, "missing": 0}
    arrived = site.headcount if site.status == PartyStatus.ARRIVED else max(known["arrived"], sheltered)
    site.counts = {**known, "arrived": arrived, "left": max(known["left"], arrived)}
    if site.status not in engine.GRAVITY:
        site.status = engine.get_site_status(site.headcount, site.counts, site.status)
        site.status_at = site.status_at or clock.now()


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
