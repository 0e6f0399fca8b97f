"""Queues and threads for each kind of request. Their counts are only changed on the event loop."""

import asyncio
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from boucle.foundation.core.page_cache import Application
from boucle.foundation.server.front import bridge

MAX_UNSCHEDULED = 2  # requests, running or waiting
SLOW_SECONDS = 0.5  # for a request that runs alone
MAX_SLOWDOWN = 3  # of one that runs beside others
MAX_CREDIT_SECONDS = 0.5  # what an idle pool may save up
TIMED_REQUESTS = 50

Turn = asyncio.Future[None]


class Scheduler:
    """Share a process's time between its pools, by weighted fair queueing.

    Threads share one processor and one write lock, so more of them only slow each other down. When overloaded, one
    request runs at a time, from the pool that has used the least of its share. Another starts only beside a slow one.
    """

    def __init__(self) -> None:
        self.pools: list[Pool] = []
        self.timer: asyncio.TimerHandle | None = None
        self.virtual_time = 0.0  # the most that a pool had used when it got a turn

    @property
    def is_overloaded(self) -> bool:
        return sum(len(pool.running) + pool.waiting for pool in self.pools) > MAX_UNSCHEDULED

    def start_next(self) -> None:
        loop = asyncio.get_running_loop()
        if self.timer:
            self.timer.cancel()
        while ready := [pool for pool in self.pools if pool.queue and len(pool.running) < pool.threads]:
            starts = [at for pool in self.pools for at in pool.running.values()]
            slow_at = max(starts, default=0) + SLOW_SECONDS * min(len(starts), MAX_SLOWDOWN)
            if self.is_overloaded and loop.time() < slow_at:
                self.timer = loop.call_at(slow_at, self.start_next)
                return
            pool = min(ready, key=lambda each: (len(each.running), each.weighted_seconds))
            self.virtual_time = max(self.virtual_time, pool.weighted_seconds)
            pool.weighted_seconds = max(pool.weighted_seconds, self.virtual_time - pool.credit_seconds / pool.share)
            if not (turn := pool.queue.popleft()).cancelled():
                pool.running[turn] = loop.time()
                turn.set_result(None)


class Pool:
    def __init__(self, name: str, application: Application, scheduler: Scheduler, threads: int, share: int = 1) -> None:
        self.application = application
        self.scheduler = scheduler
        self.threads = threads
        self.share = share
        self.credit_seconds = MAX_CREDIT_SECONDS
        self.executor = ThreadPoolExecutor(threads, thread_name_prefix=name)
        self.queue: deque[Turn] = deque()
        self.running: dict[Turn, float] = {}  # with the time of the start
        self.weighted_seconds = 0.0  # seconds, divided by the share
        self.mean_seconds = 0.0  # between two answers, while requests wait
        self.answered_at = 0.0
        scheduler.pools.append(self)

    @property
    def waiting(self) -> int:
        return len(self.queue)

    @property
    def expected_wait(self) -> float:
        return self.waiting * self.mean_seconds

    async def serve(self, environ: dict[str, Any], response: bridge.Response) -> None:
        loop = asyncio.get_running_loop()
        turn = loop.create_future()
        arrived_at = loop.time()
        self.queue.append(turn)
        self.scheduler.start_next()
        cpu_seconds = 0.0
        try:
            await turn
            cpu_seconds = await loop.run_in_executor(self.executor, self._run, environ, response, loop)
        finally:
            # Times are capped, so that a long download or a cold start does not look like an overload.
            now = loop.time()
            self.running.pop(turn, None)
            self.weighted_seconds += min(cpu_seconds, SLOW_SECONDS) / self.share
            interval = min(now - max(arrived_at, self.answered_at), SLOW_SECONDS)
            self.answered_at = now
            self.mean_seconds += (interval - self.mean_seconds) / TIMED_REQUESTS
            self.scheduler.start_next()
        if not response.is_abandoned:
            await response.flush()

    def _run(self, environ: dict[str, Any], response: bridge.Response, loop: asyncio.AbstractEventLoop) -> float:
        """Return the processor time used. If waiting for the write lock counted, forms would lose their share to it."""
        started = time.thread_time()
        bridge.run(self.application, environ, response, loop)
        return time.thread_time() - started
