"""Helpers that `test_night.py` shares with other tests."""

from boucle.during.crisis.people.actions import mentions
from tests.town import headcounts, items
from tests.town.night import Night


def settle(night: Night, actor=None) -> None:
    mentions.catch_up()
    night.attribute_rows(actor)
    if actor and night.truths[actor].is_named:
        headcounts.check_found(night, actor)
    headcounts.check_safe(night)
    headcounts.check_counted_once(night)
    items.check_stored()
