"""Helpers that `test_observations.py` shares with other tests."""

import re
from typing import Any

from django.test import Client
from django.urls import reverse

from tests.factories import initiatives
from tests.factories.rooms import Crew

BRIDGE = "Le pont de la rue Neuve est sous l’eau"


def send(crew: Crew, status: int = 200, **typed: Any) -> str:
    address = reverse("crisis:report_signal", args=[crew.room.situation.territory.slug])
    response = Client().post(address, {"text": BRIDGE, "stamp": initiatives.stamp(), **typed})
    assert response.status_code == status, response.content.decode()
    return response.content.decode()


def find_link(receipt: str) -> str:
    found = re.search(r"/reported/[\w-]+/", receipt)
    assert found is not None
    return found.group()


def read(path: str, **typed: Any) -> str:
    response = Client().post(path, typed, follow=True) if typed else Client().get(path)
    assert response.status_code == 200, response.content.decode()
    return response.content.decode()
