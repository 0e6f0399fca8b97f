"""The API and export column pages match the code."""

import os
from collections.abc import Callable
from pathlib import Path

import pytest

from boucle.commons.opendata.api import reference
from boucle.commons.opendata.exports import reference as opendata_reference

FOLDER = Path(__file__).resolve().parents[2] / "docs" / "reference"


@pytest.mark.parametrize(
    ("name", "written"),
    [("api.md", reference.render_markdown), ("export-columns.md", opendata_reference.render_markdown)],
)
def test_the_reference_page_matches_the_code(name: str, written: Callable[[], str], db: None) -> None:
    page = FOLDER / name
    if os.environ.get("BOUCLE_WRITE_DOCS"):
        page.write_text(written(), encoding="utf-8")
    assert page.read_text(encoding="utf-8") == written()
