"""Helpers that `test_notebooks.py` shares with other tests."""

from django.test import Client

from boucle.foundation.accounts.models import User


def login_client(coordinator: User) -> Client:
    client = Client()
    client.force_login(coordinator)
    return client
