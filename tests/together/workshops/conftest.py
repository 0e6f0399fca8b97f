"""What every test of workshops starts from."""

from collections.abc import Iterator

import pytest

from boucle.foundation.live import queries as live_queries


@pytest.fixture(autouse=True)
def forgotten_tails(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Channels of other tests have the same names."""
    monkeypatch.setattr(live_queries, "REFRESH_SECONDS", 0)
    live_queries.buffers.clear()
    yield
    live_queries.buffers.clear()
