"""How every night of two crises ends: an order for people who have given no news, and a late team."""

from dataclasses import replace

from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.sms.models import OutgoingSms
from tests.town import checks, items, news, orders, staff
from tests.town.ledger import LANDMARKS
from tests.town.night import ACTIVE, Night, Truth
from tests.town.world import STREETS


def order_out_the_silent(night: Night) -> None:
    """Each street has a "bis", and a subscriber who gave only a landmark. The order misses neither."""
    town, crisis = night.town, night.crises[0]
    households = [each for each in town.households if each.commune == crisis.territory]
    subscribers = households[ACTIVE : ACTIVE + len(STREETS)]
    for each in subscribers:
        landmark = town.rng.choice(LANDMARKS)
        town.note(f"{each.name}, {each.address}, subscribe with “{landmark}”.")
        staff.enrol(town, each.commune, name=each.name, destination=each.phone, address=landmark)
    orders.give(night, crisis, "evacuated")
    dispatch.queue_next_chunks()
    order = night.orders[-1]
    for each in filter(order.holds, subscribers):
        is_sent = OutgoingSms.objects.filter(batch__startswith="alert:", number=f"+33{each.phone[1:]}").exists()
        assert is_sent, f"{each.name} was not sent their order."
    silent = [each.address for each in households[ACTIVE:] if order.holds(each)]
    checks.check_no_door_is_missed(staff.read_sheet(town, crisis), silent)
    checks.check_streets_have_one_name(crisis)


def call_for_late_team(night: Night) -> None:
    crisis = night.crises[0]
    last = [each for each in night.town.households if each.commune == crisis.territory][-1]
    household = replace(last, name="Vidal")  # the other names are each those of several households
    night.truths[household] = Truth()
    news.phone(night, household, crisis)
    mentions.catch_up()
    items.check_late_team(night.town, crisis, household.name)
