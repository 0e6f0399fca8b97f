"""A parser that overruns or dies costs its own file, and nothing else."""

import os
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from boucle.foundation.core import isolation

POOL = isolation.Pool(size=1, memory_mib=400, seconds=30, wait_seconds=60)


def misbehave(how: str) -> object:
    return {
        "memory": lambda: len(bytearray(500 << 20)),
        "abort": os.abort,
        "recursion": lambda: misbehave(how),
        "result": lambda: [set() for _index in range(300_000)],  # 600 kB once pickled
        "bug": lambda: int("Odile Martin"),
        "time": lambda: time.sleep(20),
    }[how]()


@pytest.mark.parametrize("how", ["memory", "abort", "recursion", "result"])
def test_a_parser_over_its_limits_is_stopped_and_the_next_file_is_read(how):
    with pytest.raises(isolation.IsolationError, match="too large or too complex"):
        POOL.run(misbehave, how)
    assert POOL.run(len, b"abc") == 3


def test_a_slow_parser_is_stopped(monkeypatch):
    monkeypatch.setattr(POOL, "seconds", 1)
    with pytest.raises(isolation.IsolationError, match="too large or too complex"):
        POOL.run(misbehave, "time")


def test_a_crash_is_logged_without_the_words_of_the_file(caplog):
    with pytest.raises(isolation.IsolationError, match="cannot be read"):
        POOL.run(misbehave, "bug")
    assert "ValueError at" in caplog.text and "Odile" not in caplog.text


def test_threads_take_turns_and_get_their_own_results():
    with ThreadPoolExecutor(6) as threads:
        assert list(threads.map(lambda size: POOL.run(len, bytes(size)), range(12))) == list(range(12))


def test_a_launcher_that_has_exited_is_replaced():
    POOL.run(len, b"")
    POOL.idle.queue[0].process.kill()
    assert POOL.run(len, b"a") == 1
