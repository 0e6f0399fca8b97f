"""Bron and Collonges are flooded. Limonest has no crisis, and offers a pump and its gym."""

from dataclasses import dataclass
from uuid import uuid4

from django.urls import reverse

from boucle.before.town.enums import MeansType, Ownership
from boucle.before.town.models import Equipment, Refuge
from boucle.during.crisis import actions
from boucle.during.crisis.models import ResourceRequest, Room
from boucle.during.crisis.neighbour_sites.actions import loans, requests
from boucle.foundation.territories import actions as territories_actions
from tests.factories import contributions, groups, situations
from tests.factories.groups import Town
from tests.factories.lesson_pages import client_for


@dataclass(frozen=True)
class Valley:
    group: Town
    bron: Town
    limonest: Town
    collonges: Town
    room: Room  # Bron's
    pump: Equipment
    gym: Refuge


def build() -> Valley:
    contributions.theme("hebergement")
    site = groups.hosting()
    owner = site.limonest.place
    pump = Equipment.objects.create(town=owner, name="Motopompe", variety=MeansType.WATER, ownership=Ownership.POOLED)
    gym = Refuge.objects.create(town=owner, name="Gymnase Curie", address="1 place Haute", seats=100, is_offered=True)
    return Valley(site.group, site.bron, site.limonest, site.collonges, start(site.bron), pump, gym)


def start(town, make=situations.situation):
    return actions.get_or_create_room(make(town.place, by=town.lead))


def grant(town, access):
    territories_actions.set_group_access(commune=town.place, access=access)


def ask(room, town, record=None, quantity=1, **fields):
    """Return the lender's row."""
    draft = loans.RequestDraft(record=record, quantity=quantity, form_key=uuid4(), **fields)
    return loans.ask(room=room, user=town.lead, draft=draft).request


def accept(request, town):
    requests.take_step(request=request, room=None, user=town.lead, kind="accepted", quantity=request.quantity, note="")
    request.refresh_from_db()
    return request


def answer(town, request, kind, by=None, **data):
    url = reverse("crisis:neighbour_sites", args=[town.place.slug])
    return client_for((by or town).lead).post(url, {"request": request.pk, "kind": kind, **data}, follow=True)


def get(town, route, *args):
    return client_for(town.lead).get(reverse(f"crisis:{route}", args=args))


def list_states():
    return sorted(ResourceRequest.objects.values_list("territory__name", "state"))


def read_log(room):
    return list(room.entries.order_by("number").values_list("text", flat=True))
