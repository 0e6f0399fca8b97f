"""Helpers that `test_emergencies.py` shares with other tests."""

from typing import Any

from django.test import Client

from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.territories.models import Territory
from tests.factories.mutual_aid import read


def ask(place: Territory, **data: Any) -> str:
    return read(Client(), f"/t/{place.slug}/neighbours/ask/", stamp=sign_timestamp(), **data)
