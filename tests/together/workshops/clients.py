"""Client helpers for the pages of a workshop."""

import io

from django.test import Client
from pypdf import PdfReader

from boucle.together.workshops.models import Workshop


def read(client: Client, address: str) -> str:
    """A page, with plain spaces."""
    response = client.get(address)
    assert response.status_code == 200
    return response.content.decode().replace("\xa0", " ").replace("\u202f", " ")


def press(client: Client, made: Workshop, button: str, **data: object) -> str:
    """Press a button on the facilitator's dashboard and return the next page."""
    response = client.post(f"/workshops/{made.contribution.reference}/lead/{button}/", data, follow=True)
    assert response.status_code == 200
    return response.content.decode().replace("\xa0", " ").replace("\u202f", " ")


def join(made: Workshop, nickname: str, **form_data: object) -> Client:
    """The device of a participant."""
    device = Client()
    response = device.post(f"/w/{made.code}/", {"nickname": nickname, **form_data}, follow=True)
    assert response.status_code == 200 and nickname in response.content.decode()
    return device


def send(device: Client, made: Workshop, form: str, **data: object) -> str:
    """Send a participant's form in the background and return the refusal, or an empty string."""
    response = device.post(f"/w/{made.code}/{form}/", data, headers={"Accept": "application/json"})
    return "" if response.status_code == 204 else response.json()["error"].replace("\xa0", " ")


def read_pdf(client: Client, made: Workshop, name: str) -> str:
    """The text of one of a workshop's PDFs, without white space or hyphens."""
    pages = PdfReader(io.BytesIO(client.get(f"/workshops/{made.contribution.reference}/{name}").content)).pages
    return "".join("".join(page.extract_text() for page in pages).replace("\u200b", "").replace("\xad", "").split())
