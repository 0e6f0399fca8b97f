"""Parse Atom, RSS and JSON feeds, and discover feeds in HTML pages."""

import io
from calendar import timegm
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from html.parser import HTMLParser
from typing import Any
from urllib.parse import urljoin, urlsplit

import feedparser
import orjson

from boucle.during.watch.sources.engine import charsets
from boucle.foundation.core import text as core_text
from boucle.foundation.files.cells import datetimes
from boucle.foundation.files.engine import markup

MAX_ENTRIES = 3000  # some alert feeds have an entry per zone and language
CAP_TYPE = "application/cap+xml"
CAP_SUFFIXES = (".cap", ".cap.xml", ".xml")  # of alert URLs, for feeds that do not declare link types
FEED_TYPES = ("application/atom+xml", "application/rss+xml", "application/feed+json", "application/rdf+xml")


@dataclass(frozen=True)
class Zone:
    """An alert's area as given by its feed entry; every field may be empty."""

    description: str = ""
    codes: tuple[tuple[str, str], ...] = ()  # the system and the code
    polygons: tuple[str, ...] = ()


@dataclass(frozen=True)
class Entry:
    """A feed item. `key` deduplicates it; `alert_url` links to its CAP alert, if any."""

    key: str
    title: str
    text: str
    address: str = ""
    author: str = ""
    said_at: datetime | None = None
    alert_url: str = ""
    zone: Zone = Zone()

    @property
    def full_text(self) -> str:
        repeats_title = core_text.clean_line(self.text).startswith(self.title.rstrip(" .…"))
        return self.text if repeats_title else "\n".join(filter(None, [self.title, self.text]))


@dataclass(frozen=True)
class Feed:
    title: str
    entries: tuple[Entry, ...]
    ttl_minutes: int = 0


def parse_feed(content: bytes, url: str, content_type: str = "") -> Feed | None:
    text = charsets.decode_body(content, content_type).lstrip()
    if text.startswith("{"):
        return _parse_json_feed(text, url)
    if not text.startswith("<"):
        return None
    raw = {"content-type": "text/xml; charset=utf-8", "content-location": url}
    plain = io.BytesIO(charsets.strip_declaration(text).encode())
    found = feedparser.parse(plain, response_headers=raw, sanitize_html=False)
    if not found.version:
        return None
    minutes = str(found.feed.get("ttl", ""))
    return Feed(
        title=core_text.clean_line(markup.strip_tags(found.feed.get("title", ""))),
        entries=tuple(_parse_entry(entry, url) for entry in found.entries[:MAX_ENTRIES]),
        ttl_minutes=int(minutes) if minutes.isdecimal() and len(minutes) < 6 else 0,
    )


def _parse_entry(entry: Any, url: str) -> Entry:
    link = str(entry.get("link", ""))
    content = [str(each.get("value", "")) for each in entry.get("content", ())]
    title = core_text.clean_line(markup.strip_tags(entry.get("title", "")))
    text = core_text.clean(markup.strip_tags(max([*content, str(entry.get("summary", ""))], key=len)))
    links = [str(each.get("href", "")) for each in entry.get("links", ()) if each.get("type") == CAP_TYPE]
    is_alert = any(name.startswith("cap_") for name in entry)
    return Entry(
        key=str(entry.get("cap_identifier") or entry.get("id") or link or f"{title} {entry.get('published', '')}"),
        title=title,
        text=text,
        address=clean_http_url(link),
        author=core_text.clean_line(entry.get("author", "")) or urlsplit(url).netloc,
        said_at=_parse_entry_date(entry),
        alert_url=clean_http_url(links[0] if links else link if is_alert else ""),
        zone=_parse_zone(entry),
    )


def _parse_zone(entry: Any) -> Zone:
    code = (str(entry.get("valuename", "")), str(entry.get("value", "")))
    polygon = str(entry.get("cap_polygon", ""))
    return Zone(
        description=core_text.clean_line(entry.get("cap_areadesc", "")),
        codes=(code,) if "cap_geocode" in entry and "cap_parameter" not in entry and all(code) else (),
        polygons=(polygon,) if polygon else (),
    )


def _parse_entry_date(entry: Any) -> datetime | None:
    """Non-standard dates (“jeudi 3 décembre 2026”) fall back to the file import parser."""
    for name in ("published", "updated", "created"):
        if parsed := entry.get(f"{name}_parsed"):
            return datetime.fromtimestamp(timegm(parsed), UTC)
        if raw := entry.get(name):
            return datetimes.parse_datetime(str(raw), UTC).value
    return None


def clean_http_url(url: str) -> str:
    return url if url.startswith(("http://", "https://")) and len(url) <= 500 else ""


def _parse_json_feed(text: str, url: str) -> Feed | None:
    try:
        content = orjson.loads(text)
    except ValueError:
        return None
    items = content.get("items") if isinstance(content, dict) else None
    if not isinstance(items, list):
        return None
    entries = [_parse_json_item(item, url) for item in items[:MAX_ENTRIES] if isinstance(item, dict)]
    return Feed(core_text.clean_line(str(content.get("title") or "")), tuple(entries))


def _parse_json_item(item: dict[str, Any], url: str) -> Entry:
    def get_first(*names: str) -> str:
        return next((str(item[name]) for name in names if item.get(name)), "")

    key, link = get_first("id", "guid", "url", "link"), get_first("url", "link")
    is_alert = "expirationDate" in item
    return Entry(
        key=urljoin(url, key),
        title=core_text.clean_line(markup.strip_tags(get_first("title"))),
        text=core_text.clean(markup.strip_tags(get_first("content_text", "content_html", "summary", "description"))),
        address=clean_http_url(link),
        author=urlsplit(url).netloc,
        said_at=datetimes.parse_datetime(get_first("date_published", "pubDate", "date_modified"), UTC).value,
        alert_url=clean_http_url(link if "/alert/" in link else urljoin(url, f"alert/{key}")) if is_alert else "",
        zone=Zone(polygons=tuple(_convert_to_cap_polygons(item.get("area")))),
    )


def _convert_to_cap_polygons(areas: Any) -> Iterator[str]:
    """Convert nested {x, y} points to CAP polygons, latitude first."""
    for area in areas if isinstance(areas, list) else []:
        for line in area.get("coordinates", ()) if isinstance(area, dict) else ():
            points = line.get("coordinates", ()) if isinstance(line, dict) else ()
            yield " ".join(
                f"{each['y']},{each['x']}" for each in points if isinstance(each, dict) and {"x", "y"} <= {*each}
            )


class FeedLinkParser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.named: dict[str, str] = {}
        self.linked: dict[str, str] = {}

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        raw = {name: value or "" for name, value in attrs}
        url = raw.get("href", "")
        if tag == "link" and "alternate" in raw.get("rel", "").lower() and raw.get("type", "").lower() in FEED_TYPES:
            self.named.setdefault(url, raw.get("title", ""))
        folded = url.lower().rstrip("/")
        if tag == "a" and folded.endswith(("rss", "atom", "feed", ".rdf", "rss.xml", "atom.xml", "feed.xml", "flux")):
            self.linked.setdefault(url, raw.get("title", ""))


def discover_feeds(content: bytes, url: str, content_type: str = "") -> list[tuple[str, str]]:
    parser = FeedLinkParser()
    parser.feed(charsets.decode_body(content, content_type))
    found = [
        (urljoin(url, path), core_text.clean_line(title)) for path, title in (parser.named or parser.linked).items()
    ]
    return sorted(found, key=lambda each: "comment" in " ".join(each).lower())
