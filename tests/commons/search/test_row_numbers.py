"""Row numbers continue across pages; selects show the current choice."""

import pytest
from django.http import QueryDict

from boucle.commons.search.lists import pagination, parser
from boucle.commons.search.lists.choices import Choice, build_choices, list_choices
from tests import scenes
from tests.factories import contributions, search

pytestmark = pytest.mark.django_db


def open_page(address: str) -> tuple[pagination.ListPage, pagination.NumberedPage]:
    """Return a page of two rows, at a URL given by another page."""
    entered = QueryDict(address.removeprefix("?"))
    asked, _sentences = parser.parse_filter(entered, contributions.commune())
    page = pagination.get_page(asked.changed(size=2))
    return page, pagination.number_page(page, entered)


def test_rows_are_numbered_on_from_page_to_page_and_back() -> None:
    for _time in range(5):
        search.published()
    _page, one = open_page("?")
    assert (one.first, one.previous, one.next.endswith("&rang=3")) == (1, "", True)
    page, two = open_page(one.next)
    assert (two.first, two.previous, two.next.endswith("&rang=5")) == (3, page.previous, True)
    _page, three = open_page(two.next)
    assert (three.first, three.next, three.previous.endswith("&rang=3")) == (5, "", True)


@scenes.scene
def three_rows() -> None:
    for _time in range(3):
        search.published()


@pytest.mark.parametrize("entered", ["x", "-3", "²", "1234567", "0", ""])
def test_an_invalid_start_number_falls_back_to_one(three_rows: None, entered: str) -> None:
    first, _numbered = open_page("?")
    assert open_page(f"{first.next}&rang={entered}")[1].first == 1


def test_a_select_shows_the_current_choice_and_lists_the_neutral_option_first() -> None:
    offered = [("a", "Un"), ("b", "Deux")]
    assert [(each.value, each.is_chosen) for each in list_choices("b", "Tout", offered)] == [
        ("", False),
        ("a", False),
        ("b", True),
    ]
    assert list_choices("", "Tout", offered)[0] == Choice("", "Tout", True)
    assert [each.label for each in build_choices("a", offered)] == ["Un", "Deux"]
