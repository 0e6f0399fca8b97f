"""Parse Atom, RSS and JSON feeds, and discover feeds in HTML pages."""

import io
import re
from calendar import timegm
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, tzinfo
from html.parser import HTMLParser
from typing import Any
from urllib.parse import unquote, urljoin, urlsplit
from xml.sax import SAXException

import feedparser
import orjson

from boucle.during.crisis.sources.engine import cap, charsets, timestamps
from boucle.foundation.core import text as core_text
from boucle.foundation.files.engine import markup

MAX_ENTRIES = 3000  # some alert feeds have an entry per zone and language
CAP_TYPE = "application/cap+xml"
CAP_NAMESPACE = "urn:oasis:names:tc:emergency:cap:"
BE_ALERT_PATH = "/capgateway/"
LINKED_GEOCODE = re.compile(r"[?&]geocode=(\w+):(\w+)")  # in MeteoAlarm's links
# Alert URLs end with these; used when a feed does not declare its link types.
CAP_SUFFIXES = (".cap", ".cap.xml", ".xml")
FEED_TYPES = ("application/atom+xml", "application/rss+xml", "application/feed+json", "application/rdf+xml")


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
    area: cap.Area = field(default_factory=cap.Area)  # the alert's area; every field may be empty

    @property
    def full_text(self) -> str:
        repeats_title = core_text.clean_line(self.text).startswith(self.title.rstrip(" .…"))
        return self.text if repeats_title else "\n".join(filter(None, [self.title, self.text]))


@dataclass(frozen=True)
class Feed:
    title: str
    entries: tuple[Entry, ...]
    ttl_minutes: int = 0
    is_alerts: bool = False  # True for a feed of CAP alerts, even if it is empty now
    is_whole: bool = True  # False: malformed or cut short, so entries may be missing


def parse_feed(
    content: bytes, url: str, content_type: str = "", zone: tzinfo = timestamps.CENTRAL_EUROPE
) -> Feed | None:
    """Parse an Atom, RSS or JSON feed. Dates without an offset are read in `zone`."""
    text = charsets.decode_body(content, content_type).lstrip()
    if text.startswith("{"):
        return _parse_json_feed(text, url, zone)
    if not text.startswith("<"):
        return None
    raw = {"content-type": "text/xml; charset=utf-8", "content-location": url}
    plain = io.BytesIO(charsets.strip_declaration(text).encode())
    found = feedparser.parse(plain, response_headers=raw, sanitize_html=False)
    if not found.version:
        return None
    minutes = str(found.feed.get("ttl", ""))
    entries = [_parse_entry(entry, url, zone) for entry in found.entries[:MAX_ENTRIES]]
    has_alerts = any(entry.alert_url for entry in entries)
    return Feed(
        title=core_text.clean_line(markup.strip_tags(found.feed.get("title", ""))),
        entries=tuple(_add_areas(entries, text) if has_alerts else entries),
        ttl_minutes=int(minutes) if minutes.isdecimal() and len(minutes) < 6 else 0,
        is_alerts=has_alerts or (not entries and (CAP_NAMESPACE in text or BE_ALERT_PATH in url.lower())),
        is_whole=len(found.entries) <= MAX_ENTRIES and not isinstance(found.get("bozo_exception"), SAXException),
    )


def _parse_entry(entry: Any, url: str, zone: tzinfo) -> Entry:
    link = str(entry.get("link", ""))
    content = [str(each.get("value", "")) for each in entry.get("content", ())]
    title = core_text.clean_line(markup.strip_tags(entry.get("title", "")))
    text = core_text.clean(markup.strip_tags(max([*content, str(entry.get("summary", ""))], key=len)))
    links = [str(each.get("href", "")) for each in entry.get("links", ()) if each.get("type") == CAP_TYPE]
    is_alert = any(name.startswith("cap_") for name in entry)
    if links:
        alert_link = links[0]
    elif is_alert:
        alert_link = link
    else:
        alert_link = ""
    return Entry(
        key=str(entry.get("cap_identifier") or entry.get("id") or link or f"{title} {entry.get('published', '')}"),
        title=title,
        text=text,
        address=clean_http_url(link),
        author=core_text.clean_line(entry.get("author", "")) or urlsplit(url).netloc,
        said_at=_parse_entry_date(entry, zone),
        alert_url=clean_http_url(alert_link),
    )


def _add_areas(entries: list[Entry], text: str) -> list[Entry]:
    """Parse areas from the XML, because feedparser keeps only the last of an entry's codes and polygons."""
    root = cap.parse_xml(charsets.strip_declaration(text))
    elements = [] if root is None else list(root.iter("{*}entry", "{*}item"))[:MAX_ENTRIES]
    if len(elements) != len(entries):
        return entries
    found = []
    for entry, element in zip(entries, elements, strict=True):
        area = cap.parse_area(element)
        links = " ".join(unquote(link.get("href", "")) for link in element.iterchildren("{*}link"))
        found.append(replace(entry, area=replace(area, codes=(*area.codes, *LINKED_GEOCODE.findall(links)))))
    return found


def _parse_entry_date(entry: Any, zone: tzinfo) -> datetime | None:
    """Parse an entry's date.

    feedparser's own result is only a fallback, because it treats dates in CET and dates without a zone as UTC.
    """
    for name in ("published", "updated", "created"):
        if name in entry and (found := timestamps.parse_timestamp(str(entry[name]), zone)):
            return found
        if name in entry and (parsed := entry.get(f"{name}_parsed")):
            return datetime.fromtimestamp(timegm(parsed), UTC)
    return None


def clean_http_url(url: str) -> str:
    return url if url.startswith(("http://", "https://")) and len(url) <= 500 else ""


def _parse_json_feed(text: str, url: str, zone: tzinfo) -> Feed | None:
    try:
        content = orjson.loads(text)
    except ValueError:
        return None
    items = content.get("items") if isinstance(content, dict) else None
    if not isinstance(items, list):
        return None
    entries = [_parse_json_item(item, url, zone) for item in items[:MAX_ENTRIES] if isinstance(item, dict)]
    return Feed(
        title=core_text.clean_line(str(content.get("title") or "")),
        entries=tuple(entries),
        is_alerts=any(entry.alert_url for entry in entries) or BE_ALERT_PATH in url.lower(),
        is_whole=len(items) == len(entries),
    )


def _parse_json_item(item: dict[str, Any], url: str, zone: tzinfo) -> Entry:
    def get_first(*names: str) -> str:
        return next((str(item[name]) for name in names if item.get(name)), "")

    key = get_first("id", "guid", "url", "link")
    link = get_first("url", "link")
    is_alert = "expirationDate" in item
    return Entry(
        key=urljoin(url, key),
        title=core_text.clean_line(markup.strip_tags(get_first("title"))),
        text=core_text.clean(markup.strip_tags(get_first("content_text", "content_html", "summary", "description"))),
        address=clean_http_url(link),
        author=urlsplit(url).netloc,
        said_at=timestamps.parse_timestamp(get_first("date_published", "pubDate", "date_modified"), zone),
        alert_url=clean_http_url(link if "/alert/" in link else urljoin(url, f"alert/{key}")) if is_alert else "",
        area=cap.Area(polygons=tuple(_convert_to_cap_polygons(item.get("area")))),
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
    """Return (URL, title) for each feed that an HTML page links to. Comment feeds come last."""
    parser = FeedLinkParser()
    parser.feed(charsets.decode_body(content, content_type))
    found = [
        (urljoin(url, path), core_text.clean_line(title)) for path, title in (parser.named or parser.linked).items()
    ]
    return sorted(found, key=lambda each: "comment" in " ".join(each).lower())
