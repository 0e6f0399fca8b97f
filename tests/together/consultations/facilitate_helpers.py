"""Helpers that `test_facilitate.py` shares with other tests."""

from django.test import Client
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.together.consultations.models import Consultation


def client_for(user: User | None = None) -> Client:
    client = Client(headers={"accept-language": "en"})
    if user is not None:
        client.force_login(user)
    return client


def consultation_url(row: Consultation, route: str, *rest: object) -> str:
    return reverse(f"consultations:{route}", args=[row.contribution.reference, *rest])
