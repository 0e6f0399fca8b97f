"""Helpers that `test_kill.py` shares with other tests."""

import contextlib
import http.client
import json
from collections.abc import Iterator
from typing import Any
from urllib.parse import SplitResult


@contextlib.contextmanager
def connected(address: SplitResult) -> Iterator[http.client.HTTPConnection]:
    link = http.client.HTTPConnection(address.hostname or "", address.port, timeout=20)
    try:
        yield link
    finally:
        link.close()


def propose(
    link: http.client.HTTPConnection, key: str, title: str, email: str = "soupe@example.org"
) -> tuple[int, Any]:
    body = {
        "title": title,
        "text": "Un bol de soupe chaude pour qui passe.",
        "theme": "repas-chauds",
        "territory": "19272",
        "contact": {"email": email},
    }
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", "Idempotency-Key": title}
    link.request("POST", "/api/v1/fiches", json.dumps(body), headers)
    answer = link.getresponse()
    content = answer.read()
    return answer.status, json.loads(content or b"null")
