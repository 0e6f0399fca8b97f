"""Maps are computed in the background: nothing waits for them."""

import pytest
from django.core.cache import cache

from boucle.foundation.core import background
from boucle.foundation.lifecycle import registry
from boucle.together.consultations.opinions import maps
from tests.together.consultations import conversations

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def clear_map_cache() -> None:
    cache.clear()


def test_the_worker_recomputes_stale_maps_on_a_thread_and_skips_fresh_ones() -> None:
    row, items = conversations.opened()
    conversations.two_camps(row, items)
    turn = registry.PERIODIC_TASKS["opinion maps"]
    assert turn.run() == 1
    background.join_all()
    cached = maps.get_cached_map(row.pk)
    assert cached is not None and cached.people == 16
    assert turn.run() == 0


def test_a_map_that_fails_does_not_stop_the_worker(monkeypatch: pytest.MonkeyPatch) -> None:
    row, _items = conversations.opened()

    def fail(_row: object) -> None:
        raise ValueError("broken")

    with monkeypatch.context() as patched:
        patched.setattr(maps, "compute_map", fail)
        assert maps.start_map_refresh() == 1
        background.join_all()
    assert maps.get_cached_map(row.pk) is None
    assert maps.start_map_refresh() == 1
    background.join_all()
    assert maps.get_cached_map(row.pk) is not None
