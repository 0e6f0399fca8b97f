"""Helpers that `test_import_pages.py` shares with other tests."""

from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from boucle.foundation.territories.models import Territory

TEXT = "Nom;Description;Catégorie\nSoupe;Une soupe chaude.;nourriture\nSommeil;Mieux dormir.;chronobiologie\n"


def upload(client: Client, territory: Territory, text: str = TEXT, name: str = "fiches.csv") -> Any:
    file = SimpleUploadedFile(name, text.encode("cp1252"))
    return client.post(f"/t/{territory.slug}/import/", {"file": file, "situation": "", "kind": "initiative"})
