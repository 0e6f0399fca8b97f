"""Helpers that `test_mentions.py` shares with other tests."""

import re

from django.urls import reverse

from boucle.during.crisis.open_items.queries import count_emergencies, list_open_items
from tests.factories.news import record_call


def call_about(crew, case_id, text="Ne peut plus respirer", **typed):
    return record_call(crew.room, crew.phone, **{"text": text, "is_urgent": True, "case": case_id} | typed)


def page(signal, route="signal"):
    return reverse(f"crisis:{route}", args=[signal.room_id, signal.pk])


def read_hidden(html):
    return dict(re.findall(r'type="hidden" name="([\w-]+)" value="([^"]*)"', html))


def answer(client, path, target, status, place="", **data):
    """Fill in how each person of the page is."""
    html = client.get(path).text
    data = {name: value for name, value in read_hidden(html).items() if "seen_at" in name} | data
    for prefix in re.findall(r'name="(\w+)-status"', html):
        data |= {f"{prefix}-status": status, f"{prefix}-place": place}
    return client.post(target, data, follow=True)


def count_urgent(crew):
    return count_emergencies(list_open_items(situation=crew.room.situation)).total
