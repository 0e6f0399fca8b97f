"""Helpers that `test_directory.py` shares with other tests."""

from django.test import Client


def plain(html: str) -> str:
    return html.replace("\xa0", " ").replace("\u202f", " ")


def read(path: str, status: int = 200, client: Client | None = None) -> str:
    answer = (client or Client()).get(path)
    assert answer.status_code == status
    body = answer.getvalue()
    return plain(body.decode())
