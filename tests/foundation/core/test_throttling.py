"""Downloads pause, for a bounded time, while a page is rendering; a page never waits for itself."""

import threading
from collections.abc import Iterator

import pytest

from boucle.foundation.core import throttling


@pytest.fixture
def being_made(monkeypatch: pytest.MonkeyPatch) -> Iterator[threading.Event]:
    """Another thread renders a page until the event is set."""
    monkeypatch.setattr(throttling, "MAX_PAUSE_SECONDS", 60.0)
    entered, done = threading.Event(), threading.Event()

    def page(environ: object, start: object) -> list[bytes]:
        entered.set()
        done.wait(60)
        return [b"page"]

    thread = threading.Thread(target=throttling.RequestCountMiddleware(page), args=({}, None))
    thread.start()
    entered.wait(60)
    yield done
    done.set()
    thread.join()


def test_a_download_resumes_when_the_page_is_rendered(being_made: threading.Event) -> None:
    taken: list[int] = []
    download = threading.Thread(target=lambda: taken.extend(throttling.throttle(range(100))))
    download.start()
    download.join(0.2)
    assert taken == []
    being_made.set()
    download.join(60)
    assert taken == list(range(100))


def test_a_download_never_waits_for_ever(being_made: threading.Event, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(throttling, "MAX_PAUSE_SECONDS", 0.001)
    assert list(throttling.throttle(range(100))) == list(range(100))
    assert not being_made.is_set()


def test_a_page_waits_for_no_page(being_made: threading.Event, monkeypatch: pytest.MonkeyPatch) -> None:
    waits: list[float] = []
    monkeypatch.setattr(throttling.ACTIVE_REQUESTS.idle, "wait", waits.append)
    page = throttling.RequestCountMiddleware(lambda environ, start: list(throttling.throttle(range(100))))
    assert page({}, None) == list(range(100))
    assert waits == []


def test_a_failed_page_no_longer_counts_as_rendering() -> None:
    def fails(environ: object, start: object) -> None:
        raise ValueError

    with pytest.raises(ValueError):
        throttling.RequestCountMiddleware(fails)({}, None)
    assert throttling.ACTIVE_REQUESTS.idle.is_set()
