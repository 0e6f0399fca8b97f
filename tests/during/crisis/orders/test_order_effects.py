"""What an order or a round does to those who are already on the list."""

import pytest

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.orders.actions import releases, roll
from boucle.during.crisis.people.actions import rounds
from tests.during.crisis.orders.public_orders import give
from tests.during.crisis.people.town import evacuate, find

pytestmark = pytest.mark.essential

COURT = "chemin de la Court"


def test_an_evacuation_gives_a_door_to_those_who_were_confined(crew):
    zone = give(crew.room, COURT, kind=ZoneKind.CONFINED)
    assert find(crew, "Félix").since >= zone.created_at
    evacuate(crew, COURT)
    felix = find(crew, "Félix")
    assert (felix.instruction, felix.number, felix.street.lower()) == ("leave", 3, COURT.lower())


def test_a_second_order_settles_a_doubtful_address_and_lists_no_door_twice(crew):
    zone = evacuate(crew, COURT)
    Case.objects.filter(kind="person").update(is_unlocated=True)
    roll.order_evacuation(zone=zone)
    assert not find(crew, "Aimé").is_unlocated
    assert [door.size for door in Case.objects.filter(kind="address")] == [0, 0, 0]


def test_somebody_outside_the_zone_is_no_longer_presumed_to_need_transport(crew):
    evacuate(crew, COURT)
    assert find(crew, "Félix").status == "transport"
    releases.remove_from_zone(case=find(crew, "Félix"), user=crew.mayor)
    felix = find(crew, "Félix")
    assert (felix.status, felix.zone, felix.is_unlocated) == ("to_warn", None, False)


def test_a_round_asks_sites_again_only_if_it_is_for_all(crew):
    evacuate(crew, COURT)
    since = find(crew, "Ehpad").since
    for is_for_all in (False, True):
        rounds.start_round(room=crew.room, user=crew.mayor, is_for_all=is_for_all)
        assert (find(crew, "Ehpad").since > since) is is_for_all
