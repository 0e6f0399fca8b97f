"""Mastodon's public API (docs.joinmastodon.org): a hashtag's or an account's posts, without authentication.

A page holds at most 40 posts. `min_id` returns those after a given post, oldest page first; the `Link` header points to
the next page.
"""

import re
from dataclasses import dataclass
from datetime import UTC
from typing import Any
from urllib.parse import quote, unquote, urlencode, urlsplit

import orjson

from boucle.during.crisis.sources.engine.feeds import Entry, clean_http_url
from boucle.foundation.core import text
from boucle.foundation.files.cells import datetimes
from boucle.foundation.files.engine import markup

PAGE_SIZE = 40
NEWER_PAGE_LINK = re.compile(r"<([^<>]+)>;\s*rel=\"?prev\"?")
HANDLE = re.compile(r"@?([\w.-]+)@([\w-]+(?:\.[\w-]+)+)")
PATH = re.compile(r"/(?:web/)?(?:tags?/([^/]+)|(@[\w.-]+(?:@[\w.-]+)?))/?")


@dataclass(frozen=True)
class Timeline:
    """The posts of a hashtag or an account. `query` is the hashtag without `#`, or `@account`."""

    server: str
    query: str

    @property
    def is_account(self) -> bool:
        return self.query.startswith("@")

    @property
    def encoded_tag(self) -> str:
        """Return the percent-encoded hashtag. It is decoded first, because some stored hashtags are already encoded."""
        return quote(unquote(self.query), safe="")


def parse_timeline(user_input: str) -> Timeline | None:
    """Parse a Mastodon URL or handle. The URL may belong to another service, so the caller must probe it."""
    if handle := HANDLE.fullmatch(user_input.strip()):
        return Timeline(f"https://{handle[2].lower()}", f"@{handle[1]}")
    parts = urlsplit(user_input)
    found = PATH.fullmatch(unquote(parts.path))
    if not found or not parts.netloc:
        return None
    return Timeline(f"{parts.scheme}://{parts.netloc}", text.clean_line(found[1] or found[2])[:120])


def build_public_url(timeline: Timeline) -> str:
    path = timeline.query if timeline.is_account else f"tags/{timeline.encoded_tag}"
    return f"{timeline.server}/{path}"


def build_account_lookup_url(timeline: Timeline) -> str:
    return f"{timeline.server}/api/v1/accounts/lookup?{urlencode({'acct': timeline.query[1:]})}"


def build_posts_url(timeline: Timeline, account: str, after: str) -> str:
    """Return the URL of the posts that follow the post id `after`. `account` is the account's id, if any."""
    path = f"accounts/{quote(account)}/statuses" if timeline.is_account else f"timelines/tag/{timeline.encoded_tag}"
    options = {"limit": str(PAGE_SIZE), **({"min_id": after} if after else {})}
    return f"{timeline.server}/api/v1/{path}?{urlencode(options)}"


def parse_account_id(content: bytes) -> str:
    try:
        found = orjson.loads(content)
    except ValueError:
        return ""
    return str(found.get("id") or "") if isinstance(found, dict) and "acct" in found else ""


def parse_posts(content: bytes, server: str) -> list[tuple[str, Entry]] | None:
    """Return (id, entry) pairs, newest first; None if the response is not a list of posts."""
    try:
        found = orjson.loads(content)
    except ValueError:
        return None
    if not isinstance(found, list) or not all(isinstance(post, dict) and "id" in post for post in found):
        return None
    # A boost is attributed to the original author.
    return [(str(post["id"]), _parse_post(post.get("reblog") or post, server)) for post in found]


def _parse_post(post: dict[str, Any], server: str) -> Entry:
    account = post.get("account") if isinstance(post.get("account"), dict) else {}
    name = str((account or {}).get("acct", ""))
    host = urlsplit(server).netloc
    warning = text.clean_line(str(post.get("spoiler_text") or ""))
    return Entry(
        key=str(post.get("uri") or post.get("url") or post["id"]),
        title=warning,
        text=text.clean(markup.strip_tags(str(post.get("content") or ""))),
        address=clean_http_url(str(post.get("url") or "")),
        author=name if "@" in name else f"{name}@{host}",
        said_at=datetimes.parse_datetime(str(post.get("created_at") or ""), UTC).value,
    )


def parse_next_page_url(link: str, server: str) -> str:
    found = NEWER_PAGE_LINK.search(link)
    return found[1] if found and urlsplit(found[1]).netloc == urlsplit(server).netloc else ""
