"""Helpers that `test_api.py` shares with other tests."""

import json
from typing import Any

from django.test import Client

SOUP = {"title": "Soupe du midi", "text": "Une soupe chaude.", "theme": "manger", "commune": "Bron"}


def bearer(token: str) -> dict[str, str]:
    return {"authorization": f"Bearer {token}"}


def post(client: Client, token: str, content: Any, **headers: str) -> Any:
    return client.post("/api/v1/fiches", json.dumps(content), "application/json", headers={**bearer(token), **headers})
