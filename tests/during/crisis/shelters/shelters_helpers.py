"""Helpers that `test_shelters.py` shares with other tests."""

from boucle.during.crisis import actions
from boucle.during.crisis.models import Shelter
from tests.factories import plan_entries, plans, situations
from tests.html_forms import submit


def add_entry(crew, content, contact=None, **fields):
    plan = plans.plan(crew.room.situation.territory)
    return plan_entries.entry(plan_entries.section(content, plan), contact, **fields)


def another_room(crew, make=situations.situation):
    return actions.get_or_create_room(make(crew.room.situation.territory, by=crew.mayor, name="Tempête"))


def open_typed(client, room, name="Gymnase", **data):
    client.post(f"/room/{room.pk}/shelters/", {"name": name, **data})
    return f"/room/{room.pk}/shelters/{Shelter.objects.get(name=name).pk}/"


def arrive(client, url, name="Martin Léa", size=3, *, follow=False, **data):
    return submit(client, url, name=name, size=size, follow=follow, **data)
