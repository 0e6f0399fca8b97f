"""The lists page documents exactly the query parameters that lists accept."""

import re
from pathlib import Path

import pytest

from boucle.commons.search.global_search import filters
from boucle.commons.search.lists import parser
from tests.factories import contributions

PAGE = Path(__file__).resolve().parents[2] / "docs/reference/lists.md"
TYPED = {
    "list": "q=eau&lat=45.7&lon=4.9&theme=manger&public=families&cote=need&genre=resource&ouvert=1&distance=5&depuis=7"
    "&zone=4,45,5,46&tri=distance&vue=carte",
    "search": "q=eau&ou=Bron&distance=5&quoi=sheet&moment=before&theme=manger&du=2026-01-01&au=2026-01-31&vue=dates",
}
# Not tested: parameters that need an existing row or conflict with the others.
LEFT = {"list": {"ou", "situation", "apres"}, "search": {"situation", "apres", "tri"}}


def documented(where: str) -> set[str]:
    rows = re.findall(r"^\| (`.+?`) \| .+ \| (list|search|both) \|$", PAGE.read_text("utf-8"), re.M)
    return {name for names, told in rows if told in (where, "both") for name in re.findall(r"`(\w+)`", names)}


@pytest.mark.django_db
@pytest.mark.parametrize(("where", "parse"), [("list", parser.parse_filter), ("search", filters.parse_global_filter)])
def test_every_parameter_is_on_the_page(where: str, parse: object) -> None:
    place = contributions.commune()
    contributions.theme()
    typed = dict(pair.split("=") for pair in TYPED[where].split("&"))
    asked, sentences = parse(typed, place)  # type: ignore[operator]  # either of the two
    assert sentences == []
    assert documented(where) == asked.parameters().keys() | LEFT[where]
