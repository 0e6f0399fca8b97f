"""Poll watched sources in the worker.

Each thread fetches one URL at a time. Sources that have the same URL share a single fetch. Messages go to the
territory's latest real situation. Feeds and Mastodon are polled only while the territory has such a situation open.
Official sources are always polled, because warnings come before a crisis.
"""

import logging
import math
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta

from django.db import transaction
from django.db.models import Exists, Min, OuterRef, Q, QuerySet
from django.db.models.functions import Left

from boucle.during.crisis.enums import OFFICIAL_SOURCE_TYPES, WARNING_SOURCE_TYPES, Origin, SourceType
from boucle.during.crisis.models import Message, ServiceQuota, Source
from boucle.during.crisis.signals import rooms
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.sources import clients, coverage, fetchers, footprints
from boucle.during.crisis.sources.actions import external_alerts, levels
from boucle.during.crisis.sources.engine import areas, backoff, kiwis, revisions
from boucle.during.crisis.sources.engine.feeds import Entry
from boucle.during.crisis.sources.fetchers import FetchError, FetchResult
from boucle.during.crisis.sources.gauges import actions as gauges_actions
from boucle.during.crisis.sources.proposals import actions as proposals_actions
from boucle.foundation.core import clock, encryption, ids, text
from boucle.foundation.core.columns import fit
from boucle.foundation.territories import actions as territories_actions

logger = logging.getLogger("boucle.work")
LEASE_DURATION = timedelta(minutes=5)  # after this, another worker may claim the source
CATCH_UP_DELAY = timedelta(seconds=30)
LOOKBACK = timedelta(days=1)  # items published more than this long before the situation began are ignored
MAX_CURSOR_AGE = timedelta(days=1)  # after this, restart from the latest page


def _select_polled_sources() -> QuerySet[Source]:
    has_situation = Exists(rooms.list_open_situations().filter(territory=OuterRef("territory")))
    return Source.objects.filter(Q(type__in=OFFICIAL_SOURCE_TYPES) | has_situation, is_on=True)


def seconds_until_next_poll() -> float:
    found = _select_polled_sources().aggregate(next=Min("next_at"))["next"]
    return math.inf if found is None else max(0.0, (found - clock.now()).total_seconds())


def poll_due_sources() -> int:
    count = 0
    while seconds_until_next_poll() <= 0 and (sources := _claim_sources()):  # read-only check: blocks no writer
        _poll_sources(sources)
        count += 1
        if sources[0].type in OFFICIAL_SOURCE_TYPES:
            proposals_actions.evaluate_triggers()
    return count


@transaction.atomic
def _claim_sources() -> list[Source]:
    """Lease the most overdue source and all the others with the same URL, so that the URL is fetched only once."""
    now = clock.now()
    first = _select_polled_sources().filter(next_at__lte=now).order_by("next_at", "id").first()
    if first is None or not Source.objects.filter(pk=first.pk, next_at=first.next_at).update(
        next_at=now + LEASE_DURATION
    ):
        return []
    same = _select_polled_sources().filter(type=first.type, address=first.address, query=first.query)
    others = same.filter(api_key=first.api_key).exclude(pk=first.pk)
    others.update(next_at=now + LEASE_DURATION)
    return [first, *others.select_related("territory")]


def _poll_sources(sources: Sequence[Source]) -> None:
    try:
        POLLERS.get(sources[0].type, _poll_feeds)(sources)
    except FetchError as failure:
        _record_failure(sources, failure)
    except Exception:
        logger.warning("source poll failed", extra={"source": sources[0].pk}, exc_info=True)
        _record_failure(sources, FetchError("unexpected"))


def _poll_feeds(sources: Sequence[Source]) -> None:
    result = _fetch_updates(sources)
    if result.is_alerts:  # the feed was empty when it was added, so it was taken for a news feed
        changes = {"type": SourceType.ALERTS, "next_at": clock.now(), "read_at": None, "etag": "", "modified": ""}
        Source.objects.filter(pk__in=[each.pk for each in sources]).update(**changes)
        return
    for source in sources:
        _save_fetch_result(source, result)


def _poll_weather(sources: Sequence[Source]) -> None:
    bulletin = clients.fetch_weather_bulletin(encryption.decrypt(sources[0].api_key))
    for source in sources:
        _record_poll(source, FetchResult(), levels.save_weather_levels(source=source, bulletin=bulletin))


def _poll_floods(sources: Sequence[Source]) -> None:
    bulletin = clients.fetch_flood_bulletin()
    for source in sources:
        _record_poll(source, FetchResult(), levels.save_flood_levels(source=source, bulletin=bulletin))


def _poll_gauges(sources: Sequence[Source]) -> None:
    if network := kiwis.get_network(sources[0].query):
        _poll_kiwis(sources, network)
        return
    heights = clients.fetch_heights(sources[0].query, gauges_actions.find_resume_time(sources))
    for source in sources:
        _record_poll(source, FetchResult(), gauges_actions.save_heights(source=source, heights=heights))
    station = sources[0].query
    if heights and any(source.name == station for source in sources) and (name := clients.fetch_station_name(station)):
        gauges_actions.name_station(station=station, name=name)


def _poll_kiwis(sources: Sequence[Source], network: str) -> None:
    """Poll a Belgian gauge. Its series is looked up once, because the networks ration their downloads."""
    station = sources[0].query
    series_id = max(source.cursor for source in sources)
    if not series_id or any(source.name == station and not source.cursor for source in sources):
        series = clients.fetch_series(station)
        series_id = series_id or series.id
        gauges_actions.name_station(station=station, name=series.name)
    heights = clients.fetch_series_heights(network, series_id, gauges_actions.find_resume_time(sources))
    for source in sources:
        _record_poll(source, FetchResult(cursor=series_id), gauges_actions.save_heights(source=source, heights=heights))


def _poll_grid(sources: Sequence[Source]) -> None:
    now = clock.now()
    quota = ServiceQuota.objects.get_or_create(type=SourceType.ECOWATT, defaults={"next_at": now})[0]
    quotas = ServiceQuota.objects.filter(pk=quota.pk)
    if not quotas.filter(next_at__lte=now).update(next_at=now + backoff.POLL_INTERVALS[SourceType.ECOWATT]):
        Source.objects.filter(pk__in=[each.pk for each in sources]).update(next_at=quotas.get().next_at)
        return
    try:
        periods = clients.fetch_grid_periods()
    except FetchError as error:
        retry_at = now + backoff.parse_retry_after(error.headers, now)
        quotas.filter(next_at__lt=retry_at).update(next_at=retry_at)
        raise
    for source in sources:
        levels.save_grid_levels(source=source, periods=periods)
        _record_poll(source, FetchResult(), "")


POLLERS: dict[str, Callable[[Sequence[Source]], None]] = {
    SourceType.WEATHER: _poll_weather,
    SourceType.FLOODS: _poll_floods,
    SourceType.GAUGE: _poll_gauges,
    SourceType.ECOWATT: _poll_grid,
}


def _fetch_updates(sources: Sequence[Source]) -> FetchResult:
    source = sources[0]
    if source.type == SourceType.ALERTS:
        return _fetch_alerts(sources)
    _align_validators(sources)
    if source.type == SourceType.FEED:
        return fetchers.fetch_feed(source)
    source.cursor = _find_oldest_cursor(sources)
    return fetchers.fetch_posts(source)


def _align_validators(sources: Sequence[Source]) -> None:
    if len({(each.etag, each.modified) for each in sources}) > 1:
        # The sources last saw different versions, so skip the conditional request.
        sources[0].etag = sources[0].modified = ""


def _fetch_alerts(sources: Sequence[Source]) -> FetchResult:
    source_footprints = [footprints.load_footprint(each.territory) for each in sources]
    for source, footprint in zip(sources, source_footprints, strict=True):
        external_alerts.reset_if_borders_changed(source, footprint)
    _align_validators(sources)

    def is_wanted(entry: Entry) -> bool:
        if entry.said_at is not None and entry.said_at < clock.now() - external_alerts.RETENTION:
            return False
        # Keep an entry that gives only an area name: the full alert may have a geometry.
        return any(areas.may_touch_territory(entry.area, footprint) is not False for footprint in source_footprints)

    return fetchers.fetch_alerts(sources[0], external_alerts.list_known_versions(sources), is_wanted)


def _find_oldest_cursor(sources: Sequence[Source]) -> str:
    since = clock.now() - MAX_CURSOR_AGE
    if any(not each.cursor or each.read_at is None or each.read_at < since for each in sources):
        return ""
    return min((each.cursor for each in sources), key=fetchers.post_id_sort_key)


def _save_fetch_result(source: Source, result: FetchResult) -> None:
    count = _ingest_entries(source, result.entries) if result.entries else 0
    if result.alerts:
        count += external_alerts.save_alerts(source=source, alerts=result.alerts, versions=result.versions)
    if result.listed is not None or result.is_unchanged:
        external_alerts.withdraw_unlisted(source=source, listed=result.listed)
    _record_poll(source, result, "partial" if result.is_partial else "", has_news=bool(count))


def _record_poll(source: Source, result: FetchResult, error_code: str, *, has_news: bool = False) -> None:
    """Record a poll and schedule the next.

    An `error_code` means that the response was incomplete, so the poll does not count as successful.
    """
    now = clock.now()
    wait = (
        backoff.compute_poll_delay(source.type, result.headers, result.ttl_minutes, now)
        if result.is_complete
        else CATCH_UP_DELAY
    )
    fields = {
        "read_at": now, "next_at": now + wait, "failures": 0, "error_type": "", "etag": result.validators.etag,
        "modified": result.validators.modified, "cursor": result.cursor,
    }  # fmt: skip
    if has_news:
        fields["news_at"] = now
    if error_code:
        fields |= {"read_at": source.read_at, "error_type": error_code}
    watched = Source.objects.filter(pk=source.pk)
    watched.update(**fields)
    _invalidate_public_pages(source, is_current=not error_code)
    if result.validators.redirect_url and not Source.objects.filter(
        territory=source.territory_id, address=result.validators.redirect_url, query=source.query
    ):
        watched.update(address=result.validators.redirect_url)


def _record_failure(sources: Sequence[Source], failure: FetchError) -> None:
    now = clock.now()
    for source in sources:
        # A 429 response with a retry time does not count as a failure.
        asked = backoff.parse_retry_after(failure.headers, now)
        is_throttled = failure.code == "429" and bool(asked)
        failures = source.failures + (0 if is_throttled else 1)
        wait = backoff.compute_backoff(source.type, failures, asked, is_throttled=is_throttled)
        Source.objects.filter(pk=source.pk).update(
            failures=min(failures, 1000), error_type=failure.code, next_at=now + wait, is_on=failure.code != "410"
        )
        _invalidate_public_pages(source, is_current=False)


def _invalidate_public_pages(source: Source, *, is_current: bool) -> None:
    """Invalidate the public pages if the source's official warnings have just become current, or just become stale.

    `source` holds the values from before the poll. `is_current` is the state after the poll.
    """
    if source.type in WARNING_SOURCE_TYPES and coverage.is_current(source) != is_current:
        territories_actions.bump_revision(territory_id=source.territory_id)


def _ingest_entries(source: Source, entries: Sequence[Entry]) -> int:
    room = rooms.get_or_create_current_room(source.territory)
    if room is None:
        return 0
    since = room.situation.activated_at - LOOKBACK
    drafts = [draft for entry in reversed(entries) if (draft := _build_message_draft(source, entry))]
    drafts = [draft for draft in drafts if draft.said_at is None or draft.said_at >= since]
    fetched = [revisions.Revision(each.external_id, text.clean(each.text), each.said_at, source.pk) for each in drafts]
    known = room.messages.annotate(key=Left("external_id", revisions.KEY_LENGTH)).filter(
        origin=Origin.WATCHED, key__in={each.external_id[: revisions.KEY_LENGTH] for each in drafts}
    )
    rows = known.order_by("id").values_list("external_id", "text", "said_at", "source")
    selected = revisions.select_new(fetched, [revisions.Revision(*row) for row in rows])
    new = [replace(drafts[index], external_id=external_id) for index, external_id in selected]
    ingest.ingest_messages(room=room, drafts=new)
    return len(new)


def _build_message_draft(source: Source, entry: Entry) -> ingest.MessageDraft | None:
    if not entry.full_text:
        return None
    now = clock.now()
    return ingest.MessageDraft(
        text=fit(Message, "text", entry.full_text),
        origin=Origin.WATCHED,
        said_at=min(entry.said_at, now) if entry.said_at else None,
        external_id=ids.hash_secret(entry.key),
        author=entry.author,
        address=entry.address,
        source=source,
    )
