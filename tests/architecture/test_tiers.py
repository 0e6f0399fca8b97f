"""`make test` always plays the model town, cases, orders, rights, and what decides who is warned."""

from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[1]
ESSENTIAL = [
    "town/test_*.py",
    "during/cases/test_*.py",
    "during/crisis/orders/test_*.py",
    "site/test_*access*.py",
    "foundation/accounts/test_rules.py",
    "foundation/territories/addresses/test_*.py",
    "foundation/sms/test_*.py",
    "foundation/voice/test_twilio.py",
    "during/crisis/alerts/subscribers/test_*.py",
    "during/crisis/open_items/test_item_table.py",
]
ALWAYS_SLOW = {"test_browser.py", "test_kannel.py", "test_real_spellings.py"}  # they need a program or the shared data


@pytest.mark.parametrize("pattern", ESSENTIAL)
def test_the_files_that_decide_who_is_safe_warned_or_allowed_are_essential(pattern):
    files = [path for path in TESTS.glob(pattern) if path.name not in ALWAYS_SLOW]
    assert files
    assert [path.name for path in files if "pytest.mark.essential" not in path.read_text("utf-8")] == []
