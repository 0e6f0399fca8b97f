"""URLs meant for other devices."""

import pytest

from boucle.foundation.core.shortcuts import build_shared_url


@pytest.mark.parametrize(
    ("host", "expected"),
    [("localhost:8100", "192.168.1.20:8100"), ("10.0.0.2:8100", "10.0.0.2:8100"), ("localhost:9000", "localhost:9000")],
)
def test_the_servers_own_screen_shows_its_network_address(rf, settings, host, expected):
    settings.ORIGIN, settings.ALLOWED_HOSTS = "http://192.168.1.20:8100", ["*"]
    assert build_shared_url(rf.get("/", headers={"host": host}), "/join/1/") == f"http://{expected}/join/1/"
