"""Trooz evacuates the rue de la Fenderie. Residents and staff fill in the crisis form as their page gives it."""

from django.test import Client
from django.urls import reverse

from boucle.during.cases import queries, tally
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.foundation.core import clock
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import address_towns, orders, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.front import read_form

INSIDE, OUTSIDE = "Rue de la Fenderie 8", "Sur les Heids 3"
LUC = {"name": "Luc Collard", "phone": "+32470000101", "address": "Rue de la Fenderie 1"}


def build_flood():
    situations.loaded()
    crew = rooms.crew(place=address_towns.trooz())
    subscribe(crew, LUC["phone"], name=LUC["name"], address=LUC["address"])
    crew.room.shelters.create(territory=crew.room.situation.territory, name="Hall", opened_at=clock.now())
    orders.give_order(client_for(crew.mayor), crew.room, streets="Rue de la Fenderie")
    return crew


def route(crew, name, *args):
    return reverse(f"crisis:{name}", args=[crew.room.pk, *args])


def tell(crew, what, page="evacuation", **answers):
    visitor = Client()
    url = f"/t/{crew.room.situation.territory.slug}/{page}/"
    receipt = visitor.post(url, read_form(visitor.get(url), "what") | {"what": what} | answers)
    assert receipt.status_code == 200, receipt.context["form"].errors
    return receipt


def call(crew, what, query="", **answers):
    member = client_for(crew.mayor)
    url = route(crew, "call")
    page = member.post(url, read_form(member.get(url + query), "what") | {"what": what} | answers, follow=True)
    assert page.redirect_chain, page.context["form"].errors
    return page


def check_in(crew, name, size, **answers):
    url = route(crew, "shelter", crew.room.shelters.get().pk)
    assert client_for(crew.mayor).post(url, {"name": name, "size": size, **answers}).status_code == 302


def find(crew, name):
    return queries.search(crew.room.situation, name).get()


def count(crew):
    return tally.count_cases(crew.room.situation)


def list_items(crew):
    """Return the kind of each item about people, with a mark if it is an emergency."""
    items = [item for group in list_open_items(situation=crew.room.situation) for item in group.items]
    kinds = (item.key.partition(":")[0] + "!" * item.is_urgent for item in items)
    return sorted(each for each in kinds if each.startswith(("party", "signal", "need")))
