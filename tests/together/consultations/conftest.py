"""Tests run in English, so that messages can be compared with their ids."""

import csv
from collections.abc import Iterator

import pytest
from django.utils import translation


@pytest.fixture
def in_english() -> Iterator[None]:
    with translation.override("en"):
        yield


@pytest.fixture
def usual_cells() -> Iterator[None]:
    """Restore the default CSV field size limit, which file imports raise for the whole process."""
    before = csv.field_size_limit(131_072)
    yield
    csv.field_size_limit(before)
