"""Fetch new items from a source with conditional requests. Writes nothing."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from django.conf import settings

from boucle.during.watch.models import Source
from boucle.during.watch.sources.engine import cap, feeds, mastodon
from boucle.during.watch.sources.engine.feeds import Entry
from boucle.foundation.core import http_client

is_allowed_address: http_client.AddressFilter = http_client.is_public_ip  # tests replace it to allow their own server
TIMEOUT_SECONDS = 20.0  # per response
MAX_BYTES = 8_000_000
MAX_PAGES = 5  # of posts, per poll
MAX_ALERTS = 20  # fetched individually, per poll


class FetchError(Exception):
    """A source could not be read. `code` is a key of `ERROR_MESSAGES`; `headers` are the response's, if any."""

    def __init__(self, code: str, headers: Mapping[str, str] | None = None) -> None:
        super().__init__(code)
        self.code, self.headers = code, headers or {}


@dataclass(frozen=True)
class CacheValidators:
    etag: str = ""
    modified: str = ""
    redirect_url: str = ""  # set after a permanent redirect


@dataclass(frozen=True)
class FetchResult:
    """`alerts` pairs each URL with its alert, or with None if it held nothing usable."""

    title: str = ""
    entries: Sequence[Entry] = ()
    alerts: Sequence[tuple[str, cap.Alert | None]] = ()
    validators: CacheValidators = CacheValidators()
    cursor: str = ""
    ttl_minutes: int = 0  # the feed's requested polling interval
    is_complete: bool = True  # False: more remains, so poll again soon
    is_partial: bool = False  # the feed lists alerts that could not be fetched yet
    headers: Mapping[str, str] = field(default_factory=dict)


def _build_user_agent() -> str:
    contact = f"; {settings.BOUCLE['CONTACT']}" if settings.BOUCLE["CONTACT"] else ""
    return f"Boucle (+{settings.ORIGIN}{contact})".encode("ascii", "ignore").decode()


def fetch_url(
    url: str, headers: Mapping[str, str] | None = None, *, timeout: float = TIMEOUT_SECONDS
) -> http_client.Response:
    """Return a 200 or 304 response; raise FetchError for anything else."""
    try:
        response = http_client.fetch(
            url,
            user_agent=_build_user_agent(),
            headers=headers,
            allows=is_allowed_address,
            timeout=timeout,
            max_bytes=MAX_BYTES,
        )
    except http_client.FetchError as error:
        raise FetchError(error.reason) from error
    if response.status in (200, 304):
        return response
    raise FetchError(str(response.status), response.headers)


def _fetch_if_changed(source: Source) -> http_client.Response:
    known = {"If-None-Match": source.etag, "If-Modified-Since": source.modified}
    return fetch_url(source.address, {name: value for name, value in known.items() if value})


def _extract_validators(response: http_client.Response) -> CacheValidators:
    etag = response.headers.get("etag", "")
    return CacheValidators(
        etag=etag if len(etag) <= 200 else "",
        modified=response.headers.get("last-modified", "")[:60],
        redirect_url=response.url if response.is_moved and len(response.url) <= 500 else "",
    )


def fetch_feed(source: Source) -> FetchResult:
    response = _fetch_if_changed(source)
    if response.status == 304:
        return FetchResult(validators=CacheValidators(source.etag, source.modified), headers=response.headers)
    feed = feeds.parse_feed(response.content, response.url, response.headers.get("content-type", ""))
    if feed is None:
        raise FetchError("no feed", response.headers)
    return FetchResult(
        title=feed.title,
        entries=feed.entries,
        ttl_minutes=feed.ttl_minutes,
        headers=response.headers,
        validators=_extract_validators(response),
    )


def fetch_posts(source: Source) -> FetchResult:
    """Fetch the posts after the cursor, or the latest page if there is none. An account's cursor starts with its id."""
    timeline = mastodon.Timeline(source.address, source.query)
    account, _, after = source.cursor.rpartition(" ")
    if timeline.is_account and not account:
        account = mastodon.parse_account_id(fetch_url(mastodon.build_account_lookup_url(timeline)).content)
        if not account:
            raise FetchError("no posts")
    url, found = mastodon.build_posts_url(timeline, account, after), list[tuple[str, Entry]]()
    headers: Mapping[str, str] = {}
    for _page in range(MAX_PAGES if after else 1):
        response = fetch_url(url)
        posts, headers = mastodon.parse_posts(response.content, source.address), response.headers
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
    """Post ids are strings that may exceed any integer type, so longer means later."""
    return len(number), number


def fetch_alerts(source: Source, known: Collection[str], is_wanted: Callable[[Entry], bool]) -> FetchResult:
    """Fetch CAP alerts, skipping the URLs in `known` and the feed entries that `is_wanted` rejects."""
    response = _fetch_if_changed(source)
    if response.status == 304:
        return FetchResult(validators=CacheValidators(source.etag, source.modified), headers=response.headers)
    content_type = response.headers.get("content-type", "")
    alerts: list[tuple[str, cap.Alert | None]] = [
        ("", each) for each in cap.parse_alerts(response.content, content_type)
    ]
    if alerts:
        return FetchResult(alerts=alerts, headers=response.headers, validators=_extract_validators(response))
    feed = feeds.parse_feed(response.content, response.url, content_type)
    if feed is None:
        raise FetchError("no alerts", response.headers)
    wanted = dict.fromkeys(entry.alert_url or entry.address for entry in feed.entries if is_wanted(entry))
    missing = [url for url in wanted if url and url not in known]
    for url in missing[:MAX_ALERTS]:
        alerts += _fetch_linked_alerts(url)
    has_all = len({url for url, _alert in alerts}) == len(missing)
    return FetchResult(
        title=feed.title,
        alerts=alerts,
        ttl_minutes=feed.ttl_minutes,
        validators=_extract_validators(response) if has_all else CacheValidators(),
        is_complete=len(missing) <= MAX_ALERTS,
        is_partial=not has_all,
        headers=response.headers,
    )


def _fetch_linked_alerts(url: str) -> list[tuple[str, cap.Alert | None]]:
    """Fetch the alerts at a feed's link. Returns nothing on failure, which marks the source as partial."""
    try:
        response = fetch_url(url)
    except FetchError as error:
        return [(url, None)] if error.code == "410" else []
    found = cap.parse_alerts(response.content, response.headers.get("content-type", ""))
    return [(url, each) for each in found]
