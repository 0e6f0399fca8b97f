"""Helpers that `test_panel.py` shares with other tests."""

from boucle.foundation.messages.models import OutgoingEmail
from tests import import_pages
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url


def code_in(email: OutgoingEmail) -> str:
    return str(email.once["private_path"].strip("/").split("/")[-1])


def send_list(row, **data):
    client, url = client_for(consultations_factories.facilitator(row)), consultation_url(row, "panel_list")
    return import_pages.confirm(client, client.post(url, data))
