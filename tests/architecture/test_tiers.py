"""`make test` always plays the model town, cases, orders and rights."""

from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[1]
ESSENTIAL = [
    "town/test_*.py",
    "during/cases/test_*.py",
    "during/crisis/orders/test_*.py",
    "site/test_*access*.py",
    "foundation/accounts/test_rules.py",
]


@pytest.mark.parametrize("pattern", ESSENTIAL)
def test_the_files_that_decide_who_is_safe_or_allowed_are_essential(pattern):
    files = list(TESTS.glob(pattern))
    assert files
    assert [path.name for path in files if "pytest.mark.essential" not in path.read_text("utf-8")] == []
