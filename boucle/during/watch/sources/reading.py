"""The worker's reading of watched sources: one address at a time on each of its threads, whoever watches it.

News go to the latest situation that the territory lives for real. While there is none, feeds and Mastodon are left
alone; alerts are read all the same, for warnings come before the crisis."""

import logging
import math
from collections.abc import Sequence
from datetime import timedelta

from django.db import transaction
from django.db.models import Exists, Min, OuterRef, Q, QuerySet

from boucle.during.watch.enums import Origin, SourceVariety
from boucle.during.watch.models import Source
from boucle.during.watch.signals import arriving
from boucle.during.watch.sources import asking, coverage, homes, outside_alerts, rooms
from boucle.during.watch.sources.asking import News, Trouble
from boucle.during.watch.sources.engine import areas, cap, manners
from boucle.during.watch.sources.engine.feeds import Entry
from boucle.foundation.core import clock, ids

logger = logging.getLogger("boucle.work")
IN_HAND = timedelta(minutes=5)  # then another worker may take it up
SOON = timedelta(seconds=30)
BEFORE = timedelta(days=1)  # what was said before a situation began is no news, but on the day that led to it
STALE = timedelta(days=1)  # a source left alone for longer begins with its latest page


def list_awaited_sources() -> QuerySet[Source]:
    """Those that the worker reads again and again, whether it is time or not."""
    is_lived = Exists(rooms.list_open_situations().filter(territory=OuterRef("territory")))
    return Source.objects.filter(Q(variety=SourceVariety.ALERTS) | is_lived, is_on=True)


def seconds_to_next_source() -> float:
    found = list_awaited_sources().aggregate(next=Min("next_at"))["next"]
    return math.inf if found is None else max(0.0, (found - clock.now()).total_seconds())


def read_due_sources() -> int:
    """Reads what is due; how many addresses were asked."""
    count = 0
    while seconds_to_next_source() <= 0 and (sources := claim_sources()):  # a look that holds up nobody who writes
        read_sources(sources)
        count += 1
    return count


@transaction.atomic
def claim_sources() -> list[Source]:
    """The source that has waited longest, with all that watch the same: its server is asked once."""
    now = clock.now()
    first = list_awaited_sources().filter(next_at__lte=now).order_by("next_at", "id").first()
    if first is None or not Source.objects.filter(pk=first.pk, next_at=first.next_at).update(next_at=now + IN_HAND):
        return []
    same = list_awaited_sources().filter(variety=first.variety, address=first.address, query=first.query)
    others = same.exclude(pk=first.pk)
    others.update(next_at=now + IN_HAND)
    return [first, *others.select_related("territory")]


def read_sources(sources: Sequence[Source]) -> None:
    """Of one address. Whatever goes wrong is noted, and tried again later."""
    try:
        news = fetch_news(sources)
        for source in sources:
            keep_news(source, news)
    except Trouble as trouble:
        note_trouble(sources, trouble)
    except Exception as error:
        logger.warning("source not read", extra={"source": sources[0].pk, "error": type(error).__name__})
        note_trouble(sources, Trouble("unexpected"))


def fetch_news(sources: Sequence[Source]) -> News:
    source = sources[0]
    if len({(each.etag, each.modified) for each in sources}) > 1:
        source.etag = source.modified = ""  # one of them has not read yet what the others have
    if source.variety == SourceVariety.FEED:
        return asking.fetch_feed(source)
    if source.variety == SourceVariety.MASTODON:
        source.cursor = find_oldest_cursor(sources)
        return asking.fetch_posts(source)
    around = [homes.find_home(each.territory) for each in sources]

    def is_wanted(entry: Entry) -> bool:
        if entry.said_at is not None and entry.said_at < clock.now() - outside_alerts.KEPT:
            return False
        zone = entry.zone
        area = cap.Area(words=zone.words, codes=zone.codes, polygons=zone.polygons)
        is_said = bool(zone.words or zone.codes or zone.polygons)
        return not is_said or any(areas.is_near(area, home) for home in around)

    return asking.fetch_alerts(source, outside_alerts.list_known_addresses(sources), is_wanted)


def find_oldest_cursor(sources: Sequence[Source]) -> str:
    """Empty where one of them begins, or begins again after a while."""
    since = clock.now() - STALE
    if any(not each.cursor or each.read_at is None or each.read_at < since for each in sources):
        return ""
    return min((each.cursor for each in sources), key=asking.order_number)


def keep_news(source: Source, news: News) -> None:
    now = clock.now()
    count = keep_messages(source, news.entries) if news.entries else 0
    count += outside_alerts.keep_alerts(source=source, alerts=news.alerts) if news.alerts else 0
    wait = manners.wait_for_next(source.variety, news.headers, news.minutes, now) if news.is_whole else SOON
    fields = {
        "read_at": now, "next_at": now + wait, "failures": 0, "trouble": "", "etag": news.mark.etag,
        "modified": news.mark.modified, "cursor": news.cursor,
    }  # fmt: skip
    if count:
        fields["news_at"] = now
    if news.is_partial:
        fields |= {"read_at": source.read_at, "trouble": "partial"}
    watched = Source.objects.filter(pk=source.pk)
    watched.update(**fields)
    refresh_public_pages(source, is_current=not news.is_partial)
    if news.mark.address and not Source.objects.filter(
        territory=source.territory_id, address=news.mark.address, query=source.query
    ):
        watched.update(address=news.mark.address)


def note_trouble(sources: Sequence[Source], trouble: Trouble) -> None:
    """A source that is gone for good (410) is asked no more."""
    now = clock.now()
    for source in sources:
        is_busy = trouble.code == "429" and manners.find_pause(trouble.headers, now)  # it says when to come back
        failures = source.failures + (0 if is_busy else 1)
        wait = manners.wait_after_failure(source.variety, failures, trouble.headers, now)
        Source.objects.filter(pk=source.pk).update(
            failures=min(failures, 1000), trouble=trouble.code, next_at=now + wait, is_on=trouble.code != "410"
        )
        refresh_public_pages(source, is_current=False)


def refresh_public_pages(source: Source, *, is_current: bool) -> None:
    """Cached pages say whether official warnings are being read. `source` is the row from before this reading."""
    if source.variety == SourceVariety.ALERTS and coverage.is_current(source) != is_current:
        outside_alerts.renew_pages([source.territory_id])


def keep_messages(source: Source, entries: Sequence[Entry]) -> int:
    """Those that are new since the situation began; how many."""
    room = rooms.find_room(source.territory)
    if room is None:
        return 0
    since = room.situation.activated_at - BEFORE
    drafts = {draft.external_id: draft for entry in reversed(entries) if (draft := write_draft(source, entry))}
    drafts = {key: draft for key, draft in drafts.items() if draft.said_at is None or draft.said_at >= since}
    known = room.messages.filter(origin=Origin.WATCHED, external_id__in=drafts)
    there = set(known.values_list("external_id", flat=True))
    new = [draft for key, draft in drafts.items() if key not in there]
    arriving.receive_messages(room=room, drafts=new)
    return len(new)


def write_draft(source: Source, entry: Entry) -> arriving.MessageDraft | None:
    if not entry.words:
        return None
    now = clock.now()
    return arriving.MessageDraft(
        text=entry.words[:4000],
        origin=Origin.WATCHED,
        said_at=min(entry.said_at, now) if entry.said_at else None,
        external_id=ids.digest(entry.key)[:64],
        author=entry.author,
        address=entry.address,
        source=source,
    )
