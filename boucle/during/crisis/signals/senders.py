"""Recognise the sender of a message, and find the territory that already knows their number."""

import re
from collections.abc import Iterator

from django.utils.crypto import salted_hmac

from boucle.before.town.models import Role
from boucle.during.crisis.models import AlertSubscriber, Room
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import phones
from boucle.foundation.territories.models import Territory


def find_territory(number: str) -> Territory | None:
    """Return the territory that knows this number as a subscriber, a vulnerable person or a town's contact."""
    subscribers = AlertSubscriber.objects.filter(destination=number, confirmed_at__isnull=False)
    if subscriber := subscribers.select_related("territory").last():
        return subscriber.territory
    candidates = _list_candidates(phones.get_index_key(number))
    matches = [pk for pk, country, stored_number in candidates if phones.is_same_number(stored_number, number, country)]
    return Territory.objects.filter(pk__in=matches).first()


def _list_candidates(key: str) -> Iterator[tuple[int, str, str]]:
    """Yield (territory id, country, phone number as stored) for each person whose number may match.

    `key` comes from `phones.get_index_key`. The register of vulnerable people and the towns' contacts are searched.
    """
    registered = RegisteredPerson.objects.filter(phone_keys__key=key)
    for pk, country, numbers in registered.values_list("territory", "territory__country", "phones"):
        yield from ((pk, country, each) for each in numbers)
    columns = ("town", "town__country", "contact__phone", "public_phone")
    for pk, country, *cells in Role.objects.filter(phone_keys__key=key).values_list(*columns):
        yield from ((pk, country, each) for cell in cells for each in phones.split(cell or ""))


def hash_author(room: Room, author: str) -> str:
    """Return a per-room pseudonym, so that a repeat author is recognised but not identified."""
    normalised = author.strip().lower()
    # A phone number rather than an account name.
    if re.search(r"\d\d", normalised) and not re.search(r"@|[a-z]\d|\d[a-z]", normalised):
        normalised = ",".join(sorted(phones.list_numbers(normalised, room.situation.territory.country))) or normalised
    return salted_hmac(f"watch.author.{room.pk}", normalised, algorithm="sha256").hexdigest() if normalised else ""
