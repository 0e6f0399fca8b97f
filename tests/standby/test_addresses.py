"""A stored address comes back from the laptop as one value."""

import pytest

from boucle.during.crisis.models import AlertSubscriber
from boucle.foundation.territories.addresses import reader, refresh
from boucle.standby.journals import changes
from boucle.standby.journals.actions.rows import Merge
from tests import scenes
from tests.during.crisis.subscribers.helpers import subscribe
from tests.factories import address_towns, rooms

pytestmark = pytest.mark.slow


@scenes.scene
def subscriber():
    subscribe(rooms.crew(place=address_towns.nantua()), "+33639980001", address="5 route du Col")
    return AlertSubscriber.objects.get()


def test_what_a_person_placed_on_the_laptop_wins_over_a_reload_on_the_site(subscriber):
    old = changes.load_row(AlertSubscriber, subscriber.pk)
    chosen = subscriber.location.confirm_as(reader.read_address("5 route du Col, Les Rives", subscriber.territory))
    address_towns.load_nantua(address_towns.NANTUA_STREETS[:1])
    assert Merge({}).apply_all([changes.Change(AlertSubscriber, old, old | subscriber.build_columns(chosen))]) == []
    assert AlertSubscriber.objects.get().location == chosen


def test_the_journal_of_a_release_without_keys_still_applies(subscriber):
    row = changes.load_row(AlertSubscriber, subscriber.pk)
    del row["address_parts"]
    written = changes.format_change(changes.Change(AlertSubscriber, row, row | {"address": "rue du Four 2"}))
    assert Merge({}).apply_all([changes.parse_change(written)]) == []
    refresh.read_missing()
    assert AlertSubscriber.objects.get().address_parts["house"] == "2|01269|rue four|"
