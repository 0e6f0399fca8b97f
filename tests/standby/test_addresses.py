"""A stored address comes back from the laptop as one value."""

from functools import partial
from uuid import uuid4

import pytest
from django.db import transaction

from boucle.during.cases.enums import CaseKind, CaseOrigin
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import AlertSubscriber, Room
from boucle.during.crisis.orders.actions import releases
from boucle.during.crisis.people.actions import new_cases, placing
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.addresses import reader, refresh
from boucle.standby.journals import changes
from boucle.standby.journals.actions import reconcile
from boucle.standby.journals.actions.rows import Merge
from tests import scenes
from tests.during.crisis.alerts.subscribers.helpers import subscribe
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


def merge_apart(case, on_laptop, on_site):
    old = changes.load_row(Case, case.pk)
    with transaction.atomic():
        on_laptop()
        new = changes.load_row(Case, case.pk)
        transaction.set_rollback(True)
    on_site()
    merge = Merge({})
    assert merge.apply_all([changes.Change(Case, old, new)]) == []
    reconcile.reconcile(merge)
    return Case.objects.get(pk=case.pk)


def add_household(address):
    situation = Room.objects.get().situation
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name="Odile Gentiane", size=2)
    home = reader.read_address(address, situation.territory)
    return new_cases.add_row(situation=situation, draft=draft.with_address(home), origin=CaseOrigin.STAFF, reference=1)[
        0
    ]


def place(case, address):
    chosen = reader.read_address(address, case.territory)
    placing.place_case(case=Case.objects.get(pk=case.pk), chosen=chosen, user=None)


def evacuate():
    draft = maps_actions.ZoneDraft(uuid4(), ZoneKind.EVACUATED, "Centre", ["Rue du Four", "Rue du Lavoir"])
    maps_actions.create_zone(room=Room.objects.get(), user=User.objects.get(name="Mayor"), draft=draft, is_public=False)


def test_a_household_that_both_sides_placed_is_at_the_door_of_the_address_that_is_kept(subscriber):
    evacuate()
    case = add_household("1 rue du Four")
    case = merge_apart(case, partial(place, case, "1 rue du Lavoir"), partial(place, case, "3 rue du Four"))
    assert (case.street, case.number, case.door) == ("Rue du Four", 3, case.location.house_key)


@pytest.mark.parametrize("typed", ["1 rue du Four", "4 clos Perdu"])
@pytest.mark.parametrize("kept", ["5 route du Col", "3 rue du Four", "4 rue du Collège"])
def test_a_household_that_both_sides_placed_keeps_no_door_of_the_address_that_is_dropped(subscriber, typed, kept):
    evacuate()
    case = add_household(typed)
    case = merge_apart(case, partial(place, case, "1 rue du Lavoir"), partial(place, case, kept))
    assert case.door in ("", case.location.house_key) and "Lavoir" not in case.street


def test_two_new_households_that_look_like_each_other_both_reach_the_site(subscriber):
    with transaction.atomic():
        row = changes.load_row(Case, add_household("1 rue du Four").pk)
        transaction.set_rollback(True)
    ids = (1_000_001, 1_000_002)
    rows = [row | {"id": pk, "key": f"staff:{pk}", "similar_to_id": other} for pk, other in (ids, ids[::-1])]
    assert Merge({}).apply_all([changes.Change(Case, None, each) for each in rows]) == []
    assert Case.objects.filter(pk__in=ids).count() == 2 and Case.objects.filter(similar_to__in=ids).exists()


def test_a_household_placed_on_the_laptop_moves_to_its_door_under_the_site_s_order(subscriber):
    case = add_household("1 rue du Four")
    case = merge_apart(case, partial(place, case, "2 rue du Lavoir"), evacuate)
    assert (case.street, case.number, case.door) == ("Rue du Lavoir", 2, case.location.house_key)


def test_a_household_added_on_the_laptop_comes_under_the_site_s_order_unless_a_member_said_otherwise(subscriber):
    with transaction.atomic():
        row = changes.load_row(Case, add_household("1 rue du Four").pk) | {"id": 1_000_001}
        transaction.set_rollback(True)
    evacuate()
    merge = Merge({})
    merge.apply_all([changes.Change(Case, None, row)])
    reconcile.reconcile(merge)
    case = Case.objects.get(key="staff:1")
    assert case.is_evacuating
    releases.remove_from_zone(case=case, user=User.objects.get(name="Mayor"))
    reconcile.reconcile(merge)
    assert not Case.objects.get(key="staff:1").is_evacuating
