"""Client helpers for the pages of a workshop."""

from django.test import Client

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
