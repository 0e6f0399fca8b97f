"""Helpers that `test_circles.py` shares with other tests."""

from datetime import timedelta

from django.test import Client

from boucle.foundation.core import clock


def fill(device: Client, path: str, /, **typed: str) -> str:
    """Submit a page's form a minute after it was rendered."""
    with clock.freeze(clock.now() - timedelta(minutes=1)):
        page = device.get(path).content.decode()
    hidden = {name: page.partition(f'name="{name}" value="')[2].partition('"')[0] for name in ("key", "stamp")}
    return device.post(path, {**hidden, **typed}, follow=True).content.decode().replace("\xa0", " ")
