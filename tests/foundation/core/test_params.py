import pytest
from django.test import RequestFactory

from boucle.foundation.core.params import get_post_int, get_seen, parse_int


@pytest.mark.parametrize("value", [None, "", "-1", "1.0", " 1", "²", "٣", "1\x00", "9" * 16, "9" * 5000])
def test_anything_but_a_short_run_of_digits_gives_the_default(value: str | None) -> None:
    assert parse_int(value, 7) == 7


def test_zero_is_a_version_and_a_missing_one_is_none(rf: RequestFactory) -> None:
    request = rf.post("/", {"seen": "0", "card": "12"})
    assert (get_seen(request), get_seen(request, "other")) == (0, None)
    assert (get_post_int(request, "card"), get_post_int(request, "other")) == (12, 0)
