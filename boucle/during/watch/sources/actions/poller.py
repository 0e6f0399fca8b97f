"""Poll watched sources in the worker: one URL at a time per thread, once for all who watch it.

Messages go to the territory's latest real situation. Without one, feeds and Mastodon are not polled; alerts always are,
because warnings precede a crisis.
"""

import logging
import math
from collections.abc import Sequence
from datetime import timedelta

from django.db import transaction
from django.db.models import Exists, Min, OuterRef, Q, QuerySet

from boucle.during.watch.enums import Origin, SourceType
from boucle.during.watch.models import Source
from boucle.during.watch.signals.actions import ingest
from boucle.during.watch.sources import coverage, fetchers, footprints, rooms
from boucle.during.watch.sources.actions import external_alerts
from boucle.during.watch.sources.engine import areas, backoff, cap
from boucle.during.watch.sources.engine.feeds import Entry
from boucle.during.watch.sources.fetchers import FetchError, FetchResult
from boucle.foundation.core import clock, ids

logger = logging.getLogger("boucle.work")
LEASE_DURATION = timedelta(minutes=5)  # then another worker may claim it
CATCH_UP_DELAY = timedelta(seconds=30)
LOOKBACK = timedelta(days=1)  # before the situation's activation; older items are ignored
MAX_CURSOR_AGE = timedelta(days=1)  # after this, restart from the latest page


def _select_polled_sources() -> QuerySet[Source]:
    has_situation = Exists(rooms.list_open_situations().filter(territory=OuterRef("territory")))
    return Source.objects.filter(Q(variety=SourceType.ALERTS) | has_situation, is_on=True)


def seconds_until_next_poll() -> float:
    found = _select_polled_sources().aggregate(next=Min("next_at"))["next"]
    return math.inf if found is None else max(0.0, (found - clock.now()).total_seconds())


def poll_due_sources() -> int:
    count = 0
    while seconds_until_next_poll() <= 0 and (sources := _claim_sources()):  # read-only check: blocks no writer
        _poll_sources(sources)
        count += 1
    return count


@transaction.atomic
def _claim_sources() -> list[Source]:
    """Lease the most overdue source and all others with the same URL, so that its server is requested once."""
    now = clock.now()
    first = _select_polled_sources().filter(next_at__lte=now).order_by("next_at", "id").first()
    if first is None or not Source.objects.filter(pk=first.pk, next_at=first.next_at).update(
        next_at=now + LEASE_DURATION
    ):
        return []
    same = _select_polled_sources().filter(variety=first.variety, address=first.address, query=first.query)
    others = same.exclude(pk=first.pk)
    others.update(next_at=now + LEASE_DURATION)
    return [first, *others.select_related("territory")]


def _poll_sources(sources: Sequence[Source]) -> None:
    try:
        result = _fetch_updates(sources)
        for source in sources:
            _save_fetch_result(source, result)
    except FetchError as failure:
        _record_failure(sources, failure)
    except Exception as error:
        logger.warning("source not read", extra={"source": sources[0].pk, "error": type(error).__name__})
        _record_failure(sources, FetchError("unexpected"))


def _fetch_updates(sources: Sequence[Source]) -> FetchResult:
    source = sources[0]
    if len({(each.etag, each.modified) for each in sources}) > 1:
        source.etag = source.modified = ""  # one of them is behind the others
    if source.variety == SourceType.FEED:
        return fetchers.fetch_feed(source)
    if source.variety == SourceType.MASTODON:
        source.cursor = _find_oldest_cursor(sources)
        return fetchers.fetch_posts(source)
    source_footprints = [footprints.load_footprint(each.territory) for each in sources]

    def is_wanted(entry: Entry) -> bool:
        if entry.said_at is not None and entry.said_at < clock.now() - external_alerts.RETENTION:
            return False
        zone = entry.zone
        area = cap.Area(description=zone.description, codes=zone.codes, polygons=zone.polygons)
        has_area = bool(zone.description or zone.codes or zone.polygons)
        return not has_area or any(areas.is_area_relevant(area, footprint) for footprint in source_footprints)

    return fetchers.fetch_alerts(source, external_alerts.list_known_urls(sources), is_wanted)


def _find_oldest_cursor(sources: Sequence[Source]) -> str:
    since = clock.now() - MAX_CURSOR_AGE
    if any(not each.cursor or each.read_at is None or each.read_at < since for each in sources):
        return ""
    return min((each.cursor for each in sources), key=fetchers.post_id_sort_key)


def _save_fetch_result(source: Source, result: FetchResult) -> None:
    now = clock.now()
    count = _ingest_entries(source, result.entries) if result.entries else 0
    count += external_alerts.save_alerts(source=source, alerts=result.alerts) if result.alerts else 0
    wait = (
        backoff.compute_poll_delay(source.variety, result.headers, result.ttl_minutes, now)
        if result.is_complete
        else CATCH_UP_DELAY
    )
    fields = {
        "read_at": now, "next_at": now + wait, "failures": 0, "trouble": "", "etag": result.validators.etag,
        "modified": result.validators.modified, "cursor": result.cursor,
    }  # fmt: skip
    if count:
        fields["news_at"] = now
    if result.is_partial:
        fields |= {"read_at": source.read_at, "trouble": "partial"}
    watched = Source.objects.filter(pk=source.pk)
    watched.update(**fields)
    _invalidate_public_pages(source, is_current=not result.is_partial)
    if result.validators.redirect_url and not Source.objects.filter(
        territory=source.territory_id, address=result.validators.redirect_url, query=source.query
    ):
        watched.update(address=result.validators.redirect_url)


def _record_failure(sources: Sequence[Source], failure: FetchError) -> None:
    now = clock.now()
    for source in sources:
        # The server says when to retry.
        is_throttled = failure.code == "429" and backoff.parse_retry_after(failure.headers, now)
        failures = source.failures + (0 if is_throttled else 1)
        wait = backoff.compute_backoff(source.variety, failures, failure.headers, now)
        Source.objects.filter(pk=source.pk).update(
            failures=min(failures, 1000), trouble=failure.code, next_at=now + wait, is_on=failure.code != "410"
        )
        _invalidate_public_pages(source, is_current=False)


def _invalidate_public_pages(source: Source, *, is_current: bool) -> None:
    """Invalidate cached pages that show whether official warnings are being read; `source` is the row before this
    poll."""
    if source.variety == SourceType.ALERTS and coverage.is_current(source) != is_current:
        external_alerts.invalidate_pages([source.territory_id])


def _ingest_entries(source: Source, entries: Sequence[Entry]) -> int:
    room = rooms.get_or_create_current_room(source.territory)
    if room is None:
        return 0
    since = room.situation.activated_at - LOOKBACK
    drafts = {draft.external_id: draft for entry in reversed(entries) if (draft := _build_message_draft(source, entry))}
    drafts = {key: draft for key, draft in drafts.items() if draft.said_at is None or draft.said_at >= since}
    known = room.messages.filter(origin=Origin.WATCHED, external_id__in=drafts)
    existing_ids = set(known.values_list("external_id", flat=True))
    new = [draft for key, draft in drafts.items() if key not in existing_ids]
    ingest.ingest_messages(room=room, drafts=new)
    return len(new)


def _build_message_draft(source: Source, entry: Entry) -> ingest.MessageDraft | None:
    if not entry.full_text:
        return None
    now = clock.now()
    return ingest.MessageDraft(
        text=entry.full_text[:4000],
        origin=Origin.WATCHED,
        said_at=min(entry.said_at, now) if entry.said_at else None,
        external_id=ids.hash_secret(entry.key)[:64],
        author=entry.author,
        address=entry.address,
        source=source,
    )
