"""Staff give, widen and end orders, each with a second member's approval. `Order` is what they truly decided."""

from dataclasses import dataclass

from django.urls import reverse
from lxml import html

from boucle.during.crisis.models import PublicAlert, Zone
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests.factories.orders import submit_area
from tests.html_forms import submit
from tests.town import checks, town_helpers
from tests.town.night import Night, get_street
from tests.town.world import STREETS, Household

INSTRUCTIONS = {"evacuated": "leave", "confined": "stay"}


@dataclass
class Order:
    crisis: Situation
    commune: Territory
    kind: str
    streets: list[str]  # empty once it has ended
    zone_id: int

    def holds(self, household: Household) -> bool:
        return household.commune == self.commune and get_street(household) in self.streets


def find_instruction(night: Night, household: Household) -> str:
    """The gravest order wins."""
    kinds = {order.kind for order in night.orders if order.holds(household)}
    return next((INSTRUCTIONS[kind] for kind in INSTRUCTIONS if kind in kinds), "")


def _approve(night: Night, crisis: Situation, page) -> PublicAlert:
    alert = PublicAlert.objects.filter(room=crisis.pk, sent_at=None).first()
    assert alert is not None, checks.read_text(page)
    mayor = night.town.mayors[crisis.territory]
    page = submit(mayor, mayor.get(reverse("crisis:alert", args=[crisis.pk, alert.pk])), approve="")
    alert.refresh_from_db()
    assert alert.sent_at is not None, checks.read_text(page)
    return alert


def _add_street(night: Night, order: Order, street: str) -> None:
    for each in night.households:
        is_new = order.kind == "evacuated" and find_instruction(night, each) != "leave"
        if is_new and (each.commune, get_street(each)) == (order.commune, street):
            night.truths[each].ordered_at = clock.now()
    order.streets.append(street)


def _pick_street(night: Night, crisis: Situation, commune: Territory, kind: str) -> str | None:
    same = (each for each in night.orders if (each.crisis, each.commune, each.kind) == (crisis, commune, kind))
    taken = {street for each in same for street in each.streets}
    return night.town.rng.choice([each for each in STREETS if each not in taken] or [None])


def give(night: Night, crisis: Situation, kind: str = "") -> None:
    rng = night.town.rng
    kind = kind or rng.choice(["evacuated", "evacuated", "evacuated", "confined"])
    commune = rng.choice(
        [each.commune for each in night.households if crisis.territory in (each.commune, night.town.group)]
    )
    if (street := _pick_street(night, crisis, commune, kind)) is None:
        return
    night.town.note(f"{crisis} orders the {street}, {commune}, to {INSTRUCTIONS[kind]}.")
    secretary = night.get_secretary(crisis)
    fields = {"kind": kind, "event": "flood", "to": "streets", "streets": street}
    if crisis.territory != commune:
        fields["communes"] = commune.code
    page = submit_area(secretary, secretary.get(reverse("crisis:give_order", args=[crisis.pk])), **fields)
    order = Order(crisis, commune, kind, [], _approve(night, crisis, page).zone_id)
    _add_street(night, order, street)
    night.orders.append(order)


def _pick_order(night: Night, crisis: Situation) -> Order | None:
    return night.town.rng.choice([each for each in night.orders if each.crisis == crisis and each.streets] or [None])


def widen(night: Night, crisis: Situation) -> None:
    order = _pick_order(night, crisis)
    if order is None or (street := _pick_street(night, crisis, order.commune, order.kind)) is None:
        return
    night.town.note(f"{crisis} adds the {street} to its order for {order.streets}.")
    secretary = night.get_secretary(crisis)
    form = secretary.get(reverse("crisis:change_order", args=[crisis.pk, order.zone_id]))
    _approve(night, crisis, submit_area(secretary, form, streets=street))
    _add_street(night, order, street)


def end_first_street(night: Night, crisis: Situation) -> None:
    if order := _pick_order(night, crisis):
        end(night, order, 1)


def end(night: Night, order: Order, count: int) -> None:
    crisis = order.crisis
    night.town.note(f"{crisis} ends its order to {INSTRUCTIONS[order.kind]} for {order.streets[:count]}.")
    secretary = night.get_secretary(crisis)
    form = secretary.get(reverse("crisis:end_order", args=[crisis.pk, order.zone_id]))
    fields = {"streets": Zone.objects.get(pk=order.zone_id).streets[0]} if count < len(order.streets) else {}
    lifted_ids = html.fromstring(form.text).xpath("//input[@name='lifted'][@checked]/@value")
    _approve(night, crisis, submit(secretary, form, "Vérifier avant l’envoi", **fields))
    for lifted in (each for each in night.orders if str(each.zone_id) in lifted_ids):
        night.town.note(f"They leave ticked the order for {lifted.streets}, which ends with it.")
        assert set(lifted.streets) <= set(order.streets), "It holds a street that did not have to leave."
        lifted.streets.clear()
    del order.streets[:count]


def close(night: Night, crisis: Situation) -> None:
    night.town.note(f"{crisis} is closed.")
    town_helpers.close(night.get_secretary(crisis), crisis)
    crisis.refresh_from_db()
    assert crisis.is_closed
