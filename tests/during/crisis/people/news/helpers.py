"""Trooz evacuates the rue de la Fenderie. Residents and staff fill in the crisis form as their page gives it."""

from django.test import Client
from django.urls import reverse

from boucle.during.cases import queries, tally
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.foundation.core import clock
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import address_towns, orders, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.html_forms import list_forms, submit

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


def tell(crew, what, page="evacuation", key=None, **answers):
    url = f"/t/{crew.room.situation.territory.slug}/{page}/"
    visitor = Client()
    receipt = submit(visitor, _keep_key(visitor.get(url), key), what=what, **answers)
    assert receipt.status_code == 200, receipt.context["form"].errors
    return receipt


def call(crew, what, query="", key=None, **answers):
    member = client_for(crew.mayor)
    blank = _keep_key(member.get(route(crew, "call") + query), key)
    is_picked = isinstance(answers.get("case"), int)  # the picker's script adds its fields to the page
    picked = {name: answers.pop(name) for name in ("case", "seen_at") if is_picked and name in answers}
    page = submit(member, blank, what=what, follow=True, unoffered=picked, **answers)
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
    return sorted(each for each in kinds if each.startswith(("party", "signal", "need", "case_note")))


def _keep_key(page, key):
    """Return the page's form. With a `key`, it is one that the browser has kept, and may have sent already."""
    [form] = [each for each in list_forms(page) if each.node.xpath(".//*[@name='what']")]
    if key:
        form.node.inputs["key"].value = str(key)
    return form
