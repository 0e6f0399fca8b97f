"""Client helpers for the pages of a workshop."""

import io

from django.test import Client
from pypdf import PdfReader

from boucle.together.workshops.models import Workshop
from tests.html_forms import submit

PAGES = {  # of the commands whose button is not on the dashboard
    **{command: f"{command}/" for command in ("meeting", "people", "report", "steps/1/themes", "steps/3/themes")},
    **dict.fromkeys(("share", "unshare", "hand-over"), "settings/"),
    **dict.fromkeys(("aside", "move", "reword"), "cards/{card}/"),
}


def read(client: Client, address: str) -> str:
    """A page, with plain spaces."""
    response = client.get(address)
    return _get_text(response)


def press(client: Client, made: Workshop, command: str, **typed: object) -> str:
    """Press the facilitator's button for a command, at the step `on`, and return the next page."""
    dashboard = f"/workshops/{made.contribution.reference}/lead/"
    if command == "go" and not made.steps.exclude(began_at=None).exists():  # only the first step is offered
        started = submit(client, client.get(dashboard), f"{dashboard}go/", follow=True)
        if typed.get("step") == 1:
            return _get_text(started)
    page = PAGES.get(command, "").format_map(typed)
    step = typed.get("on", typed.get("step", ""))
    response = submit(
        client, client.get(dashboard + page, {"step": step}), f"{dashboard}{command}/", follow=True, **typed
    )
    return _get_text(response)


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
    return "".join("".join(page.extract_text() for page in pages).replace("\xad", "").split())


def _get_text(response) -> str:
    assert response.status_code == 200
    return response.text.replace("\xa0", " ").replace("\u202f", " ")
