"""Directory test setup: throttling reset."""

import pytest
from django.core.cache import cache


@pytest.fixture(autouse=True)
def calm_network(request: pytest.FixtureRequest) -> None:
    if request.node.get_closest_marker("django_db"):
        request.getfixturevalue("db")
        cache.clear()
