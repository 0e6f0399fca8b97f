"""Markers are planted in all private data, and no route may leak one."""

from pathlib import Path

import pytest
from django.test import Client

from boucle.site.static_copy import exports
from tests import scenes
from tests.factories import accounts
from tests.site import planted
from tests.site.planted_secrets_helpers import MARKED, leaks

MAX_REQUESTS = 1000  # bounds the load: about one for each route


@scenes.scene
def town() -> planted.Town:
    return planted.plant()


def test_the_static_copy_holds_no_private_marker(town: planted.Town, tmp_path: Path) -> None:
    exports.export_site(town.place, tmp_path)
    files = {file: file.read_text(errors="replace") for file in tmp_path.rglob("*") if file.is_file()}
    assert [file for file, text in files.items() if MARKED.search(text)] == []
    assert {"f", "s", "b", "l"} <= {file.relative_to(tmp_path).parts[0] for file in files}


@pytest.mark.parametrize("reader", ["anonymous", "stranger"])
def test_no_route_leaks_a_private_marker(town: planted.Town, reader: str) -> None:
    """A stranger is signed in, without any scope."""
    client = Client()
    if reader == "stranger":
        client.force_login(accounts.stranger())
    answers = planted.fetch_all_routes(client, town)
    assert leaks(answers) == []
    assert len(answers) < MAX_REQUESTS
    opened = [each for each in town.references["s"] if planted.SHOWN in answers[f"/s/{each}/entries/"].text]
    assert len(opened) == len(town.references["s"]) - 2, "all but the directory and the draft have public lines"
    for start in ("f", "testimonies", "l", "b", "a", "c", "n"):
        pages = [f"/{start}/{each}/" for each in town.references[start]]
        assert [answers[page].status for page in pages] == [200] * len(pages), start
