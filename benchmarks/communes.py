"""Benchmark a group of 300 communes on the real server: how soon an alert is on their pages, and what caches hold.

python -m benchmarks.communes [communes]

Readers go round every commune's home page, alerts page and widget while the group, then one commune, send an alert.
"""

import asyncio
import os
import sys
import time
from typing import Any

import uvloop

from benchmarks import after_alert, figures, ground, night, sms
from benchmarks.cluster import list_descendants

COMMUNES = 300
PAGES = ("", "alerts/", "embed/alerts/")
READERS = 16
READ_PAUSE_SECONDS = 0.15  # so about 100 pages a second
WATCH_SECONDS = 15
MAX_STALE_SECONDS = 2
MAX_CACHE_MIB = 150
RATE_SECONDS = 3


async def _get(stream: night.Stream, url: str, *, decodes: bool = True) -> str:
    stream[1].write(f"GET {url} HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\n\r\n".encode())
    head, page = await night.read_message(stream[0], decodes=decodes)
    assert head[9:12] == "200", url
    return page


async def _read_all(port: int, urls: list[str]) -> float:
    """Ask for all the pages at once, on several connections. Return the seconds that it took."""

    async def read(share: list[str]) -> None:
        stream = await asyncio.open_connection("127.0.0.1", port)
        for url in share:
            await _get(stream, url)
        stream[1].close()

    started = time.monotonic()
    await asyncio.gather(*(read(urls[number::READERS]) for number in range(READERS)))
    return time.monotonic() - started


async def _watch(port: int, urls: list[str], concerned: set[str], publish: Any, word: str) -> tuple[float, float]:
    """Return how long after its approval a page still lacked the alert, and the longest wait for a page."""
    lacking: list[float] = []
    waits: list[float] = []
    end = time.monotonic() + WATCH_SECONDS

    async def read(share: list[str]) -> None:
        stream = await asyncio.open_connection("127.0.0.1", port)
        while time.monotonic() < end:
            share.append(url := share.pop(0))
            asked_at = time.monotonic()
            if word not in await _get(stream, url) and url in concerned:
                lacking.append(time.monotonic())
            waits.append(time.monotonic() - asked_at)
            await asyncio.sleep(READ_PAUSE_SECONDS)
        stream[1].close()

    readers = asyncio.gather(*(read(urls[number::READERS]) for number in range(READERS)), read(sorted(concerned)[:3]))
    await asyncio.sleep(2)
    await asyncio.to_thread(publish)
    approved_at = time.monotonic()
    await readers
    return max([approved_at, *lacking]) - approved_at, max(waits)


async def _measure_rate(port: int, url: str) -> float:
    end = time.monotonic() + RATE_SECONDS

    async def read() -> int:
        stream, count = await asyncio.open_connection("127.0.0.1", port), 0
        while time.monotonic() < end:
            await _get(stream, url, decodes=False)
            count += 1
        stream[1].close()
        return count

    return sum(await asyncio.gather(*(read() for _ in range(READERS)))) / RATE_SECONDS


def start_crisis(place: Any) -> Any:
    from boucle.during.crisis import actions
    from tests.factories import accounts, rooms, situations

    mayor, press = accounts.coordinator(place), accounts.coordinator(place)
    room = actions.get_or_create_room(situations.situation(place, by=mayor))
    return rooms.Crew(room=room, phone=press, checker=press, press=press, mayor=mayor, outsider=press)


def main() -> None:
    ground.setup_with_territories("communes")
    from boucle.foundation.territories import actions, queries
    from tests.journeys import servers

    communes = list(queries.list_communes(queries.find_by_code("FR-30"))[: int([*sys.argv, COMMUNES][1])])
    group = actions.open_territory(territory=actions.save_basin(name="Vidourle", communes=communes))
    crews = {"the group": start_crisis(group), "one commune": start_crisis(communes[0])}
    urls = [f"/t/{commune.slug}/{page}" for commune in communes for page in PAGES]
    server = servers.start(dict(os.environ), "--workers", "2")
    try:
        port, (worker, *web) = int(server.address.rpartition(":")[2]), list_descendants(server.process.pid)
        sms.wait_until_idle(worker)
        uvloop.run(_read_all(port, urls[: 2 * READERS]))
        before = [after_alert.measure_memory(pid) for pid in web]
        figures.report(f"render all {len(urls)} pages", uvloop.run(_read_all(port, urls)), "s")
        for (who, crew), concerned in zip(crews.items(), (urls, urls[: len(PAGES)]), strict=True):
            word = f"Alerte{crew.room.pk}z"
            watch = _watch(port, urls, set(concerned), lambda crew=crew, word=word: sms.publish_alert(crew, word), word)
            stale, wait = uvloop.run(watch)
            figures.report(f"alert of {who}: last page without it", stale, "s", at_most=MAX_STALE_SECONDS)
            figures.report("longest wait for a page", wait, "s", at_most=MAX_STALE_SECONDS)
        rates = [uvloop.run(_measure_rate(port, f"/t/{each.slug}/alerts/")) for each in (communes[1], group)]
        figures.report("a commune's cached page, beside the group's", rates[0], "/s", baseline=rates[1])
        growth = max(after_alert.measure_memory(pid) - size for pid, size in zip(web, before, strict=True))
        figures.report("growth of a web process", growth, "MiB", at_most=MAX_CACHE_MIB)
    finally:
        server.stop()


if __name__ == "__main__":
    figures.run(main)
