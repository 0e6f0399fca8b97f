"""Say which open crises use one of the town's shelters, pieces of equipment or groups."""

from collections.abc import Iterator

from django.urls import reverse

from boucle.before.town.models import Entry, Equipment, Refuge, Reserve
from boucle.before.town.registry import Use
from boucle.during.crisis.models import Commitment, Shelter
from boucle.during.crisis.teams import stocks


def list_uses(entry: Entry) -> Iterator[Use]:
    if isinstance(entry, Refuge):
        for shelter in Shelter.objects.filter(refuge=entry, closed_at=None):
            own = reverse("crisis:shelter", args=[shelter.room_id, shelter.pk])
            hosted = reverse("crisis:hosted_shelter", args=[entry.town.slug, shelter.pk])
            yield Use(shelter.room.situation.name, hosted if shelter.is_lent else own)
    if isinstance(entry, Equipment | Reserve):
        column = "resource__means" if isinstance(entry, Equipment) else "resource__reserve"
        for each in Commitment.objects.filter(released_at=None, room__situation__closed_at=None, **{column: entry}):
            yield Use(each.room.situation.name, reverse("crisis:resources", args=[each.room_id]))
    if isinstance(entry, Equipment):
        for loan in stocks.map_loans([entry], is_played=False)[entry.pk]:
            yield Use(stocks.describe_loan(loan), reverse("crisis:neighbour_sites", args=[entry.town.slug]))
