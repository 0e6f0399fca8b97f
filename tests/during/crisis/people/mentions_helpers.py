"""Helpers that `test_mentions.py` shares with other tests."""

import re

from django.urls import reverse

from boucle.during.crisis.open_items.queries import count_emergencies, list_open_items
from tests.factories.news import record_call
from tests.html_forms import submit


def call_about(crew, case_id, text="Ne peut plus respirer", **typed):
    return record_call(crew.room, crew.phone, **{"text": text, "is_urgent": True, "case": case_id} | typed)


def page(signal, route="signal"):
    return reverse(f"crisis:{route}", args=[signal.room_id, signal.pk])


def answer(client, shown, status, place="", **typed):
    """Fill in how each person of a page is."""
    for prefix in re.findall(r'name="(\w+)-status"', shown.text):
        typed |= {f"{prefix}-status": status, f"{prefix}-place": place}
    return submit(client, shown, follow=True, **typed)


def count_urgent(crew):
    return count_emergencies(list_open_items(situation=crew.room.situation)).total
