"""Leave the repeats of a check to `make test-all`."""

import os
from collections.abc import Callable, Container, Iterable
from typing import Any

import pytest
from django.db import connection

IS_EXHAUSTIVE = bool(os.environ.get("ALL"))


def sample(cases: Iterable[Any], in_ci: Container[Any]) -> list[Any]:
    """Return the values of one parameter, all marked `exhaustive` but those that CI runs."""
    return [case if case in in_ci else pytest.param(case, marks=pytest.mark.exhaustive) for case in cases]


def exhaustive_on(engine: str) -> Callable[[Any], Any]:
    """Mark a test that CI runs on the other engine only."""
    return pytest.mark.exhaustive if connection.vendor == engine else lambda test: test
