"""Helpers that `test_town.py` shares with other tests."""

from datetime import timedelta

STEP = timedelta(seconds=2)  # the whole night fits in one minute, so no cache entry expires by age
QUICK_SEEDS = 2
ALL_SEEDS = 100
