"""Fetch new items from a source with conditional requests. Writes nothing."""

import socket
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from urllib.parse import urlsplit

from django.conf import settings
from django.utils import timezone

from boucle.during.crisis.models import Source
from boucle.during.crisis.sources.engine import cap, feeds, mastodon
from boucle.during.crisis.sources.engine.feeds import Entry
from boucle.foundation.core import http_client, ids
from boucle.foundation.core.columns import fit

is_allowed_address: http_client.AddressFilter = http_client.is_public_ip  # tests replace it to allow their own server
TIMEOUT_SECONDS = 20.0  # per response
MAX_BYTES = 8_000_000
MAX_PAGES = 5  # of posts, per poll
MAX_ALERTS = 20  # fetched individually, per poll


class FetchError(Exception):
    """A source could not be read. `code` is a key of `ERROR_MESSAGES`; `headers` are the response's, if any."""

    def __init__(self, code: str, headers: Mapping[str, str] | None = None) -> None:
        super().__init__(code)
        self.code = code
        self.headers = headers or {}


@dataclass(frozen=True)
class CacheValidators:
    etag: str = ""
    modified: str = ""
    redirect_url: str = ""  # set after a permanent redirect


@dataclass(frozen=True)
class FetchResult:
    """The result of one poll. `alerts` pairs each URL with its alert, or with None if the URL gave no usable alert."""

    entries: Sequence[Entry] = ()
    alerts: Sequence[tuple[str, cap.Alert | None]] = ()
    validators: CacheValidators = CacheValidators()
    cursor: str = ""
    ttl_minutes: int = 0  # the feed's requested polling interval
    is_complete: bool = True  # False: more remains, so poll again soon
    is_partial: bool = False  # the feed lists alerts that could not be fetched yet
    is_alerts: bool = False  # a news feed has turned out to list alerts
    is_unchanged: bool = False  # a 304 response
    versions: Mapping[str, str] = field(default_factory=dict)  # of the alerts fetched, by URL
    listed: frozenset[str] | None = None  # URLs and identifiers of all the feed's alerts, or None if they are not known
    headers: Mapping[str, str] = field(default_factory=dict)


def _build_user_agent() -> str:
    contact = f"; {settings.BOUCLE['CONTACT']}" if settings.BOUCLE["CONTACT"] else ""
    return f"Boucle (+{settings.ORIGIN}{contact})".encode("ascii", "ignore").decode()


def build_address_filter(url: str) -> http_client.AddressFilter:
    """Also allow the private address of a neighbour that the administrator named, but no other that it redirects to."""
    own: set[object] = set()
    if any(url.startswith(f"{origin.rstrip('/')}/") for origin in settings.PRIVATE_NEIGHBOURS):
        parts = urlsplit(url)
        with suppress(OSError):  # the request then reports the unknown name
            found = socket.getaddrinfo(parts.hostname, parts.port or http_client.DEFAULT_PORTS[parts.scheme])
            own = {each[4][:2] for each in found}
    return lambda ip, port: (ip, port) in own or is_allowed_address(ip, port)


def fetch_url(
    url: str,
    headers: Mapping[str, str] | None = None,
    *,
    timeout: float = TIMEOUT_SECONDS,
    method: str = "GET",
    body: bytes | None = None,
) -> http_client.Response:
    """Return a 200, 206 (Hub'Eau: more pages follow) or 304 response; raise FetchError for anything else."""
    try:
        response = http_client.fetch(
            url,
            user_agent=_build_user_agent(),
            method=method,
            body=body,
            headers=headers,
            allows=build_address_filter(url),
            timeout=timeout,
            max_bytes=MAX_BYTES,
        )
    except http_client.FetchError as error:
        raise FetchError(error.reason) from error
    if response.status in (200, 206, 304):
        return response
    raise FetchError(str(response.status), response.headers)


def _fetch_if_changed(source: Source) -> http_client.Response:
    known = {"If-None-Match": source.etag, "If-Modified-Since": source.modified}
    return fetch_url(source.address, {name: value for name, value in known.items() if value})


def _extract_validators(response: http_client.Response) -> CacheValidators:
    etag = response.headers.get("etag", "")
    return CacheValidators(
        etag=etag if len(etag) <= 200 else "",
        modified=fit(Source, "modified", response.headers.get("last-modified", "")),
        redirect_url=response.url if response.is_moved and len(response.url) <= 500 else "",
    )


def parse_feed(response: http_client.Response) -> feeds.Feed | None:
    content_type = response.headers.get("content-type", "")
    return feeds.parse_feed(response.content, response.url, content_type, timezone.get_default_timezone())


def parse_alerts(response: http_client.Response) -> list[cap.Alert]:
    return cap.parse_alerts(response.content, response.headers.get("content-type", ""), timezone.get_default_timezone())


def fetch_feed(source: Source) -> FetchResult:
    response = _fetch_if_changed(source)
    if response.status == 304:
        return FetchResult(validators=CacheValidators(source.etag, source.modified), headers=response.headers)
    feed = parse_feed(response)
    if feed is None:
        raise FetchError("no feed", response.headers)
    if feed.is_alerts:
        return FetchResult(is_alerts=True)
    return FetchResult(
        entries=feed.entries,
        ttl_minutes=feed.ttl_minutes,
        headers=response.headers,
        validators=_extract_validators(response),
    )


def fetch_posts(source: Source) -> FetchResult:
    """Fetch the Mastodon posts that follow `source.cursor`. Without a cursor, fetch the latest page.

    The cursor is "<last post id>" for a hashtag, and "<account id> <last post id>" for an account.
    """
    timeline = mastodon.Timeline(source.address, source.query)
    account, _, after = source.cursor.rpartition(" ")
    if timeline.is_account and not account:
        account = mastodon.parse_account_id(fetch_url(mastodon.build_account_lookup_url(timeline)).content)
        if not account:
            raise FetchError("no posts")
    url = mastodon.build_posts_url(timeline, account, after)
    found = list[tuple[str, Entry]]()
    headers: Mapping[str, str] = {}
    for _page in range(MAX_PAGES if after else 1):
        response = fetch_url(url)
        posts = mastodon.parse_posts(response.content, source.address)
        headers = response.headers
        if posts is None:
            raise FetchError("no posts", headers)
        found += posts
        url = mastodon.parse_next_page_url(headers.get("link", ""), source.address)
        if len(posts) < mastodon.PAGE_SIZE or not url:
            break
    latest = max((post_id for post_id, _entry in found), key=post_id_sort_key, default=after)
    return FetchResult(
        entries=[entry for _post_id, entry in found], cursor=f"{account} {latest}".strip(), headers=headers
    )


def post_id_sort_key(number: str) -> tuple[int, str]:
    """Return a key that sorts post ids by age. They are numeric strings, so a longer one is later."""
    return len(number), number


def fetch_alerts(source: Source, known: Mapping[str, str], is_wanted: Callable[[Entry], bool]) -> FetchResult:
    """Fetch a source's CAP alerts.

    A feed entry is skipped if `is_wanted` rejects it, or if it has not changed. `known` maps each URL already fetched
    to a hash of its entries.
    """
    response = _fetch_if_changed(source)
    if response.status == 304:
        validators = CacheValidators(source.etag, source.modified)
        return FetchResult(validators=validators, headers=response.headers, is_unchanged=True)
    embedded = parse_alerts(response)
    feed = parse_feed(response)
    if embedded:
        result = FetchResult(alerts=[("", each) for each in embedded])
    elif feed is None:
        raise FetchError("no alerts", response.headers)
    else:
        result = _fetch_listed_alerts(feed, known, is_wanted)
    if result.is_partial:
        return replace(result, headers=response.headers)
    listed = None
    if feed is not None and feed.is_whole and len(embedded) < cap.MAX_ALERTS:
        names = {name for entry in feed.entries for name in (entry.alert_url or entry.address, entry.key)}
        listed = frozenset(names | {alert.identifier for _url, alert in result.alerts if alert}) - {""}
    return replace(result, headers=response.headers, validators=_extract_validators(response), listed=listed)


def _fetch_listed_alerts(feed: feeds.Feed, known: Mapping[str, str], is_wanted: Callable[[Entry], bool]) -> FetchResult:
    summaries: dict[str, set[str]] = defaultdict(set)
    for entry in feed.entries:
        if (url := entry.alert_url or entry.address) and is_wanted(entry):
            summaries[url].add(f"{entry.said_at} {entry.full_text}")
    versions = {url: ids.hash_secret("\n".join(sorted(texts))) for url, texts in summaries.items()}
    missing = sorted((url for url in versions if known.get(url) != versions[url]), key=lambda url: url in known)
    alerts = [each for url in missing[:MAX_ALERTS] for each in _fetch_linked_alerts(url)]
    fetched = {url: versions[url] for url, _alert in alerts}
    return FetchResult(
        alerts=alerts,
        versions=fetched,
        ttl_minutes=feed.ttl_minutes,
        is_complete=len(missing) <= MAX_ALERTS,
        is_partial=len(fetched) < len(missing),
    )


def _fetch_linked_alerts(url: str) -> list[tuple[str, cap.Alert | None]]:
    """Fetch the alerts that a feed entry links to.

    A failure returns [], which marks the poll as incomplete. A 410 (Gone) returns the URL with None as its alert.
    """
    try:
        response = fetch_url(url)
    except FetchError as error:
        return [(url, None)] if error.code == "410" else []
    return [(url, each) for each in parse_alerts(response)]
