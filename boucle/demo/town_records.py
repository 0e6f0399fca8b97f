"""Seed a demo commune's places, equipment and subscribers."""

from collections.abc import Sequence
from itertools import cycle
from typing import Any

from django.conf import settings

from boucle.before.plans.entries import types
from boucle.before.town.enums import Content
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.enums import AlertChannel
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

FICTION_PREFIX = "+3363998"  # Arcep reserves these mobile numbers for fiction


def seed_records(town: Territory, user: User, records: Sequence[tuple[str, dict[str, Any]]]) -> None:
    for kind, fields in records:
        entry_set = TownEntries(town, types.BY_CONTENT[Content[kind]])
        editing.add_entry(entry_set=entry_set, user=user, fields=fields | {"is_open": False})


def seed_subscribers(town: Territory, user: User, numbers: range, homes: Sequence[tuple[str, str]]) -> None:
    """`numbers` end their phone numbers. Each takes the next (name, address) of `homes`, which may be fewer."""
    located = [(name, reader.read_address(address, town)) for name, address in homes]
    people = [
        subscriptions.Details(
            territory=town,
            channel=AlertChannel.SMS,
            destination=f"{FICTION_PREFIX}{number:04}",
            name=name,
            location=location,
            language=settings.LANGUAGE_CODE,
        )
        for number, (name, location) in zip(numbers, cycle(located))
    ]
    subscriptions.enrol_new(people, user=user)
