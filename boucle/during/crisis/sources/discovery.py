"""Detect what a pasted URL points to. It may be a feed, CAP alerts, a Mastodon timeline or a page with a feed."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from urllib.parse import urlsplit

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.during.crisis.sources.engine import cap, feeds, mastodon
from boucle.during.crisis.sources.engine.feeds import Entry
from boucle.during.crisis.sources.fetchers import FetchError, fetch_url, parse_alerts, parse_feed
from boucle.foundation.core import http_client
from boucle.foundation.core.columns import fit

TIMEOUT_SECONDS = 8.0  # per response: a user is waiting
MAX_SAMPLES = 5
MAX_FEEDS_TRIED = 3  # per page


@dataclass(frozen=True)
class Sample:
    text: str
    said_at: datetime | None
    area: str = ""  # alerts only


@dataclass(frozen=True)
class DiscoveredSource:
    """A source found at a URL. `others` holds the URL and title of the other feeds on the same page."""

    type: SourceType
    name: str
    address: str
    query: str = ""
    samples: Sequence[Sample] = ()
    others: Sequence[tuple[str, str]] = ()


def discover_source(user_input: str) -> DiscoveredSource:
    """Detect the source at a URL, or raise FetchError if nothing there can be watched."""
    timeline = mastodon.parse_timeline(user_input.strip())
    if timeline is not None:
        found = _probe_mastodon(timeline)
        if found is not None:
            return found
        if "://" not in user_input:
            raise FetchError("no posts")
    url = http_client.normalize_url(user_input)
    if not url:
        raise FetchError("hashtag" if user_input.strip().startswith("#") else "address")
    response = fetch_url(url, timeout=TIMEOUT_SECONDS)
    return _detect_source(response) or _discover_from_page(response)


def _probe_mastodon(timeline: mastodon.Timeline) -> DiscoveredSource | None:
    """Try the URL as a Mastodon timeline. Return None if the server does not respond as Mastodon does.

    The URL alone is no proof, because other services have similar URLs.
    """
    try:
        account = ""
        if timeline.is_account:
            account = mastodon.parse_account_id(
                fetch_url(mastodon.build_account_lookup_url(timeline), timeout=TIMEOUT_SECONDS).content
            )
            if not account:
                return None
        response = fetch_url(mastodon.build_posts_url(timeline, account, ""), timeout=TIMEOUT_SECONDS)
    except FetchError:
        return None
    posts = mastodon.parse_posts(response.content, timeline.server)
    if posts is None:
        return None
    host = urlsplit(timeline.server).netloc
    name = f"{timeline.query}@{host}" if timeline.is_account else f"#{timeline.query} ({host})"
    samples = _build_samples([entry for _post_id, entry in posts])
    return DiscoveredSource(SourceType.MASTODON, name, timeline.server, timeline.query, samples)


def _detect_source(response: http_client.Response) -> DiscoveredSource | None:
    host = urlsplit(response.url).netloc
    alerts = parse_alerts(response)
    if alerts:
        sender = next((info.sender_name for alert in alerts for info in alert.infos if info.sender_name), host)
        return DiscoveredSource(
            SourceType.ALERTS,
            fit(Source, "name", sender),
            response.url,
            samples=list(map(_build_alert_sample, alerts[:MAX_SAMPLES])),
        )
    feed = parse_feed(response)
    if feed is None:
        return None
    is_alerts = feed.is_alerts or _links_to_alerts(feed.entries)
    type_ = SourceType.ALERTS if is_alerts else SourceType.FEED
    return DiscoveredSource(
        type_, fit(Source, "name", feed.title) or host, response.url, samples=_build_samples(feed.entries)
    )


def _links_to_alerts(entries: Sequence[Entry]) -> bool:
    """Return whether a feed's first link is a CAP alert. Some alert feeds do not declare what they are."""
    url = entries[0].address if entries else ""
    if not urlsplit(url).path.lower().endswith(feeds.CAP_SUFFIXES):
        return False
    try:
        return bool(parse_alerts(fetch_url(url, timeout=TIMEOUT_SECONDS)))
    except FetchError:
        return False


def _discover_from_page(response: http_client.Response) -> DiscoveredSource:
    links = feeds.discover_feeds(response.content, response.url, response.headers.get("content-type", ""))
    for url, _title in links[:MAX_FEEDS_TRIED]:
        try:
            found = _detect_source(fetch_url(url, timeout=TIMEOUT_SECONDS))
        except FetchError:
            continue
        if found is not None:
            others = [(other, title or other) for other, title in links[:10] if other != url]
            return replace(found, others=others)
    raise FetchError("no source")


def _build_samples(entries: Sequence[Entry]) -> list[Sample]:
    unique = {
        entry.full_text: Sample(entry.full_text, entry.said_at, entry.area.description)
        for entry in entries
        if entry.full_text
    }
    return list(unique.values())[:MAX_SAMPLES]


def _build_alert_sample(alert: cap.Alert) -> Sample:
    info = alert.infos[0] if alert.infos else None
    descriptions = [area.description for area in info.areas] if info else []
    return Sample(
        (info.headline or info.event) if info else alert.identifier, alert.sent_at, ", ".join(descriptions)[:200]
    )
