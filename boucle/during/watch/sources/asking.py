"""Asks a source what is new, politely; nothing is written here."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from django.conf import settings

from boucle.during.watch.models import Source
from boucle.during.watch.sources.engine import cap, feeds, mastodon
from boucle.during.watch.sources.engine.feeds import Entry
from boucle.foundation.core import outside

allows: outside.Allows = outside.is_public  # tests allow their own server
TIMEOUT = 20.0  # seconds, for each answer
MOST_BYTES = 8_000_000
MOST_PAGES = 5  # of posts, each time
MOST_ALERTS = 20  # read one by one, each time


class Trouble(Exception):
    """Why a source could not be read: a key of `words.TROUBLES`. `headers`: of the answer, if any came."""

    def __init__(self, code: str, headers: Mapping[str, str] | None = None) -> None:
        super().__init__(code)
        self.code, self.headers = code, headers or {}


@dataclass(frozen=True)
class Mark:
    """By which the next request gets an answer only if something changed."""

    etag: str = ""
    modified: str = ""
    address: str = ""  # where the source is from now on, when it moved for good


@dataclass(frozen=True)
class News:
    """`alerts`: each with the address that it came from, None when nothing was there to be understood."""

    title: str = ""
    entries: Sequence[Entry] = ()
    alerts: Sequence[tuple[str, cap.Alert | None]] = ()
    mark: Mark = Mark()
    cursor: str = ""
    minutes: int = 0  # how long the feed asks to be left alone
    is_whole: bool = True  # False: there is more to read soon
    is_partial: bool = False  # the feed lists alerts that could not be fetched yet
    headers: Mapping[str, str] = field(default_factory=dict)


def say_who_asks() -> str:
    """With where to find us, and whom to write to."""
    contact = f"; {settings.BOUCLE['CONTACT']}" if settings.BOUCLE["CONTACT"] else ""
    return f"Boucle (+{settings.ORIGIN}{contact})".encode("ascii", "ignore").decode()


def ask_politely(address: str, headers: Mapping[str, str] | None = None, *, timeout: float = TIMEOUT) -> outside.Answer:
    """An answer that is there, or that has not changed (304). Raises Trouble for any other."""
    try:
        answer = outside.ask_server(
            address, name=say_who_asks(), headers=headers, allows=allows, timeout=timeout, most=MOST_BYTES
        )
    except outside.Unreachable as error:
        raise Trouble(error.reason) from error
    if answer.status in (200, 304):
        return answer
    raise Trouble(str(answer.status), answer.headers)


def ask_again(source: Source) -> outside.Answer:
    """The whole answer only if it changed since the last time."""
    known = {"If-None-Match": source.etag, "If-Modified-Since": source.modified}
    return ask_politely(source.address, {name: value for name, value in known.items() if value})


def read_mark(answer: outside.Answer) -> Mark:
    tag = answer.headers.get("etag", "")
    return Mark(
        etag=tag if len(tag) <= 200 else "",
        modified=answer.headers.get("last-modified", "")[:60],
        address=answer.url if answer.is_moved and len(answer.url) <= 500 else "",
    )


def fetch_feed(source: Source) -> News:
    answer = ask_again(source)
    if answer.status == 304:
        return News(mark=Mark(source.etag, source.modified), headers=answer.headers)
    feed = feeds.read_feed(answer.content, answer.url, answer.headers.get("content-type", ""))
    if feed is None:
        raise Trouble("no feed", answer.headers)
    return News(
        title=feed.title, entries=feed.entries, minutes=feed.minutes, headers=answer.headers, mark=read_mark(answer)
    )


def fetch_posts(source: Source) -> News:
    """What follows the latest post that is known; the latest page the first time. The cursor of an account begins with
    its number on the server."""
    place = mastodon.Place(source.address, source.query)
    account, _, after = source.cursor.rpartition(" ")
    if place.is_account and not account:
        account = mastodon.read_account(ask_politely(mastodon.write_account_address(place)).content)
        if not account:
            raise Trouble("no posts")
    address, found = mastodon.write_posts_address(place, account, after), list[tuple[str, Entry]]()
    headers: Mapping[str, str] = {}
    for _page in range(MOST_PAGES if after else 1):
        answer = ask_politely(address)
        posts, headers = mastodon.read_posts(answer.content, source.address), answer.headers
        if posts is None:
            raise Trouble("no posts", headers)
        found += posts
        address = mastodon.find_next_page(headers.get("link", ""), source.address)
        if len(posts) < mastodon.A_PAGE or not address:
            break
    latest = max((number for number, _entry in found), key=order_number, default=after)
    return News(entries=[entry for _number, entry in found], cursor=f"{account} {latest}".strip(), headers=headers)


def order_number(number: str) -> tuple[int, str]:
    """Numbers of posts are texts that may outgrow any integer: the longer one is the later."""
    return len(number), number


def fetch_alerts(source: Source, known: Collection[str], is_wanted: Callable[[Entry], bool]) -> News:
    """`known`: addresses of alerts that were read. `is_wanted`: by what the feed says of an alert that it leads to."""
    answer = ask_again(source)
    if answer.status == 304:
        return News(mark=Mark(source.etag, source.modified), headers=answer.headers)
    said = answer.headers.get("content-type", "")
    alerts: list[tuple[str, cap.Alert | None]] = [("", each) for each in cap.read_alerts(answer.content, said)]
    if alerts:
        return News(alerts=alerts, headers=answer.headers, mark=read_mark(answer))
    feed = feeds.read_feed(answer.content, answer.url, said)
    if feed is None:
        raise Trouble("no alerts", answer.headers)
    wanted = dict.fromkeys(entry.alert or entry.address for entry in feed.entries if is_wanted(entry))
    missing = [address for address in wanted if address and address not in known]
    for address in missing[:MOST_ALERTS]:
        alerts += read_alert(address)
    has_all = len({address for address, _alert in alerts}) == len(missing)
    return News(
        title=feed.title,
        alerts=alerts,
        minutes=feed.minutes,
        mark=read_mark(answer) if has_all else Mark(),
        is_whole=len(missing) <= MOST_ALERTS,
        is_partial=not has_all,
        headers=answer.headers,
    )


def read_alert(address: str) -> list[tuple[str, cap.Alert | None]]:
    """What stands at an address of a feed; nothing when it could not be read, which marks the source as partial."""
    try:
        answer = ask_politely(address)
    except Trouble as trouble:
        return [(address, None)] if trouble.code == "410" else []
    found = cap.read_alerts(answer.content, answer.headers.get("content-type", ""))
    return [(address, each) for each in found]
