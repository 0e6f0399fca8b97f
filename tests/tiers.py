"""Leave the repeats of a check to `make test-all`."""

from collections.abc import Container, Iterable
from typing import Any

import pytest


def sample(cases: Iterable[Any], in_ci: Container[Any]) -> list[Any]:
    """Return the values of one parameter, all marked `exhaustive` but those that CI runs."""
    return [case if case in in_ci else pytest.param(case, marks=pytest.mark.exhaustive) for case in cases]
