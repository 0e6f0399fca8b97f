"""Helpers that `test_import_pages.py` shares with other tests."""

from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from boucle.foundation.territories.models import Territory
from tests.html_forms import read_form

TEXT = "Nom;Description;Catégorie\nSoupe;Une soupe chaude.;nourriture\nSommeil;Mieux dormir.;chronobiologie\n"


def upload(client: Client, territory: Territory, text: str = TEXT, name: str = "fiches.csv") -> Any:
    file = SimpleUploadedFile(name, text.encode("cp1252"))
    return client.post(f"/t/{territory.slug}/import/", {"file": file, "situation": "", "kind": "initiative"})


def get_default_mapping(client: Client, address: str) -> dict[str, Any]:
    """Return the column form's data as it was guessed."""
    return {name: values[0] for name, values in read_form(client.get(address), "column_0").items()}
