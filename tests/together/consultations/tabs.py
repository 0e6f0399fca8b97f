"""Read a page whose parts are in tabs."""

from django.test import Client

from tests.roles import read_main


def read_every_tab(url: str, client: Client | None = None) -> str:
    """Return the response, followed by the pages that its other tabs lead to."""
    client = client or Client()
    first = client.get(url)
    assert first.status_code == 200
    text = b"".join(first).decode()
    if "?part=" not in text:
        return text
    others = [client.get(link["href"]) for link in read_main(text).all("link") if "?part=" in link["href"]]
    assert all(other.status_code == 200 for other in others)
    return text + "".join(other.text for other in others)
