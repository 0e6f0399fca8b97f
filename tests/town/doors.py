"""What residents and staff do in the ledger's night, and its checks."""

from uuid import uuid4

from django.urls import reverse
from lxml import html

from boucle.after.lessons.debrief import people as debrief
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.models import PublicAlert
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.sms.models import OutgoingSms
from tests.factories import address_towns, addresses, spellings
from tests.factories.orders import submit_area
from tests.html_forms import submit
from tests.town import checks, staff, world
from tests.town.ledger import BELGIAN_STREETS, FRENCH_STREETS, KINDS, NUMBERS, Ledger, Order, Resident
from tests.town.town_helpers import send_news

NAMES = "Collard Bouzid Thonnard Lambotte Renkin Dethier Monfort Servais Closset Pirard Hansenne Gilson Wuidar".split()


def build_ledger(front, seed: int, country: str, *, has_base: bool = True) -> Ledger:
    """Each street has three households, two of them in one house. The last household lives at a "bis"."""
    is_belgian = country == "BE"
    town = world.build_belgian_town(front, seed) if is_belgian else world.build_town(front, seed)
    commune = town.communes[0]
    postal_code, prefix = ("4870", "+324700001") if is_belgian else ("30250", "+336399801")
    streets = tuple(town.rng.sample(BELGIAN_STREETS if is_belgian else FRENCH_STREETS, 4))
    houses = [spellings.House(n, "", street, postal_code, commune.name) for street in streets for n in NUMBERS]
    bis = spellings.House(3, "A" if is_belgian else "bis", streets[0], postal_code, commune.name)
    homes = [house for house in houses for number in (3, 8, 8) if house.number == number]
    residents = [Resident(NAMES[at], f"{prefix}{at:02}", house) for at, house in enumerate([*homes, bis])]
    ledger = Ledger(town, streets, residents, [*houses, bis])
    if has_base:
        load_base(ledger)
    staff.start_crisis(town, commune)
    ledger.crisis = town.crises[commune]
    return ledger


def load_base(ledger: Ledger) -> None:
    ledger.town.note("The address base is loaded.")
    load = address_towns.load_belgian if ledger.commune.country == "BE" else addresses.load
    load(
        (str(house.number), house.suffix, house.street, house.postal_code, each.code, each.name, *point)
        for each in ledger.town.communes
        for house in ledger.houses
        for point in [_place(house, ledger.streets, each)]
    )
    ledger.has_base = True


def _place(house: spellings.House, streets: tuple[str, ...], commune) -> tuple[float, float]:
    steps = house.number + (0.5 if house.suffix else 0)
    return commune.lat + streets.index(house.street) * 0.002, commune.lon + steps * 0.0003


def _url(ledger: Ledger, route: str, *args) -> str:
    return reverse(f"crisis:{route}", args=[ledger.crisis.pk, *args])


def _press(ledger: Ledger, form, **fields):
    page = submit(ledger.secretary, form, **fields)
    assert page.status_code == 200, checks.read_text(page)
    return page


def link(ledger: Ledger, case, other) -> None:
    found = _press(ledger, _url(ledger, "party_same", case.pk), query=other.name)
    _press(ledger, found, other=other.pk)


def subscribe(ledger: Ledger, resident: Resident) -> None:
    """Staff copy a paper form, and cannot say more than it does."""
    who = {"name": resident.name, "destination": resident.phone, "address": ledger.write_address(resident)}
    staff.enrol(ledger.town, ledger.commune, **who)
    resident.is_subscribed = True
    resident.earlier_orders = ledger.list_orders(resident)


def register(ledger: Ledger, resident: Resident) -> None:
    url = reverse("mutual_aid:add_registered_person", args=[ledger.commune.slug])
    who = {"name": resident.name, "phones": resident.phone, "address": ledger.write_address(resident)}
    _press(ledger, url, unoffered={"spot": "-"}, remarks="sous oxygène" if resident.is_fragile else "", **who)


def ask_for_transport(ledger: Ledger, resident: Resident) -> None:
    visitor = ledger.town.front.open()
    who = {"name": resident.name, "phone": resident.phone, "address": ledger.write_address(resident)}
    page = send_news(visitor, visitor.get(f"/t/{ledger.commune.slug}/evacuation/"), what="transport", **who)
    assert page.status_code == 200, "The form was refused."
    resident.has_given_news = True


def phone(ledger: Ledger, resident: Resident) -> None:
    who = {"name": resident.name, "phone": resident.phone, "address": ledger.write_address(resident)}
    call = {"text": f"Nous sommes bloqués {ledger.town.make_word()}", "what": "danger", "caller": "own"}
    _press(ledger, _url(ledger, "call"), **who, **call)
    resident.has_given_news = True


def add_without_address(ledger: Ledger, resident: Resident) -> None:
    ledger.town.note(f"A relative asks about {resident.name}, and does not know the address.")
    who = {"name": resident.name, "kind": "household", "size": 1}
    keys = {"form_key": uuid4(), "csrfmiddlewaretoken": ledger.secretary.cookies["csrftoken"].value}
    page = ledger.secretary.post(_url(ledger, "add_party"), who | keys | {"status": "to_warn"})  # a released form
    assert page.status_code == 200, checks.read_text(page)
    resident.has_given_news = True


def link_duplicates(ledger: Ledger) -> None:
    for resident in ledger.residents:
        cases = _list_cases(resident)
        for other in cases[1:]:
            ledger.town.note(f"Staff link the entries of {resident.name}.")
            link(ledger, cases[0], other)


def link_fragile_relative(ledger: Ledger, resident: Resident) -> None:
    ledger.town.note(f"Staff learn that somebody on life support lives with {resident.name}.")
    relative = Resident("Aïeule", "", resident.house, is_careful=True, is_fragile=True)
    for each in (resident, relative):
        register(ledger, each)
    link_duplicates(ledger)
    link(ledger, _list_cases(resident)[0], _list_cases(relative)[0])
    resident.is_fragile = True


def give(ledger: Ledger, *lines: tuple[str, str], instruction: str = "leave", **answers) -> Order:
    order = Order(list(lines), instruction)
    ledger.town.note(f"Staff order “{order.text}” to {instruction}.")
    form = ledger.secretary.get(_url(ledger, "give_order"))
    fields = {"kind": KINDS[instruction], "event": "flood", "to": "streets", "streets": order.text}
    _approve(ledger, order, submit_area(ledger.secretary, form, **fields, **answers))
    if not any(map(order.repeats, ledger.orders)):
        ledger.orders.append(order)
    return order


def widen(ledger: Ledger, order: Order, line: tuple[str, str]) -> None:
    order.lines.append(line)
    ledger.town.note(f"Staff widen an order to “{order.text}”.")
    form = ledger.secretary.get(_url(ledger, "change_order", order.zone_id))
    _approve(ledger, order, submit_area(ledger.secretary, form, streets=" ".join(line).strip()))


def end(ledger: Ledger, order: Order) -> None:
    ledger.town.note(f"Staff end the order for “{order.text}”.")
    form = ledger.secretary.get(_url(ledger, "end_order", order.zone_id))
    ticked = {"streets": True} if 'name="streets"' in form.text else {}
    lifted_ids = html.fromstring(form.text).xpath("//input[@name='lifted'][@checked]/@value")
    lifted = [each for each in ledger.orders if str(each.zone_id) in lifted_ids]
    for each in lifted:
        ledger.town.note(f"They leave ticked the order for “{each.text}”, which ends with it.")
        houses = (resident.house for resident in ledger.residents if each.holds(resident.house))
        assert all(map(order.holds, houses)), "It holds a home that did not have to leave."
    _approve(ledger, order, submit(ledger.secretary, form, "Vérifier avant l’envoi", **ticked))
    for each in (order, *lifted):
        ledger.orders.remove(each)
        ledger.ended.append(each)


def _approve(ledger: Ledger, order: Order, page) -> None:
    alert = PublicAlert.objects.filter(sent_at=None).first()
    assert alert is not None, checks.read_text(page)
    mayor = ledger.town.mayors[ledger.commune]
    submit(mayor, mayor.get(_url(ledger, "alert", alert.pk)), approve="")
    alert.refresh_from_db()
    order.zone_id = alert.zone_id
    order.alert_ids.append(alert.pk)


def _list_cases(resident: Resident) -> list[Case]:
    return list(Case.objects.filter(name=resident.name, merged_into=None))


def check(ledger: Ledger) -> None:
    mentions.catch_up()
    dispatch.queue_next_chunks()
    check_orders_reach_their_people(ledger)
    check_everybody_is_at_their_door(ledger)
    for resident in (each for each in ledger.residents if each.is_fragile):
        page = ledger.secretary.get(_url(ledger, "party", _list_cases(resident)[0].pk))
        assert "haut risque vital possible" in page.text, f"{resident.name} is not shown as fragile."


def check_orders_reach_their_people(ledger: Ledger) -> None:
    """Everybody known to live under an order is listed with it and, if subscribed, was sent it. Nobody else is."""
    for resident in (each for each in ledger.residents if each.has_given_address):
        holding = ledger.list_orders(resident)
        listed = {case.zone_id for case in _list_cases(resident) if case.instruction == "leave"}
        expected = {each.zone_id for each in (ledger.orders if resident.is_vague else holding)}
        assert listed <= expected, f"{resident.name} is listed with an order for other people."
        assert listed or not holding, f"{resident.name} is not listed with their order."
        if resident.is_subscribed:
            sent = [order for order in ledger.orders if _was_sent(order, resident)]
            unsent = [order for order in holding if order not in sent]
            assert all(order in resident.earlier_orders for order in unsent), f"{resident.name} missed a new order."
            # Somebody who subscribes under two orders to leave gets one message.
            assert not holding or unsent != holding, f"{resident.name} was not sent their order."
            assert {each.zone_id for each in sent} <= expected, f"{resident.name} was sent an order for other people."


def _was_sent(order: Order, resident: Resident) -> bool:
    batches = [f"alert:{pk}" for pk in order.alert_ids]
    return OutgoingSms.objects.filter(batch__in=batches, number=resident.phone).exists()


def check_everybody_is_at_their_door(ledger: Ledger) -> None:
    """Everybody who was named is found. Under an order, they are at their own door or among the addresses to place."""
    rows = staff.read_sheet(ledger.town, ledger.crisis)
    checks.check_no_door_is_missed(
        rows, [f"{each.plate} {each.street}" for each in ledger.houses if any(o.holds(each) for o in ledger.orders)]
    )
    to_place = ledger.secretary.get(f"/room/{ledger.crisis.pk}/people/unplaced/").text
    for resident in ledger.residents:
        assert _list_cases(resident) or not resident.has_given_news, f"{resident.name} is lost."
        door = checks.spell_door(f"{resident.house.plate} {resident.house.street}")
        found = [checks.spell_door(title) for title, words in rows if resident.name in words]
        if resident.is_vague and resident.name in to_place:
            continue
        if resident.has_given_address and ledger.list_orders(resident):
            assert found == [door], f"{resident.name} lives at {door}, and the team reads {found}."


def check_debrief(ledger: Ledger) -> None:
    """It doubts that somebody unreached was concerned if, and only if, their address could not be placed."""
    outcomes = {each.case.name: each.outcome for each in debrief.list_unreached(ledger.crisis.room)}
    for resident in (each for each in ledger.residents if each.name in outcomes and not each.has_given_news):
        outcome = outcomes[resident.name]
        is_doubted = "hors de la zone" in outcome
        assert is_doubted or not resident.gives_landmark, f"Nobody placed {resident.name}: “{outcome}”."
        assert resident.is_vague or not is_doubted, f"{resident.name} gave their address: “{outcome}”."
